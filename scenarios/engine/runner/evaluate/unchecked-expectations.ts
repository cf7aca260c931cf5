import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import type { SkippedCheck, UncheckedExpectation } from "../../../../properties/results/verdict.ts";
import { getChange } from "../../overrides/expectation-rule.ts";
import { changeTexts } from "../../overrides/modified-case.ts";
import { isOwn, toUnchecked } from "../../overrides/own-expectations.ts";
import type { Case, Expectation } from "../../scenario.ts";

/** Lists the user's expectations, guarantees and invariants that the verdict of a case does not cover. */
export function listUncheckedExpectations(
  scenarioCase: Case,
  rows: readonly PropertyResult[],
  skipped: readonly SkippedCheck[],
): readonly UncheckedExpectation[] {
  const { expect, system, modified, unchecked = [] } = scenarioCase;
  const change = getChange(scenarioCase);
  const findRow = (name: string) => rows.find((row) => row.name === name);
  const findSkip = (name: string) =>
    skipped.findLast((each) => each.name === name && each.cause !== "control-run");
  const explainSkip = (name: string, origin: Expectation["origin"]) => {
    const skip = findSkip(name);
    // An invariant that the system excuses has a result, which does not count.
    const isExempt = skip ? skip.cause === "not-guaranteed" : findRow(name)?.notGuaranteed;
    if (!isExempt || change === "none" || change === "system") return skip?.reason;
    const remedy = origin ? "remove the key demonstration" : "set isRequired";
    const hint = change === "baseline" ? "" : ` (to check it anyway, ${remedy})`;
    return `${changeTexts[change]} and the system gives no such guarantee${hint}`;
  };
  const candidates = [
    ...expect
      .filter((each) => isOwn(each) && each.expected === "holds")
      .map(({ property, origin }) => ({
        property,
        reason: explainSkip(property.name, origin),
        mustRun: origin === undefined && change !== "baseline",
      })),
    // One scenario need not exercise every guarantee of its protocol, but `fuzz` claims to.
    ...(getSystemChecks(system).userChecks ?? [])
      .filter(({ name }) => !expect.some((each) => isOwn(each) && each.property.name === name))
      .map((property) => ({
        property,
        reason: findSkip(property.name)?.reason,
        mustRun: modified?.isFuzzed,
      })),
  ];
  const skippedInRun = candidates.flatMap(
    ({ property, reason, mustRun }): UncheckedExpectation[] => {
      if (reason === undefined) return [];
      const needsEvidence = mustRun && findSkip(property.name)?.cause === "nothing-to-check";
      return [{ ...toUnchecked({ property }, reason), ...(needsEvidence && { needsEvidence }) }];
    },
  );
  // A guarantee of the system can decide an expectation that was removed.
  return [...unchecked, ...skippedInRun].filter(
    ({ name, isOmitted }) => isOmitted || findRow(name)?.expected !== "holds",
  );
}
