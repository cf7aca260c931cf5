/**
 * The inputs of the metrics that every system has: the client history and the message traffic.
 * Latencies are reported in ms. A system's recorders add its own metrics.
 */

import { type History, isStrong, isWrite, type Operation } from "../../sim/client/history.ts";
import { longestOutage } from "../../sim/client/outage.ts";
import type { Traffic } from "../../sim/kernel/observer.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { summarizeLostWrites } from "../histories/acknowledged-writes-survive.ts";
import { countOverwrittenUpdates } from "../histories/overwritten-updates.ts";
import type { Measure } from "../result.ts";
import { computeStalenessMetrics } from "../staleness/staleness-metrics.ts";
import { computePagingMetrics, computeTenantMetrics } from "./admission-metrics.ts";
import { computeLatencyMetrics } from "./latencies.ts";
import { computeLatencyAroundFaults, type Span } from "./latency-around-faults.ts";
import { computeRateMetrics } from "./request-rates.ts";
import { computeServedMetrics } from "./requests-served.ts";
import { computeSessionMetrics } from "./session-metrics.ts";

export interface Observed {
  readonly history: History;
  readonly traffic: Traffic;
  /** The time at which the workload ends. */
  readonly loadEnds: SimTime;
  /** How long each tenant sent requests, in µs. Defaults to the whole workload. */
  readonly spans?: ReadonlyMap<string, number>;
  readonly faults?: readonly Span[];
}

/**
 * Computes the metrics that every system has. An operation's phase is "load" for the workload and
 * "audit" for the checker's final reads.
 */
export function computeRunMetrics(observed: Observed): Readonly<Record<string, Measure>> {
  const { history, loadEnds, spans, faults = [] } = observed;
  const operations = history.operations.filter(({ phase }) => phase === "load");
  const writes = operations.filter(isWrite);
  const reads = operations.filter(({ kind }) => kind === "get");
  const strong = reads.filter(isStrong);
  const eventual = reads.filter((read) => !isStrong(read));
  const outage = longestOutage(history, 0 as SimTime, loadEnds);
  return {
    longestOutage: { value: outage.length / 1_000, unit: "ms" },
    outageBegins: { value: outage.from / 1_000_000, unit: "s" },
    acknowledged: toCount(writes.filter(isOk)),
    lost: toCount(summarizeLostWrites(history)),
    ...measureOverwrittenUpdates(history),
    ...countAttempts("write", writes),
    ...computeLatencyMetrics("write", writes),
    ...countAttempts("strongRead", strong),
    ...computeLatencyMetrics("strongRead", strong),
    ...countAttempts("eventualRead", eventual),
    ...computeLatencyMetrics("eventualRead", eventual),
    ...computeLatencyAroundFaults("write", writes, faults),
    ...computeLatencyAroundFaults("strongRead", strong, faults),
    ...computeLatencyAroundFaults("eventualRead", eventual, faults),
    ...computeStalenessMetrics(history.operations.filter(({ phase }) => phase !== "audit")),
    ...computeServedMetrics(operations),
    ...measureMessages(observed, operations),
    ...computeRateMetrics(operations),
    ...computePagingMetrics(operations),
    ...computeTenantMetrics(operations, (tenant) => spans?.get(tenant) ?? loadEnds),
    ...measurePutRate(operations, loadEnds),
    ...measureTransactionRate(operations, loadEnds),
    ...computeSessionMetrics(operations),
  };
}

/**
 * Counts the increments lost to last writer wins. Omitted unless an item was incremented in several
 * Regions.
 */
function measureOverwrittenUpdates(history: History): Record<string, Measure> {
  const value = countOverwrittenUpdates(history);
  return value === undefined ? {} : { overwrittenUpdates: { value, unit: "count" } };
}

const isOk = ({ outcome }: Operation): boolean => outcome === "ok";
const toCount = (list: readonly unknown[]): Measure => ({ value: list.length, unit: "count" });

function countAttempts(prefix: string, list: readonly Operation[]): Record<string, Measure> {
  if (list.length === 0) return {};
  return {
    [`${prefix}Attempts`]: toCount(list),
    [`${prefix}Ok`]: toCount(list.filter(isOk)),
    [`${prefix}Refused`]: toCount(list.filter(({ outcome }) => outcome === "fail")),
    [`${prefix}Unknown`]: toCount(list.filter(({ outcome }) => outcome === "info")),
  };
}

/** The rate of puts only. It excludes the counter updates that some workloads send first. */
function measurePutRate(
  operations: readonly Operation[],
  loadEnds: SimTime,
): Record<string, Measure> {
  const puts = operations.filter((operation) => operation.kind === "put" && isOk(operation));
  if (puts.length === 0 || loadEnds === 0) return {};
  return { putsPerSecond: { value: (puts.length * 1_000_000) / loadEnds, unit: "1/s" } };
}

const writeTransactionKinds = new Set(["transact-write", "transaction"]);

/**
 * The rate of write transactions completed during the workload, both single-request and
 * interactive.
 */
function measureTransactionRate(
  operations: readonly Operation[],
  loadEnds: SimTime,
): Record<string, Measure> {
  const attempted = operations.filter(({ kind }) => writeTransactionKinds.has(kind));
  if (attempted.length === 0 || loadEnds === 0) return {};
  const done = attempted.filter((one) => isOk(one) && (one.completed ?? loadEnds) < loadEnds);
  return {
    transactionsPerSecond: { value: (done.length * 1_000_000) / loadEnds, unit: "1/s" },
  };
}

function measureMessages(
  { traffic }: Observed,
  operations: readonly Operation[],
): Record<string, Measure> {
  const answered = operations.filter(isOk).length;
  return {
    messagesPerOperation: {
      value: answered === 0 ? 0 : Math.round((traffic.sent / answered) * 100) / 100,
      unit: "messages",
    },
    messagesDropped: { value: traffic.dropped, unit: "count" },
  };
}
