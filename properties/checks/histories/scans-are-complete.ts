import { getEnd, getStart } from "../../../sim/client/event-order.ts";
import { isStrong, isWrite, type Operation } from "../../../sim/client/history.ts";
import { trackItems } from "../../../sim/kernel/activity.ts";
import { appendTo } from "../../../sim/parts/collections/group-by.ts";
import { type ItemKey, itemName, toItemKey } from "../../../sim/parts/requests/item-key.ts";
import type { PageItem } from "../../../sim/parts/requests/operation.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { createUnknownFinding, defineHistoryCheck } from "../../contracts/property.ts";
import { groupWritesByItem } from "../../history-analysis/history-index.ts";
import { requireObservedWrite } from "../../history-analysis/observed-writes.ts";
import {
  findPossibleWrites,
  getOperationItem,
  isPossibleValue,
} from "../../history-analysis/possible-writes.ts";
import { splitTransactions } from "../../history-analysis/single-item-operations.ts";

/**
 * Checks all pages of a completed, strongly consistent scan together. Every item that existed
 * throughout must appear exactly once, and no page may exceed its limit. Each page is read at a
 * different time, so a scan may or may not see a concurrent write. Eventually consistent scans are
 * ignored.
 */
export const scansAreComplete = defineHistoryCheck({
  name: "scans-are-complete",
  label: "scans are complete",
  aspect: "consistency",
  violation: "wrong scan results",
  statement:
    "A strongly consistent scan returns every item that existed throughout the scan, exactly once.",
  source: "claim K1; developer guide, Scan",

  check({ operations }) {
    const scans = listCompleteScans(operations);
    if (scans.length === 0)
      return createUnknownFinding("no strongly consistent scan ran to completion");
    const singleItemOperations = splitTransactions(operations);
    const writes = groupWritesByItem(singleItemOperations);
    const items = groupItemsByTable(singleItemOperations);
    for (const pages of trackItems("checking scans", scans)) {
      const error = findScanError(pages, items, writes);
      if (error === undefined) continue;
      const { request, process, invoked } = pages[0]!;
      return {
        verdict: "broken",
        checked: scans.length,
        reason: `scan r${request} (${process}) ${error}`,
        at: pages.at(-1)?.completed ?? invoked,
        operations: pages.map((page) => page.request).slice(0, 9),
      };
    }
    const pages = scans.reduce((sum, { length }) => sum + length, 0);
    const reason = `checked ${counted(scans.length, "scan")} with ${counted(pages, "page")}; no item is missing`;
    const pass = { verdict: "holds", checked: scans.length, reason } as const;
    return requireObservedWrite(pass, operations, scans.flat(), "strongly consistent scan");
  },
});

/**
 * Lists the pages, in order, of each scan that reached its last page. `range.pageOf` is the request
 * ID of the scan's first page, and `page.last` is undefined on the last page.
 */
function listCompleteScans(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  const pagesByFirstRequest = new Map<number, Operation[]>();
  for (const operation of operations) {
    const { kind, outcome, page, range } = operation;
    if (kind !== "scan" || !isStrong(operation) || outcome !== "ok" || page === undefined) {
      continue;
    }
    // The expected items of an index scan or of one parallel scan segment are unknown.
    if (range?.index !== undefined || range?.isPart === true) continue;
    const firstRequest = range?.pageOf ?? operation.retryOf ?? operation.request;
    appendTo(pagesByFirstRequest, firstRequest, operation);
  }
  return [...pagesByFirstRequest.values()].filter(
    (pages) => pages[0]!.range?.startAfter === undefined && pages.at(-1)!.page!.last === undefined,
  );
}

/** Lists all items that were ever written, by table. */
function groupItemsByTable(
  operations: readonly Operation[],
): ReadonlyMap<string, readonly ItemKey[]> {
  const byTable = new Map<string, Map<string, ItemKey>>();
  for (const operation of operations.filter(isWrite)) {
    const item = getOperationItem(operation);
    const items = byTable.get(item.table ?? "") ?? new Map<string, ItemKey>();
    byTable.set(item.table ?? "", items.set(operation.key, item));
  }
  return new Map([...byTable].map(([table, items]) => [table, [...items.values()]]));
}

function findScanError(
  pages: readonly Operation[],
  items: ReadonlyMap<string, readonly ItemKey[]>,
  writes: ReadonlyMap<string, readonly Operation[]>,
): string | undefined {
  const { table } = getOperationItem(pages[0]!);
  const returned = new Set<string>();
  const [from, until] = [getStart(pages[0]!), getEnd(pages.at(-1)!)];
  for (const { page, range } of pages) {
    const { limit = Number.POSITIVE_INFINITY } = range!;
    const itemCount = page!.items.length;
    if (itemCount > limit)
      return `returned a page of ${counted(itemCount, "item")}, expected at most ${limit}`;
    for (const item of page!.items) {
      const name = getItemName(item, table);
      if (returned.has(name)) return `returned ${name} twice`;
      returned.add(name);
      if (!isPossibleValue(findPossibleWrites(writes.get(name) ?? [], from, until), item.value)) {
        return `returned ${name} as ${item.value}, a value that it did not have during the scan`;
      }
    }
  }
  const missing = (items.get(table ?? "") ?? []).find((item) => {
    const name = itemName(item);
    if (returned.has(name)) return false;
    return !isPossibleValue(findPossibleWrites(writes.get(name) ?? [], from, until), undefined);
  });
  return missing === undefined
    ? undefined
    : `omitted ${itemName(missing)}, which existed throughout the scan`;
}

const getItemName = ({ key, sort }: PageItem, table: string | undefined): string =>
  itemName(toItemKey({ key, sort, table }));
