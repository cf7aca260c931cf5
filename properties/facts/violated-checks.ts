/** Selects the failed checks of a case, and names each by the fields that the check declares. */

import { countOf } from "../../sim/parts/text/number-text.ts";
import { expectsFailure, getCheckLabel } from "../results/lead.ts";
import type { CaseResult, PropertyResult, RunResult } from "../results/run-result.ts";

export type CheckedCase = Pick<CaseResult, "properties"> & Partial<Pick<CaseResult, "settings">>;

/** A prediction says what the scenario expects of a metric or an event. It guarantees nothing. */
export const isPrediction = ({ kind }: Pick<PropertyResult, "kind">): boolean =>
  kind === "figure" || kind === "sometimes";

/** A limit compares a number, which a smaller run can miss for another reason. */
export const isLimit = ({ kind, isNumeric }: PropertyResult): boolean =>
  kind === "figure" || isNumeric === true;

export const hasFailedUnexpectedly = ({ verdict, expected }: PropertyResult): boolean =>
  verdict === "broken" && expected === "holds";

/**
 * Lists the failed checks that a timeline can explain, those that clients saw first. A missing
 * event ("sometimes") has no timeline.
 */
export const listFailuresToExplain = (cases: readonly CaseResult[]) =>
  cases
    .flatMap((result, index) => result.properties.map((check) => ({ result, check, index })))
    .filter(({ check }) => hasFailedUnexpectedly(check) && !isLimit(check) && !isPrediction(check))
    .sort(
      (one, other) => Number(other.check.kind === "history") - Number(one.check.kind === "history"),
    );

export const hasInjectedBug = ({ settings = [] }: Pick<CheckedCase, "settings">): boolean =>
  settings.some(({ name }) => name === "bug");

/**
 * A control run is a variant without the mechanism under test, so it must fail. If the first case
 * must fail too, the failure is the subject of the scenario, unless a bug was injected to cause it.
 */
export function isControlRun({ cases }: Pick<RunResult, "cases">, result: CaseResult): boolean {
  if (!expectsFailure(result)) return false;
  return hasInjectedBug(result) || !expectsFailure(cases[0] ?? result);
}

/** Lists the failed checks of guarantees, the most informative first. */
export const listViolatedChecks = ({ properties }: CheckedCase): readonly PropertyResult[] =>
  properties
    .filter((check) => check.verdict === "broken" && !isPrediction(check))
    .sort((one, other) => rankViolation(one) - rankViolation(other));

/** What clients observed says more than the internal state that caused it. */
function rankViolation({ kind, anomaly, isGeneral }: PropertyResult): number {
  if (kind !== "history") return kind === "invariant" ? 3 : 4;
  if (isGeneral) return 2;
  return anomaly === undefined ? 1 : 0;
}

export function describeViolation(check: PropertyResult): string {
  const { anomaly, count, violation = `check "${getCheckLabel(check)}" failed` } = check;
  if (anomaly?.commonName !== undefined) return anomaly.commonName;
  if (typeof violation === "string") return violation;
  const { noun, predicate } = violation;
  return `${count === undefined ? `${noun}s` : countOf(count, noun)} ${predicate}`;
}
