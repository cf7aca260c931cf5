/** Collects a comparison over many seeds as a study whose cases are systems. */

import { decideComparison } from "../../properties/outcome/comparison-verdict.ts";
import type {
  CheckResult,
  ComparedSystem,
  Comparison,
  ComparisonOverSeeds,
  SystemOverSeeds,
} from "../../properties/results/comparison-result.ts";
import type { CaseSample, Study } from "../../properties/results/study-result.ts";
import { worstVerdict } from "../../properties/results/verdict.ts";
import { StudyCollector } from "../../properties/study/collector.ts";
import { computeConfidenceInterval } from "../../properties/study/confidence-interval.ts";
import { estimateDifference, listDifferences } from "../../properties/study/distribution.ts";
import { toSampleMeasure } from "../../properties/study/findings.ts";
import { isFaultGuard } from "../engine/runner/evaluate/fault-effects.ts";
import { SearchTotals, type SeedOutcome } from "../engine/search-verdict.ts";

export function createComparisonStudy() {
  const collector = new StudyCollector();
  const totals = new SearchTotals();
  const details = new Map<string, SeedDetails>();
  let header: Omit<ComparisonOverSeeds, "systems"> | undefined;
  return {
    add({ tool, version, scenario, question, deadline, notes, seed, ...run }: Comparison): void {
      // Among many seeds, one whose faults had no effect is an ordinary sample.
      const systems = run.systems.map(({ expectations = [], ...each }) => ({
        ...each,
        expectations: expectations.filter((row) => !isFaultGuard(row)),
      }));
      const { first = seed, count = 0 } = header?.seeds ?? {};
      const seeds = { first, last: seed, count: count + 1 };
      const unchecked = mergeUnchecked((header ?? run).unchecked, run.unchecked);
      header = {
        tool,
        version,
        scenario,
        question,
        deadline,
        ...(notes && { notes }),
        seeds,
        ...(unchecked.length > 0 && { unchecked }),
      };
      const cases = systems.filter(({ notComparable }) => !notComparable).map(toSample);
      collector.add({ scenario, seed, values: {}, cases });
      for (const each of systems) {
        details.set(each.name, addDetails(details.get(each.name) ?? {}, each, seed));
        const outcome = toSeedOutcome(scenario, each);
        // A system that did not run is no evidence that the checks pass.
        if (!each.notComparable || decideComparison([each]) !== "holds") totals.add(outcome);
      }
    },
    finish() {
      if (header === undefined) throw new RangeError("expected at least one seed, got none");
      const study = collector.finish();
      const [first] = details.keys();
      const systems = [...details].map(([name, each]) => ({
        ...each,
        figures: listMeans(study, name),
        ...(name !== first && { differences: listMeans(study, name, first) }),
      }));
      return { study, results: { ...header, systems }, ...totals.decide() };
    },
  };
}

/** One seed is enough to decide an expectation, or to show that a limit cannot last. */
function mergeUnchecked(
  earlier: Comparison["unchecked"] = [],
  added: Comparison["unchecked"] = [],
) {
  const isIn = (list: typeof added, { name, scope }: (typeof added)[number]) =>
    list.some((each) => each.name === name && each.scope === scope);
  return [
    ...earlier.filter((each) => each.steadyState || isIn(added, each)),
    ...added.filter((each) => each.steadyState && !isIn(earlier, each)),
  ];
}

function toSample(system: ComparedSystem): CaseSample {
  const { name, sample, figures, atLeast = [] } = system;
  const metrics = { ...sample?.metrics };
  for (const [key, measure] of Object.entries(figures)) {
    const isLowerBound = atLeast.includes(key) || metrics[key]?.isLowerBound;
    metrics[key] = { ...toSampleMeasure(measure), ...(isLowerBound && { isLowerBound }) };
  }
  return { tone: "unknown", ...sample, case: name, verdict: decideComparison([system]), metrics };
}

function toSeedOutcome(scenario: string, system: ComparedSystem): SeedOutcome {
  const { expectations: all = [], evidence } = system;
  const [shown = [], idle = []] = ["holds", "unknown"].map((result) =>
    all
      .filter(({ expected, verdict }) => expected && verdict === result)
      .map(({ name }) => ({ case: system.name, property: name })),
  );
  const expectations = all.filter(({ expected }) => !expected);
  const verdict = decideComparison([{ ...system, expectations }]);
  return { scenario, verdict, unknown: [], shown, idle, ...(evidence && { evidence }) };
}

/** Returns the mean of each metric of a system, or of its difference from another system. */
function listMeans({ points, columns }: Study, system: string, other?: string) {
  const find = (name?: string) => points.findIndex((point) => point.case === name);
  const [runs, reference] = [columns[find(system)]!, columns[find(other)]];
  const means = Object.entries(points[find(system)]?.metrics ?? {}).flatMap(
    ([name, { unit, interval }]) => {
      const all = other ? reference && listDifferences(runs, reference, name) : runs.metrics[name];
      const mean = computeConfidenceInterval(all?.filter(Number.isFinite) ?? [], unit);
      if (mean.seeds === 0) return [];
      const estimate = reference ? estimateDifference(runs, reference, name) : interval;
      return [[name, { ...mean, ...estimate }] as const];
    },
  );
  return Object.fromEntries(means);
}

type SeedDetails = Omit<SystemOverSeeds, "figures" | "differences">;

/** Adds one seed's check results. The setup is that of the first seed. */
function addDetails(
  earlier: Partial<SeedDetails>,
  system: ComparedSystem,
  seed: number,
): SeedDetails {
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
    const before = expectations.get(each.name)?.verdict;
    // One seed is enough to show an expected violation.
    const deciding = each.expected ? "holds" : worstVerdict([before ?? "holds", each.verdict]);
    if (before === undefined || (each.verdict === deciding && before !== deciding))
      expectations.set(each.name, { ...each, seed });
  }
  const verdicts = { holds: 0, broken: 0, unknown: 0, ...earlier.linearizable };
  verdicts[linearizable.verdict] += 1;
  return {
    name: system.name,
    ...(system.broken[0] !== undefined && { violation: { seed, reason: system.broken[0] } }),
    ...(setup && { setup }),
    ...(missingFeatures && { missingFeatures }),
    ...(notComparable && { notComparable }),
    ...earlier,
    linearizable: verdicts,
    results,
    ...(expectations.size > 0 && { expectations: [...expectations.values()] }),
    checkLabels: { ...earlier.checkLabels, ...Object.fromEntries(labels) },
    ...(lowerBounds.length > 0 && { atLeast: lowerBounds }),
    ...(decides.length > 0 && { control: { setting, assumed, value, seeds } }),
  };
}
