/** Decides which version of a row a transaction sees. */

import { startSsiTracking } from "./conflicts.ts";
import { type Database, getSnapshot, type Transaction } from "./database.ts";
import { findPendingWrite } from "./record-locks.ts";
import { getRowAt, type Row } from "./rows.ts";

/** Returns the row version visible to this transaction. The caller holds any required lock. */
export function getVisibleRow(
  database: Database,
  transaction: Transaction,
  key: string,
): Pick<Row, "value" | "position" | "bytes" | "of" | "attributes"> | undefined {
  const { rows } = database;
  switch (transaction.isolation.reads) {
    case "snapshot":
      return getRowAt(rows, key, getSnapshot(database, transaction));
    case "uncommitted": {
      const pending = findPendingWrite(database, key)?.change;
      return pending === undefined ? rows.get(key) : { ...pending, position: 0 };
    }
    default:
      return rows.get(key);
  }
}

/**
 * Returns the snapshot's version of a row that another transaction has deleted and this one has
 * inserted again. PostgreSQL then shows this transaction two rows with the same primary key.
 */
export function getShadowedRow(
  database: Database,
  transaction: Transaction,
  key: string,
): Row | undefined {
  return transaction.writes.has(key) && hasChangedSinceSnapshot(database, transaction, key)
    ? getRowAt(database.rows, key, transaction.snapshot!)
    : undefined;
}

/**
 * Takes the transaction's snapshot if it has none. SSI tracking also starts here, because other
 * transactions can commit while this one waits for its first lock.
 */
export function takeSnapshot(database: Database, transaction: Transaction): void {
  getSnapshot(database, transaction);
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
  return newest.commitNumber > snapshot;
}
