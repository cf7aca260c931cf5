/** Says which requests and incidents can break a limit, by the name of its metric. */

import { isStrong, isWrite, type Operation } from "../../sim/client/history.ts";
import {
  classifyFailure,
  isServed,
  isThrottled,
  mayWrite,
} from "../../sim/client/request-classes.ts";
import { listSentRequests, type SentRequest } from "../../sim/client/request-latency.ts";
import { overlaps, type Period } from "../history-analysis/periods.ts";
import { getBounds } from "../metrics/bounds.ts";
import { findMetricRecord } from "../metrics/metric-labels.ts";
import { findMeasure, toBaseUnit } from "../metrics/metric-values.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { Incident } from "../results/incident.ts";
import { splitMetricName } from "../results/metric-records/metric-prefixes.ts";
import type { CaseRecording, CaseResult, PropertyResult } from "../results/run-result.ts";

/** A limit in the base unit of its metric. */
export interface BrokenLimit {
  /** Without its tenant or Region, which is the `prefix`. */
  readonly metric: string;
  readonly prefix: string | undefined;
  /** Absent if the check does not state it. */
  readonly bound?: number | undefined;
  readonly value?: number | undefined;
}

/** Returns undefined if no harm can explain the failure, as when a run has too few stale reads. */
export function readLimit(check: PropertyResult, result: CaseResult): BrokenLimit | undefined {
  const { compared, aspect, kind, name } = check;
  const fallback =
    name === "max-throttled"
      ? "requestsThrottled"
      : kind === "history" && aspect === "availability" && (compared ? "longestOutage" : "served");
  const key = compared?.metric ?? compared?.ratioOf ?? check.metric ?? fallback;
  const record = key && findMetricRecord(key);
  if (!record) return undefined;
  const [prefix, metric] = splitMetricName(key);
  if (compared === undefined) return { prefix, metric };
  const { measure, atLeast = Number.NEGATIVE_INFINITY, atMost, ratioOf } = compared;
  const isTooLow = getBounds(measure).upper < atLeast;
  if (isTooLow !== Boolean(record.isHigherBetter ?? record.isSuccessShare)) return undefined;
  const own = ratioOf ? findMeasure(result.measures, key, record) : measure;
  // The limit of a ratio, or one in another unit, scales with the value.
  const value = own && getBounds(toBaseUnit(own)).lower;
  const scale = value && value / getBounds(measure).lower;
  return { prefix, metric, value, bound: (isTooLow ? atLeast : atMost!) * (scale || 1) };
}

/** The share of a distribution that may exceed a limit on its percentile or maximum. */
export const getTailShare = (metric: string): number =>
  1 - Number(/P(\d\d)$/.exec(metric)?.[1] ?? 100) / 100;

/** The requests that a limit counts. */
export interface RequestTally {
  readonly requests: readonly SentRequest[];
  /** Those that count against the limit. */
  readonly harmed: readonly SentRequest[];
  /** The max number of harmed requests that meets the limit, if the limit counts whole requests. */
  readonly allowed?: number | undefined;
  /** Set if the harm is a wait of more than this many µs. */
  readonly maxLatency?: number;
}

const latencyMetric = /^(\w+?)(Attempt)?Latency(?:(WithFailures)|(\w+)Faults)?(?:P\d\d|Max)$/;

const isGet = ({ kind }: Operation): boolean => kind === "get";

const requestTypes: Readonly<Record<string, (attempt: Operation) => boolean>> = {
  write: mayWrite,
  read: isGet,
  strongRead: (each) => isGet(each) && isStrong(each),
  eventualRead: (each) => isGet(each) && !isStrong(each),
  query: ({ kind }) => kind === "query",
  scan: ({ kind }) => kind === "scan",
  transactWrite: (each) => mayWrite(each) && !isWrite(each),
  transactGet: ({ kind }) => kind === "transact-get",
};

const toPeriod = ({ invoked, latency }: SentRequest): Period => ({
  from: invoked,
  until: invoked + latency,
});

export const overlapsRequest = (period: Period, request: SentRequest): boolean =>
  overlaps(period, toPeriod(request));

/** Returns undefined unless the limit is about the latency or the results of requests. */
export function tallyRequests(
  limit: BrokenLimit,
  recording: CaseRecording,
): RequestTally | undefined {
  const attempts = listWorkloadOperations(recording.operations).filter(
    ({ tenant }) => limit.prefix === undefined || tenant === limit.prefix,
  );
  return (
    tallyLatencies(limit, attempts, recording.result) ??
    tallyResults(limit, attempts, recording.result)
  );
}

function tallyLatencies(
  { metric, bound }: BrokenLimit,
  attempts: readonly Operation[],
  { faults }: CaseResult,
): RequestTally | undefined {
  const [, type = "", isPerAttempt, hasFailures, period] = latencyMetric.exec(metric) ?? [];
  const isWait = metric === "longestWait";
  if (bound === undefined || !(isWait || Object.hasOwn(requestTypes, type))) return undefined;
  const all = isPerAttempt
    ? attempts
        .filter(isServed)
        .map((last) => ({ last, invoked: last.invoked, latency: last.completed! - last.invoked }))
    : listSentRequests(attempts);
  const findPeriod = (request: SentRequest) => {
    if (faults.some((fault) => overlapsRequest(fault, request))) return "During";
    return faults.some(({ from }) => from <= request.invoked) ? "After" : "Before";
  };
  const requests = all.filter(
    (each) =>
      (isWait || requestTypes[type]!(each.last)) &&
      (isWait || hasFailures || (classifyFailure(each.last)?.cause ?? "failed") === "failed") &&
      (period === undefined || findPeriod(each) === period),
  );
  return {
    requests,
    harmed: requests.filter(({ latency }) => latency > bound),
    allowed: getTailShare(metric) * requests.length,
    maxLatency: bound,
  };
}

const throughputMetric = /^(puts|(writes|reads)?[aA]dmitted|(write|read)Units)PerSecond$/;
const finalResultMetric = /^(requests|writes|reads)(Served|Throttled|Rejected|WithUnknownOutcome)$/;
/** A stream's reads are its consumer's, and not requests of the workload. */
const attemptMetric =
  /[sS]erved$|^(?!stream)\w*[tT]hrottled|[rR]ejected|^failedWith|Indeterminate$|^retries$/;

function tallyResults(
  { metric, bound, value }: BrokenLimit,
  attempts: readonly Operation[],
  { deadline = Number.POSITIVE_INFINITY }: CaseResult,
): RequestTally | undefined {
  const hasDeadline = /[aA]vailability/.test(metric);
  const [isThroughput, isFinal] = [throughputMetric.test(metric), finalResultMetric.test(metric)];
  if (!(hasDeadline || isThroughput || isFinal || attemptMetric.test(metric))) return undefined;
  const [isRead, isWritten] = [/^\w*[rR]ead/.test(metric), /^puts|[wW]rite/.test(metric)];
  const requests = listSentRequests(attempts).filter(({ last }) =>
    mayWrite(last) ? !isRead : !isWritten,
  );
  const isFailure = /[tT]hrottled/.test(metric)
    ? isThrottled
    : (each: Operation) => !isServed(each);
  const retried = new Set(
    hasDeadline || isThroughput || isFinal ? [] : attempts.filter(isFailure).map(getRequestId),
  );
  const harmed = requests.filter(
    ({ last, latency }) =>
      isFailure(last) || retried.has(getRequestId(last)) || (hasDeadline && latency > deadline),
  );
  const total = requests.length;
  if (bound === undefined) return { requests, harmed };
  if (isThroughput)
    return { requests, harmed, allowed: total - ((total - harmed.length) * bound) / value! };
  if (/^(\w+Served|availability)$/.test(metric) && (isFinal || hasDeadline))
    return { requests, harmed, allowed: total * (1 - bound) };
  return { requests, harmed, allowed: isFinal ? bound : undefined };
}

/** The ID of the attempt's first attempt. */
export const getRequestId = ({ request, retryOf }: Operation): number => retryOf ?? request;

type IncidentTest = (incident: Incident, limit: BrokenLimit) => boolean;

const isLagOf =
  (kind: string): IncidentTest =>
  ({ scope: { lag } }, { prefix }) =>
    lag?.kind === kind && (prefix === undefined || lag.name === prefix);

const isWriteOutage = ({ outage, scope }: Incident): boolean =>
  outage !== undefined && scope.access === "write";

/** For the metrics that do not count requests. The first pattern that matches applies. */
const incidentTests: readonly (readonly [metric: RegExp, test: IncidentTest])[] = [
  [/^minorityOutage$/, (each) => isWriteOutage(each) && each.scope.side === "minority"],
  [/^longestOutage$/, (each) => isWriteOutage(each) && each.scope.side === undefined],
  [/^(ninesPerMonth|failovers|unfinishedOutages)$/, isWriteOutage],
  [/^index(Lag|Backlog)/, isLagOf("index")],
  [/^streamLag/, isLagOf("stream")],
  [/^replicationLag/, isLagOf("region")],
  [
    /^lost|[rR]olledBack$|^(missedByFinalReads|writeConflicts|overwrittenUpdates)$/,
    ({ kind }) => kind === "loss",
  ],
  [/^appliedTwice$/, ({ kind, scope }) => kind === "violation" && scope.check === undefined],
  [
    /^staleQueries$|^index\w*(Miss|Monotonic|Violations)/,
    ({ kind, scope }) => kind === "stale-reads" && scope.source !== undefined,
  ],
  [
    /^stale|^(strong|eventual)\w*(MissRate|ReadRate|Violations)$/,
    ({ kind, scope }) => kind === "stale-reads" && scope.source === undefined,
  ],
];

/** Lists the incidents whose harm the metric measures. */
export function listMeasuredIncidents(
  limit: BrokenLimit,
  { facts }: CaseResult,
): readonly Incident[] {
  const [, test] = incidentTests.find(([pattern]) => pattern.test(limit.metric)) ?? [];
  return (facts.incidents ?? []).filter((incident) => test?.(incident, limit));
}
