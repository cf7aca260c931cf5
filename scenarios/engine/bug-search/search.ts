/** How long it takes to find a bug: seed after seed, from several places, until a check breaks. */

import { quantile } from "../../../properties/metrics/quantile.ts";
import type { Scenario } from "../scenario.ts";
import { type BugRun, runReproduction } from "./run-reproduction.ts";

export interface Search {
  /** How many seeds it took; undefined: more than allowed. */
  readonly seeds: number | undefined;
  /** In all of its runs. */
  readonly events: number;
  /** The seed that found it, with what broke there. */
  readonly found: (BugRun & { readonly seed: number }) | undefined;
}

/** Runs one seed. It may have learned from those before. */
export type SeedRunner = (seed: number) => BugRun;

/** Runs the same scenario with each seed; one tells nothing about the next. */
export const seedBySeed = (scenario: Scenario, caughtBy: string): SeedRunner => {
  return (seed) => runReproduction(scenario, caughtBy, seed);
};

/** One search: from `first` on, `most` seeds at most. */
function search(
  run: SeedRunner,
  { first, most }: { readonly first: number; readonly most: number },
  isFound: (run: BugRun) => boolean,
): Search {
  let events = 0;
  for (let tried = 1; tried <= most; tried += 1) {
    const seed = first + tried - 1;
    const result = run(seed);
    events += result.events;
    if (isFound(result)) return { seeds: tried, events, found: { ...result, seed } };
  }
  return { seeds: undefined, events, found: undefined };
}

/** What several searches say together. */
export interface Searches {
  /** The median; undefined: most of them found nothing. */
  readonly seeds: number | undefined;
  /** The median, of those that found something. */
  readonly events: number | undefined;
  /** The first that was found. */
  readonly found: Search["found"];
  /** All checks that broke, in any of them. */
  readonly broken: readonly string[];
}

/** So far from one another that no two searches meet. */
const apart = 100_000;

/**
 * `count` searches, from seeds far apart. When the first finds nothing the others are left out: what is
 * not found in `most` seeds once is no easy catch. `begin` makes a runner for each,
 * which has learned nothing yet. `isFound`: by default, the check that must catch the bug broke.
 */
export function searches(
  begin: () => SeedRunner,
  { count, most }: { readonly count: number; readonly most: number },
  isFound: (run: BugRun) => boolean = ({ caught }) => caught,
): Searches {
  const done: Search[] = [];
  for (let index = 0; index < count; index += 1) {
    const one = search(begin(), { first: 1 + index * apart, most }, isFound);
    done.push(one);
    if (index === 0 && one.found === undefined) break;
  }
  const found = done.flatMap((one) => (one.found === undefined ? [] : [one.found]));
  const cost = done.filter((one) => one.found !== undefined).map(({ events }) => events);
  return {
    seeds: known(median(done.map(({ seeds }) => seeds ?? Number.POSITIVE_INFINITY))),
    events: cost.length === 0 ? undefined : median(cost),
    found: found[0],
    broken: [...new Set(found.flatMap(({ broken }) => broken))],
  };
}

const known = (count: number): number | undefined =>
  count < Number.POSITIVE_INFINITY ? count : undefined;

/** The lower one of the two in the middle, where there are two. */
function median(values: readonly number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return quantile(sorted, 0.5);
}
