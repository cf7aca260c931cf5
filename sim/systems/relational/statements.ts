/**
 * Executes reads and writes within a transaction. A statement that blocks on a lock runs again from
 * the start once it has the lock.
 *
 * A `key` here is a row's name as a single string, and a row's `of` field holds its structured key
 * (table, partition key and sort key). A snapshot is a value of `database.shown`, the number of
 * commits visible so far. `transaction.left` lists the values that the transaction's writes
 * produced. SSI is PostgreSQL's serializable snapshot isolation.
 */

import type { Attributes, PageItem, TransactWrite } from "../../client/operation.ts";
import type { Condition, Value } from "../../parts/condition.ts";
import { satisfies } from "../../parts/condition.ts";
import { inKeyOrder } from "../../parts/key-range.ts";
import { trackSsiRead, trackSsiWrite, wholeTableKey } from "./conflicts.ts";
import type { Database, Transaction } from "./database.ts";
import {
  isHeldByOther,
  type LockMode,
  listKeysHeldByOthers,
  lockGap,
  lockRow,
  mayInsert,
} from "./locks.ts";
import type { ChangeWhere, SqlRequest } from "./messages.ts";
import { getVisibleRow, hasChangedSinceSnapshot, takeSnapshot } from "./row-visibility.ts";
import { formatRowName, type RowKey, toRowKey } from "./rows.ts";

/** The result of executing a statement. */
export type StatementResult =
  | { readonly kind: "done"; readonly value: Value | undefined; readonly position: number }
  /** `left` is the work that remains after the wait. If absent, the whole statement reruns. */
  | { readonly kind: "waits"; readonly key: string; readonly left?: ChangeWhere }
  | { readonly kind: "condition-failed" | "unsupported" }
  | TransactionFailure;

/** An error that aborts the whole transaction. */
interface TransactionFailure {
  readonly kind: "serialization-failure" | "out-of-transaction-numbers";
}

export const hasFailed = (result: { readonly kind: string }): result is TransactionFailure =>
  result.kind === "serialization-failure" || result.kind === "out-of-transaction-numbers";

type WriteRequest = RowKey & { readonly condition: Condition | undefined } & (
    | {
        readonly kind: "put";
        readonly value: Value;
        readonly bytes: number;
        readonly attributes?: Attributes;
      }
    | { readonly kind: "update"; readonly add: number; readonly bytes: number }
    | { readonly kind: "delete" | "condition-check" }
  );

const waitFor = (key: string): StatementResult => ({ kind: "waits", key });

export function read(database: Database, transaction: Transaction, key: string): StatementResult {
  const ownWrite = transaction.writes.get(key);
  if (ownWrite !== undefined) return { kind: "done", value: ownWrite.value, position: 0 };
  if (transaction.isolation.reads === "locked") {
    if (!lock(database, transaction, key, "shared")) return waitFor(key);
    const isMissing = database.rows.get(key)?.value === undefined;
    if (isMissing) lockGap(database.locks, transaction.id, key, listExistingKeys(database));
  }
  trackSsiRead(database, transaction, key);
  const found = getVisibleRow(database, transaction, key);
  return { kind: "done", value: found?.value, position: found?.position ?? 0 };
}

/** Reads all rows in key order. */
export function readAll(database: Database, transaction: Transaction): StatementResult | AllRows {
  const { rows, locks } = database;
  const { writes, isolation, id } = transaction;
  if (isolation.reads === "locked") {
    // A gap lock with both bounds undefined covers the whole table. Take it only once.
    if (!locks.gaps.some((gap) => gap.transaction === id && gap.after === gap.before)) {
      locks.gaps.push({ after: undefined, before: undefined, transaction: id });
    }
    // Include uncommitted inserts by other transactions, which are locked.
    const candidates = new Set([...listExistingKeys(database), ...listKeysHeldByOthers(locks, id)]);
    for (const key of [...candidates].sort(inKeyOrder)) {
      if (!lock(database, transaction, key, "shared")) return waitFor(key);
    }
  }
  trackSsiRead(database, transaction, wholeTableKey);
  const items: PageItem[] = [];
  for (const key of [...new Set([...rows.keys(), ...writes.keys()])].sort(inKeyOrder)) {
    const found = writes.get(key) ?? getVisibleRow(database, transaction, key);
    if (found?.value === undefined) continue;
    const { value, bytes } = found;
    const of = writes.get(key)?.of ?? rows.get(key)?.of ?? { key };
    items.push({ key: of.key, sort: of.sort, value, bytes });
  }
  return { kind: "rows", items };
}

export interface AllRows {
  readonly kind: "rows";
  readonly items: readonly PageItem[];
}

/**
 * Writes a row. Conditions are evaluated against the latest committed row, regardless of the
 * transaction's snapshot.
 */
export function write(
  database: Database,
  transaction: Transaction,
  statement: WriteRequest,
): StatementResult {
  const key = formatRowName(statement);
  const { writes, isolation, left } = transaction;
  if (database.isOutOfNumbers && writes.size === 0) return { kind: "out-of-transaction-numbers" };
  // InnoDB takes its snapshot at the first read, and PostgreSQL at the first statement of any kind.
  if (isolation.failsOnChange) {
    takeSnapshot(database, transaction);
    // An UPDATE reads the row that it changes.
    if (database.rows.get(key)?.value !== undefined) trackSsiRead(database, transaction, key);
  }
  if (hasChangedSinceSnapshot(database, transaction, key)) return { kind: "serialization-failure" };
  if (!lock(database, transaction, key, "exclusive")) return waitFor(key);
  if (hasChangedSinceSnapshot(database, transaction, key)) return { kind: "serialization-failure" };
  const newest = database.rows.get(key);
  const ownWrite = writes.get(key);
  const before = ownWrite === undefined ? newest?.value : ownWrite.value;
  if (statement.condition !== undefined || statement.kind === "update") {
    trackSsiRead(database, transaction, key);
    if (statement.condition !== undefined && !satisfies(statement.condition, before)) {
      return { kind: "condition-failed" };
    }
  }
  if (statement.kind === "condition-check") {
    return { kind: "done", value: before, position: newest?.position ?? 0 };
  }
  if (statement.kind === "update" && typeof before === "string") return { kind: "unsupported" };
  const isInsert = before === undefined && statement.kind !== "delete";
  if (isInsert && !mayInsert(database.locks, transaction.id, key)) return waitFor(key);
  trackSsiWrite(database, transaction, key);
  const value = computeNewValue(statement, before);
  const of =
    statement.sort === undefined && statement.table === undefined ? undefined : toRowKey(statement);
  const bytes = "bytes" in statement ? statement.bytes : 0;
  const existingAttributes = before === undefined ? undefined : (ownWrite ?? newest)?.attributes;
  const attributes = statement.kind === "put" ? statement.attributes : existingAttributes;
  writes.set(key, { key, value, bytes, of, attributes });
  if (value !== before) left.push(value);
  return { kind: "done", value, position: 0 };
}

/**
 * Runs an UPDATE, or a DELETE if `adds` is undefined, on all matching rows. When the statement
 * resumes after a lock wait, `found` holds the rows that remain.
 */
function changeWhere(
  database: Database,
  transaction: Transaction,
  statement: ChangeWhere,
): StatementResult {
  const { equals, adds, found = findCandidateRows(database, transaction, equals) } = statement;
  const condition: Condition =
    equals === undefined ? { kind: "exists" } : { kind: "equals", value: equals };
  const change =
    adds === undefined
      ? ({ kind: "delete", condition } as const)
      : ({ kind: "update", add: adds, bytes: 0, condition } as const);
  for (const [position, row] of found.entries()) {
    const result = write(database, transaction, { ...row, ...change });
    if (result.kind === "waits")
      return { ...result, left: { ...statement, found: found.slice(position) } };
    if (hasFailed(result)) return result;
  }
  return { kind: "done", value: undefined, position: 0 };
}

function findCandidateRows(
  database: Database,
  transaction: Transaction,
  equals: Value | undefined,
): readonly RowKey[] {
  const { rows, locks } = database;
  const { isolation, writes, id } = transaction;
  trackSsiRead(database, transaction, wholeTableKey);
  const candidates = new Set([...rows.keys(), ...writes.keys()]);
  if (isolation.locksAllItSearches)
    for (const key of listKeysHeldByOthers(locks, id)) candidates.add(key);
  return [...candidates].sort(inKeyOrder).flatMap((key) => {
    const value = (writes.get(key) ?? getVisibleRow(database, transaction, key))?.value;
    const isMatch = value !== undefined && (equals === undefined || value === equals);
    if (!isolation.locksAllItSearches && !isMatch) return [];
    return (writes.get(key) ?? rows.get(key))?.of ?? { key };
  });
}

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
  transaction.left.length = 0;
  const names = actions.map(formatRowName);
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

/** SELECT ... FOR UPDATE of a row that may not exist. */
export function lockForUpdate(
  database: Database,
  transaction: Transaction,
  key: string,
): StatementResult {
  const { rows, locks } = database;
  const { isolation, writes, id } = transaction;
  const ownWrite = writes.get(key);
  if (ownWrite !== undefined) return { kind: "done", value: ownWrite.value, position: 0 };
  if (isolation.failsOnChange) takeSnapshot(database, transaction);
  const isInserted = isolation.locksGaps && isHeldByOther(locks, id, key);
  const isMissing = rows.get(key)?.value === undefined && !isInserted;
  if (isMissing && isolation.locksGaps) lockGap(locks, id, key, listExistingKeys(database));
  if (hasChangedSinceSnapshot(database, transaction, key)) return { kind: "serialization-failure" };
  if (!isMissing && !lock(database, transaction, key, "exclusive")) return waitFor(key);
  if (hasChangedSinceSnapshot(database, transaction, key)) return { kind: "serialization-failure" };
  const newest = rows.get(key);
  trackSsiRead(database, transaction, key);
  return { kind: "done", value: newest?.value, position: newest?.position ?? 0 };
}

function computeNewValue(
  statement: Exclude<WriteRequest, { readonly kind: "condition-check" }>,
  before: Value | undefined,
): Value | undefined {
  if (statement.kind === "put") return statement.value;
  return statement.kind === "update" ? Number(before ?? 0) + statement.add : undefined;
}

/** Requests a row lock. Returns false if the transaction must wait for it. */
function lock(
  { locks }: Database,
  { id, locked }: Transaction,
  key: string,
  mode: LockMode,
): boolean {
  const found = lockRow(locks, id, key, mode);
  if (found === "granted") locked.push(key);
  return found !== "waits";
}

function* listExistingKeys({ rows }: Database): Iterable<string> {
  for (const [key, { value }] of rows) if (value !== undefined) yield key;
}

/** Executes any statement. */
export function executeStatement(
  database: Database,
  transaction: Transaction,
  request: SqlRequest,
): StatementResult | AllRows {
  switch (request.kind) {
    case "get":
      return request.consistency === "for-update"
        ? lockForUpdate(database, transaction, formatRowName(request))
        : read(database, transaction, formatRowName(request));
    case "scan":
      return readAll(database, transaction);
    case "put":
    case "update":
    case "delete":
      return write(database, transaction, request);
    case "change-where":
      return changeWhere(database, transaction, request);
    default:
      return { kind: "unsupported" };
  }
}
