/** Reads and writes within a transaction. Whatever meets a lock comes again, from its beginning, once it has it. */

import type { Attributes, PageItem, TransactWrite } from "../../client/operation.ts";
import type { Condition, Value } from "../../parts/condition.ts";
import { satisfies } from "../../parts/condition.ts";
import { inKeyOrder } from "../../parts/key-range.ts";
import { everything, follow, noteRead, noteWrite } from "./conflicts.ts";
import type { Database, Transaction } from "./database.ts";
import {
  heldByOthers,
  isHeldByOther,
  type LockMode,
  lockGap,
  lockRow,
  mayInsert,
} from "./locks.ts";
import type { Asked, ChangeWhere } from "./messages.ts";
import { nameOf, type Row, type RowKey, rowAt, rowKeyOf } from "./rows.ts";

/** What a statement has come to. */
export type Result =
  | { readonly kind: "done"; readonly value: Value | undefined; readonly position: number }
  /** `left`: what is left of it when it comes again. Absent: all. */
  | { readonly kind: "waits"; readonly key: string; readonly left?: ChangeWhere }
  | { readonly kind: "condition-failed" | "unsupported" }
  | Failed;

/** The whole transaction cannot go on. */
interface Failed {
  readonly kind: "serialization-failure" | "out-of-transaction-numbers";
}

export const hasFailed = (result: { readonly kind: string }): result is Failed =>
  result.kind === "serialization-failure" || result.kind === "out-of-transaction-numbers";

type WriteAsked = RowKey & { readonly condition: Condition | undefined } & (
    | {
        readonly kind: "put";
        readonly value: Value;
        readonly bytes: number;
        readonly attributes?: Attributes;
      }
    | { readonly kind: "update"; readonly add: number; readonly bytes: number }
    | { readonly kind: "delete" | "condition-check" }
  );

const waitsAt = (key: string): Result => ({ kind: "waits", key });

export function read(database: Database, transaction: Transaction, key: string): Result {
  const own = transaction.writes.get(key);
  if (own !== undefined) return { kind: "done", value: own.value, position: 0 };
  if (transaction.isolation.reads === "locked") {
    if (!lock(database, transaction, key, "shared")) return waitsAt(key);
    const isMissing = database.rows.get(key)?.value === undefined;
    if (isMissing) lockGap(database.locks, transaction.id, key, presentKeys(database));
  }
  noteRead(database, transaction, key);
  const found = seen(database, transaction, key);
  return { kind: "done", value: found?.value, position: found?.position ?? 0 };
}

/** All rows, in the order of their keys. */
export function readAll(database: Database, transaction: Transaction): Result | AllRows {
  const { rows, locks } = database;
  const { writes, isolation, id } = transaction;
  if (isolation.reads === "locked") {
    if (!locks.gaps.some((gap) => gap.transaction === id && gap.after === gap.before)) {
      locks.gaps.push({ after: undefined, before: undefined, transaction: id });
    }
    // Rows that others have inserted and not committed are there too, locked.
    const there = new Set([...presentKeys(database), ...heldByOthers(locks, id)]);
    for (const key of [...there].sort(inKeyOrder)) {
      if (!lock(database, transaction, key, "shared")) return waitsAt(key);
    }
  }
  noteRead(database, transaction, everything);
  const items: PageItem[] = [];
  for (const key of [...new Set([...rows.keys(), ...writes.keys()])].sort(inKeyOrder)) {
    const found = writes.get(key) ?? seen(database, transaction, key);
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

/** The row as this transaction may see it; it has the lock, if it needs one. */
export function seen(
  database: Database,
  transaction: Transaction,
  key: string,
): Pick<Row, "value" | "position" | "bytes"> | undefined {
  const { rows, transactions, locks } = database;
  switch (transaction.isolation.reads) {
    case "snapshot":
      transaction.snapshot ??= database.shown;
      return rowAt(rows, key, transaction.snapshot);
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

/** It is tracked from here on, as others may commit while it waits for its first lock. */
function takeSnapshot(database: Database, transaction: Transaction): void {
  transaction.snapshot ??= database.shown;
  follow(database, transaction);
}

/** Somebody has committed a change of the row that its snapshot does not show. PostgreSQL looks before it waits, and after. */
function isTooLate({ rows }: Database, { isolation, snapshot }: Transaction, key: string): boolean {
  const newest = rows.get(key);
  if (!isolation.failsOnChange || newest === undefined || snapshot === undefined) return false;
  return newest.shown > snapshot;
}

/** Conditions are about the newest committed row, whatever the transaction's snapshot shows. */
export function write(database: Database, transaction: Transaction, asked: WriteAsked): Result {
  const key = nameOf(asked);
  const { writes, isolation, left } = transaction;
  if (database.isOutOfNumbers && writes.size === 0) return { kind: "out-of-transaction-numbers" };
  // InnoDB takes a snapshot when it first reads, PostgreSQL with the first statement of any kind.
  if (isolation.failsOnChange) {
    takeSnapshot(database, transaction);
    // An UPDATE reads the row that it changes.
    if (database.rows.get(key)?.value !== undefined) noteRead(database, transaction, key);
  }
  if (isTooLate(database, transaction, key)) return { kind: "serialization-failure" };
  if (!lock(database, transaction, key, "exclusive")) return waitsAt(key);
  if (isTooLate(database, transaction, key)) return { kind: "serialization-failure" };
  const newest = database.rows.get(key);
  const own = writes.get(key);
  const before = own === undefined ? newest?.value : own.value;
  if (asked.condition !== undefined || asked.kind === "update") {
    noteRead(database, transaction, key);
    if (asked.condition !== undefined && !satisfies(asked.condition, before)) {
      return { kind: "condition-failed" };
    }
  }
  if (asked.kind === "condition-check") {
    return { kind: "done", value: before, position: newest?.position ?? 0 };
  }
  if (asked.kind === "update" && typeof before === "string") return { kind: "unsupported" };
  const isInsert = before === undefined && asked.kind !== "delete";
  if (isInsert && !mayInsert(database.locks, transaction.id, key)) return waitsAt(key);
  noteWrite(database, transaction, key);
  const value = valueAfter(asked, before);
  const of = asked.sort === undefined && asked.table === undefined ? undefined : rowKeyOf(asked);
  const bytes = "bytes" in asked ? asked.bytes : 0;
  const kept = before === undefined ? undefined : (own ?? newest)?.attributes;
  const attributes = asked.kind === "put" ? asked.attributes : kept;
  writes.set(key, { key, value, bytes, of, attributes });
  if (value !== before) left.push(value);
  return { kind: "done", value, position: 0 };
}

function changeWhere(database: Database, transaction: Transaction, asked: ChangeWhere): Result {
  const { equals, adds, found = search(database, transaction, equals) } = asked;
  const condition: Condition =
    equals === undefined ? { kind: "exists" } : { kind: "equals", value: equals };
  const change =
    adds === undefined
      ? ({ kind: "delete", condition } as const)
      : ({ kind: "update", add: adds, bytes: 0, condition } as const);
  for (const [place, row] of found.entries()) {
    const result = write(database, transaction, { ...row, ...change });
    if (result.kind === "waits")
      return { ...result, left: { ...asked, found: found.slice(place) } };
    if (hasFailed(result)) return result;
  }
  return { kind: "done", value: undefined, position: 0 };
}

function search(
  database: Database,
  transaction: Transaction,
  equals: Value | undefined,
): readonly RowKey[] {
  const { rows, locks } = database;
  const { isolation, writes, id } = transaction;
  noteRead(database, transaction, everything);
  const there = new Set([...rows.keys(), ...writes.keys()]);
  if (isolation.locksAllItSearches) for (const key of heldByOthers(locks, id)) there.add(key);
  return [...there].sort(inKeyOrder).flatMap((key) => {
    const value = (writes.get(key) ?? seen(database, transaction, key))?.value;
    const isFound = value !== undefined && (equals === undefined || value === equals);
    if (!isolation.locksAllItSearches && !isFound) return [];
    return (writes.get(key) ?? rows.get(key))?.of ?? { key };
  });
}

type Canceled = {
  readonly kind: "canceled";
  /** Action by action. */
  readonly reasons: readonly string[];
};

/** All actions or none. Rows are locked in the order of their keys, so that two of these never come to a deadlock. */
export function writeAll(
  database: Database,
  transaction: Transaction,
  { actions }: TransactWrite,
): Result | Canceled {
  // It may come here again, from a lock.
  transaction.writes.clear();
  transaction.left.length = 0;
  const names = actions.map(nameOf);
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

/** SELECT ... FOR UPDATE of a row that need not be there. */
export function lockForUpdate(database: Database, transaction: Transaction, key: string): Result {
  const { rows, locks } = database;
  const { isolation, writes, id } = transaction;
  const own = writes.get(key);
  if (own !== undefined) return { kind: "done", value: own.value, position: 0 };
  if (isolation.failsOnChange) takeSnapshot(database, transaction);
  const isInserted = isolation.locksGaps && isHeldByOther(locks, id, key);
  const isMissing = rows.get(key)?.value === undefined && !isInserted;
  if (isMissing && isolation.locksGaps) lockGap(locks, id, key, presentKeys(database));
  if (isTooLate(database, transaction, key)) return { kind: "serialization-failure" };
  if (!isMissing && !lock(database, transaction, key, "exclusive")) return waitsAt(key);
  if (isTooLate(database, transaction, key)) return { kind: "serialization-failure" };
  const newest = rows.get(key);
  noteRead(database, transaction, key);
  return { kind: "done", value: newest?.value, position: newest?.position ?? 0 };
}

function valueAfter(
  asked: Exclude<WriteAsked, { readonly kind: "condition-check" }>,
  before: Value | undefined,
): Value | undefined {
  if (asked.kind === "put") return asked.value;
  return asked.kind === "update" ? Number(before ?? 0) + asked.add : undefined;
}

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

function* presentKeys({ rows }: Database): Iterable<string> {
  for (const [key, { value }] of rows) if (value !== undefined) yield key;
}

/** One statement, whichever it is. */
export function carryOut(
  database: Database,
  transaction: Transaction,
  request: Asked,
): Result | AllRows {
  switch (request.kind) {
    case "get":
      return request.consistency === "for-update"
        ? lockForUpdate(database, transaction, nameOf(request))
        : read(database, transaction, nameOf(request));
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
