/** The faults that a seed draws on top of a scenario's own. */

import { drawPriorities } from "../../../properties/generators/draw-priorities.ts";
import {
  drawSchedule,
  type ScheduleOptions,
} from "../../../properties/generators/fault-schedule.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { streamsOf } from "../../../sim/kernel/random/random.ts";
import type { Deployment } from "../../../sim/kernel/system.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { Scenario } from "../scenario.ts";

/**
 * @param machines the system's own, without its clients'
 * @param duration of the load
 */
export function randomFaultsOf(
  { swarm, priorities, topology }: Pick<Scenario, "swarm" | "priorities" | "topology">,
  { machines }: Pick<Deployment, "machines">,
  duration: Duration,
  seed: number,
  context: Pick<ScheduleOptions, "timing" | "planned"> = {},
): readonly FaultSpec[] {
  const world = {
    machines,
    zones: topology.zones.map(({ name }) => name),
    duration,
    ...context,
    ...swarm,
    timing: { ...context.timing, ...swarm?.timing },
  };
  const random = streamsOf(seed);
  return [
    ...(swarm === undefined ? [] : drawSchedule({ random: random("fault-schedule"), ...world })),
    ...(priorities === undefined
      ? []
      : drawPriorities({ random: random("priorities"), ...world }, priorities)),
  ];
}
