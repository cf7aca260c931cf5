import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import type { PropertyResult } from "../../../../properties/results/run-result.ts";
import type { SkippedCheck, UncheckedExpectation } from "../../../../properties/results/verdict.ts";
import { getChange } from "../../overrides/expectation-rule.ts";
import { isOwn, toUnchecked } from "../../overrides/own-expectations.ts";
import type { Case } from "../../scenario.ts";

/** Lists the user's expectations, guarantees and invariants that the verdict of a case does not cover. */
export function listUncheckedExpectations(
  scenarioCase: Case,
  rows: readonly PropertyResult[],
  skipped: readonly SkippedCheck[],
): readonly UncheckedExpectation[] {
  const { expect, system, modified, unchecked = [] } = scenarioCase;
  const isBaseline = getChange(scenarioCase) === "baseline";
  const findRow = (name: string) => rows.find((row) => row.name === name);
  const findSkip = (name: string) =>
    skipped.findLast((each) => each.name === name && each.cause !== "control-run");
  const candidates = [
    ...expect
      .filter((each) => isOwn(each) && each.expected === "holds")
      .map(({ property, origin }) => ({
        property,
        // An invariant that the system excuses has a result, which does not count.
        reason: findSkip(property.name)?.reason ?? findRow(property.name)?.notGuaranteed,
        mustRun: origin === undefined && !isBaseline,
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
