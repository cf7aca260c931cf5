/**
 * Measures how long it takes to find a bug by running consecutive seeds, from several starting
 * seeds, until a check fails.
 */

import { quantile } from "../../../properties/metrics/quantile.ts";
import { createCoverageGuide, withExtraFaults } from "../guided-search/guide.ts";
import type { Scenario } from "../scenario.ts";
import { type BugRun, runReproduction } from "./run-reproduction.ts";

interface SeedSearchResult {
  /** Number of seeds tried. Undefined if the limit was reached without finding the bug. */
  readonly seeds: number | undefined;
  /** Total events over all runs of the search. */
  readonly events: number;
  /** The seed that found the bug, and the result of its run. */
  readonly found: (BugRun & { readonly seed: number }) | undefined;
}

/** Runs one seed. A runner may use what it learned from earlier seeds. */
export type SeedRunner = (seed: number) => BugRun;

export const createIndependentRunner =
  (scenario: Scenario, caughtBy: string): SeedRunner =>
  (seed) =>
    runReproduction(scenario, caughtBy, seed);

/** Tries up to `maxSeeds` consecutive seeds, starting at `first`. */
function searchSeeds(
  run: SeedRunner,
  first: number,
  maxSeeds: number,
  isFound: (run: BugRun) => boolean,
): SeedSearchResult {
  let events = 0;
  for (let tried = 1; tried <= maxSeeds; tried += 1) {
    const seed = first + tried - 1;
    const result = run(seed);
    events += result.events;
    if (isFound(result)) return { seeds: tried, events, found: { ...result, seed } };
  }
  return { seeds: undefined, events, found: undefined };
}

export interface SearchSummary {
  /** Median number of seeds. Undefined if most searches found nothing. */
  readonly seeds: number | undefined;
  /** Median number of events among the searches that found the bug. */
  readonly events: number | undefined;
  /** The first run that found the bug. */
  readonly found: SeedSearchResult["found"];
  /** Every check that failed in any of the searches. */
  readonly broken: readonly string[];
}

/** Distance between starting seeds, large enough that no two searches overlap. */
const seedSpacing = 100_000;

/**
 * Runs `count` searches from widely spaced seeds. If the first finds nothing in `maxSeeds` seeds,
 * the bug is hard to find and the remaining searches are skipped.
 *
 * @param createRunner creates a new runner for each search
 * @param isFound defaults to whether the check that must catch the bug failed
 */
export function runSearches(
  createRunner: () => SeedRunner,
  { count, most: maxSeeds }: { readonly count: number; readonly most: number },
  isFound: (run: BugRun) => boolean = ({ caught }) => caught,
): SearchSummary {
  const results: SeedSearchResult[] = [];
  for (let index = 0; index < count; index += 1) {
    const search = searchSeeds(createRunner(), 1 + index * seedSpacing, maxSeeds, isFound);
    results.push(search);
    if (index === 0 && search.found === undefined) break;
  }
  const found = results.flatMap((search) => (search.found === undefined ? [] : [search.found]));
  const cost = results.filter((search) => search.found !== undefined).map(({ events }) => events);
  return {
    seeds: finiteOrUndefined(median(results.map(({ seeds }) => seeds ?? Number.POSITIVE_INFINITY))),
    events: cost.length === 0 ? undefined : median(cost),
    found: found[0],
    broken: [...new Set(found.flatMap(({ broken }) => broken))],
  };
}

const finiteOrUndefined = (count: number): number | undefined =>
  count < Number.POSITIVE_INFINITY ? count : undefined;

/** Returns the lower of the two middle values if the count is even. */
function median(values: readonly number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return quantile(sorted, 0.5);
}

/**
 * Creates a runner that mutates the faults of runs that reached new coverage, as `quorate sweep
 * --guided` does.
 */
export function createGuidedRunner(scenario: Scenario, caughtBy: string): SeedRunner {
  const guide = createCoverageGuide(scenario);
  const covered = new Set<string>();
  return (seed) => {
    const faults = guide.faultsFor(seed);
    const run = runReproduction(withExtraFaults(scenario, faults), caughtBy, seed, {
      coverage: true,
    });
    const newFeatures = run.reached.filter((feature) => !covered.has(feature));
    for (const feature of newFeatures) covered.add(feature);
    guide.learn(faults, newFeatures.length);
    return run;
  };
}
