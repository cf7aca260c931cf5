/** The expectations and the `verdict:` sentence of a comparison on one seed. */

import type {
  ComparedExpectation,
  ComparedSystem,
} from "../../properties/results/comparison-result.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { createExpectationRow, explainMeasuredValue } from "../summary/expectation-rows.ts";
import type { ExpectationRow } from "../summary/layout.ts";
import { describeExpectations } from "./column-text.ts";

const findResult = ({ result }: ComparedSystem, { name }: Pick<ComparedExpectation, "name">) =>
  result?.properties.find((each) => each.name === name);

/** A failed guarantee gets a row too, so that the table never shows only passes. */
export function listExpectationRows(systems: readonly ComparedSystem[]): readonly ExpectationRow[] {
  if (systems.every(({ expectations }) => !expectations)) return [];
  return systems.flatMap((system) => {
    const group = systems.length > 1 ? system.name : undefined;
    const own = (system.expectations ?? []).map((each): ExpectationRow => {
      const { label, verdict } = each;
      const check = verdict === "unknown" ? undefined : findResult(system, each);
      return check
        ? { ...createExpectationRow(check, system.result!, label, group), verdict }
        : { group, expectation: label, result: "undecided", verdict };
    });
    const guarantees: readonly ExpectationRow[] =
      system.broken.length === 0
        ? []
        : [
            {
              group,
              expectation: "its own guarantees",
              result: "failed",
              verdict: "broken",
              isGuarantee: true,
            },
          ];
    return [...own, ...guarantees];
  });
}

const describeViolations = ({ broken }: ComparedSystem): readonly string[] =>
  broken.map((check) => `violates one of its own guarantees: ${check}`);

const describeUndecided = ({ undecided = [] }: ComparedSystem): readonly string[] =>
  undecided.map((check) => `could not confirm ${check}`);

/** @param hasRows true if a table shows the expectations, so that only what it lacks needs a note */
export function listCheckNotes(system: ComparedSystem, hasRows: boolean): readonly string[] {
  return [
    ...describeViolations(system),
    ...describeUndecided(system),
    ...(system.expectations ?? []).flatMap((each) => {
      const check = findResult(system, each);
      if (!hasRows || each.verdict === "unknown") return describeExpectations([each]);
      if (check?.limit) return explainMeasuredValue(check, system.result!);
      if (each.verdict === "holds") return [];
      const standing = check?.notGuaranteed && `. Not guaranteed, because ${check.notGuaranteed}`;
      return describeExpectations([each]).map((text) => text + (standing ?? ""));
    }),
  ];
}

export const passSentence = "no check failed unexpectedly.";

/** Names the first check that decided the verdict. */
export function explainVerdict(systems: readonly ComparedSystem[], verdict: Verdict): string {
  if (verdict === "holds") return passSentence;
  const [first = "no database could run the scenario"] = systems.flatMap((system) =>
    [
      ...(verdict === "broken" ? describeViolations : describeUndecided)(system),
      ...describeExpectations(system.expectations?.filter((each) => each.verdict === verdict)),
    ].map((text) => `${system.name} ${text}`),
  );
  return `${first.replace(/\.$/, "")}.`;
}
