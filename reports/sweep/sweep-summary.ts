import { capitalize } from "../../properties/outcome/findings.ts";
import { describeUnchecked } from "../../properties/outcome/unchecked-expectations.ts";
import { quoteCheckLabel } from "../../properties/results/lead.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import type { FailureKind, SeedResult, SweepView, SweptScenario } from "./sweep-view.ts";

/** Says which checks failed on how many seeds, or else gives the text of the verdict. */
export function summarizeSweep(view: SweepView): string {
  const { scenarios, sentence } = view;
  const broken = scenarios.filter((each) => hasResult(each, "broken"));
  // Merged results that lack a shard are also marked as interrupted.
  if (broken.length === 0)
    return view.isInterrupted && view.failures.length === 0
      ? `Some runs are missing. No check failed in ${countOf(view.runs, "run")}.${describeUnchecked(view.evidence?.unchecked)}`
      : capitalize(sentence);
  const crashed = countSweepRuns(view, "crash");
  return (
    (scenarios.length === 1
      ? describeFailedChecks(view, scenarios[0]!)
      : describeFailedScenarios(scenarios, broken, view.variedScenarios ? "variant" : "scenario")) +
    (crashed === 0 ? "" : ` ${countOf(crashed, "run")} threw an exception.`) +
    describeUnchecked(view.evidence?.unchecked)
  );
}

/** States the confidence bound on the failure rate, and how many planned runs were skipped. */
export function describeSweepConfidence(view: SweepView): string {
  const { runs, planned, share, seeds, variedScenarios } = view;
  const remaining = planned - runs;
  const estimate =
    share === undefined
      ? "These runs are too few to estimate how many"
      : `With 95% confidence, ${share} of all`;
  // A study reports the failures of each variant instead.
  const hasRate = !variedScenarios && !view.stoppedAtFailure && seeds.first !== seeds.last;
  return `${hasRate ? `${estimate} seeds fail a check.` : ""}${remaining > 0 ? ` ${countText(remaining)} of ${countText(planned)} planned runs were not completed.` : ""}`;
}

const hasResult = ({ runs }: SweptScenario, targetResult: SeedResult): boolean =>
  runs.some(({ result }) => result === targetResult);

const countSweepRuns = ({ scenarios }: SweepView, targetResult: SeedResult): number =>
  scenarios.reduce((sum, { runs }) => sum + countRuns(runs, targetResult), 0);

const countRuns = (runs: SweptScenario["runs"], targetResult: SeedResult): number =>
  runs.filter(({ result }) => result === targetResult).length;

const maxNamed = 3;

/** For example, "linearizable failed on 12 of 1,000 seeds; all other checks passed." */
function describeFailedChecks({ failures }: SweepView, { runs }: SweptScenario): string {
  const seedCounts = new Map<string, number>();
  for (const { failures: indexes } of runs) {
    const brokenChecks = indexes.map((failureIndex) => failures[failureIndex]!).filter(isBroken);
    for (const name of new Set(
      brokenChecks.map(({ property, label }) => quoteCheckLabel(property, label)),
    )) {
      seedCounts.set(name, (seedCounts.get(name) ?? 0) + 1);
    }
  }
  const checks = [...seedCounts].sort(([, one], [, other]) => other - one);
  const named = checks.map(([name, count], index) =>
    index === 0
      ? `${name} failed on ${count === runs.length ? "each" : countText(count)} of ${countOf(runs.length, "seed")}`
      : `${name} on ${countText(count)}`,
  );
  const isConclusive = failures.every(isBroken);
  return `${formatList(named, "check")}${isConclusive ? "; all other checks passed" : ""}.`;
}

const isBroken = ({ result }: FailureKind): boolean => result === "broken";

/**
 * For example, "A check failed in 2 of 9 scenarios: leader-crash on 12 of 100 seeds and
 * network-partition on 1 of 100 seeds."
 */
function describeFailedScenarios(
  all: readonly SweptScenario[],
  broken: readonly SweptScenario[],
  noun: string,
): string {
  const counts = broken
    .map(({ name, runs }) => ({ name, of: runs.length, count: countRuns(runs, "broken") }))
    .sort((one, other) => other.count - one.count);
  const named = counts.map(
    ({ name, of: seedCount, count }) =>
      `${name} on ${countText(count)} of ${countOf(seedCount, "seed")}`,
  );
  return `A check failed in ${countText(broken.length)} of ${countOf(all.length, noun)}: ${formatList(named, noun)}.`;
}

function formatList(texts: readonly string[], noun: string): string {
  const remaining = texts.length - maxNamed;
  const more = remaining > 0 ? [`${countOf(remaining, `more ${noun}`)}`] : [];
  const all = [...texts.slice(0, maxNamed), ...more];
  return all.length < 2 ? all.join("") : `${all.slice(0, -1).join(", ")} and ${all.at(-1)}`;
}
