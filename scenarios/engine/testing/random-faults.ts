import { getSystemTiming } from "../../../properties/contracts/system-checks.ts";
import type { Arbitrary } from "../../../properties/generators/arbitrary.ts";
import type { ScheduleOptions } from "../../../properties/generators/fault-schedule.ts";
import { faultSchedules } from "../../../properties/generators/fault-schedules.ts";
import { scheduleKeys } from "../../../properties/generators/schedule-keys.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { validateOptions } from "../../../sim/parts/settings/options.ts";
import type { Scenario } from "../scenario.ts";

/**
 * See `ScheduleOptions`: how many faults, which kinds, and whether the last replica of an item may
 * be destroyed.
 */
export type RandomFaultOptions = Pick<
  ScheduleOptions,
  "intensity" | "kinds" | "tail" | "destructive" | "wildClocks"
>;

/**
 * Generates fault schedules for a scenario's machines, zones and duration, to be used as `{
 * ...scenario, faults }`. Each schedule uses a random subset of the fault kinds, and no fault is
 * shorter than the minimum for its kind. The last replica of an acknowledged write is destroyed
 * only if `destructive` is set.
 */
export function randomFaults(
  scenario: Scenario,
  options: RandomFaultOptions = {},
): Arbitrary<FaultSpec[]> {
  validateOptions("randomFaults", options, scheduleKeys);
  const [first] = scenario.cases;
  if (first === undefined)
    throw new RangeError(`scenario ${scenario.name} has no cases: expected at least one`);
  const { zones } = scenario.topology;
  const clients = zones.reduce((sum, zone) => sum + (zone.clients ?? 0), 0);
  return faultSchedules({
    machines: first.system.deploy({ zones, clients }).machines,
    zones: zones.map(({ name }) => name),
    duration: first.duration ?? scenario.duration,
    timing: getSystemTiming(first.system),
    ...options,
  });
}
