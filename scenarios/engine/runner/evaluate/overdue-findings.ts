import {
  type Finding,
  type Property,
  runCheck,
} from "../../../../properties/contracts/property.ts";
import type { Expectation } from "../../scenario.ts";
import type { GuaranteeWatch } from "../simulate/guarantee-watch.ts";

/**
 * Returns the results of the checks that missed an estimated deadline. A run that stopped during the
 * wait has only failures, because the last poll is its final result.
 */
export function listOverdueFindings(
  expectations: readonly Expectation[],
  watch: GuaranteeWatch,
  isComplete: boolean,
): ReadonlyMap<Property, Finding> {
  const findings = new Map<Property, Finding>();
  for (const [{ property, withHints }, overdue] of watch.overdue) {
    const run = watch.describeRun();
    const { history, world, marks } = run;
    const check = withHints?.(run) ?? property;
    if (isComplete) {
      const last =
        check.kind === "final" ? runCheck(check, world, marks) : runCheck(check, history);
      overdue.record(last, world.now);
    }
    const finding = overdue.describe();
    if (finding.verdict !== "broken" && (!isComplete || isEmptyPass(finding))) continue;
    for (const { property: each } of expectations) {
      // Hints make a new check each time. A user's check can also have the same name.
      const isHinted = withHints && each.name === check.name && each.source === check.source;
      if (each === property || isHinted) findings.set(each, finding);
    }
  }
  return findings;
}

const isEmptyPass = ({ verdict, checked }: Finding): boolean =>
  verdict === "holds" && checked === 0;
