/** Releases 0.1.0 and 0.2.0 stored only metrics, so their facts are estimated from those. */

import { summarizeWrites } from "../../../properties/facts/losses.ts";
import { staleCauses } from "../../../properties/facts/staleness.ts";
import { minSlowdown } from "../../../properties/metrics/outage-list.ts";
import type {
  CaseFacts,
  FailureCount,
  RequestFacts,
  StalenessFacts,
} from "../../../properties/results/case-facts.ts";
import type { LossKind, OutageFacts } from "../../../properties/results/incident.ts";
import type { Measures } from "../../../properties/results/measure.ts";
import { findOldName } from "../../../properties/results/metric-aliases.ts";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { minOutage } from "../../../sim/client/outage-attempts.ts";
import { classifyFailure } from "../../../sim/client/request-classes.ts";

type StoredCase = Pick<CaseResult, "measures" | "properties" | "evidence">;

export function estimateFacts(result: StoredCase): CaseFacts {
  const metrics = result.measures;
  const requests = estimateRequests(metrics);
  const outage = estimateOutage(result, requests?.failures ?? []);
  const staleness = estimateStaleness(metrics);
  return {
    ...(requests && { requests }),
    ...(outage && { outage }),
    writes: estimateWrites(result),
    ...(staleness && { staleness }),
  };
}

function estimateWrites(result: StoredCase): CaseFacts["writes"] {
  const { properties } = result;
  const metrics = result.measures;
  // These releases mistook the rows that a server-side job deleted for lost writes.
  if (metrics.rowsDeletedByJobs?.value)
    return { ...summarizeWrites({ ...result, lost: [] }), checked: 0, losses: [] };
  // They also counted the increments of deleted counters as lost.
  const { lostIncrements, ...others } = metrics;
  const hasOnlyIncrements =
    lostIncrements && properties.some(({ name }) => name === "no-lost-updates");
  const measures = hasOnlyIncrements ? { ...metrics, lostUpdates: lostIncrements } : others;
  // Their `lost` counted only the writes that were missing at the end.
  const list = (loss: LossKind, name: string) => Array(metrics[name]?.value ?? 0).fill({ loss });
  const rolledBack = list("rolled-back", "acknowledgedRolledBack");
  const deletes = list("undone-deletes", "lostDeletes");
  const missing = list("missing", "lost").slice(deletes.length).concat(deletes);
  const writes = rolledBack.length >= missing.length ? rolledBack : missing;
  const lost = writes.concat(list("overwritten", "overwrittenUpdates"));
  return summarizeWrites({ ...result, measures, lost });
}

function estimateRequests(metrics: Measures): RequestFacts | undefined {
  const { requests, requestsServed, throttled } = metrics;
  if (!requests?.value || requestsServed === undefined) return undefined;
  const waits = Object.entries(metrics).filter(([name]) => name.endsWith("LatencyWithFailuresMax"));
  return {
    total: requests.value,
    served: Math.round(requests.value * requestsServed.value),
    failures: Object.entries(metrics)
      .flatMap(([name, { value }]) => parseFailureMetric(name, value) ?? [])
      .sort((one, other) => other.count - one.count),
    throttledAttempts: throttled?.value ?? 0,
    longestWait: 1_000 * Math.max(0, ...waits.map(([, { value }]) => value)),
  };
}

/** Finds the error in the released name of a count, such as `refusedConditionFailed`. */
function parseFailureMetric(name: string, count: number): FailureCount | undefined {
  const [, reason] = /^(?:refused|unanswered)(?!ByIndex$)([A-Z]\w*)$/.exec(findOldName(name)) ?? [];
  if (reason === undefined || count === 0) return undefined;
  const [, limited] = /^(?:Table|Index)(Read|Write)/.exec(reason) ?? [];
  const access = limited === "Read" ? "read" : "write";
  if (limited !== undefined) return { cause: "throttled", reason, access, count };
  const error = reason.replace(/(?<=.)[A-Z]/g, "-$&").toLowerCase();
  return { ...classifyFailure({ outcome: "fail", error })!, access, count };
}

/** With fewer failed writes, the time until the next success may be mostly idle time. */
const minFailedWrites = 20;

/** The stored `longestOutage` also grew with throttling, failed conditions and idle time. */
function estimateOutage(
  result: StoredCase,
  failures: readonly FailureCount[],
): OutageFacts | undefined {
  const read = (name: string): number => result.measures[name]?.value ?? 0;
  const readIfFaulted = (name: string): number => (result.evidence?.faults ? read(name) : 0);
  const count = (cause: FailureCount["cause"]): number =>
    failures.reduce((sum, each) => sum + (each.cause === cause ? each.count : 0), 0);
  // Latency metrics are in ms, and facts are in µs.
  const length = read("longestOutage");
  const isBackoff = read("throttled") > 0 && read("writeAttemptsIndeterminate") === 0;
  const longestWait = Math.max(
    read("writeLatencyWithFailuresMax"),
    read("writeLatencyMax"),
    readIfFaulted("transactionDurationMax"),
  );
  const usualLatency = read("writeLatencyBeforeFaultsP50") || read("writeLatencyP50");
  // A write waited for nearly all of the pause, which was far longer than a usual write.
  const hasWaited =
    !isBackoff && longestWait >= 0.9 * length && length >= minSlowdown * usualLatency;
  const failedWrites =
    read("writeAttemptsIndeterminate") +
    read("writeAttemptsRejected") +
    readIfFaulted("transactionAttemptsFailed") -
    read("conditionsFailed");
  const hasFailed =
    Math.min(count("failed"), failedWrites) >= minFailedWrites &&
    count("failed") >= count("throttled");
  if (length * 1_000 < minOutage || !(hasWaited || hasFailed)) return undefined;
  const from = Math.round(read("longestOutageStart") * 1e6);
  const until = from + Math.round(length * 1_000);
  return { from, until, ...(read("unfinishedOutages") > 0 && { isUnfinished: true }) };
}

export function estimateStaleness({
  staleReads,
  staleEventualReadShare,
}: Measures): StalenessFacts | undefined {
  if (staleEventualReadShare === undefined)
    return staleReads && { share: staleReads.value, reads: "all" };
  const share = staleEventualReadShare.value;
  return { share, reads: "eventual", ...(share > 0 && { cause: staleCauses.replica }) };
}
