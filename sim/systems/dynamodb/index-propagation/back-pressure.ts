/**
 * GSI back pressure. While the queue from a partition to a GSI is full, the partition throttles all
 * writes, whether or not they affect that index (developer guide, GSI throttling; AWS hands-on lab
 * on GSI back pressure). The error names the index.
 */

import { seconds } from "../../../kernel/time.ts";
import type { Throttle } from "../../../parts/requests/operation.ts";
import { tableRate } from "../admission/allocation.ts";
import { throttle } from "../admission/throttles.ts";
import type { Config } from "../config.ts";
import { buggy, type ReplicaState } from "../replication-group/state.ts";
import type { IndexSpec } from "../tables.ts";
import type { IndexQueue } from "./index-queues.ts";

/**
 * Returns the throttling reason if a GSI queue is full. Returns undefined if no queue is full or
 * back pressure is off.
 */
export function findIndexBackPressure(state: ReplicaState): Throttle | undefined {
  const { propagating, setup } = state;
  if (propagating === undefined || !setup.config.gsiBackPressure) return undefined;
  if (buggy(state, "index-queue-not-counted")) return undefined;
  for (const queue of propagating.feeds) {
    if (queue.backlog >= computeIndexQueueLimit(setup.config, queue.index))
      return getThrottleReason(queue);
  }
  return undefined;
}

/** Returns the maximum number of entries in one partition's queue to the index. */
export function computeIndexQueueLimit(config: Config, { name, capacity }: IndexSpec): number {
  const spec = { name, capacity: capacity ?? ({ mode: "on-demand" } as const) };
  const rate = tableRate(spec, "write", config.tableQuota);
  return Math.max(config.gsiMinQueueSize, (rate * config.gsiQueueDuration) / seconds(1));
}

/**
 * Returns the reason the index's own writes were throttled. If the index is lagging without having
 * been throttled, reports its throughput limit.
 */
function getThrottleReason({ throttle: lastThrottle, index, name }: IndexQueue): Throttle {
  if (lastThrottle !== undefined) return lastThrottle;
  const { capacity } = index;
  const where = { direction: "write", resource: name } as const;
  if (capacity?.mode === "provisioned") {
    return throttle({ mode: "provisioned", limit: "provisioned" }, where);
  }
  const limit = capacity?.maxWrite === undefined ? "key-range" : "maximum";
  return throttle({ mode: "on-demand", limit }, where);
}
