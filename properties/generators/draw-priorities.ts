import { type Priorities, priorities } from "../../sim/faults/priorities.ts";
import { ms } from "../../sim/kernel/time.ts";
import { shuffled, wholeFrom } from "./draw.ts";
import { longestHold } from "./fault-parameters.ts";
import { healedBy, type ScheduleOptions, timeScale } from "./fault-schedule.ts";
import { targetsOf } from "./fault-targets.ts";

/**
 * Servers in an order of urgency, which holds but for `depth` - 1 instants: at each the most urgent
 * one becomes the least. (Burckhardt and others, "A Randomized Scheduler with Probabilistic Guarantees
 * of Finding Bugs", ASPLOS 2010: a mistake that takes `depth` orderings needs as many. Its guarantee is
 * for threads that wait for ever; here nobody waits longer than the delay drawn.)
 */
export function drawPriorities(
  options: Pick<ScheduleOptions, "random" | "machines" | "zones" | "duration" | "tail" | "timing">,
  depth: number,
): Priorities[] {
  const { random } = options;
  const end = Math.floor(healedBy(options) / 1_000);
  if (end < 2) return [];
  let order = shuffled(random, targetsOf(options.machines, options.zones).servers);
  const unscaled = 1 << random.below(longestHold.doublings + 1);
  const delay = ms(Math.ceil(unscaled * timeScale(options).lengths));
  const instants = Array.from({ length: depth - 1 }, () => wholeFrom(random, 1, end - 1));
  const edges = [0, ...new Set(instants.sort((one, other) => one - other)), end];
  return edges.slice(1).map((until, index) => {
    const spell = { from: ms(edges[index]!), until: ms(until) };
    const now = priorities({ order, delay, ...spell });
    order = [...order.slice(1), ...order.slice(0, 1)];
    return now;
  });
}
