/** The statistics of one metric over the seeds. */

import { isHigherBetter } from "../metrics/metric-labels.ts";
import { quantile } from "../metrics/quantile.ts";
import { clampInterval, computeConfidenceInterval } from "./confidence-interval.ts";
import type { MeanEstimate, MetricDistribution, PointRuns, Statistic } from "./study-types.ts";

/** With fewer runs, the 95th percentile is the maximum. */
const minRunsForTail = 20;

const isMeasured = (value: number): boolean => !Number.isNaN(value);

export function summarizeMetric(runs: PointRuns, name: string, unit: string): MetricDistribution {
  const column = runs.metrics[name]!;
  const values = column.filter(isMeasured);
  const statistics = computeStatistics(values, name);
  const open = new Set(runs.lowerBounds[name]);
  // A statistic is exact if it stays the same however large the open values really are.
  const highest = computeStatistics(
    column.map((value, row) => (open.has(runs.seeds[row]!) ? Infinity : value)).filter(isMeasured),
    name,
  );
  const atLeast = (Object.keys(highest) as Statistic[]).filter(
    (each) => highest[each] !== statistics[each],
  );
  const interval = toEstimate(clampInterval(computeConfidenceInterval(values, unit)), open.size);
  return {
    unit,
    count: values.length,
    ...statistics,
    worstSeed: runs.seeds[column.indexOf(statistics.worst)]!,
    ...(open.size > 0 && { lowerBounds: open.size, atLeast }),
    ...(interval && { interval }),
  };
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
  const differences = listDifferences(runs, reference, name);
  const open = runs.lowerBounds[name] ?? reference.lowerBounds[name] ?? [];
  return toEstimate(computeConfidenceInterval(differences.filter(isMeasured), ""), open.length);
}

const toEstimate = (
  { mean, low, high }: Partial<MeanEstimate>,
  lowerBounds: number,
): MeanEstimate | undefined =>
  low === undefined
    ? undefined
    : { mean: mean!, low, high: high!, ...(lowerBounds > 0 && { isUncertain: true }) };
