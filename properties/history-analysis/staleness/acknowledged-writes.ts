/** Indexes the acknowledged writes of each item, to determine which writes a later read missed. */

import { getEnd, getStart } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import { countBefore, countUpTo } from "../../../sim/parts/collections/count-before.ts";
import { defineView, groupWritesByItem } from "../history-index.ts";
import { findItemsWithoutPositions } from "../positions.ts";
import { splitTransactions } from "../single-item-operations.ts";

export interface AcknowledgedWrite {
  readonly request?: number;
  readonly at: number;
  readonly version: number;
  /** The newest version of the item acknowledged so far. */
  readonly newest: number;
  /** The instant at which the newest version was acknowledged. */
  readonly newestAt: number;
}

/** A delete and the instant at which it was sent. */
interface Removal {
  readonly at: number;
  /** The highest version of any delete sent so far. */
  readonly newest: number;
}

/** Writes by item, in order of acknowledgment. Only valid for writes with log positions. */
export type AcknowledgedWrites = ReadonlyMap<string, readonly AcknowledgedWrite[]>;

/** The indexes that staleness metrics and curves need for one part of a history. */
export interface WriteIndex {
  readonly acknowledged: AcknowledgedWrites;
  readonly resolveVersion: (read: Operation) => number;
  readonly itemsWithoutPositions: ReadonlySet<string>;
}

export function createWriteIndex(operations: readonly Operation[]): WriteIndex {
  const singleItemOperations = splitTransactions(operations);
  return {
    acknowledged: indexAcknowledgedWrites(singleItemOperations),
    resolveVersion: createVersionResolver(singleItemOperations),
    itemsWithoutPositions: findItemsWithoutPositions(singleItemOperations),
  };
}

export const indexAcknowledgedWrites = defineView((operations): AcknowledgedWrites => {
  const byItem = new Map<string, AcknowledgedWrite[]>();
  for (const [key, writes] of groupWritesByItem(splitTransactions(operations))) {
    const acknowledged = writes
      .filter(({ outcome }) => outcome === "ok")
      .sort(
        (one, other) => getEnd(one) - getEnd(other) || (one.version ?? 0) - (other.version ?? 0),
      );
    let [newest, newestAt] = [Number.NEGATIVE_INFINITY, 0];
    const list = acknowledged.map((write) => {
      const { request, version = 0 } = write;
      const at = getEnd(write);
      if (version > newest) [newest, newestAt] = [version, at];
      return { request, at, version, newest, newestAt };
    });
    if (list.length > 0) byItem.set(key, list);
  }
  return byItem;
});

/**
 * Returns a function that finds the version a read observed. A read that finds no item observes the
 * last delete that could have taken effect by then, acknowledged or not, or else the initial
 * version 0.
 */
export function createVersionResolver(
  operations: readonly Operation[],
): (read: Operation) => number {
  const removals = indexRemovals(operations);
  return (read) => {
    const { key, result, version = 0 } = read;
    if (result !== undefined) return version;
    const deletes = removals.get(key) ?? [];
    const last = deletes[countUpTo(deletes, getEnd(read)) - 1];
    return Math.max(version, last?.newest ?? 0);
  };
}

/** Groups deletes by item, in the order in which they were sent. */
const indexRemovals = defineView((operations): ReadonlyMap<string, readonly Removal[]> => {
  const byItem = new Map<string, Removal[]>();
  const deletes = splitTransactions(operations)
    .filter(({ kind, outcome }) => kind === "delete" && outcome !== "fail")
    .sort((one, other) => getStart(one) - getStart(other));
  for (const removal of deletes) {
    const { key, version = 0, position = 0 } = removal;
    const list = byItem.get(key) ?? [];
    byItem.set(key, list);
    list.push({
      at: getStart(removal),
      newest: Math.max(list.at(-1)?.newest ?? 0, version, position),
    });
  }
  return byItem;
});

/**
 * Returns the last write that was acknowledged before `instant`. Its `newest` field is the newest
 * version acknowledged by then.
 */
export const findLastAcknowledgedBefore = (
  writes: readonly AcknowledgedWrite[] | undefined,
  instant: number,
): AcknowledgedWrite | undefined => writes?.[countBefore(writes, instant) - 1];

export interface MissedWrites {
  /** The number of newer versions that had been acknowledged. */
  readonly versions: number;
  /** When the first of those versions was acknowledged, or undefined if there are none. */
  readonly since: number | undefined;
  /** The request that wrote that version. */
  readonly request?: number | undefined;
}

/** Finds the writes that are newer than `version` and were acknowledged before `instant`. */
export function findMissedWrites(
  writes: readonly AcknowledgedWrite[] | undefined = [],
  version: number,
  instant: number,
): MissedWrites {
  let versions = 0;
  let first: AcknowledgedWrite | undefined;
  for (let index = countBefore(writes, instant) - 1; index >= 0; index -= 1) {
    const write = writes[index]!;
    if (write.newest <= version) break;
    if (write.version <= version) continue;
    versions += 1;
    first = write;
  }
  return { versions, since: first?.at, request: first?.request };
}
