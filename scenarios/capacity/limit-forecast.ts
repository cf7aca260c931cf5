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

const effects: Readonly<Record<OverloadEffect, (shortage: Shortage) => boolean>> = {
  throttling: ({ throttlesAt }) => throttlesAt !== undefined,
  "read-throttling": ({ throttlesAt, unit }) => throttlesAt !== undefined && unit === "RCU",
  "write-throttling": ({ throttlesAt, unit }) => throttlesAt !== undefined && unit === "WCU",
  "index-backlog": ({ kind, unit }) => kind === "gsi" && unit === "WCU",
  "stream-backlog": ({ kind }) => kind === "consumer",
};

/**
 * Returns undefined if no overload affects the metric, or if even the steady state meets the limit.
 *
 * @param runLength in µs
 */
export function forecastLimit(
  load: LastingLoad,
  runLength: number,
  metric: string,
  isBrokenBy: (value: number) => boolean,
): LimitForecast | undefined {
  const { worsenedBy, unit } = findMetricRecord(metric) ?? {};
  const overload = worsenedBy && load.shortages.find(effects[worsenedBy]);
  if (overload === undefined) return undefined;
  const highest = unit === "share" ? 1 : Number.MAX_SAFE_INTEGER;
  const extreme = isHigherBetter(metric) ? 0 : highest;
  const day = durations.at(-1)!;
  const worst = forecastMetric(load, metric, {
    length: day,
    harmTime: day,
    harmFactor: planError.maxHarm,
  });
  if (!isBrokenBy(worst ?? extreme)) return undefined;
  if (worst === undefined) return { overload };
  const seconds = durations.find((duration) => {
    const length = duration / planError.maxTime;
    const harmTime = length - boundRandomDelay(overload, length);
    const run = { length, harmTime, harmFactor: planError.minHarm };
    return (
      1e6 * duration > runLength && harmTime > 0 && isBrokenBy(forecastMetric(load, metric, run)!)
    );
  });
  return { overload, ...(seconds && { duration: 1e6 * seconds }) };
}

/** How long the excess takes to make up for three standard deviations of Poisson arrivals. */
const boundRandomDelay = ({ requestRate, supply, demand }: Shortage, length: number): number =>
  (3 * Math.sqrt(length / requestRate)) / (1 - supply / demand);
