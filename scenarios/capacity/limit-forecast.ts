/** Decides whether an overload would break a limit that a run met, and in how long a run. */

import { findMetricRecord, isHigherBetter } from "../../properties/metrics/metric-labels.ts";
import type { OverloadEffect } from "../../properties/results/metric-records/metric-record.ts";
import type { LimitForecast } from "../engine/case-demand.ts";
import { forecastMetric, type LastingLoad } from "./metric-forecast.ts";
import type { Shortage } from "./plan/shortages.ts";

/** The durations to suggest, in seconds. */
const durations = [
  ...[5, 10, 15, 20, 30, 45, 60, 80, 100],
  ...[2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 45].map((minutes) => 60 * minutes),
  ...[1, 1.5, 2, 3, 4, 6, 8, 12, 18, 24].map((hours) => 3_600 * hours),
];

/** A run may have this much of the plan's failures and lags, and may take this much longer to get them. */
const planError = { minHarm: 0.9, maxHarm: 1.5, maxTime: 1.2 };

const throttles = ({ throttledShare }: Shortage): boolean => throttledShare !== undefined;

const effects: Readonly<Record<OverloadEffect, (shortage: Shortage) => boolean>> = {
  throttling: throttles,
  "read-throttling": (shortage) => throttles(shortage) && shortage.unit === "RCU",
  "write-throttling": (shortage) => throttles(shortage) && shortage.unit === "WCU",
  "index-backlog": ({ kind, unit }) => kind === "gsi" && unit === "WCU",
  "stream-backlog": ({ kind }) => kind === "consumer",
};

const isThroughput = (metric: string): boolean =>
  isHigherBetter(metric) && findMetricRecord(metric)!.unit !== "share";

/**
 * Returns undefined if no overload affects the metric, or if even the steady state meets the limit.
 *
 * @param runLength in µs. With it, the result has the duration of a longer run that breaks the limit.
 */
export function forecastLimit(
  load: LastingLoad,
  metric: string,
  isBrokenBy: (value: number) => boolean,
  runLength = Number.POSITIVE_INFINITY,
): LimitForecast | undefined {
  const { worsenedBy, unit } = findMetricRecord(metric) ?? {};
  if (worsenedBy === undefined) return undefined;
  // A throttled worker sends fewer requests of every kind.
  const effect = load.hasWorkers && isThroughput(metric) ? "throttling" : worsenedBy;
  const overload = load.shortages.find(effects[effect]);
  if (overload === undefined) return undefined;
  const extreme = isHigherBetter(metric) ? 0 : unit === "share" ? 1 : Number.MAX_SAFE_INTEGER;
  if (!isBrokenBy(findSteadyState(load, metric, effect, overload) ?? extreme)) return undefined;
  const seconds = durations.find((duration) => {
    if (!load.isPlanned || 1e6 * duration <= runLength) return false;
    const length = duration / planError.maxTime;
    const harmTime = length - boundRandomDelay(overload, length);
    const value = forecastMetric(load, metric, { length, harmTime, harmFactor: planError.minHarm });
    return harmTime > 0 && value !== undefined && isBrokenBy(value);
  });
  return { overload, duration: seconds && 1e6 * seconds };
}

/** Returns the worst value that the metric settles at, or undefined if that is not known. */
function findSteadyState(
  load: LastingLoad,
  metric: string,
  effect: OverloadEffect,
  { supply, demand }: Shortage,
): number | undefined {
  const end = load.trajectory.times.at(-1)!;
  const forecast = (length: number, harmFactor = planError.maxHarm) =>
    forecastMetric(load, metric, { length, harmTime: length, harmFactor });
  const isThrottling = effect.endsWith("throttling");
  if (load.hasWorkers && isThrottling) {
    const unthrottled = load.isPlanned && isThroughput(metric) ? forecast(end, 0) : undefined;
    return unthrottled && (unthrottled * supply) / demand;
  }
  if (!load.isPlanned) {
    const failed = planError.maxHarm * (1 - supply / demand);
    if (metric === "throttledRequestShare") return Math.min(1, failed);
    return /^(requests|reads|writes)Served$/.test(metric) ? Math.max(0, 1 - failed) : undefined;
  }
  const [halfway, last] = [forecast(end / 2), forecast(end)];
  if (last === undefined) return undefined;
  // A count or a lag that still grows has no steady state, and neither has throttling that is yet to start.
  const getHarm = (value: number) => (isHigherBetter(metric) ? forecast(end, 0)! - value : value);
  const hasStarted = !isThrottling || load.shortages.some((it) => it.throttlesAt !== undefined);
  return hasStarted && getHarm(last) <= planError.maxHarm * getHarm(halfway!) ? last : undefined;
}

/** How long the excess takes to make up for three standard deviations of Poisson arrivals. */
const boundRandomDelay = ({ requestRate, supply, demand }: Shortage, length: number): number =>
  (3 * Math.sqrt(length / requestRate)) / (1 - supply / demand);
