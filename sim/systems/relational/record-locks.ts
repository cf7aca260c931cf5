/**
 * Takes locks on index records for a transaction, following InnoDB (lock0lock.cc). A record is a
 * committed row, a deleted row or an uncommitted insert. A lock covers the record, the gap before
 * it, or both (a next-key lock). PostgreSQL uses only `lockRecord`.
 */

import { reportChange } from "../../parts/collections/key-changes.ts";
import { getIndex } from "../../parts/collections/sorted-index.ts";
import type { Database, Transaction } from "./database.ts";
import {
  addGap,
  findGapAround,
  type Gap,
  isWithin,
  type LockMode,
  lockRow,
  mayInsert,
} from "./locks.ts";
import type { Change } from "./rows.ts";

type LockKind = "record" | "gap" | "next-key" | "insert";

/** Returns the uncommitted write to this row, if any, and its transaction. */
export function findPendingWrite(
  { locks, transactions }: Database,
  key: string,
): { readonly writer: number; readonly change: Change } | undefined {
  for (const { transaction: writer } of locks.rows.get(key)?.holders ?? []) {
    const change = transactions.get(writer)?.writes.get(key);
    if (change !== undefined) return { writer, change };
  }
  return undefined;
}

export const isRecord = (database: Database, key: string): boolean =>
  database.rows.has(key) || findPendingWrite(database, key) !== undefined;

/** Lists the keys of all records, in no particular order. */
export const listRecords = (database: Database): string[] => [
  ...database.rows.keys(),
  ...listUncommittedInserts(database),
];

function listUncommittedInserts({ rows, transactions }: Database): string[] {
  const keys: string[] = [];
  for (const { writes } of transactions.values()) {
    for (const key of writes.keys()) if (!rows.has(key)) keys.push(key);
  }
  return keys;
}

/** Returns the nearest records on both sides of a key. */
export function findRecordGap(database: Database, key: string): Pick<Gap, "after" | "before"> {
  const index = getIndex(database.rows, "name", (_, name: string) => [name]);
  const neighbors = listUncommittedInserts(database);
  for (const range of [{ to: key, backwards: true }, { from: `${key}\0` }]) {
    const [nearest] = index.scan(range);
    if (nearest !== undefined) neighbors.push(nearest.key);
  }
  return findGapAround(key, neighbors);
}

/**
 * Counts a lock toward the transaction's deadlock weight. InnoDB keeps one structure for all of a
 * transaction's locks of the same mode and kind in a page, and a new one for each wait.
 */
function countLock(
  { lockStructures, waiting }: Transaction,
  mode: LockMode,
  kind: LockKind,
  waits = false,
): void {
  const name = lockNames[mode][kind];
  // The structure of a current wait is the last one, and it cannot hold granted locks.
  const granted = waiting === undefined ? lockStructures : lockStructures.slice(0, -1);
  if (waits) lockStructures.push(name);
  else if (!granted.includes(name)) lockStructures.unshift(name);
}

/** The lock modes as MySQL's performance_schema.data_locks shows them. */
const lockNames = {
  shared: { record: "S,REC_NOT_GAP", gap: "S,GAP", "next-key": "S", insert: "" },
  exclusive: { record: "X,REC_NOT_GAP", gap: "X,GAP", "next-key": "X", insert: "X,INSERT" },
} as const;

/** Counts the intention lock on the table, which precedes every row lock and never waits. */
export function lockTable({ lockStructures }: Transaction, mode: LockMode): void {
  const name = mode === "shared" ? "IS" : "IX";
  if (!lockStructures.includes("IX") && !lockStructures.includes(name)) lockStructures.push(name);
}

/** An insert's lock has no structure until some transaction requests a lock on its record. */
export function makeLockExplicit(database: Database, key: string): void {
  const holder = database.locks.rows.get(key)?.holders[0];
  if (holder?.isImplicit !== true) return;
  holder.isImplicit = false;
  countLock(database.transactions.get(holder.transaction)!, "exclusive", "record");
}

/** Returns false if the transaction must wait. An "implicit" lock counts only if it waits. */
export function lockRecord(
  database: Database,
  transaction: Transaction,
  key: string,
  mode: LockMode,
  kind: "record" | "next-key" | "implicit" = "record",
): boolean {
  makeLockExplicit(database, key);
  const heldMode = getHeldMode(database, transaction, key);
  if (heldMode === "exclusive" || heldMode === mode) return true;
  const result = lockRow(database.locks, transaction.id, key, mode);
  if (result === "granted") transaction.locked.push(key);
  const waits = result === "waits";
  if (kind !== "implicit") countLock(transaction, mode, kind, waits);
  else if (waits) countLock(transaction, mode, "record", waits);
  else database.locks.rows.get(key)!.holders[0]!.isImplicit = true;
  return !waits;
}

export const getHeldMode = (
  { locks }: Database,
  { id }: Transaction,
  key: string,
): LockMode | undefined =>
  locks.rows.get(key)?.holders.find(({ transaction }) => transaction === id)?.mode;

/**
 * Locks a record and the gap back to the previous record, `after`. The gap blocks inserts even
 * while the request for the record waits.
 */
export function lockNextKey(
  database: Database,
  transaction: Transaction,
  after: string | undefined,
  key: string,
  mode: LockMode,
): boolean {
  const heldMode = getHeldMode(database, transaction, key);
  const gap = { after, before: key, transaction: transaction.id, mode };
  // If the record is not locked yet, skip the search for an existing gap lock, which is O(n).
  if (heldMode === undefined) database.locks.gaps.push(gap);
  const isNewGap = heldMode === undefined || addGap(database.locks, gap);
  if (isNewGap && (heldMode === "exclusive" || heldMode === mode))
    countLock(transaction, mode, "gap");
  if (lockRecord(database, transaction, key, mode, "next-key")) return true;
  if (isNewGap) database.locks.rows.get(key)!.queue.at(-1)!.addedGap = true;
  return false;
}

/** Locks the gap between two records. Gap locks never wait. */
export function lockGapBetween(
  database: Database,
  transaction: Transaction,
  { after, before }: { readonly after: string | undefined; readonly before: string | undefined },
  mode: LockMode,
): void {
  if (!addGap(database.locks, { after, before, transaction: transaction.id, mode })) return;
  // InnoDB stores a lock on the last gap as a next-key lock on the page's supremum record.
  countLock(transaction, mode, before === undefined ? "next-key" : "gap");
}

/** Returns false if the insert must wait for another transaction's gap lock. */
export function lockInsertIntention(
  { locks }: Database,
  transaction: Transaction,
  key: string,
): boolean {
  if (mayInsert(locks, transaction.id, key)) return true;
  countLock(transaction, "exclusive", "insert", true);
  return false;
}

/** A new record divides its gap, and the inserting transaction keeps its lock on both halves. */
export function splitGaps({ locks }: Database, transaction: Transaction, key: string): void {
  if (!locks.gaps.some((gap) => isWithin(gap, key))) return;
  // Other inserts of this key are no longer inside a gap, but they wait for the same transaction.
  locks.inserts = locks.inserts.map((insert) =>
    insert.key === key ? { ...insert, writer: transaction.id } : insert,
  );
  locks.gaps = locks.gaps.flatMap((gap) => {
    if (!isWithin(gap, key)) return gap;
    countLock(transaction, gap.mode ?? "shared", "gap");
    return [
      { ...gap, before: key },
      { ...gap, after: key },
    ];
  });
}

/**
 * Removes the records that an aborted transaction inserted. The gaps on both sides of each record
 * merge, and requests for the record become locks on the merged gap. Returns the transactions that
 * must run their statements again.
 */
export function removeInsertedRecords(database: Database, aborted: Transaction): number[] {
  const { rows, locks, transactions } = database;
  const woken: number[] = [];
  for (const key of [...aborted.writes.keys()].reverse()) {
    if (rows.has(key)) continue;
    aborted.writes.delete(key);
    const lock = locks.rows.get(key);
    const queue = lock?.queue.splice(0) ?? [];
    reportChange(locks.rows, key);
    if (queue.length + locks.gaps.length === 0) continue;
    const merged = findRecordGap(database, key);
    const bordering = locks.gaps.filter(({ after, before }) => after === key || before === key);
    locks.gaps = locks.gaps.filter(({ after, before }) => after !== key && before !== key);
    for (const gap of bordering) {
      const holder = transactions.get(gap.transaction)!;
      const mode = gap.mode ?? "shared";
      if (gap.before === key) {
        lockGapBetween(database, holder, { after: gap.after, before: merged.before }, mode);
      } else addGap(locks, { ...gap, after: merged.after });
    }
    for (const { transaction: id, mode } of queue) {
      const waiter = transactions.get(id)!;
      // A duplicate key check passes its lock on to the gap at every isolation level.
      if (waiter.isolation.locksGaps || mode === "shared") {
        lockGapBetween(database, waiter, merged, mode);
      }
      woken.push(id);
    }
    // Inserts into the merged gap may have new blockers, so they repeat their deadlock check.
    for (const insert of locks.inserts) {
      if (isWithin(merged, insert.key)) woken.push(insert.transaction);
    }
    locks.inserts = locks.inserts.filter((insert) => !isWithin(merged, insert.key));
  }
  return woken;
}
