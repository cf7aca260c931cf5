import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { logOrderIsLinearizable } from "../../../properties/checks/histories/log-order-is-linearizable.ts";
import {
  getSystemChecks,
  type SystemUnderTest,
} from "../../../properties/contracts/system-checks.ts";
import type { System } from "../../../sim/kernel/system.ts";

/**
 * Returns true if running the check named `check` produces the result named `property`. The
 * linearizability check also produces the result for the log's order.
 */
export const producesResult = (check: string, property: string): boolean =>
  check === property || (check === linearizable.name && property === logOrderIsLinearizable.name);

/**
 * Returns the system with only the checks that produce `property`. Metrics and other checks are
 * dropped, because they take much of a run's time.
 */
export function withSingleCheck(system: System, property: string): SystemUnderTest {
  const { recorders: _, invariants, guarantees = [], ...checks } = getSystemChecks(system);
  return {
    ...system,
    checks: {
      ...checks,
      invariants: invariants.filter(({ name }) => name === property),
      guarantees: guarantees.filter(
        (each) => producesResult(each.property.name, property) || each.covers?.includes(property),
      ),
    },
  } as SystemUnderTest;
}
