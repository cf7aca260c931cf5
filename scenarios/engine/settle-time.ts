/** The time that systems get to recover after the workload ends. */

import { getSystemTiming } from "../../properties/contracts/system-checks.ts";
import type { System } from "../../sim/kernel/system.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { defaultSettle, type Scenario } from "./scenario.ts";

/** Returns an idle time before the final reads in which each of the systems can recover. */
export const computeSettleTime = (
  { settle = defaultSettle }: Pick<Scenario, "settle">,
  systems: readonly System[],
): Duration =>
  Math.max(settle, ...systems.map((system) => getSystemTiming(system).recovery)) as Duration;
