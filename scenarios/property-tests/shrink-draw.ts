/** Shrinks a failing draw with fast-check's shrinker, within a budget of events. */

import { countEvents, type DrawSource } from "./draw-source.ts";
import type { Sample } from "./sample.ts";
import { compareValues, type FlatValue, flatten } from "./shrink-step.ts";
import { repeatWithReadBack } from "./unguaranteed-passes.ts";

export interface Failure {
  readonly sample: Extract<Sample, { kind: "broken" | "invalid" | "over-budget" }>;
  /** The number of the draw that failed first. */
  readonly id: number;
  readonly drawn: unknown;
  readonly value: FlatValue;
  readonly path: string;
}

interface Shrinking {
  readonly source: DrawSource;
  readonly searchEvents: number;
  /** Is called at the start, and after each run. */
  onRun(): void;
}

/** A failure in the first draw would otherwise leave no budget to shrink its numbers. */
const minShrinkRuns = 12;

/** Removes faults first, and again at the end, because other changes can make one needless. */
export function shrinkDraw(failure: Failure, shrinking: Shrinking): Failure {
  const { source, searchEvents, onRun } = shrinking;
  const { shrinkBudget } = source.options;
  // A path with several steps has been shrunk.
  if (shrinkBudget === 0 || failure.path.includes(":")) return failure;
  // Every candidate that still failed would use its whole budget.
  if (failure.sample.kind === "over-budget") return failure;
  onRun();
  // `CheckFailure` shrinks a scenario in code.
  if (!failure.sample.formatFile()) return failure;
  const budget = { remaining: shrinkBudget };
  const shorter = followShrinker(shrinking, failure, budget, 0);
  const allowance = source.hasShrinkBudget
    ? shrinkBudget
    : Math.max(searchEvents, minShrinkRuns * countEvents(shorter.sample));
  const simpler = followShrinker(shrinking, shorter, budget, allowance);
  return simpler.sample === shorter.sample
    ? simpler
    : followShrinker(shrinking, simpler, budget, 0);
}

/**
 * Without an `allowance` of events, runs only the candidates that have fewer faults or other list
 * items. With one, tries each of the other changes once, unless it is small. A skipped candidate
 * counts as a pass, so fast-check's path stays valid.
 */
function followShrinker(
  { source, onRun }: Shrinking,
  start: Failure,
  budget: { remaining: number },
  allowance: number,
): Failure {
  let best = start;
  const floor = budget.remaining - allowance;
  const needsReadBack = start.sample.kind === "broken" && start.sample.hasAddedReadBack;
  const tried = new Set<string>();
  let calls = 0;
  const passes = (drawn: unknown, seed: number): boolean => {
    // fast-check first repeats the value at the path.
    if (++calls === 1) return false;
    const value = flatten(drawn);
    const { kind, id } = compareValues(best.value, value);
    if (kind === "same") return false;
    if (kind === "small" || budget.remaining <= (kind === "other" ? Math.max(0, floor) : 0))
      return true;
    if (tried.has(id) || (kind === "fewer-items" && allowance > 0)) return true;
    tried.add(id);
    const first = source.run(drawn, seed);
    const sample = (needsReadBack && repeatWithReadBack(first)) || first;
    budget.remaining -= countEvents(first) + (sample === first ? 0 : countEvents(sample));
    onRun();
    // An unknown run is not a smaller failure.
    if (sample.kind !== best.sample.kind) return true;
    best = { ...best, sample: sample as Failure["sample"], drawn, value };
    return false;
  };
  try {
    const { counterexamplePath } = source.check(start.path, false, passes);
    return counterexamplePath === null ? start : { ...best, path: counterexamplePath };
  } catch {
    // The caller's arbitrary threw for a smaller value, which must not lose the failure.
    return start;
  }
}
