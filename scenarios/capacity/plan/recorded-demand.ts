/**
 * Estimates the requests behind consumed capacity and throttle events. An event is a throttled
 * attempt, so the clients' retries are subtracted. Throttling that a plan with evenly spread keys
 * and constant rates cannot reproduce is taken from the metrics.
 */

import type {
  RecordedThrottling,
  ThrottleCause,
} from "../../../properties/capacity/capacity-plan.ts";
import type { PlanInput } from "./input.ts";
import { createRetryQuota, type RetryQuota } from "./retries.ts";
import { nearLimit, type RecordedResource, type ThrottleCauses } from "./throttle-causes.ts";
import { sumBy, toMicroseconds } from "./timeline.ts";

/** A table or GSI that can throttle the requests of a flow. */
export interface ThrottleSource extends RecordedResource {
  readonly name: string;
  readonly kind: "table" | "gsi";
  readonly causes: ThrottleCauses;
  /** The units per second that one of its partitions serves. */
  readonly partitionLimit: number;
  /** Returns the factor by which the plan raises the limit. Infinite if the plan simulates it. */
  readonly getLimitIncrease: (cause: ThrottleCause, limit: number) => number;
}

/** The reads of the table, the reads of a GSI, or the writes. */
export interface RecordedFlow {
  /** The resource that the requests go to, followed by the GSIs that they also write to. */
  readonly sources: readonly ThrottleSource[];
  /** The units per request on the first source. */
  readonly cost: number;
}

export interface RecordedDemand {
  /** For each flow, the requests per second that the plan simulates. */
  readonly requests: readonly Float64Array[];
  readonly throttling: readonly RecordedThrottling[];
}

/** The throttling of one flow in one period. All counts are per second. */
interface Overload {
  readonly flow: number;
  readonly source: ThrottleSource;
  readonly cause: ThrottleCause;
  /** The result of `getLimitIncrease`. */
  readonly increase: number;
  readonly events: number;
  /** The served requests that competed with the throttled attempts. */
  readonly competing: number;
  /** The probability that a retry was throttled. */
  readonly retryFailure: number;
  /** The retries that the clients would have sent without a retry quota. */
  readonly retries: number;
}

type Totals = { -readonly [Name in keyof RecordedThrottling]: RecordedThrottling[Name] };

export function estimateDemand(
  input: PlanInput,
  flows: readonly RecordedFlow[],
  { period, count }: { readonly period: number; readonly count: number },
): RecordedDemand {
  const { scale } = input;
  const requests = flows.map(({ sources, cost }) => {
    const { consumed } = sources[0]!.rates;
    const rates = new Float64Array(count);
    for (let periodIndex = 0; consumed && periodIndex < count; periodIndex += 1)
      rates[periodIndex] = (scale * consumed[periodIndex]!) / cost;
    return rates;
  });
  if (!flows.some(({ sources }) => sources.some(({ rates }) => rates.events))) {
    return { requests, throttling: [] };
  }
  const quota = createRetryQuota(input.client, input.clients, false);
  const totals = new Map<string, Totals>();
  for (let periodIndex = 0; periodIndex < count; periodIndex += 1) {
    const overloads = flows.flatMap(
      (_, flow) => findOverload(input, flows, flow, periodIndex, period) ?? [],
    );
    const served = (period * sumBy(requests, (rates) => rates[periodIndex]!)) / scale;
    const allowedShare = spendRetryQuota(quota, served, overloads, period);
    for (const overload of overloads) {
      const { flow, events, retries, competing, increase } = overload;
      const failed = Math.max(0, events - allowedShare * retries);
      const offered = scale * (competing + failed);
      const isSimulated = increase === Number.POSITIVE_INFINITY;
      const stillThrottled = isSimulated ? 0 : Math.max(0, offered - increase * competing);
      requests[flow]![periodIndex]! += scale * failed - stillThrottled;
      const utilization = isSimulated ? 0 : offered / (increase * competing || 1);
      addToTotals(totals, overload, { at: periodIndex, period, stillThrottled, utilization });
    }
  }
  const throttling = [...totals.values()];
  for (const each of throttling) each.events = Math.round(each.events);
  return { requests, throttling: throttling.sort((one, other) => other.events - one.events) };
}

/** Charges one period's retries to the clients' quota, and returns the fraction that it allows. */
function spendRetryQuota(quota: RetryQuota, served: number, overloads: Overload[], period: number) {
  // A success earns one token. A retry costs tokens, which its success gives back instead.
  const tokensPerRetry = (overload: Overload) => 1 + (quota.cost - 1) * overload.retryFailure;
  const budget = quota.tokens + served;
  const needed = period * sumBy(overloads, (each) => each.retries * tokensPerRetry(each));
  quota.tokens = Math.max(0, Math.min(quota.size, budget - needed));
  return quota.cost > 0 && needed > budget ? budget / needed : 1;
}

/** Attributes a flow's throttling in one period to the source with the most throttle events. */
function findOverload(
  { client, workload, config }: PlanInput,
  flows: readonly RecordedFlow[],
  flowIndex: number,
  periodIndex: number,
  period: number,
): Overload | undefined {
  const { sources, cost } = flows[flowIndex]!;
  const getEvents = (source: ThrottleSource, index = periodIndex): number =>
    source.rates.events?.[index] ?? 0;
  const source = sources.reduce((max, each) => (getEvents(each) > getEvents(max) ? each : max));
  if (getEvents(source) === 0) return undefined;
  const target = sources[0]!;
  const events = sumBy(sources, (each) => getEvents(each));
  const cause = source.causes.byPeriod[periodIndex]!;
  const limit = source.causes.limits[periodIndex]!;
  const increase = source.getLimitIncrease(cause, limit);
  const served = (target.rates.consumed?.[periodIndex] ?? 0) / cost;
  const isOnPartition = cause === "partition" || (cause === "unknown" && increase === 1);
  // A GSI's hot partition slows all of the table's writes.
  let competing = served;
  if (isOnPartition && source === target)
    competing = Math.min(served, target.partitionLimit / cost);
  if (cause === "bursts") competing *= Math.min(1, config.burstSeconds / period);
  // If the mean rate is below the limit, the throttling was a burst of unknown length. In the worst
  // case, all retries fell into it.
  const consumed = source.rates.consumed?.[periodIndex] ?? 0;
  const isBurst = cause === "bursts" || (cause === "partition" && consumed < source.partitionLimit);
  const attempts = client.retries && workload.retries ? client.attempts : 1;
  let estimate = estimateFailures(events, isBurst ? 0 : competing, attempts);
  if (
    cause === "capacity" &&
    consumed * nearLimit > limit &&
    getEvents(source, periodIndex - 1) === 0
  ) {
    // No request is throttled in the part of the period in which burst capacity serves the excess.
    const excess = served * (1 - limit / consumed);
    for (let round = 0; round < 4; round += 1) {
      const throttledPart = estimate.failed / (estimate.failed + excess);
      estimate = estimateFailures(events, (served - excess) * throttledPart, attempts);
    }
  }
  const { retryFailure, failed } = estimate;
  const retries = events - failed;
  // Such a burst is assumed to be at least twice its limit.
  if (isBurst) competing = Math.min(competing, failed);
  return { flow: flowIndex, source, cause, increase, events, competing, retryFailure, retries };
}

/**
 * The probability that a retry meets the same shortage as the attempt before it. In the event
 * simulation it is between 0.14 and 0.33, because throttled requests come in clusters. The
 * highest value gives the highest demand.
 */
const retryCorrelation = 0.33;

/** Returns the requests whose attempts were all throttled, and how often a retry was throttled. */
function estimateFailures(events: number, served: number, attempts: number) {
  let [retryFailure, failed] = [1, events / attempts];
  for (let round = 0, firstThrottled = failed; round < 12; round += 1) {
    retryFailure = retryCorrelation + ((1 - retryCorrelation) * firstThrottled) / (served + failed);
    let [allThrottledChance, eventsPerRequest] = [1, 1];
    for (let retry = 1; retry < Math.min(attempts, 50); retry += 1) {
      allThrottledChance *= retryFailure;
      eventsPerRequest += allThrottledChance;
    }
    // The mean of two rounds keeps the iteration from oscillating.
    firstThrottled = (firstThrottled + events / eventsPerRequest) / 2;
    failed = (failed + (events * allThrottledChance) / eventsPerRequest) / 2;
  }
  return { retryFailure, failed };
}

interface PeriodOutcome {
  readonly at: number;
  readonly period: number;
  /** The requests per second that remain throttled. */
  readonly stillThrottled: number;
  readonly utilization: number;
}

function addToTotals(
  totals: Map<string, Totals>,
  { source: { name, kind, direction }, cause, events }: Overload,
  { at: periodIndex, period, stillThrottled, utilization }: PeriodOutcome,
): void {
  const key = `${kind} ${name} ${direction} ${cause}`;
  const total = totals.get(key) ?? {
    resource: name,
    resourceKind: kind,
    direction,
    cause,
    events: 0,
    from: toMicroseconds(periodIndex * period),
    until: 0,
    throttledRequests: 0,
    utilization: 0,
  };
  total.events += events * period;
  total.until = toMicroseconds((periodIndex + 1) * period);
  total.throttledRequests += stillThrottled * period;
  total.utilization = Math.max(total.utilization, utilization);
  totals.set(key, total);
}
