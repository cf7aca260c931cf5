/**
 * Groups a history's operations by item and puts each group in log order.
 *
 * In an `ItemOrder`, `loose` holds operations whose responses have no log position, such as reads
 * of an absent item. `isOpen` means that a write's position is unknown, so the item cannot be
 * checked by log order. `absent` counts unacknowledged writes with no position, and `mayHaveMore`
 * means that they may still have taken effect.
 */

import { getStart } from "../../../sim/client/event-order.ts";
import { isWeak, type Operation } from "../../../sim/client/history.ts";
import { hasPosition } from "../../history-analysis/positions.ts";
import {
  mergeTokenAttempts,
  splitTransactions,
} from "../../history-analysis/single-item-operations.ts";
import { createItemOrder, getLogPosition, type ItemOrder, insertByRank } from "./item-order.ts";

export function buildItemOrders(operations: readonly Operation[]): readonly ItemOrder[] {
  const singlePassOrders = groupByItem(operations);
  if (singlePassOrders !== undefined) return [...singlePassOrders.values()];
  const orders = groupByItem(splitAndSort(operations))!;
  for (const key of listUnpositionedItems(operations)) {
    const order = orders.get(key);
    if (order !== undefined) order.isOpen = true;
  }
  return [...orders.values()];
}

/** Splits transactions into single-item operations and sorts everything by invocation time. */
const splitAndSort = (operations: readonly Operation[]): readonly Operation[] =>
  splitTransactions(operations).toSorted((one, other) => getStart(one) - getStart(other));

/**
 * Builds the orders in one pass. Returns undefined if the history has transactions or is not sorted
 * by invocation time.
 */
function groupByItem(operations: readonly Operation[]): Map<string, ItemOrder> | undefined {
  const orders = new Map<string, ItemOrder>();
  const isRecorded = operations.some(({ position }) => position !== undefined);
  let latestInvocation = Number.NEGATIVE_INFINITY;
  for (const operation of operations) {
    const { kind, key } = operation;
    const start = getStart(operation);
    if (start < latestInvocation || kind === "transact-write" || kind === "transact-get")
      return undefined;
    latestInvocation = start;
    if (kind === "query" || kind === "scan") continue;
    if (kind === "get" && isWeak(operation)) continue;
    let order = orders.get(key);
    if (order === undefined) {
      order = createItemOrder(key);
      orders.set(key, order);
    }
    if (kind === "get") addRead(order, operation);
    else addWrite(order, operation, isRecorded);
  }
  return orders;
}

function addRead(order: ItemOrder, read: Operation): void {
  if (read.outcome !== "ok") return;
  if (!hasPosition(read)) order.isOpen = true;
  else if (read.result === undefined) order.loose.push(read);
  else insertByRank(order, read);
}

/**
 * `isRecorded` means that log positions were recorded, so a write without one is not in the log.
 */
function addWrite(order: ItemOrder, write: Operation, isRecorded: boolean): void {
  if (write.outcome === "fail") {
    if (write.error === "condition-failed") order.loose.push(write);
  } else if (getLogPosition(write) > 0) {
    insertByRank(order, write);
  } else if (write.outcome === "ok") {
    if (hasPosition(write)) order.loose.push(write);
    else order.isOpen = true;
  } else {
    order.absent += 1;
    order.mayHaveMore ||= !isRecorded;
  }
}

/**
 * Lists the items that a transaction wrote at a position that neither its response nor the recorder
 * reports.
 */
const listUnpositionedItems = (operations: readonly Operation[]): readonly string[] =>
  mergeTokenAttempts(operations).flatMap(({ outcome, parts = [] }) =>
    parts.flatMap(({ kind, key, version, position }) => {
      const isWrite = kind !== "get" && kind !== "condition-check";
      return isWrite && outcome === "ok" && version === 0 && position === undefined ? [key] : [];
    }),
  );
