/** Measures the share of requests that were served within a deadline, by period and by side. */

import type { Operation } from "../../sim/client/history.ts";
import {
  isServed as isAttemptServed,
  isThrottled,
  mayWrite,
} from "../../sim/client/request-classes.ts";
import { CountedValues } from "../../sim/parts/collections/counted-values.ts";
import type { Measures } from "../results/measure.ts";
import { type ClientPartitions, findPartitionSide } from "./client-partitions.ts";
import type { Span } from "./latency-around-faults.ts";
import { getShortestOutage } from "./outage-list.ts";

/** The first and last attempt of a request. */
export interface LogicalRequest {
  readonly first: Operation;
  readonly last: Operation;
}

/** Yields the served requests and then the others, so that it needs to keep only the others. */
export function* iterateRequests(attempts: readonly Operation[]): Iterable<LogicalRequest> {
  const unserved = new Map<number, LogicalRequest>();
  for (const last of attempts) {
    const first = last.retryOf === undefined ? last : unserved.get(last.retryOf)?.first;
    if (first === undefined) continue;
    if (isAttemptServed(last)) {
      if (first !== last) unserved.delete(first.request);
      yield { first, last };
    } else unserved.set(first.request, { first, last });
  }
  yield* unserved.values();
}

const getLatency = ({ first, last }: LogicalRequest): number =>
  (last.completed ?? Number.POSITIVE_INFINITY) - first.invoked;

/** A failed condition counts as served. */
const isServedWithin = (request: LogicalRequest, deadline: number): boolean =>
  isAttemptServed(request.last) && getLatency(request) <= deadline;

/** Times are in µs. */
export interface AvailabilityContext extends ClientPartitions {
  readonly faults: readonly Span[];
  /** A request that takes longer than this counts as not served. */
  readonly deadline: number;
  /** The times at which a new leader started to serve. */
  readonly takeovers?: readonly number[];
}

/**
 * Omits a share without requests. `samples` has the number of requests behind each share. Throttling
 * is no outage, so a throttled request counts only in `availability` and `throttledRequestShare`.
 */
export function computeAvailability(
  requests: Iterable<LogicalRequest>,
  context: AvailabilityContext,
): { readonly shares: Measures; readonly samples: Readonly<Record<string, number>> } {
  const { faults, deadline } = context;
  const counts = new Map<string, { matching: number; all: number }>();
  const add = (name: string, matching: number, all: number): void => {
    if (all === 0) return;
    if (!counts.has(name)) counts.set(name, { matching: 0, all: 0 });
    const count = counts.get(name)!;
    count.matching += matching;
    count.all += all;
  };
  const healedAt = faults.reduce((max, { until }) => Math.max(max, until), 0);
  const latencies = new CountedValues();
  /** The requests that were served in time, but only after their fault had ended. */
  const overlapping: { request: LogicalRequest; period: Period }[] = [];
  let [all, served, throttled] = [0, 0, 0];
  for (const request of requests) {
    const { first, last } = request;
    const isInTime = isServedWithin(request, deadline);
    all += 1;
    if (isInTime) served += 1;
    // A retry that succeeds after the deadline was delayed by its throttled first attempt.
    if (!isInTime && (isThrottled(first) || isThrottled(last))) throttled += 1;
    else if (faults.length > 0) {
      if (isInTime) latencies.add(getLatency(request));
      const period = findPeriod(first, healedAt, context);
      if (period === undefined) continue;
      if (isInTime && last.completed! > period.until) overlapping.push({ request, period });
      else for (const name of period.metrics) add(name, Number(isInTime), 1);
    }
  }
  // As in `selectDuringPartitions`, such a request counts as unserved only if the fault delayed it.
  const slowLatency = latencies.size === 0 ? 0 : getShortestOutage(latencies.quantile(0.1));
  for (const { request, period } of overlapping)
    if (getLatency(request) > slowLatency) for (const name of period.metrics) add(name, 0, 1);
  add("availability", served, all);
  if (throttled > 0) add("throttledRequestShare", throttled, all);
  const entries = [...counts];
  return {
    shares: Object.fromEntries(
      entries.map(([name, count]) => [name, { value: count.matching / count.all, unit: "share" }]),
    ),
    samples: Object.fromEntries(entries.map(([name, count]) => [name, count.all])),
  };
}

interface Period {
  readonly until: number;
  /** The metrics that a request counts toward. */
  readonly metrics: readonly string[];
}

const sideMetrics = {
  minority: {
    all: "availabilityMinority",
    write: "writeAvailabilityMinority",
    read: "readAvailabilityMinority",
    after: "availabilityMinorityAfterPartition",
  },
  majority: {
    all: "availabilityMajority",
    write: "writeAvailabilityMajority",
    read: "readAvailabilityMajority",
    after: "availabilityMajorityAfterPartition",
  },
};

function findPeriod(
  request: Operation,
  healedAt: number,
  { cuts, zoneOf, faults, takeovers = [] }: AvailabilityContext,
): Period | undefined {
  const { invoked, process } = request;
  const isActive = ({ from, until }: Span) => from <= invoked && invoked < until;
  const isHealed = invoked >= healedAt;
  const partition = cuts.findLast(
    (each) => each.majority !== undefined && (isHealed || isActive(each)),
  );
  const side = partition && findPartitionSide(partition, zoneOf.get(process) ?? "");
  if (isHealed) {
    const metrics = ["availabilityAfterFaults", ...(side ? [sideMetrics[side].after] : [])];
    return { until: Number.POSITIVE_INFINITY, metrics };
  }
  if (side === undefined) {
    const until = faults.reduce(
      (max, each) => (isActive(each) ? Math.max(max, each.until) : max),
      0,
    );
    return until === 0 ? undefined : { until, metrics: ["availabilityDuringFaults"] };
  }
  const { from, until } = partition!;
  const { all, write, read } = sideMetrics[side];
  const byAccess = mayWrite(request) ? write : read;
  const metrics = ["availabilityDuringFaults", all, byAccess];
  // Leases and failure detectors make the start of a partition unlike the rest of it.
  if (invoked >= until - (until - from) / 4) metrics.push(`${byAccess}SteadyState`);
  if (side === "majority" && takeovers.some((at) => from < at && at <= invoked))
    metrics.push("availabilityMajorityAfterFailover");
  return { until, metrics };
}
