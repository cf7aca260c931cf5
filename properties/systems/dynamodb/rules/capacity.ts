/**
 * The throughput of tables and the capacity of their index queues, following the Developer Guide.
 */

import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import type { Capacity, IndexSpec } from "../../../../sim/systems/dynamodb/tables.ts";

/** The previous peak assumed for a new on-demand table, in units per second. */
const initialPeak = { read: 6_000, write: 2_000 } as const;

/**
 * The units per second that a table can serve immediately. For a provisioned table, this is its
 * capacity. For an on-demand table, it is the largest of twice its previous peak, its warm
 * throughput and its former provisioned capacity, capped at its maximum.
 */
export function computeInstantCapacity(
  capacity: Capacity,
  direction: "read" | "write",
  { tableQuota }: Pick<Config, "tableQuota">,
): number {
  if (capacity.mode === "provisioned") return capacity[direction];
  const { switchedFrom } = capacity;
  const [peak, warm, max] =
    direction === "read"
      ? [capacity.peakRead, capacity.warmRead, capacity.maxRead]
      : [capacity.peakWrite, capacity.warmWrite, capacity.maxWrite];
  const uncapped = Math.max(
    2 * (peak ?? initialPeak[direction]),
    warm ?? 0,
    switchedFrom?.[direction] ?? 0,
  );
  return Math.min(uncapped, tableQuota, max ?? tableQuota);
}

/**
 * The capacity of the queue from a partition to an index: `gsiQueueDuration` at the index's write
 * rate, but at least `gsiMinQueueSize` entries.
 */
export function computeIndexQueueCapacity(config: Config, { capacity }: IndexSpec): number {
  const rate = computeInstantCapacity(capacity ?? { mode: "on-demand" }, "write", config);
  return Math.max(config.gsiMinQueueSize, (rate * config.gsiQueueDuration) / 1_000_000);
}
