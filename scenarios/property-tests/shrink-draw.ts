/** Shrinks a failing draw with fast-check's shrinker, within a budget of events. */

import { countEvents, type DrawSource } from "./draw-source.ts";
import type { Draw } from "./draws.ts";
import type { Sample } from "./sample.ts";
import { compareValues, type FlatValue, flatten } from "./shrink-step.ts";
import { repeatWithReadBack } from "./unguaranteed-passes.ts";

export interface Failure {
  readonly sample: Extract<Sample, { kind: "broken" | "invalid" | "over-budget" }>;
  /** The number of the draw that failed first. */
  readonly id: number;
  readonly draw: Draw;
  readonly value: FlatValue;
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
  if (shrinkBudget === 0 || failure.draw.path.includes(":")) return failure;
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
 * items. With one, tries each of the other changes once, unless it is small.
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
  const tryCandidate = (draw: Draw): Failure | undefined => {
    const value = flatten(draw.value);
    const { kind, id } = compareValues(best.value, value);
    // After a step, fast-check never offers the earlier candidates again, so they must have run.
    if (kind === "same") return allowance > 0 ? { ...best, draw } : undefined;
    if (kind === "small" || budget.remaining <= (kind === "other" ? Math.max(0, floor) : 0))
      return undefined;
    if (tried.has(id) || (kind === "fewer-items" && allowance > 0)) return undefined;
    tried.add(id);
    const first = source.run(draw.value, draw.seed);
    const sample = (needsReadBack && repeatWithReadBack(first)) || first;
    budget.remaining -= countEvents(first) + (sample === first ? 0 : countEvents(sample));
    onRun();
    // An unknown run is not a smaller failure.
    if (sample.kind !== best.sample.kind) return undefined;
    return { ...best, sample: sample as Failure["sample"], draw, value };
  };
  const findSmaller = () => best.draw.shrink().map(tryCandidate).find(Boolean);
  try {
    for (let smaller = findSmaller(); smaller; smaller = findSmaller()) best = smaller;
  } catch {
    // The caller's arbitrary threw for a smaller value, which must not lose the failure.
  }
  return best;
}
