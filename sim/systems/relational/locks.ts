/**
 * Row locks, and gap locks that prevent inserts between rows. Waiters are queued so that none
 * starves.
 */

export type LockMode = "shared" | "exclusive";

/** A transaction's hold on a row lock, or its request for one. */
interface Claim {
  readonly transaction: number;
  readonly mode: LockMode;
}

interface Lock {
  holders: Claim[];
  queue: Claim[];
}

/** A lock on the keys strictly between `after` and `before`. An undefined bound is unlimited. */
export interface Gap {
  readonly after: string | undefined;
  readonly before: string | undefined;
  readonly transaction: number;
}

export interface LockTable {
  readonly rows: Map<string, Lock>;
  gaps: Gap[];
  /** Transactions waiting to insert into a locked gap. */
  inserts: { readonly transaction: number; readonly key: string }[];
}

export const createLockTable = (): LockTable => ({ rows: new Map(), gaps: [], inserts: [] });

/** Returns "had" if the transaction already held the lock, and "waits" if it has been queued. */
export function lockRow(
  { rows }: LockTable,
  transaction: number,
  key: string,
  mode: LockMode,
): "had" | "granted" | "waits" {
  const lock = rows.get(key);
  const claim = { transaction, mode };
  if (lock === undefined) {
    rows.set(key, { holders: [claim], queue: [] });
    return "granted";
  }
  const ownClaim = lock.holders.find((holder) => holder.transaction === transaction);
  if (ownClaim !== undefined && (ownClaim.mode === "exclusive" || mode === "shared")) return "had";
  if (findBlockers(lock, claim, lock.queue).length > 0) {
    lock.queue.push(claim);
    return "waits";
  }
  grant(lock, claim);
  return ownClaim === undefined ? "granted" : "had";
}

/** True if another transaction holds an exclusive lock on the row. */
export const isHeldByOther = ({ rows }: LockTable, transaction: number, key: string): boolean =>
  rows.get(key)?.holders.some((claim) => conflicts(claim, { transaction, mode: "shared" })) ===
  true;

export const listKeysHeldByOthers = (table: LockTable, transaction: number): readonly string[] =>
  [...table.rows.keys()].filter((key) => isHeldByOther(table, transaction, key));

const conflicts = (one: Claim, other: Claim): boolean =>
  one.transaction !== other.transaction && (one.mode === "exclusive" || other.mode === "exclusive");

/**
 * Returns the claims that `claim` must wait for: conflicting holders, and conflicting claims ahead
 * of it in the queue. A transaction that upgrades a shared lock bypasses queued exclusive claims,
 * because they wait for its shared lock (lock0lock.cc in MySQL 9).
 */
function findBlockers({ holders }: Lock, claim: Claim, before: readonly Claim[]): readonly Claim[] {
  const isHolder = holders.some(({ transaction }) => transaction === claim.transaction);
  const ahead = isHolder ? before.filter(({ mode }) => mode === "shared") : before;
  return [...holders, ...ahead].filter((other) => conflicts(other, claim));
}

function grant(lock: Lock, claim: Claim): void {
  const others = lock.holders.filter(({ transaction }) => transaction !== claim.transaction);
  lock.holders = [...others, claim];
}

/** Returns false, and queues the insert, if another transaction has locked the gap. */
export function mayInsert(table: LockTable, transaction: number, key: string): boolean {
  if (table.gaps.length === 0 || findGapHolders(table, transaction, key).length === 0) return true;
  table.inserts.push({ transaction, key });
  return false;
}

function findGapHolders({ gaps }: LockTable, transaction: number, key: string): readonly number[] {
  return gaps
    .filter((gap) => gap.transaction !== transaction && isWithin(gap, key))
    .map((gap) => gap.transaction);
}

const isWithin = ({ after, before }: Gap, key: string): boolean =>
  (after === undefined || key > after) && (before === undefined || key < before);

/** Locks the gap around a missing row. Gap locks do not conflict with each other. */
export function lockGap(
  table: LockTable,
  transaction: number,
  key: string,
  keys: Iterable<string>,
): void {
  let after: string | undefined;
  let before: string | undefined;
  for (const other of keys) {
    if (other < key && (after === undefined || other > after)) after = other;
    if (other > key && (before === undefined || other < before)) before = other;
  }
  table.gaps.push({ after, before, transaction });
}

/**
 * Releases all of a transaction's locks and queue entries. `keys` are the rows that it has locked,
 * and `awaited` is the row that it is waiting for, if any. Returns the transactions that have been
 * granted a lock as a result.
 */
export function unlock(
  table: LockTable,
  transaction: number,
  keys: readonly string[],
  awaited: string | undefined,
): readonly number[] {
  const granted: number[] = [];
  for (const key of keys) releaseRow(table, transaction, key, granted);
  if (awaited !== undefined) releaseRow(table, transaction, awaited, granted);
  if (table.gaps.length === 0 && table.inserts.length === 0) return granted;
  table.gaps = table.gaps.filter((gap) => gap.transaction !== transaction);
  table.inserts = table.inserts.filter((insert) => {
    if (insert.transaction === transaction) return false;
    if (findGapHolders(table, insert.transaction, insert.key).length > 0) return true;
    granted.push(insert.transaction);
    return false;
  });
  return granted;
}

/**
 * Removes the transaction from this row's queue and keeps the locks that it already holds. Returns
 * the transactions that have been granted the lock as a result.
 */
export function leaveQueue(table: LockTable, transaction: number, key: string): readonly number[] {
  const granted: number[] = [];
  const lock = table.rows.get(key);
  if (lock !== undefined) {
    lock.queue = lock.queue.filter((claim) => claim.transaction !== transaction);
    grantWaiters(lock, granted);
  }
  table.inserts = table.inserts.filter((insert) => insert.transaction !== transaction);
  return granted;
}

function releaseRow(table: LockTable, transaction: number, key: string, granted: number[]): void {
  const lock = table.rows.get(key);
  if (lock === undefined) return;
  if (lock.queue.length === 0 && lock.holders.length === 1) {
    if (lock.holders[0]!.transaction === transaction) table.rows.delete(key);
    return;
  }
  lock.holders = lock.holders.filter((claim) => claim.transaction !== transaction);
  lock.queue = lock.queue.filter((claim) => claim.transaction !== transaction);
  grantWaiters(lock, granted);
  if (lock.holders.length === 0) table.rows.delete(key);
}

function grantWaiters(lock: Lock, granted: number[]): void {
  for (let position = 0; position < lock.queue.length; ) {
    const claim = lock.queue[position]!;
    if (findBlockers(lock, claim, lock.queue.slice(0, position)).length > 0) {
      position += 1;
      continue;
    }
    lock.queue.splice(position, 1);
    grant(lock, claim);
    granted.push(claim.transaction);
  }
}

/**
 * Returns the transactions that this one waits for at this key, because of a row lock or a gap
 * lock.
 */
export function findBlockingTransactions(
  table: LockTable,
  transaction: number,
  key: string,
): readonly number[] {
  const lock = table.rows.get(key);
  const position = lock?.queue.findIndex((claim) => claim.transaction === transaction) ?? -1;
  if (lock === undefined || position < 0) {
    // A transaction that has just been granted its lock is not blocked, although its statement has
    // not resumed yet.
    const isInserting = table.inserts.some((insert) => insert.transaction === transaction);
    return isInserting ? findGapHolders(table, transaction, key) : [];
  }
  return findBlockers(lock, lock.queue[position]!, lock.queue.slice(0, position)).map(
    (other) => other.transaction,
  );
}
