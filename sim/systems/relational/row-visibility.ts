/** Decides which version of a row a transaction sees. */

import { startSsiTracking } from "./conflicts.ts";
import type { Database, Transaction } from "./database.ts";
import { getRowAt, type Row } from "./rows.ts";

/** Returns the row version visible to this transaction. The caller holds any required lock. */
export function getVisibleRow(
  database: Database,
  transaction: Transaction,
  key: string,
): Pick<Row, "value" | "position" | "bytes"> | undefined {
  const { rows, transactions, locks } = database;
  switch (transaction.isolation.reads) {
    case "snapshot":
      transaction.snapshot ??= database.shown;
      return getRowAt(rows, key, transaction.snapshot);
    case "uncommitted": {
      for (const { transaction: holder } of locks.rows.get(key)?.holders ?? []) {
        const pending = transactions.get(holder)?.writes.get(key);
        if (pending !== undefined) return { ...pending, position: 0 };
      }
      return rows.get(key);
    }
    default:
      return rows.get(key);
  }
}

/**
 * Takes the transaction's snapshot if it has none. SSI tracking also starts here, because other
 * transactions can commit while this one waits for its first lock.
 */
export function takeSnapshot(database: Database, transaction: Transaction): void {
  transaction.snapshot ??= database.shown;
  startSsiTracking(database, transaction);
}

/**
 * True if the row has a committed change that the snapshot does not include. PostgreSQL checks both
 * before and after waiting for the lock.
 */
export function hasChangedSinceSnapshot(
  { rows }: Database,
  { isolation, snapshot }: Transaction,
  key: string,
): boolean {
  const newest = rows.get(key);
  if (!isolation.failsOnChange || newest === undefined || snapshot === undefined) return false;
  return newest.shown > snapshot;
}
