/** Checks one page of a query against the writes to its item collection. */

import { getEnd, getStart } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import type { PageItem, SortKey } from "../../../sim/parts/requests/operation.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import {
  findPossibleWrites,
  getOperationItem,
  isPossibleValue,
} from "../../history-analysis/possible-writes.ts";
import { compareSortKeys, matchesSortCondition } from "../../history-analysis/sort-order.ts";

/** The writes to one partition key's items, by sort key. */
export type CollectionWrites = ReadonlyMap<SortKey | undefined, readonly Operation[]>;

export interface PageError {
  /** A description of the error, such as "is out of order: 3 after 5". */
  readonly what: string;
  /** The writes that prove the error. */
  readonly writes: readonly Operation[];
}

/**
 * Returns the first error in a page that clients could detect, or undefined.
 *
 * @param precedingPages the preceding pages, nearest first, back to the first non-empty one
 */
export function findPageError(
  query: Operation,
  precedingPages: readonly Operation[],
  collection: CollectionWrites,
): PageError | undefined {
  return (
    findShapeError(query, precedingPages) ??
    findWrongItem(query, collection) ??
    findMissingItem(query, precedingPages, collection)
  );
}

/** Checks the sort order, key condition and limit, none of which depends on the writes. */
function findShapeError(
  query: Operation,
  precedingPages: readonly Operation[],
): PageError | undefined {
  const { items } = query.page!;
  const { limit, wanted: sortCondition } = query.range!;
  const createError = (description: string): PageError => ({ what: description, writes: [] });
  if (limit !== undefined && items.length > limit) {
    return createError(`returned ${counted(items.length, "item")}, expected at most ${limit}`);
  }
  const stray = items.find(
    ({ key, sort }) =>
      key !== getOperationItem(query).key || !matchesSortCondition(sortCondition!, sort),
  );
  if (stray !== undefined)
    return createError(
      `returned item ${formatItem(stray)}, which does not match its key condition`,
    );
  let last = precedingPages[0] === undefined ? undefined : findLastItem(precedingPages);
  for (const item of items) {
    if (last !== undefined && !comesAfter(query, item.sort, last.sort)) {
      return createError(`is out of order: ${formatItem(item)} after ${formatItem(last)}`);
    }
    last = item;
  }
  return undefined;
}

function findWrongItem(query: Operation, collection: CollectionWrites): PageError | undefined {
  for (const item of query.page!.items) {
    const writes = collection.get(item.sort) ?? [];
    const possible = findPossibleWrites(writes, getStart(query), getEnd(query));
    if (isPossibleValue(possible, item.value)) continue;
    return {
      what: `returned item ${formatItem(item)} with value ${item.value}, which it could not have had at that time`,
      writes: possible.writes,
    };
  }
  return undefined;
}

function findMissingItem(
  query: Operation,
  precedingPages: readonly Operation[],
  collection: CollectionWrites,
): PageError | undefined {
  const returned = new Set(query.page!.items.map(({ sort }) => sort));
  for (const [sort, writes] of collection) {
    if (returned.has(sort) || !matchesSortCondition(query.range!.wanted!, sort)) continue;
    // The item belonged on this page or on a preceding one.
    const pages = listCandidatePages(query, precedingPages, sort);
    const possible = pages.map((page) => findPossibleWrites(writes, getStart(page), getEnd(page)));
    if (pages.length === 0 || possible.some((states) => isPossibleValue(states, undefined)))
      continue;
    return {
      what: `omitted ${sort ?? "the item"}, which existed before the query began`,
      writes: possible.flatMap(({ writes: pageWrites }) => pageWrites),
    };
  }
  return undefined;
}

/**
 * Lists the pages on which an item with this sort key could belong. If the item exists, one of
 * these pages must contain it. The list is empty if the pages cannot be determined.
 */
function listCandidatePages(
  query: Operation,
  precedingPages: readonly Operation[],
  sort: SortKey | undefined,
): readonly Operation[] {
  const { items, last } = query.page!;
  // `last` is the pagination token. If it is set, an item after the end of this page may be on a
  // later page.
  const end = items.at(-1);
  if (last !== undefined && (end === undefined || comesAfter(query, sort, end.sort))) return [];
  const first = items[0];
  if (first !== undefined && comesAfter(query, sort, first.sort)) return [query];
  if (query.range!.startAfter === undefined) return [query];
  const earliest = precedingPages.at(-1);
  if (earliest === undefined) return [];
  const start = findLastItem(precedingPages);
  if (start !== undefined)
    return comesAfter(query, sort, start.sort) ? [query, ...precedingPages] : [];
  return earliest.range!.startAfter === undefined ? [query, ...precedingPages] : [];
}

/** The last item on the preceding pages, or undefined if they were empty. */
const findLastItem = (precedingPages: readonly Operation[]): PageItem | undefined =>
  precedingPages.map(({ page }) => page?.items.at(-1)).find((item) => item !== undefined);

/** Whether `sort` comes after `other` in the direction of the query. */
function comesAfter(
  query: Operation,
  sort: SortKey | undefined,
  other: SortKey | undefined,
): boolean {
  const order = compareSortKeys(sort, other);
  return query.range!.backwards ? order < 0 : order > 0;
}

const formatItem = ({ key, sort }: PageItem): string => (sort === undefined ? key : String(sort));
