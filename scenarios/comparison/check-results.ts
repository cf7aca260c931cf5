/** Lists the results of a column's history checks, each with the standing that its run gave it. */

import { acknowledgedWritesSurvive } from "../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../properties/checks/histories/linearizable.ts";
import type { CheckOutcome, ComparedCheck } from "../../properties/results/comparison-result.ts";
import type { CaseResult, PropertyResult } from "../../properties/results/run-result.ts";
import { decideExpectation, getChange } from "../engine/overrides/expectation-rule.ts";
import {
  examineHistory,
  serializableAcrossRegions,
} from "../engine/runner/evaluate/consistency-facts.ts";
import type { CaseDetails } from "../engine/runner/run-case.ts";
import type { Case, Expectation } from "../engine/scenario.ts";
import { hasWritten } from "./requests.ts";

/** Every column gets the same checks, including those that its system does not guarantee. */
export function listComparedChecks(
  baseCase: Case,
  { history, explainNoGuarantee }: Pick<CaseDetails, "history" | "explainNoGuarantee">,
  { properties }: CaseResult,
): readonly PropertyResult[] {
  const load = history.operations.filter(({ phase }) => phase === "load");
  if (!hasWritten(load)) return [];
  // A check that is expected to fail still shows how the systems differ.
  const isMeaningful = (each: Expectation) =>
    each.isRequired ||
    decideExpectation({ ...each, expected: "holds" }, getChange(baseCase)) !== "skipped";
  const checks = [
    acknowledgedWritesSurvive,
    ...(load.some(({ parts }) => parts !== undefined) ? [serializableAcrossRegions] : []),
    ...baseCase.expect
      .filter(isMeaningful)
      .flatMap(({ property }) =>
        property.kind === "history" && property.name !== linearizable.name ? property : [],
      ),
  ];
  return [...new Map(checks.map((check) => [check.name, check])).values()].map(
    (check) =>
      properties.find(({ name }) => name === check.name) ??
      examineHistory(check, history, explainNoGuarantee),
  );
}

export function toComparedCheck(row: PropertyResult): ComparedCheck {
  const { name, label, aspect, statement } = row;
  return {
    name,
    ...(label && { label }),
    ...(aspect && { aspect }),
    statement,
    ...toCheckOutcome(row),
  };
}

export function toCheckOutcome({ verdict, reason, notGuaranteed }: CheckOutcome): CheckOutcome {
  const passed = notGuaranteed === undefined ? "guaranteed" : "not-seen";
  const result = ({ holds: passed, broken: "violated", unknown: "unknown" } as const)[verdict];
  return { verdict, reason, result, ...(notGuaranteed !== undefined && { notGuaranteed }) };
}
