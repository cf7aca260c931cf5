/**
 * Determines whether responses give each write's position in a per-item order. Not every database
 * has such an order.
 */

import type { Operation } from "../../sim/client/history.ts";
import { defineView } from "./history-index.ts";
import { splitTransactions } from "./single-item-operations.ts";

/**
 * Whether a response identifies the write that produced its value. An absent item needs no
 * position, and version 0 with a value means that the position is unknown.
 */
export function hasPosition({ kind, result, version }: Operation): boolean {
  if (version === undefined) return false;
  const hasValue = kind === "put" || kind === "update" || (kind === "get" && result !== undefined);
  return version > 0 || !hasValue;
}

/**
 * Finds the items that have a response without a position. Their writes cannot be compared by
 * position.
 */
export const findItemsWithoutPositions = defineView((operations): ReadonlySet<string> => {
  const items = new Set<string>();
  for (const operation of splitTransactions(operations)) {
    const { kind, outcome, key } = operation;
    const isSingleItem = kind !== "query" && kind !== "scan";
    if (isSingleItem && outcome === "ok" && !hasPosition(operation)) items.add(key);
  }
  return items;
});
