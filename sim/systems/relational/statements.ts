/**
 * Executes the statements of a transaction. A statement that blocks on a lock runs again once it
 * has the lock.
 *
 * A `key` here is a row's name as a single string. A snapshot is a value of `database.visibleCommits`, the
 * number of commits visible so far. SSI is PostgreSQL's serializable snapshot isolation. A result's
 * `position` is the log position of the row's version, or 0 if it has no committed version. A
 * shadowed row is a deleted row, still in the snapshot, whose key this transaction inserted again.
 */

import { formatItemName } from "../../parts/items/item-name.ts";
import { inKeyOrder } from "../../parts/items/key-range.ts";
import type { Value } from "../../parts/requests/condition.ts";
import type { PageItem, TransactWrite } from "../../parts/requests/operation.ts";
import { trackSsiRead, wholeTableKey } from "./conflicts.ts";
import { type Database, getSnapshot, type Transaction } from "./database.ts";
import { getProgress, searchAndLock } from "./locking-search.ts";
import type { LockMode } from "./locks.ts";
import type { PredicateUpdate, SqlRequest } from "./messages.ts";
import { findPendingWrite, listRecords } from "./record-locks.ts";
import { getShadowedRow, getVisibleRow } from "./row-visibility.ts";
import type { Change, Row } from "./rows.ts";
import {
  hasFailed,
  insert,
  isOutOfIds,
  recordChange,
  type StatementResult,
  write,
} from "./writes.ts";

export interface AllRows {
  readonly kind: "rows";
  readonly items: readonly PageItem[];
}

function read(database: Database, transaction: Transaction, key: string): StatementResult {
  if (transaction.isolation.reads === "locked") {
    return readAndLock(database, transaction, key, "shared");
  }
  // This call comes first because even a read of the transaction's own write takes the snapshot.
  const visibleRow = getVisibleRow(database, transaction, key);
  trackSsiRead(database, transaction, key);
  const ownWrite = transaction.writes.get(key);
  if (ownWrite === undefined) {
    return {
      kind: "done",
      value: visibleRow?.value,
      position: visibleRow?.position ?? 0,
      bytes: visibleRow?.bytes,
    };
  }
  const result = {
    kind: "done",
    value: ownWrite.value,
    position: 0,
    bytes: ownWrite.bytes,
  } as const;
  const shadowed = getShadowedRow(database, transaction, key);
  if (shadowed?.value === undefined) return result;
  const rows = [shadowed, ownWrite].filter(({ value }) => value !== undefined);
  return { ...result, page: { items: rows.map((row) => toPageItem(key, row)), last: undefined } };
}

/** SELECT ... FOR UPDATE of a row that may not exist. */
const lockForUpdate = (
  database: Database,
  transaction: Transaction,
  key: string,
): StatementResult => readAndLock(database, transaction, key, "exclusive");

function readAndLock(
  database: Database,
  transaction: Transaction,
  key: string,
  mode: LockMode,
): StatementResult {
  let value: Value | undefined;
  const visit = (_key: string, row: Row | Change): void => {
    value = row.value;
  };
  const interruption = searchAndLock(database, transaction, { key, mode, visit });
  if (interruption !== undefined) return interruption;
  const ownWrite = transaction.writes.get(key);
  if (ownWrite !== undefined) return { kind: "done", value, position: 0, bytes: ownWrite.bytes };
  // A missing row has the version of the delete that the search saw, if there was one.
  const newest = database.rows.get(key);
  const seenRow = transaction.isolation.failsOnChange
    ? getVisibleRow(database, transaction, key)
    : newest;
  return {
    kind: "done",
    value,
    position: seenRow?.value === value ? (seenRow?.position ?? 0) : 0,
    bytes: seenRow?.bytes,
  };
}

function toPageItem(
  key: string,
  { value, bytes, of: rowKey = { key } }: Omit<Change, "key">,
): PageItem {
  return { key: rowKey.key, sort: rowKey.sort, value: value!, bytes };
}

/** Reads all rows in key order. */
function readAll(
  database: Database,
  transaction: Transaction,
  isForUpdate = false,
): StatementResult | AllRows {
  const { writes, isolation } = transaction;
  if (isForUpdate || isolation.reads === "locked") {
    const { matches } = getProgress(database, transaction);
    const interruption = searchAndLock(database, transaction, {
      key: undefined,
      mode: isForUpdate ? "exclusive" : "shared",
      visit: (key, row) => matches.push(toPageItem(key, row)),
    });
    return interruption ?? { kind: "rows", items: [...matches] };
  }
  if (isolation.reads === "snapshot") getSnapshot(database, transaction);
  trackSsiRead(database, transaction, wholeTableKey);
  const items: PageItem[] = [];
  for (const key of listRecords(database).sort(inKeyOrder)) {
    const shadowed = getShadowedRow(database, transaction, key);
    if (shadowed?.value !== undefined) items.push(toPageItem(key, shadowed));
    const found = writes.get(key) ?? getVisibleRow(database, transaction, key);
    if (found?.value !== undefined) items.push(toPageItem(key, found));
  }
  return { kind: "rows", items };
}

/** Runs an UPDATE or a DELETE. Returns the matching rows, with the values that an UPDATE left. */
function changeWhere(
  database: Database,
  transaction: Transaction,
  { key: target, equals, adds, sets }: PredicateUpdate,
): StatementResult | AllRows {
  if (isOutOfIds(database, transaction)) return { kind: "out-of-transaction-numbers" };
  const { writes, writtenValues, isolation } = transaction;
  const progress = getProgress(database, transaction);
  progress.savepoint ??= { writes: [...writes.values()], changes: writtenValues.length };
  const interruption = searchAndLock(database, transaction, {
    key: target === "" ? undefined : target,
    equals,
    mode: "exclusive",
    isUpdate: adds !== undefined || sets !== undefined,
    visit(key, { value: before, of: rowKey, attributes }) {
      if (adds !== undefined && typeof before === "string") return;
      const value = adds === undefined ? sets : Number(before) + adds;
      const change = { key, value, bytes: 0, of: rowKey, attributes };
      progress.matches.push(toPageItem(key, { ...change, value: value ?? before }));
      // MySQL skips an update that changes nothing, so reads still return the snapshot's version.
      if (value === before && isolation.locksAllItSearches) return;
      recordChange(database, transaction, change);
    },
  });
  return interruption ?? { kind: "rows", items: [...progress.matches] };
}

/** Rolls back the rows that the waiting statement has already changed. Their locks remain. */
export function rollBackStatement({ progress, writes, writtenValues }: Transaction): void {
  if (progress?.savepoint === undefined) return;
  writes.clear();
  for (const change of progress.savepoint.writes) writes.set(change.key, change);
  writtenValues.length = progress.savepoint.changes;
}

/**
 * PostgreSQL notices that SSI has doomed a transaction only when a statement touches a row version,
 * so a lookup of a key that never existed still succeeds.
 */
export function touchesNoRow(database: Database, request: SqlRequest): boolean {
  if (request.key === "" || (request.kind !== "get" && request.kind !== "change-where")) {
    return false;
  }
  const key = formatItemName(request);
  return !database.rows.has(key) && findPendingWrite(database, key) === undefined;
}

/** Within a transaction, a put that requires a missing row is a plain INSERT. */
export const isInsert = (request: SqlRequest): boolean =>
  request.kind === "put" &&
  request.transaction !== undefined &&
  request.condition?.kind === "absent";

type Canceled = {
  readonly kind: "canceled";
  /** One reason per action. */
  readonly reasons: readonly string[];
};

/**
 * Applies all actions or none. Rows are locked in key order, so two such transactions never
 * deadlock.
 */
export function writeAll(
  database: Database,
  transaction: Transaction,
  { actions }: TransactWrite,
): StatementResult | Canceled {
  // Discard the writes of any earlier attempt, because the statement may be running again after a
  // lock wait.
  transaction.writes.clear();
  transaction.writtenValues.length = 0;
  const names = actions.map(formatItemName);
  const inOrder = actions
    .map((action, index) => ({ action, index, name: names[index]! }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
  const reasons = actions.map(() => "none");
  for (const { action, index } of inOrder) {
    const result = write(database, transaction, action);
    if (result.kind === "waits" || hasFailed(result)) return result;
    if (result.kind !== "done") reasons[index] = result.kind;
  }
  return reasons.some((reason) => reason !== "none")
    ? { kind: "canceled", reasons }
    : { kind: "done", value: undefined, position: 0 };
}

export function executeStatement(
  database: Database,
  transaction: Transaction,
  request: SqlRequest,
): StatementResult | AllRows {
  switch (request.kind) {
    case "get":
      return request.consistency === "for-update"
        ? lockForUpdate(database, transaction, formatItemName(request))
        : read(database, transaction, formatItemName(request));
    case "scan":
      return readAll(database, transaction, request.consistency === "for-update");
    case "put":
      return (isInsert(request) ? insert : write)(database, transaction, request);
    case "update":
    case "delete":
      return write(database, transaction, request);
    case "change-where":
      return changeWhere(database, transaction, request);
    default:
      return { kind: "unsupported" };
  }
}
