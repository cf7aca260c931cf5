/** Finds the items that a query may have to return, without reading the rest of their collection. */

import type { SortKey, SortKeyCondition } from "../../../sim/parts/requests/operation.ts";
import { compareSortKeys, matchesSortCondition } from "../sort-order.ts";

interface Lifetime {
  readonly from: number;
  readonly until: number;
}

interface SortedItem extends Lifetime {
  readonly sort: SortKey | undefined;
}

/** A range of items. Its lifetime covers all of theirs. */
export interface CandidateTree<Item> extends Lifetime {
  readonly first: Item;
  readonly last: Item;
  readonly halves?: readonly [CandidateTree<Item>, CandidateTree<Item>];
}

/** @param items at least one item, in sort key order */
export function buildCandidateTree<Item extends SortedItem>(
  items: readonly Item[],
  low = 0,
  high = items.length - 1,
): CandidateTree<Item> {
  const [first, last] = [items[low]!, items[high]!];
  if (low === high) return { first, last, from: first.from, until: first.until };
  const middle = (low + high) >>> 1;
  const left = buildCandidateTree(items, low, middle);
  const right = buildCandidateTree(items, middle + 1, high);
  const from = Math.min(left.from, right.from);
  return { first, last, from, until: Math.max(left.until, right.until), halves: [left, right] };
}

/** Yields the matching items that may exist at `instant`, in the order of the query. */
export function* listCandidates<Item extends SortedItem>(
  tree: CandidateTree<Item> | undefined,
  instant: number,
  condition: SortKeyCondition,
  backwards = false,
): Generator<Item> {
  const pending = tree ? [tree] : [];
  while (pending.length > 0) {
    const { from, until, first, last, halves } = pending.pop()!;
    if (from >= instant || until < instant || !mayMatch(condition, first, last)) continue;
    if (halves === undefined) yield first;
    else if (backwards) pending.push(halves[0], halves[1]);
    else pending.push(halves[1], halves[0]);
  }
}

/** The matching keys are contiguous, so they include an end of the range or begin inside it. */
function mayMatch(condition: SortKeyCondition, first: SortedItem, last: SortedItem): boolean {
  if (condition.kind === "all") return true;
  if (matchesSortCondition(condition, first.sort) || matchesSortCondition(condition, last.sort))
    return true;
  const { kind } = condition;
  const bound =
    kind === "between"
      ? condition.low
      : kind === "begins-with"
        ? condition.prefix
        : condition.value;
  return compareSortKeys(first.sort, bound) < 0 && compareSortKeys(bound, last.sort) < 0;
}
