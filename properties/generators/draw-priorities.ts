import { type Priorities, priorities } from "../../sim/faults/priorities.ts";
import { ms } from "../../sim/kernel/time.ts";
import { drawInteger, shuffled } from "./draw.ts";
import { maxPriorityDelay } from "./fault-parameters.ts";
import { computeHealDeadline, computeTimeScale, type ScheduleOptions } from "./fault-schedule.ts";
import { findFaultTargets } from "./fault-targets.ts";

/**
 * Draws a priority order of the servers that changes at `depth` - 1 random instants. At each one,
 * the highest-priority server becomes the lowest.
 *
 * This follows Burckhardt et al., "A Randomized Scheduler with Probabilistic Guarantees of Finding
 * Bugs", ASPLOS 2010, where `depth` is the number of ordering constraints that a bug needs. The
 * paper's guarantee assumes that threads can wait indefinitely; here the wait is bounded by the
 * drawn delay.
 */
export function drawPriorities(
  options: Pick<ScheduleOptions, "random" | "machines" | "zones" | "duration" | "tail" | "timing">,
  depth: number,
): Priorities[] {
  const { random } = options;
  const endMs = Math.floor(computeHealDeadline(options) / 1_000);
  if (endMs < 2) return [];
  let order = shuffled(random, findFaultTargets(options.machines, options.zones).servers);
  // The delay is a random power of two in milliseconds, scaled like the lengths of other faults.
  const unscaled = 1 << random.below(maxPriorityDelay.doublings + 1);
  const delay = ms(Math.ceil(unscaled * computeTimeScale(options).lengths));
  const instants = Array.from({ length: depth - 1 }, () => drawInteger(random, 1, endMs - 1));
  const edges = [0, ...new Set(instants.sort((one, other) => one - other)), endMs];
  return edges.slice(1).map((until, index) => {
    const interval = { from: ms(edges[index]!), until: ms(until) };
    const fault = priorities({ order, delay, ...interval });
    order = [...order.slice(1), ...order.slice(0, 1)];
    return fault;
  });
}
