/**
 * Spares the analyses of a history the initial items that no request named. An item that was lost
 * or changed does not count as untouched, so the usual checks still report it.
 */

import {
  type FinalState,
  type History,
  isInitialPut,
  isPaged,
  type Operation,
  type UntouchedItems,
} from "../../sim/client/history.ts";
import { getRegionlessItemName } from "./global-item-name.ts";
import { sealOperations } from "./history-index.ts";
import { getOperationItem } from "./possible-writes.ts";

/** Returns undefined if there are none. */
export function findUntouchedItems(
  operations: readonly Operation[],
  { read, serviceWrites = [] }: FinalState,
): UntouchedItems | undefined {
  // The initial puts come first.
  const initialPuts: Operation[] = [];
  for (const each of operations) {
    if (!isInitialPut(each)) break;
    initialPuts.push(each);
  }
  const names = new Set(initialPuts.map(getRegionlessItemName));
  const touch = (operation: Operation): boolean => {
    for (const each of operation.parts ?? [operation]) names.delete(getRegionlessItemName(each));
    return names.size === 0;
  };
  if (operations.some((each, index) => index >= initialPuts.length && touch(each)))
    return undefined;
  serviceWrites.forEach(touch);
  for (const put of initialPuts) {
    const values = read(getOperationItem(put));
    if (values.length !== 1 || values[0] !== put.argument) touch(put);
  }
  const puts = new Set<number>();
  for (const put of initialPuts) if (names.has(getRegionlessItemName(put))) puts.add(put.request);
  return names.size === 0 ? undefined : { count: names.size, puts };
}

const reduced = new WeakMap<History, History>();

/** For an analysis that examines each item by itself, and ignores queries and scans. */
export function omitUntouchedItems(history: History): History {
  const { untouched, ...rest } = history;
  if (untouched === undefined) return history;
  if (!reduced.has(history)) {
    const operations = history.operations.filter(({ request }) => !untouched.puts.has(request));
    reduced.set(history, { ...rest, operations: sealOperations(operations) });
  }
  return reduced.get(history)!;
}

/** For any other analysis. A query or scan can observe every item. */
export const omitUnobservedItems = (history: History): History =>
  history.untouched === undefined || omitUntouchedItems(history).operations.some(isPaged)
    ? history
    : omitUntouchedItems(history);
