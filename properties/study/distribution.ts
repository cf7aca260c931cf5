/** The statistics of one metric over the seeds. */

import { areClose } from "../metrics/bounds.ts";
import { isHigherBetter } from "../metrics/metric-labels.ts";
import { quantile } from "../metrics/quantile.ts";
import type {
  MeanEstimate,
  MetricDistribution,
  PointRuns,
  Statistic,
} from "../results/study-result.ts";
import { clampInterval, computeConfidenceInterval } from "./confidence-interval.ts";

/** With fewer runs, the 95th percentile is the maximum. */
const minRunsForTail = 20;

const isMeasured = (value: number): boolean => !Number.isNaN(value);

export function summarizeMetric(runs: PointRuns, name: string, unit: string): MetricDistribution {
  const column = runs.metrics[name]!;
  const values = column.filter(isMeasured);
  const lowerBounds = runs.lowerBounds[name]?.length;
  const highest = toUpperBounds(runs, name).metrics[name]!.filter(isMeasured);
  const { atLeast, upper, ...statistics } = computeBoundedStatistics(values, highest, name);
  const interval = estimateMean([values, values, highest], (each) =>
    clampInterval(computeConfidenceInterval(each, unit)),
  );
  return {
    unit,
    count: values.length,
    ...statistics,
    worstSeed: runs.seeds[column.indexOf(statistics.worst)]!,
    ...(lowerBounds && { lowerBounds, atLeast, upper }),
    ...(interval && { interval }),
  };
}

export type BoundedStatistics = Pick<MetricDistribution, Statistic | "atLeast" | "upper">;

/** A quantile lies between that of the runs' lower bounds and that of their upper bounds. */
export function computeBoundedStatistics(lowest: number[], highest: number[], name: string) {
  const [low, high] = [computeStatistics(lowest, name), computeStatistics(highest, name)];
  const atLeast = (Object.keys(low) as Statistic[]).filter(
    (each) => !areClose({ lower: low[each]!, upper: high[each]! }),
  );
  const upper: Partial<Record<Statistic, number | null>> = {};
  for (const each of atLeast) {
    if (Number.isFinite(high[each])) upper[each] = high[each]!;
    else if (lowest.some((value, run) => value === low[each] && highest[run] === Infinity))
      upper[each] = null;
  }
  return { ...low, atLeast, upper };
}

function computeStatistics(values: number[], name: string): Pick<MetricDistribution, Statistic> {
  const sorted = values.toSorted((one, other) => one - other);
  const [min, p50, max] = [sorted[0]!, quantile(sorted, 0.5), sorted.at(-1)!];
  const tails = values.length >= minRunsForTail && {
    p95: quantile(sorted, 0.95),
    ...(isHigherBetter(name) && { p5: quantile(sorted.reverse(), 0.95) }),
  };
  return { min, p50, ...tails, max, worst: isHigherBetter(name) ? min : max };
}

/** Subtracts the reference, seed by seed. The result is NaN where either lacks the metric. */
export function listDifferences(runs: PointRuns, reference: PointRuns, name: string) {
  let other = 0;
  return runs.seeds.map((seed, row) => {
    while (reference.seeds[other]! < seed) other += 1;
    const value = reference.seeds[other] === seed ? reference.metrics[name]?.[other] : undefined;
    return runs.metrics[name]![row]! - (value ?? Number.NaN);
  });
}

export function estimateDifference(runs: PointRuns, reference: PointRuns, name: string) {
  const differences = [
    listDifferences(runs, reference, name),
    listDifferences(runs, toUpperBounds(reference, name), name),
    listDifferences(toUpperBounds(runs, name), reference, name),
  ].map((each) => each.filter(isMeasured));
  return estimateMean(differences, (each) => computeConfidenceInterval(each, ""));
}

function toUpperBounds(runs: PointRuns, name: string): PointRuns {
  const { seeds, metrics, lowerBounds, upperBounds } = runs;
  if (lowerBounds[name] === undefined) return runs;
  const upper = new Map(
    lowerBounds[name].map((it, at) => [it, upperBounds?.[name]?.[at] ?? Infinity]),
  );
  const column = metrics[name]!.map((value, row) => upper.get(seeds[row]!) ?? value);
  return { ...runs, metrics: { [name]: column } };
}

/** @param samples the measured values, the lowest possible ones and the highest possible ones */
function estimateMean(
  samples: readonly number[][],
  estimate: (values: number[]) => Partial<MeanEstimate>,
): MeanEstimate | undefined {
  const isUncertain = !samples.every((values) => values.every(Number.isFinite));
  const all = samples.slice(0, isUncertain ? 1 : undefined).map(estimate) as MeanEstimate[];
  if (all[0]!.low === undefined) return undefined;
  const [low, high] = [Math.min(...all.map((it) => it.low)), Math.max(...all.map((it) => it.high))];
  return { mean: all[0]!.mean, low, high, ...(isUncertain && { isUncertain }) };
}
