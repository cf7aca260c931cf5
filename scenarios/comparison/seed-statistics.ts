/**
 * Aggregates a comparison over many seeds: means with confidence intervals, and differences paired
 * by seed.
 */

import type {
  CheckResult,
  ComparedSystem,
  Comparison,
  ComparisonOverSeeds,
  Interval,
  SystemOverSeeds,
} from "../../properties/comparison-result.ts";
import type { Verdict } from "../../properties/property.ts";
import { worstVerdict } from "../engine/runner/case-verdict.ts";

export interface SeedCollector {
  add(comparison: Comparison): void;
  result(): ComparisonOverSeeds;
}

interface Series {
  readonly unit: string;
  /** Maps a seed to its value. */
  readonly values: Map<number, number>;
}

/** The collector keeps only numbers, so a run can be garbage collected after it is added. */
export function createSeedCollector(): SeedCollector {
  const systems = new Map<string, { series: Map<string, Series>; verdicts: VerdictCounts }>();
  const details = new Map<string, SeedDetails>();
  const seeds: number[] = [];
  let last: Comparison | undefined;
  return {
    add(comparison) {
      last = comparison;
      seeds.push(comparison.seed);
      for (const system of comparison.systems) {
        const { name, figures: metrics, linearizable } = system;
        details.set(name, addDetails(details.get(name) ?? {}, system, comparison.seed));
        const entry = systems.get(name) ?? { series: new Map(), verdicts: emptyVerdictCounts() };
        systems.set(name, entry);
        entry.verdicts[linearizable.verdict] += 1;
        for (const [metricName, { value, unit }] of Object.entries(metrics)) {
          const series = entry.series.get(metricName) ?? { unit, values: new Map() };
          entry.series.set(metricName, series);
          series.values.set(comparison.seed, value);
        }
      }
    },
    result() {
      if (last === undefined) throw new RangeError("expected at least one seed, got none");
      const { tool, version, scenario, question, deadline, notes } = last;
      const [first] = systems.values();
      return {
        tool,
        version,
        scenario,
        question,
        deadline,
        ...(notes && { notes }),
        seeds: { first: seeds[0]!, last: seeds.at(-1)!, count: seeds.length },
        systems: [...systems].map(
          ([name, { series, verdicts }]): SystemOverSeeds => ({
            name,
            linearizable: verdicts,
            ...details.get(name),
            figures: mapSeries(series, ({ unit, values }) =>
              clampInterval(computeConfidenceInterval([...values.values()], unit)),
            ),
            ...(series === first?.series
              ? {}
              : { differences: computeDifferences(series, first!.series) }),
          }),
        ),
      };
    },
  };
}

type SeedDetails = Omit<SystemOverSeeds, "name" | "linearizable" | "figures" | "differences">;

/** Adds one seed's check results. The setup is that of the first seed. */
function addDetails(earlier: SeedDetails, system: ComparedSystem, seed: number): SeedDetails {
  const { setup, missingFeatures, notComparable, control, linearizable, checks } = system;
  const results: Record<string, Record<CheckResult, number>> = { ...earlier.results };
  for (const { name, result } of [{ name: "linearizable", ...linearizable }, ...checks]) {
    if (result === undefined) continue;
    const counts = results[name] ?? { guaranteed: 0, violated: 0, "not-seen": 0, unknown: 0 };
    results[name] = { ...counts, [result]: counts[result] + 1 };
  }
  const labels = checks.flatMap(({ name, label }) => (label === undefined ? [] : [[name, label]]));
  const lowerBounds = [...new Set([...(earlier.atLeast ?? []), ...(system.atLeast ?? [])])];
  const { setting = "", assumed = "", value = "", decides = [] } = control ?? {};
  const seeds = (earlier.control?.seeds ?? 0) + 1;
  const expectations = new Map(earlier.expectations?.map((each) => [each.name, each]));
  for (const each of system.expectations ?? []) {
    const worst = expectations.get(each.name)?.verdict;
    if (worst === undefined || worstVerdict([worst, each.verdict]) !== worst)
      expectations.set(each.name, { ...each, seed });
  }
  return {
    ...(setup && { setup }),
    ...(missingFeatures && { missingFeatures }),
    ...(notComparable && { notComparable }),
    ...earlier,
    results,
    ...(expectations.size > 0 && { expectations: [...expectations.values()] }),
    checkLabels: { ...earlier.checkLabels, ...Object.fromEntries(labels) },
    ...(lowerBounds.length > 0 && { atLeast: lowerBounds }),
    ...(decides.length > 0 && { control: { setting, assumed, value, seeds } }),
  };
}

type VerdictCounts = Record<Verdict, number>;
const emptyVerdictCounts = (): VerdictCounts => ({ holds: 0, broken: 0, unknown: 0 });

/** Subtracts the baseline's metrics, over the seeds for which both systems have the metric. */
const computeDifferences = (
  current: ReadonlyMap<string, Series>,
  baseline: ReadonlyMap<string, Series>,
): Readonly<Record<string, Interval>> =>
  Object.fromEntries(
    [...current].flatMap(([name, { unit, values }]) => {
      const baselineValues = baseline.get(name)?.values;
      const differences = [...values].flatMap(([seed, value]) => {
        const baselineValue = baselineValues?.get(seed);
        return baselineValue === undefined ? [] : [value - baselineValue];
      });
      return differences.length === 0
        ? []
        : [[name, computeConfidenceInterval(differences, unit)] as const];
    }),
  );

const mapSeries = (
  series: ReadonlyMap<string, Series>,
  summarize: (series: Series) => Interval,
): Readonly<Record<string, Interval>> =>
  Object.fromEntries([...series].map(([name, each]) => [name, summarize(each)]));

/**
 * Computes the mean and its 95% Student's t confidence interval. A single seed gives no interval.
 */
export function computeConfidenceInterval(values: readonly number[], unit: string): Interval {
  const count = values.length;
  const mean = values.reduce((sum, value) => sum + value, 0) / count;
  if (count < 2) return { mean, unit, seeds: count };
  const squares = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
  const margin = studentQuantile(count - 1) * Math.sqrt(squares / (count - 1) / count);
  return { mean, low: mean - margin, high: mean + margin, unit, seeds: count };
}

/** Clamps the interval: no metric is below 0, and no fraction is above 1. */
function clampInterval(interval: Interval): Interval {
  const { low, high, unit } = interval;
  if (low === undefined || high === undefined) return interval;
  const max = unit === "share" ? 1 : Number.POSITIVE_INFINITY;
  return { ...interval, low: Math.max(0, low), high: Math.min(max, high) };
}

/**
 * Returns the 97.5% quantile of Student's t. It is accurate to 0.001 up to 30 degrees of freedom
 * (from the table), and to 0.002 above that (by approximation).
 */
const studentQuantile = (degreesOfFreedom: number): number =>
  studentQuantileTable[degreesOfFreedom - 1] ?? 1.96 + 2.4 / degreesOfFreedom;

const studentQuantileTable = [
  12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179, 2.16, 2.145,
  2.131, 2.12, 2.11, 2.101, 2.093, 2.086, 2.08, 2.074, 2.069, 2.064, 2.06, 2.056, 2.052, 2.048,
  2.045, 2.042,
];
