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
import {
  clampInterval,
  computeConfidenceInterval,
} from "../../properties/study/confidence-interval.ts";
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
