import type { History } from "../../sim/client/history.ts";
import { iterateInGroups } from "../../sim/parts/collections/stored-list.ts";

/**
 * Yields a history in parts, each with all operations on a subset of the items. This bounds the
 * memory of checks that examine one item at a time. There is only one part if the history fits in
 * memory or contains transactions, queries or scans.
 */
export function* splitHistoryByItem(history: History): Generator<History, void> {
  for (const operations of iterateInGroups(history.operations))
    yield operations === history.operations ? history : { ...history, operations };
}
