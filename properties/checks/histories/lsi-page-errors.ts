/** Checks one page of a query of an LSI against the writes to its item collection. */

import { getStart } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import type { PageItem, SortKey } from "../../../sim/parts/requests/operation.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import {
  findPossibleWrites,
  getEffectDeadline,
  mayProduce,
} from "../../history-analysis/possible-writes.ts";
import { compareSortKeys, matchesSortCondition } from "../../history-analysis/sort-order.ts";
import type { CollectionWrites, PageError } from "./query-page-errors.ts";

export interface LocalIndex {
  readonly table: string;
  readonly name: string;
  /** The attribute that is the index's sort key. */
  readonly sort: string;
  /** True if the entries have no values. */
  readonly isKeysOnly: boolean;
}

export const findLsiPageError = (
  query: Operation,
  index: LocalIndex,
  collection: CollectionWrites,
): PageError | undefined =>
  findShapeError(query) ??
  findWrongEntry(query, index, collection) ??
  findMissingEntry(query, index, collection);

/** Entries with the same sort key may come in any order. */
function findShapeError(query: Operation): PageError | undefined {
  const { items } = query.page!;
  const { limit, wanted: sortCondition } = query.range!;
  const createError = (description: string): PageError => ({ what: description, writes: [] });
  if (limit !== undefined && items.length > limit)
    return createError(
      `returned ${counted(items.length, "entry", "entries")}, expected at most ${limit}`,
    );
  for (const [position, entry] of items.entries()) {
    if (entry.key !== query.item?.key || !matchesSortCondition(sortCondition!, entry.sort))
      return createError(`returned ${formatEntry(entry)}, which does not match its key condition`);
    const previous = items[position - 1];
    if (previous !== undefined && comesBefore(query, entry.sort, previous.sort))
      return createError(`is out of order: ${formatEntry(entry)} after ${formatEntry(previous)}`);
  }
  return undefined;
}

function findWrongEntry(
  query: Operation,
  index: LocalIndex,
  collection: CollectionWrites,
): PageError | undefined {
  for (const entry of query.page!.items) {
    const { writes } = findPossibleStates(query, collection.get(entry.of?.sort) ?? []);
    // An update that does not set the sort key keeps it, so it may have produced any.
    const mayHaveProduced = (write: Operation): boolean =>
      write.kind !== "delete" &&
      (index.isKeysOnly || mayProduce(write, entry.value)) &&
      (write.attributes === undefined ||
        (write.kind === "update" && !(index.sort in write.attributes)) ||
        write.attributes[index.sort] === entry.sort);
    if (!writes.some(mayHaveProduced))
      return {
        what: `returned ${formatEntry(entry)}, which does not match the item at that time`,
        writes,
      };
  }
  return undefined;
}

function findMissingEntry(
  query: Operation,
  index: LocalIndex,
  collection: CollectionWrites,
): PageError | undefined {
  const returned = new Set(query.page!.items.map(({ of: baseKey }) => baseKey?.sort));
  for (const [sort, itemWrites] of collection) {
    if (returned.has(sort)) continue;
    const { writes, untouched } = findPossibleStates(query, itemWrites);
    if (!untouched && writes.every(({ attributes }) => isOnPage(query, attributes?.[index.sort])))
      return {
        what: `omitted the entry of item ${sort}, which existed before the query began`,
        writes,
      };
  }
  return undefined;
}

/** Whether the entry must be on this page. One that ties with a page boundary need not be. */
function isOnPage(query: Operation, sort: SortKey | undefined): boolean {
  const { items, last } = query.page!;
  const { wanted: sortCondition, startAfter } = query.range!;
  if (sort === undefined || !matchesSortCondition(sortCondition!, sort)) return false;
  if (items.length === 0) return startAfter === undefined && last === undefined;
  return (
    (startAfter === undefined || comesBefore(query, items[0]!.sort, sort)) &&
    (last === undefined || comesBefore(query, sort, items.at(-1)!.sort))
  );
}

const findPossibleStates = (query: Operation, writes: readonly Operation[]) =>
  findPossibleWrites(writes, getStart(query), getEffectDeadline(query));

const comesBefore = (
  { range }: Operation,
  one: SortKey | undefined,
  other: SortKey | undefined,
): boolean => (range!.backwards ? -1 : 1) * compareSortKeys(one, other) < 0;

const formatEntry = ({ sort, of: baseKey }: PageItem): string =>
  `the entry ${sort} of item ${baseKey?.sort}`;
