import { isSpent, type RemainingBudget } from "./budget.ts";
import { extractPrefix, listFinishedCalls } from "./extract.ts";
import type { Model } from "./model.ts";
import type { Part } from "./part.ts";
import { Search } from "./search.ts";

/**
 * The longest prefix of a part (one object's history) for which a legal order was found quickly.
 */
export interface Frontier {
  /** The number of calls in the prefix, counted in order of return. */
  readonly reached: number;
  /** A legal order of the prefix, as call indexes. It may include calls that returned later. */
  readonly order: readonly number[];
}

/**
 * Binary-searches for the longest prefix that can be linearized within `maxSteps` steps. For a
 * non-linearizable part, that is where the violation occurs, unless an earlier prefix is hard to
 * solve.
 */
export function findFrontier<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  maxSteps: number,
  budget: RemainingBudget,
): Frontier {
  const byReturn = listFinishedCalls(part);
  let reached = 0;
  let order: readonly number[] = [];
  let shortestUnsolved = byReturn.length;
  while (shortestUnsolved - reached > 1 && !isSpent(budget)) {
    const middle = (reached + shortestUnsolved) >> 1;
    const { part: prefix, indices } = extractPrefix(part, byReturn.slice(0, middle));
    const prefixOrder = findOrder(prefix, model, maxSteps, budget);
    if (prefixOrder === undefined) {
      shortestUnsolved = middle;
    } else {
      reached = middle;
      order = prefixOrder.map((index) => indices[index]!);
    }
  }
  return { reached, order };
}

/**
 * Searches for a legal order. The "partial" search runs first, and the "complete" search runs only
 * if the partial one may have missed an order. Returns undefined if there is no legal order or the
 * step limit is reached.
 */
export function findOrder<Call>(
  part: Part<Call>,
  model: Model<unknown, Call>,
  maxSteps: number,
  budget: RemainingBudget,
): readonly number[] | undefined {
  for (const mode of ["partial", "complete"] as const) {
    const search = new Search(part, model, mode);
    search.advance(maxSteps);
    budget.steps -= search.steps + part.calls.length;
    if (search.progress === "found") return search.order();
    if (search.progress !== "missed") return undefined;
  }
  return undefined;
}
