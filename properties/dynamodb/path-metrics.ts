/** Metrics of how requests are routed to storage nodes, and which partitions receive them. */

import type { Measure } from "../result.ts";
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
    hopsEach: perAttempt(path.forwards, "hops"),
    secondHopShare: perAttempt(path.secondHops, "share"),
    pathMessagesEach: perAttempt(path.messages, "messages"),
    lookUpsEach: perAttempt(path.lookUps, "look-ups"),
    ...(path.seconds > 0
      ? { lookUpsPerSecond: { value: path.lookUps / path.seconds, unit: "1/s" } }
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
    replicationMessagesEach: { value: replication / total, unit: "messages a write" },
    writePartitions: { value: writes.size, unit: "partitions" },
    busiestPartition: { value: Math.max(...counts) / total, unit: "share of writes" },
  };
}
