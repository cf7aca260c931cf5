import { explainEmptySearch } from "../../properties/evidence.ts";
import { countOf, countText } from "../../properties/number-text.ts";
import type { FailureKind, SeedResult, SweepView, SweptScenario } from "./sweep-view.ts";

/** What held and what broke, on how many seeds: one sentence. */
export function sweepAnswer(view: SweepView): string {
  const { scenarios, runs, idle } = view;
  if (runs === 0) return "No seed was judged.";
  const [only] = scenarios;
  const crashed = runsThat(view, "crash");
  const after = crashed === 0 ? "" : ` In ${countOf(crashed, "run")} quorate itself crashed.`;
  const broken = scenarios.filter((each) => has(each, "broken"));
  if (broken.length > 0) {
    return (
      (scenarios.length === 1 ? brokenChecks(view, only!) : brokenScenarios(scenarios, broken)) +
      after
    );
  }
  if (after !== "") return after.trim();
  const on =
    scenarios.length === 1
      ? `on ${runs === 1 ? "the one seed" : `all ${countText(runs)} seeds`}`
      : `in all ${countText(runs)} runs of ${countText(scenarios.length)} scenarios`;
  const unknown = runsThat(view, "unknown");
  if (unknown > 0) {
    return `Nothing broke, but a check could not be judged in ${countText(unknown)} of ${countOf(runs, "run")}.`;
  }
  if (idle.length > 0) {
    return `Every check held ${on}, but ${idle[0]!.property}, which a control run is to break, broke on none.`;
  }
  const empty = view.evidence && explainEmptySearch(view.evidence);
  return empty === undefined ? `Every check held ${on}.` : `Nothing was tested: ${empty}`;
}

/** How much that says of the seeds that nobody tried, and what was not judged. */
export function sweepCause({ runs, planned, share }: SweepView): string {
  const left = planned - runs;
  return `With 95 % confidence ${share} of all seeds fail a check.${left > 0 ? ` ${countText(left)} of ${countText(planned)} planned runs were not judged.` : ""}`;
}

const has = ({ runs }: SweptScenario, wanted: SeedResult): boolean =>
  runs.some(({ result }) => result === wanted);

const runsThat = ({ scenarios }: SweepView, wanted: SeedResult): number =>
  scenarios.reduce((sum, { runs }) => sum + countThat(runs, wanted), 0);

const countThat = (runs: SweptScenario["runs"], wanted: SeedResult): number =>
  runs.filter(({ result }) => result === wanted).length;

const mostNamed = 3;

/** "linearizable broke on 12 of 1,000 seeds; every other check held." */
function brokenChecks({ failures }: SweepView, { runs }: SweptScenario): string {
  const seedsOf = new Map<string, number>();
  for (const { failures: places } of runs) {
    const names = places.map((place) => failures[place]!).filter(isBroken);
    for (const name of new Set(names.map(({ property }) => property))) {
      seedsOf.set(name, (seedsOf.get(name) ?? 0) + 1);
    }
  }
  const checks = [...seedsOf].sort(([, one], [, other]) => other - one);
  const named = checks.map(([name, count], index) =>
    index === 0
      ? `${name} broke on ${count === runs.length ? "each" : countText(count)} of ${countOf(runs.length, "seed")}`
      : `${name} on ${countText(count)}`,
  );
  const isJudged = failures.every(isBroken);
  return `${listed(named, "check")}${isJudged ? "; every other check held" : ""}.`;
}

const isBroken = ({ result }: FailureKind): boolean => result === "broken";

/** "2 of 9 scenarios broke: leader-crash on 12 of 100 seeds, network-partition on 1." */
function brokenScenarios(all: readonly SweptScenario[], broken: readonly SweptScenario[]): string {
  const counts = broken
    .map(({ name, runs }) => ({ name, of: runs.length, count: countThat(runs, "broken") }))
    .sort((one, other) => other.count - one.count);
  const named = counts.map(
    ({ name, of, count }) => `${name} on ${countText(count)} of ${countOf(of, "seed")}`,
  );
  return `A check broke in ${countText(broken.length)} of ${countText(all.length)} scenarios: ${listed(named, "scenario")}.`;
}

function listed(texts: readonly string[], what: string): string {
  const left = texts.length - mostNamed;
  const more = left > 0 ? [`${countOf(left, `more ${what}`)}`] : [];
  const all = [...texts.slice(0, mostNamed), ...more];
  return all.length < 2 ? all.join("") : `${all.slice(0, -1).join(", ")} and ${all.at(-1)}`;
}
