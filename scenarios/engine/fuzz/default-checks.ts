/** The checks that `fuzz` gives a user's protocol with clients. */

import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import {
  recoversAfterHealing,
  recoversWritesAfterHealing,
} from "../../../properties/checks/histories/recovers-after-healing.ts";
import { getSystemChecks } from "../../../properties/contracts/system-checks.ts";
import { isValidForPrefix } from "../overrides/shorten-scenario.ts";
import { type Case, type Expectation, holds } from "../scenario.ts";

/**
 * Adds default checks if the system declares no guarantees. It must then recover after faults end.
 * If nothing else is expected, it must also be linearizable and keep its acknowledged writes.
 */
export function withDefaultChecks(
  { system, expect }: Pick<Case, "system" | "expect">,
  writeDeadline?: number,
): readonly Expectation[] {
  if (getSystemChecks(system).guarantees !== undefined) return expect;
  const baseChecks =
    expect.length > 0 ? expect : [holds(linearizable), holds(acknowledgedWritesSurvive)];
  return [
    ...baseChecks.filter(({ property }) => property !== recoversAfterHealing),
    holds(
      writeDeadline === undefined
        ? recoversAfterHealing
        : recoversWritesAfterHealing(writeDeadline),
    ),
  ];
}

/**
 * A linearizable store must answer a read correctly at any time. Any check of convergence needs the
 * whole recovery time.
 */
export function allowsEarlyFinalReads(chosen: Case): boolean {
  const checks = withDefaultChecks(chosen).map(({ property }) => property);
  return (
    getSystemChecks(chosen.system).guarantees === undefined &&
    checks.includes(linearizable) &&
    checks.every(
      (each) =>
        each.kind === "invariant" || each === recoversAfterHealing || isValidForPrefix(each),
    )
  );
}
