/** CloudWatch metrics as rates per second, with one value per period and zeros for missing ones. */

import { countText } from "../../../../sim/parts/text/number-text.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import {
  type Consumption,
  inferPeriod,
  listPointLists,
  type Metrics,
  type ResourceMetrics,
} from "../../../inputs/metrics/metrics-file.ts";

/** The reads or the writes of a table or GSI. */
export interface ObservedRates {
  /** Absent if it was not observed. */
  readonly consumed: Float64Array | undefined;
  /** Absent if there are no throttle events. */
  readonly events: Float64Array | undefined;
  /** The events that a partition's limit caused. Absent if the metrics do not tell them apart. */
  readonly keyRangeEvents: Float64Array | undefined;
}

type ResourceRates = Readonly<Record<Direction, ObservedRates>>;

export interface MetricRates {
  /** In seconds. */
  readonly period: number;
  readonly ends: Float64Array;
  readonly table: ResourceRates;
  readonly indexes: ReadonlyMap<string, ResourceRates>;
}

/** A search makes many plans from the same metrics. */
const cache = new WeakMap<Metrics, MetricRates>();

const maxDays = 366;

/** A year of minutes. */
const maxPoints = maxDays * 1_440;

/** @throws RangeError if the metrics are empty or too long */
export function getMetricRates(metrics: Metrics): MetricRates {
  const cached = cache.get(metrics);
  if (cached !== undefined) return cached;
  const { first, period, count } = findSpan(metrics);
  const toRates = (series: readonly Consumption[]): Float64Array => {
    const rates = new Float64Array(count);
    for (const { time, units } of series) {
      rates[Math.round((time - first) / period)]! += (units * 1e6) / period;
    }
    return rates;
  };
  const convert = (resource: ResourceMetrics): ResourceRates => {
    const observe = (direction: Direction): ObservedRates => {
      const events = resource.throttled?.[direction] ?? [];
      const keyRange = resource.keyRangeThrottled?.[direction];
      return {
        consumed: resource[direction].length === 0 ? undefined : toRates(resource[direction]),
        events: events.some(({ units }) => units > 0) ? toRates(events) : undefined,
        keyRangeEvents: keyRange && toRates(keyRange),
      };
    };
    return { read: observe("read"), write: observe("write") };
  };
  const rates = {
    period: period / 1e6,
    ends: new Float64Array(count).map((_, index) => ((index + 1) * period) / 1e6),
    table: convert(metrics),
    indexes: new Map(metrics.indexes?.map((index) => [index.name, convert(index)])),
  };
  cache.set(metrics, rates);
  return rates;
}

function findSpan(metrics: Metrics) {
  const lists = listPointLists(metrics);
  const period = metrics.period ?? inferPeriod(lists);
  let [first, last] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const series of lists) {
    for (const { time } of series) {
      first = Math.min(first, time);
      last = Math.max(last, time);
    }
  }
  if (first > last) throw new RangeError("the metrics have no data points");
  const count = Math.round((last - first) / period) + 1;
  const days = Math.ceil((count * period) / 86_400e6);
  if (days > maxDays) {
    throw new RangeError(`the metrics span ${days} days: expected at most ${maxDays}`);
  }
  if (count > maxPoints) {
    throw new RangeError(
      `the metrics span ${countText(count)} data points of ${period / 1e6} s: expected at most ${countText(maxPoints)}, so export them with a period of 60 s`,
    );
  }
  return { first, period, count };
}
