/**
 * Capacity unit calculations (DynamoDB developer guide, read and write operations). A read costs 1
 * RCU per 4 KB, or half that if eventually consistent. A write costs 1 WCU per KB of the larger of
 * the old and new item. Sizes include attribute names and values but not storage overhead. Where
 * the sources conflict or are silent, the comments state our assumption.
 */

import type { Consistency } from "../requests/operation.ts";

const kilobyte = 1024;

/** Returns the RCU to read an item of `bytes`. A missing item costs the minimum. */
export function readUnits(bytes: number, consistency: Consistency): number {
  const units = Math.max(1, Math.ceil(bytes / (4 * kilobyte)));
  return consistency === "strong" ? units : units / 2;
}

/** Returns the WCU to change an item from `before` to `after` bytes (0 for a missing item). */
export const writeUnits = (before: number, after: number): number =>
  Math.max(1, Math.ceil(Math.max(before, after) / kilobyte));

/** Returns the WCU to delete an item of `before` bytes. A missing item costs the minimum. */
export const deleteUnits = (before: number): number => writeUnits(before, 0);

/**
 * Returns the RCU for one page of a Query or Scan. All evaluated bytes are rounded up together,
 * regardless of filters and projections. `evaluated` has the byte count of each partition searched,
 * including empty ones. The guide says that the number of partitions affects the cost but not by
 * how much; we assume at least one minimum read per partition.
 */
export function queryUnits(evaluated: readonly number[], consistency: Consistency): number {
  const totalBytes = evaluated.reduce((sum, bytes) => sum + bytes, 0);
  return Math.max(readUnits(totalBytes, consistency), evaluated.length * readUnits(0, consistency));
}

/** Returns the RCU for one action of TransactGetItems: twice a strongly consistent read. */
export const transactReadUnits = (bytes: number): number => 2 * readUnits(bytes, "strong");

/**
 * Returns the table's WCU for one write of TransactWriteItems. The cost of index writes is not
 * doubled.
 */
export const transactWriteUnits = (before: number, after: number): number =>
  2 * writeUnits(before, after);

/**
 * Returns the WCU for a ConditionCheck in TransactWriteItems, which costs as much as writing the
 * item.
 */
export const conditionCheckUnits = (bytes: number): number => transactWriteUnits(bytes, bytes);

/**
 * Returns the RCU for one action of a transaction that is retried with the same idempotency token
 * and not executed again.
 */
export const replayedActionUnits = (before: number, after: number): number =>
  transactReadUnits(Math.max(before, after));

/**
 * Returns the WCU charged for a single write whose condition failed. The guide's example charges
 * for the larger of the existing and the new item. Measurements for AWS's cost calculator found a
 * charge for the existing item, or for the new item if none existed. We charge a put for the larger
 * of the two, and an update or delete for the existing item.
 */
export const failedConditionWriteUnits = (
  kind: "put" | "update" | "delete",
  before: number,
  proposed: number,
): number => writeUnits(before, kind === "put" ? proposed : 0);

/**
 * The size in bytes of an item's projected index entry, or undefined if the item is not in the
 * index.
 */
export type EntrySize = number | undefined;

/**
 * Returns the WCU that a write consumes on one index. A GSI uses its own capacity, and an LSI uses
 * the table's. `change` applies if the entry exists both before and after the write.
 */
export function indexWriteUnits(
  before: EntrySize,
  after: EntrySize,
  change: "none" | "content" | "key",
): number {
  if (before === undefined) return after === undefined ? 0 : writeUnits(0, after);
  if (after === undefined) return deleteUnits(before);
  switch (change) {
    case "none":
      return 0;
    case "content":
      return writeUnits(before, after);
    case "key":
      return deleteUnits(before) + writeUnits(0, after);
  }
}

/** The WCU for a TTL deletion, including indexes, in the Region where the item expires. */
export const expiryUnits = 0;
