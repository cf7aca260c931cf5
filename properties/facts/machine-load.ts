/** Finds the busiest CPU or disk of a run. */

import type { QueueLoad, World } from "../../sim/kernel/observer.ts";
import type { CaseFacts } from "../results/case-facts.ts";

/** From this load on, the mean wait in a queue is at least twice the service time. */
const notableLoad = 0.8;

/** Returns when the last saturated queue drains, or -Infinity if none has been saturated. */
export const getDrainTime = (world: World): number =>
  (world.queues?.() ?? []).reduce(
    (latest, { saturatedUntil }) => Math.max(latest, saturatedUntil),
    Number.NEGATIVE_INFINITY,
  );

/**
 * Returns the saturated resource with the longest backlog, or else the one with the highest load.
 * A replica that only catches up after the workload is not reported.
 *
 * @param workloadQueues the queues as they were at `loadEnds`
 */
export function findBusiestResource(
  world: World,
  workloadQueues: readonly QueueLoad[],
  loadEnds: number,
): CaseFacts["busiestResource"] {
  const resources = (world.queues?.() ?? []).map(
    ({ machine, resource, maxBacklog, saturatedFrom: from, saturatedUntil: until }, index) => ({
      machine,
      resource,
      load: (workloadQueues[index]?.work ?? 0) / loadEnds,
      maxBacklog,
      ...(from !== undefined && { saturated: { from, until } }),
    }),
  );
  return (
    resources
      .filter(
        ({ saturated, load }) => saturated && (saturated.from < loadEnds || load >= notableLoad),
      )
      .sort((one, other) => other.maxBacklog - one.maxBacklog)[0] ??
    resources
      .filter(({ load }) => load >= notableLoad)
      .sort((one, other) => other.load - one.load)[0]
  );
}
