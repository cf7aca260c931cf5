import { isStrong, isWrite, type Operation } from "../../../sim/client/history.ts";
import { trackItems } from "../../../sim/kernel/activity.ts";
import { toSeconds } from "../../../sim/kernel/time.ts";
import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import type { SortKey } from "../../../sim/parts/requests/operation.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { defineHistoryCheck, type HistoryCheck } from "../../contracts/property.ts";
import { requireObservedWrite } from "../../history-analysis/observed-writes.ts";
import { getCollectionName, getOperationItem } from "../../history-analysis/possible-writes.ts";
import { splitTransactions } from "../../history-analysis/single-item-operations.ts";
import { findLsiPageError, type LocalIndex } from "./lsi-page-errors.ts";
import { type CollectionWrites, findPageError } from "./query-page-errors.ts";

/**
 * Checks strongly consistent queries item by item. A page need not be a snapshot, but each item's
 * presence and value must be consistent with some order of the writes. Sort order, key conditions
 * and limits are checked exactly.
 *
 * Only the last item shows where a page ended, so an item between two pages could belong to either.
 * Eventually consistent queries and scans are ignored, and so are queries of indexes other than
 * `localIndexes`, because the history does not show an index's key.
 */
export const queriesAgreeGivenIndexes = (localIndexes: readonly LocalIndex[]): HistoryCheck =>
  defineHistoryCheck({
    name: "queries-are-correct",
    label: "queries are correct",
    aspect: "consistency",
    violation: "wrong query results",
    statement:
      "A strongly consistent query returns all matching items in sort key order, with no missing or stale items.",
    source: "claim K1; developer guide, key conditions of queries",

    check({ operations }) {
      const findIndex = ({ item, range }: Operation): LocalIndex | undefined =>
        localIndexes.find(({ table, name }) => table === item?.table && name === range!.index);
      const strong = operations.filter(isStrongPage);
      // `isPart` marks a query with a filter, whose result cannot be predicted.
      const queries = strong.filter(
        (each) =>
          each.range!.isPart !== true &&
          (each.range!.index === undefined || findIndex(each) !== undefined),
      );
      if (queries.length === 0) {
        const reason =
          strong.length === 0
            ? "no strongly consistent query succeeded"
            : "every strongly consistent query used a filter or an index that this check cannot predict";
        return { verdict: "unknown", checked: 0, reason };
      }
      const collections = groupCollections(splitTransactions(operations));
      const precedingPages = findPrecedingPages(
        queries.filter(({ range }) => range!.index === undefined),
      );
      let items = 0;
      for (const query of trackItems("checking queries", queries)) {
        items += query.page?.items.length ?? 0;
        const collection = collections.get(getCollectionName(query)) ?? new Map();
        const index = findIndex(query);
        const pageError =
          index !== undefined
            ? findLsiPageError(query, index, collection)
            : findPageError(query, precedingPages.get(query) ?? [], collection);
        if (pageError === undefined) continue;
        const { request, process, completed, invoked, key } = query;
        return {
          verdict: "broken",
          checked: queries.length,
          reason: `query r${request} of ${key} (${process}, ${toSeconds(invoked)} s) ${pageError.what}`,
          at: completed ?? invoked,
          operations: [request, ...pageError.writes.slice(0, 9).map((write) => write.request)],
        };
      }
      const reason = `checked ${counted(queries.length, "page")} with ${counted(items, "item")}; all match the writes`;
      const pass = { verdict: "holds", checked: queries.length, reason } as const;
      return requireObservedWrite(pass, operations, queries, "strongly consistent query");
    },
  });

export const queriesAreCorrect = queriesAgreeGivenIndexes([]);

const isStrongPage = (operation: Operation): boolean =>
  operation.kind === "query" &&
  isStrong(operation) &&
  operation.outcome === "ok" &&
  operation.page !== undefined;

/** Groups writes by item collection and then by sort key. */
function groupCollections(operations: readonly Operation[]): Map<string, CollectionWrites> {
  const collections = new Map<string, Map<SortKey | undefined, Operation[]>>();
  for (const operation of operations) {
    if (!isWrite(operation)) continue;
    const name = getCollectionName(operation);
    const collection = collections.get(name) ?? new Map<SortKey | undefined, Operation[]>();
    collections.set(name, collection);
    const { sort } = getOperationItem(operation);
    appendTo(collection, sort, operation);
  }
  return collections;
}

/**
 * Maps each page to its preceding pages, nearest first, back to the first non-empty page or the
 * start of the query. The list is empty if the previous page is unknown.
 */
function findPrecedingPages(queries: readonly Operation[]): Map<Operation, readonly Operation[]> {
  const pagesByCursor = new Map<string, Operation>();
  const precedingPages = new Map<Operation, readonly Operation[]>();
  for (const query of queries) {
    const { startAfter } = query.range!;
    const previous =
      startAfter === undefined ? undefined : pagesByCursor.get(getCursorKey(query, startAfter));
    if (previous !== undefined) {
      const earlier = previous.page!.items.length > 0 ? [] : (precedingPages.get(previous) ?? []);
      precedingPages.set(query, [previous, ...earlier]);
    }
    const last = query.page?.last;
    if (last !== undefined) pagesByCursor.set(getCursorKey(query, last), query);
  }
  return precedingPages;
}

const getCursorKey = (query: Operation, token: string): string =>
  JSON.stringify([query.client, query.key, query.range?.wanted, query.range?.backwards, token]);
