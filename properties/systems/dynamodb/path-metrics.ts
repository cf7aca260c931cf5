/** Metrics of how requests are routed to storage nodes, and which partitions receive them. */

import type { Measure } from "../../results/measure.ts";
import type { PathTraffic } from "./recorders/path-recorder.ts";

/**
 * Returns no metrics if no request was routed to a partition, as in a system with a single
 * replication group.
 */
export function computePathMetrics(
  path: PathTraffic,
  marks: ReadonlyMap<string, number>,
): Record<string, Measure> {
  if (path.attempts === 0) return {};
  const hits = marks.get("cache-hit") ?? 0;
  const misses = marks.get("cache-miss") ?? 0;
  if (hits + misses === 0) return {};
  const perAttempt = (count: number, unit: string): Measure => ({
    value: count / path.attempts,
    unit,
  });
  return {
    hopsPerRequest: perAttempt(path.forwards, "hops"),
    secondHopShare: perAttempt(path.secondHops, "share"),
    messagesPerRequest: perAttempt(path.messages, "messages"),
    metadataLookupsPerRequest: perAttempt(path.lookUps, "look-ups"),
    ...(path.seconds > 0
      ? { metadataLookupsPerSecond: { value: path.lookUps / path.seconds, unit: "1/s" } }
      : {}),
    cacheHitShare: { value: hits / (hits + misses), unit: "share" },
    ...measureWriteDistribution(path),
  };
}

/**
 * Measures how routers distributed writes over partitions, and the replication messages per write.
 */
function measureWriteDistribution({ writes, replication }: PathTraffic): Record<string, Measure> {
  if (writes.size === 0) return {};
  const counts = [...writes.values()];
  const total = counts.reduce((sum, count) => sum + count, 0);
  return {
    replicationMessagesPerWrite: { value: replication / total, unit: "messages a write" },
    partitionsWritten: { value: writes.size, unit: "partitions" },
    busiestPartitionWriteShare: { value: Math.max(...counts) / total, unit: "share of writes" },
  };
}
