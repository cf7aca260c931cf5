/** Request rates over time. Within the plan, times are in seconds and rates are per second. */

import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import { itemSizeLimit } from "../../../sim/parts/item-size.ts";
import { averageItemBytes, type DescribedTable } from "../../engine/described-table.ts";
import { inferItemSize } from "../../inputs/metrics/metrics-as-log.ts";
import { type Consumption, inferPeriod, type Metrics } from "../../inputs/metrics/metrics-file.ts";

/** Consecutive segments with constant rates. */
export interface Timeline {
  /** The end of each segment. The last one is the end of the workload. */
  readonly ends: ArrayLike<number>;
  /** Requests per second. */
  readonly read: ArrayLike<number>;
  readonly write: ArrayLike<number>;
  /** The cost of each segment's requests relative to the mean. Absent if it does not vary. */
  readonly readSize?: ArrayLike<number>;
  readonly writeSize?: ArrayLike<number>;
}

export type ByDirection = { readonly read: number; readonly write: number };

export const toMicroseconds = (seconds: number): number => Math.round(seconds * 1e6);

/** @param perArrival the number of requests that one arrival causes */
export function buildRateTimeline(
  { arrivals }: DrawnWorkload,
  length: number,
  perArrival: ByDirection,
): Timeline {
  if (arrivals.kind === "closed") {
    throw new RangeError("a plan needs a request rate, which a closed-loop workload does not have");
  }
  const { perSecond, rates = [] } = arrivals;
  const steps = [...(rates[0]?.from === 0 ? [] : [{ from: 0, perSecond }]), ...rates].filter(
    ({ from }) => from < length,
  );
  return {
    ends: Float64Array.from(steps, (_, index) => (steps[index + 1]?.from ?? length) / 1e6),
    read: Float64Array.from(steps, (step) => step.perSecond * perArrival.read),
    write: Float64Array.from(steps, (step) => step.perSecond * perArrival.write),
  };
}

/** Infers the item size from the write request counts, or else from the table's size. */
export const inferMetricsItemBytes = (metrics: Metrics, table: DescribedTable): number =>
  metrics.write.some(({ requests }) => requests)
    ? Math.min(itemSizeLimit, inferItemSize(metrics))
    : (averageItemBytes(table) ?? inferItemSize({ read: [], write: [] }));

/** The metrics as rates, with zeros for missing data points. */
interface MetricRates {
  readonly ends: Float64Array;
  readonly units: Readonly<Record<keyof ByDirection, Float64Array>>;
  readonly throttled: Readonly<Record<keyof ByDirection, Float64Array>>;
}

/** A search makes many plans from the same metrics. */
const ratesCache = new WeakMap<Metrics, MetricRates>();

/** The most data points that a series can span: a year of minutes. */
const maxPoints = 366 * 1_440;

function getMetricRates(metrics: Metrics): MetricRates {
  const cached = ratesCache.get(metrics);
  if (cached !== undefined) return cached;
  const { read, write, throttled = { read: [], write: [] } } = metrics;
  const period = metrics.period ?? inferPeriod([read, write]);
  let [first, last] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const series of [read, write, throttled.read, throttled.write]) {
    for (const { time } of series) {
      first = Math.min(first, time);
      last = Math.max(last, time);
    }
  }
  if (first > last) throw new RangeError("the metrics have no data points");
  const count = Math.round((last - first) / period) + 1;
  if (count * Math.max(1, period / 60_000_000) > maxPoints) {
    const days = Math.ceil((last - first) / 86_400_000_000);
    throw new RangeError(`the metrics span ${days} days: expected at most a year of minutes`);
  }
  const toRates = (series: readonly Consumption[]): Float64Array => {
    const rates = new Float64Array(count);
    for (const { time, units } of series) {
      rates[Math.round((time - first) / period)]! += (units * 1e6) / period;
    }
    return rates;
  };
  const rates = {
    ends: new Float64Array(count).map((_, index) => ((index + 1) * period) / 1e6),
    units: { read: toRates(read), write: toRates(write) },
    throttled: { read: toRates(throttled.read), write: toRates(throttled.write) },
  };
  ratesCache.set(metrics, rates);
  return rates;
}

/** Converts consumed units to requests of the given cost, and adds one for each throttle event. */
export function buildMetricsTimeline(metrics: Metrics, cost: ByDirection, scale: number): Timeline {
  const { ends, units, throttled } = getMetricRates(metrics);
  const toRequests = (direction: keyof ByDirection): Float64Array => {
    const [consumed, events, each] = [units[direction], throttled[direction], cost[direction]];
    const requests = new Float64Array(ends.length);
    for (let index = 0; index < requests.length; index += 1) {
      requests[index] = scale * (consumed[index]! / each + events[index]!);
    }
    return requests;
  };
  return { ends, read: toRequests("read"), write: toRequests("write") };
}

/** Returns the highest consumption in the metrics, which the table has served before. */
export function findMetricsPeak(metrics: Metrics): ByDirection {
  const { read, write } = getMetricRates(metrics).units;
  return { read: Math.ceil(findMax(read)), write: Math.ceil(findMax(write)) };
}

export function findMax(values: ArrayLike<number>): number {
  let max = 0;
  for (let index = 0; index < values.length; index += 1) max = Math.max(max, values[index]!);
  return max;
}

export const sumBy = <Item>(items: readonly Item[], select: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + select(item), 0);
