/** Estimates the metrics that an overload would cause in a longer run. Times are in seconds. */

import type { MetricName } from "../../properties/results/metric-records/metric-records.ts";
import { roundRate } from "./plan/limits.ts";
import type { Shortage } from "./plan/shortages.ts";
import { sumBy } from "./plan/timeline.ts";
import type { QueueTotals, Trajectory } from "./plan/trajectory.ts";

export interface LastingLoad {
  readonly trajectory: Trajectory;
  readonly shortages: readonly Shortage[];
  /** False if `trajectory` does not continue the load that causes them, as for a recording. */
  readonly isPlanned: boolean;
  readonly hasWorkers: boolean;
  /** The reads that the plan leaves out, but that count toward the shares of a run. */
  readonly readBacksPerWrite: number;
  /** The share of the planned writes that a run sends only after a successful read. */
  readonly dependentWriteShare: number;
  /** Restricts the forecast to one tenant, which has a plan of its own requests and a start time. */
  readonly tenant?: { readonly trajectory: Trajectory; readonly from: number };
}

export interface LongerRun {
  readonly length: number;
  /** The failures and backlogs are those of this time in the plan, multiplied by `harmFactor`. */
  readonly harmTime: number;
  readonly harmFactor: number;
}

/** Returns the value in the metric's base unit, or undefined if a plan does not model the metric. */
export function forecastMetric(
  load: LastingLoad,
  name: string,
  run: LongerRun,
): number | undefined {
  const { trajectory, shortages } = load;
  const { length, harmTime, harmFactor } = run;
  const { read, write, all } = countRequests(load, run);
  const activeTime = length - (load.tenant?.from ?? 0);
  const getHarm = (values: readonly number[]) => harmFactor * trajectory.getValue(values, harmTime);
  // The factor applies both to the waits and to the share of the entries that wait.
  const toLag = (queues: readonly Queue[], quantile: number) => () =>
    1e6 * harmFactor * estimateLag(trajectory, queues, harmTime, 1 - (1 - quantile) / harmFactor);
  const indexes = trajectory.indexes.map((totals) => ({ totals, laggingShare: 1 }));
  const consumers = trajectory.streams.map((totals, at) => {
    const { consumer, supply } = shortages.find((it) => it.consumer?.position === at) ?? {};
    return { totals, laggingShare: consumer?.laggingShare ?? 0, isStuck: supply === 0 };
  });
  const stuck = consumers.filter(({ isStuck }) => isStuck);
  const getStreamAge = (sources = consumers) =>
    1e6 * Math.max(...sources.map(({ totals }) => getHarm(totals.age)));
  const formulas: Partial<Record<MetricName, () => number>> = {
    requestsThrottled: () => Math.floor(all.failed),
    requestsRejected: () => Math.floor(all.failed),
    throttled: () => Math.floor(all.throttled),
    writeAttemptsRejected: () => Math.floor(write.throttled),
    throttledByGsi: () => Math.floor(getHarm(trajectory.throttledByGsi)),
    throttledShare: () => all.throttled / (all.throttled + all.served),
    throttledRequestShare: () => all.failed / (all.failed + all.served),
    requestsServed: () => all.served / (all.failed + all.served),
    availability: () => all.served / (all.failed + all.served),
    writesServed: () => write.served / (write.failed + write.served),
    readsServed: () => read.served / (read.failed + read.served),
    served: () => all.served / (all.throttled + all.served),
    throttledPerSecond: () => all.throttled / activeTime,
    writesThrottledPerSecond: () => write.throttled / activeTime,
    readsThrottledPerSecond: () => read.throttled / activeTime,
    admittedPerSecond: () => all.served / activeTime,
    writesAdmittedPerSecond: () => write.served / activeTime,
    readsAdmittedPerSecond: () => read.served / activeTime,
    indexLagP50: toLag(indexes, 0.5),
    indexLagP99: toLag(indexes, 0.99),
    indexLagMax: toLag(indexes, 1),
    indexBacklogMax: () => Math.floor(getHarm(trajectory.longestIndexQueue)),
    streamLagP50: toLag(consumers, 0.5),
    streamLagP99: toLag(consumers, 0.99),
    streamLagMax: getStreamAge,
    streamRecordsDiscarded: () =>
      Math.floor(sumBy(consumers, ({ totals }) => getHarm(totals.discarded))),
    // These are measured after the run has let the consumers catch up, which a stuck one cannot.
    ...(stuck.length > 0 && {
      streamBacklogAgeAtEnd: () => getStreamAge(stuck),
      streamBacklogAtEnd: () => Math.floor(sumBy(stuck, ({ totals }) => getHarm(totals.backlog))),
    }),
  };
  return formulas[name as MetricName]?.();
}

function countRequests(load: LastingLoad, run: LongerRun) {
  const { trajectory, shortages, readBacksPerWrite, dependentWriteShare } = load;
  const count = (direction: "read" | "write", unit: Shortage["unit"], unplanned: number) => {
    const totals = trajectory[direction];
    // Without a lasting shortage, the plan's throttling is not part of this forecast.
    const factor = shortages.some((each) => each.unit === unit) ? run.harmFactor : 0;
    const requests = trajectory.getValue(totals.requests, run.length) + unplanned;
    const planned = factor * trajectory.getValue(totals.failed, run.harmTime);
    // A request that is never sent is one fewer of the excess.
    const failed = Math.min(requests, Math.max(0, planned + Math.min(0, unplanned)));
    const share = unplanned < 0 && planned > 0 ? failed / planned : 1;
    const throttled = share * factor * trajectory.getValue(totals.throttled, run.harmTime);
    return { served: requests - failed, failed, throttled };
  };
  const { served, failed } = count("read", "RCU", 0);
  const dependent =
    dependentWriteShare * trajectory.getValue(trajectory.write.requests, run.length);
  const writes = count("write", "WCU", failed > 0 ? (-dependent * failed) / (failed + served) : 0);
  const reads = count("read", "RCU", readBacksPerWrite * writes.served);
  const write = selectTenantCounts(load, "write", writes, run);
  const read = selectTenantCounts(load, "read", reads, run);
  const sum = (field: keyof typeof read) => read[field] + write[field];
  return {
    read,
    write,
    all: { served: sum("served"), failed: sum("failed"), throttled: sum("throttled") },
  };
}

/**
 * A plan pools all tenants, so this assumes the worst for one of them: it has no retries, and it
 * uses the overloaded partition, if there is one.
 */
function selectTenantCounts(
  { tenant, shortages }: LastingLoad,
  direction: "read" | "write",
  pooled: Readonly<Record<"served" | "failed" | "throttled", number>>,
  { length }: LongerRun,
) {
  if (tenant === undefined) return pooled;
  const requests = tenant.trajectory.getValue(tenant.trajectory[direction].requests, length);
  if (pooled.failed === 0) return { served: requests, failed: 0, throttled: 0 };
  const failureRate = shortages.some(({ isOfPartition }) => isOfPartition)
    ? 1
    : pooled.throttled / (pooled.throttled + pooled.served);
  const failed = Math.min(pooled.failed, requests * failureRate);
  const throttled = (pooled.throttled * failed) / pooled.failed;
  return { served: requests - failed, failed, throttled };
}

/** Returns the share of the requests that fail by throttling in the last tenth of the plan. */
export function computeSustainedShare(load: LastingLoad): number {
  const countUntil = (fraction: number) => {
    const length = fraction * load.trajectory.times.at(-1)!;
    return countRequests(load, { length, harmTime: length, harmFactor: 1 }).all;
  };
  const [start, end] = [countUntil(0.9), countUntil(1)];
  const failed = end.failed - start.failed;
  return roundRate(failed / (failed + end.served - start.served));
}

interface Queue {
  readonly totals: QueueTotals;
  /** The share of the arrivals that join the backlog. The others are processed at once. */
  readonly laggingShare: number;
}

const samplesPerQueue = 200;

/** Returns a quantile of the waits in first-in, first-out queues. A pending wait counts until `end`. */
function estimateLag(
  trajectory: Trajectory,
  queues: readonly Queue[],
  end: number,
  quantile: number,
) {
  const waits = queues.flatMap(({ totals, laggingShare }) => {
    const arrived = totals.arrived.map((count) => count * laggingShare);
    const processed = arrived.map((count, at) => count - totals.backlog[at]!);
    const total = trajectory.getValue(totals.arrived, end);
    const weight = (total * laggingShare) / samplesPerQueue;
    const sampled = Array.from({ length: samplesPerQueue }, (_, at) => {
      const position = (at + 0.5) * weight;
      const finish = Math.min(end, trajectory.findTime(processed, position));
      return { wait: Math.max(0, finish - trajectory.findTime(arrived, position)), weight };
    });
    return [{ wait: 0, weight: total * (1 - laggingShare) }, ...sampled];
  });
  let longer = (1 - quantile) * sumBy(waits, ({ weight }) => weight);
  for (const { wait, weight } of waits.sort((one, other) => other.wait - one.wait)) {
    longer -= weight;
    if (longer < 0) return wait;
  }
  return 0;
}
