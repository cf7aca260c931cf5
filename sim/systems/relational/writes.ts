/** Statements that write one row and can create it: INSERT, and upserts with a condition. */

import { formatItemName, pickKeyFields } from "../../parts/items/item-name.ts";
import { type Condition, satisfies, type Value } from "../../parts/requests/condition.ts";
import type { Attributes, Page } from "../../parts/requests/operation.ts";
import { isDoomed, trackSsiInsert, trackSsiRead, trackSsiWrite } from "./conflicts.ts";
import type { Database, Transaction } from "./database.ts";
import {
  findPendingWrite,
  isRecord,
  lockInsertIntention,
  lockRecord,
  lockTable,
  splitGaps,
} from "./record-locks.ts";
import { hasChangedSinceSnapshot, takeSnapshot } from "./row-visibility.ts";
import type { Change, RowKey } from "./rows.ts";

export type StatementResult =
  | {
      readonly kind: "done";
      readonly value: Value | undefined;
      readonly position: number;
      /** The size of the row that a read returns. */
      readonly bytes?: number | undefined;
      /** Set only if a read by key found a second row (see `getShadowedRow`). */
      readonly page?: Page;
    }
  /** The statement runs again once it has the lock. */
  | { readonly kind: "waits"; readonly key: string }
  | { readonly kind: "condition-failed" | "unsupported" }
  | TransactionFailure;

/** An error that aborts the whole transaction. */
interface TransactionFailure {
  readonly kind: "serialization-failure" | "out-of-transaction-numbers";
}

export const hasFailed = (result: { readonly kind: string }): result is TransactionFailure =>
  result.kind === "serialization-failure" || result.kind === "out-of-transaction-numbers";

interface NewRow {
  readonly kind: "put";
  readonly value: Value;
  readonly bytes: number;
  readonly attributes?: Attributes;
}

type WriteRequest = RowKey & { readonly condition: Condition | undefined } & (
    | NewRow
    | {
        readonly kind: "update";
        readonly add: number;
        readonly bytes: number;
        readonly sets?: Attributes;
      }
    | { readonly kind: "delete" | "condition-check" }
  );

const waitFor = (key: string): StatementResult => ({ kind: "waits", key });

export const isOutOfIds = (database: Database, { writes }: Transaction): boolean =>
  database.isOutOfNumbers === true && writes.size === 0;

/** Adds a change to the transaction. The caller holds the row's exclusive lock. */
export function recordChange(database: Database, transaction: Transaction, change: Change): void {
  const { key, value } = change;
  const { writes, writtenValues } = transaction;
  const ownWrite = writes.get(key);
  const before = (ownWrite ?? database.rows.get(key))?.value;
  trackSsiWrite(database, transaction, key);
  if (before === undefined && value !== undefined) {
    trackSsiInsert(database, transaction);
    splitGaps(database, transaction, key);
  }
  const replaces = ownWrite !== undefined && (ownWrite.replaces || before === undefined);
  writes.set(key, replaces ? { ...change, replaces } : change);
  if (value !== before) writtenValues.push(value);
}

export const getFullKey = (row: RowKey): RowKey | undefined =>
  row.sort === undefined && row.table === undefined ? undefined : pickKeyFields(row);

/** A plain INSERT. It reports a duplicate key as a failed condition. */
export function insert(
  database: Database,
  transaction: Transaction,
  statement: RowKey & NewRow,
): StatementResult {
  if (isOutOfIds(database, transaction)) return { kind: "out-of-transaction-numbers" };
  const key = formatItemName(statement);
  const check = transaction.isolation.locksAllItSearches ? checkInnodbKey : checkPostgresKey;
  const earlyResult = check(database, transaction, key);
  if (earlyResult !== undefined) return earlyResult;
  if (!lockInsertIntention(database, transaction, key)) return waitFor(key);
  if (!lockRecord(database, transaction, key, "exclusive", "implicit")) return waitFor(key);
  const { value, bytes, attributes } = statement;
  recordChange(database, transaction, { key, value, bytes, of: getFullKey(statement), attributes });
  return { kind: "done", value, position: 0 };
}

const exists = ({ rows }: Database, { writes }: Transaction, key: string): boolean =>
  (writes.get(key) ?? rows.get(key))?.value !== undefined;

/** InnoDB checks for a duplicate under a shared lock, which it keeps. */
function checkInnodbKey(
  database: Database,
  transaction: Transaction,
  key: string,
): StatementResult | undefined {
  lockTable(transaction, "exclusive");
  if (!isRecord(database, key)) return undefined;
  if (!lockRecord(database, transaction, key, "shared")) return waitFor(key);
  return exists(database, transaction, key) ? { kind: "condition-failed" } : undefined;
}

/** PostgreSQL's unique index ignores snapshots and row locks, and waits only for a writer. */
function checkPostgresKey(
  database: Database,
  transaction: Transaction,
  key: string,
): StatementResult | undefined {
  if (transaction.isolation.failsOnChange) takeSnapshot(database, transaction);
  if (isDoomed(database, transaction)) return { kind: "serialization-failure" };
  const writer = findPendingWrite(database, key)?.writer;
  if (writer !== undefined && writer !== transaction.id) {
    database.locks.inserts.push({ transaction: transaction.id, key, writer });
    return waitFor(key);
  }
  if (!exists(database, transaction, key)) return undefined;
  // A duplicate that the transaction could not have seen in any serial order is retryable.
  trackSsiInsert(database, transaction, key);
  return { kind: isDoomed(database, transaction) ? "serialization-failure" : "condition-failed" };
}

/**
 * Writes a row whether or not it exists, like INSERT ... ON CONFLICT DO UPDATE. Conditions are
 * evaluated against the latest committed row, regardless of the transaction's snapshot.
 */
export function write(
  database: Database,
  transaction: Transaction,
  statement: WriteRequest,
): StatementResult {
  const key = formatItemName(statement);
  const { kind, condition } = statement;
  if (isOutOfIds(database, transaction)) return { kind: "out-of-transaction-numbers" };
  const newest = database.rows.get(key);
  // InnoDB takes its snapshot at the first read, and PostgreSQL at the first statement of any kind.
  if (transaction.isolation.failsOnChange) {
    takeSnapshot(database, transaction);
    // An UPDATE reads the row that it changes.
    if (newest?.value !== undefined) trackSsiRead(database, transaction, key);
  }
  if (hasChangedSinceSnapshot(database, transaction, key)) return { kind: "serialization-failure" };
  const current = transaction.writes.get(key) ?? newest;
  const before = current?.value;
  const isAllowed = condition === undefined || satisfies(condition, before);
  const isInsert = isAllowed && before === undefined && (kind === "put" || kind === "update");
  lockTable(transaction, "exclusive");
  // An insert holds no row lock while it waits for a gap, so the gap's holder can read again.
  if (isInsert && !lockInsertIntention(database, transaction, key)) return waitFor(key);
  const lockKind = isRecord(database, key) ? "record" : "implicit";
  if (!lockRecord(database, transaction, key, "exclusive", lockKind)) return waitFor(key);
  if (condition !== undefined || kind === "update" || (kind === "delete" && before !== undefined)) {
    trackSsiRead(database, transaction, key);
  }
  if (!isAllowed) return { kind: "condition-failed" };
  if (kind === "condition-check") {
    return { kind: "done", value: before, position: newest?.position ?? 0 };
  }
  if (kind === "update" && typeof before === "string") return { kind: "unsupported" };
  const value = computeNewValue(statement, before);
  const bytes = "bytes" in statement ? statement.bytes : 0;
  const existingAttributes = before === undefined ? undefined : current?.attributes;
  const attributes = computeNewAttributes(statement, existingAttributes);
  recordChange(database, transaction, { key, value, bytes, of: getFullKey(statement), attributes });
  return { kind: "done", value, position: 0 };
}

function computeNewValue(statement: WriteRequest, before: Value | undefined): Value | undefined {
  if (statement.kind === "put") return statement.value;
  return statement.kind === "update" ? Number(before ?? 0) + statement.add : undefined;
}

function computeNewAttributes(statement: WriteRequest, existing: Attributes | undefined) {
  if (statement.kind === "put") return statement.attributes;
  return statement.kind === "update" && statement.sets
    ? { ...existing, ...statement.sets }
    : existing;
}
