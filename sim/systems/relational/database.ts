/** A server's database state: rows, locks and uncommitted transactions. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { deleteEntry, reportChange, setEntry } from "../../parts/collections/key-changes.ts";
import { getIndex } from "../../parts/collections/sorted-index.ts";
import type { Value } from "../../parts/requests/condition.ts";
import type { PageItem, RequestId, Scan } from "../../parts/requests/operation.ts";
import { createIndexes, type Index, type IndexSpec, updateIndexEntries } from "./indexes.ts";
import type { Isolation } from "./isolation.ts";
import { createLockTable, type LockTable, unlock } from "./locks.ts";
import type { SqlRequest } from "./messages.ts";
import { type Change, installRowVersion, type Rows } from "./rows.ts";

export interface Statement {
  readonly client: Address;
  readonly request: SqlRequest;
}

export interface Transaction {
  readonly id: number;
  readonly isolation: Isolation;
  /** The number of visible commits when the transaction took its snapshot. Undefined until then. */
  snapshot: number | undefined;
  /** Uncommitted writes, by key. */
  readonly writes: Map<string, Change>;
  /**
   * The value that each write left in its row, in order. A write that leaves the value unchanged
   * adds no entry.
   */
  readonly writtenValues: (Value | undefined)[];
  /** The keys of the rows that the transaction has locked. */
  readonly locked: string[];
  /** InnoDB's lock structures, which count toward the transaction's weight in a deadlock. */
  readonly lockStructures: string[];
  /** How far the current statement's search has come. Undefined until it starts. */
  progress: SearchProgress | undefined;
  /** The statement that is waiting for a lock, if any. */
  waiting: LockWait | undefined;
  /** True once the commit is in the log and can no longer be aborted. */
  isCommitting: boolean;
  /** When the transaction was last active, for the idle timeout. */
  lastActiveAt: LocalTime;
  /** The client and the proxy of an interactive transaction. */
  peers?: readonly Address[];
}

export interface SearchProgress {
  /** The number of visible commits when the statement began. */
  readonly snapshot: number;
  /** The rows that have matched so far. */
  readonly matches: PageItem[];
  /** In PostgreSQL, the keys of the rows that matched in the snapshot. */
  candidates?: readonly string[];
  /** The key at which the search continues after a lock wait. */
  resumesAt?: string;
  /** The transaction's writes and the length of `writtenValues` before the statement. */
  savepoint?: { readonly writes: readonly Change[]; readonly changes: number };
}

export interface LockWait {
  readonly statement: Statement;
  readonly key: string;
  readonly since: LocalTime;
  /** True once the waiter has checked for a deadlock, which PostgreSQL does once per wait. */
  isChecked: boolean;
}

/** SSI state of a serializable PostgreSQL transaction (see `conflicts.ts`). */
export interface SsiTransaction {
  readonly id: number;
  /** The number of transactions whose tracking began earlier. */
  readonly sequence: number;
  /** The number of commits visible to the transaction. */
  readonly snapshot: number;
  readonly reads: Set<string>;
  readonly writes: Set<string>;
  /** The transactions that read a row that this transaction overwrites. */
  readonly readers: Set<number>;
  /** The transactions that overwrite a row that this transaction read. */
  readonly writers: Set<number>;
  /** The earliest commit among the `writers` that are no longer tracked. */
  pastWriter: SsiCommit | undefined;
  /** Undefined while the transaction is active. */
  committed: SsiCommit | undefined;
  /** True if SSI has chosen this transaction to be aborted. */
  isDoomed: boolean;
}

export interface SsiCommit {
  /** Position in the order of commit decisions. */
  readonly order: number;
  /** Position in the order of visible commits, or undefined if the commit is not visible yet. */
  readonly commitNumber: number | undefined;
}

/** A long-running scan, which sees a snapshot from when it began. */
interface RunningScan {
  readonly client: Address;
  /** The scan request. */
  readonly request: Scan;
  /** The number of visible commits when the scan began. */
  readonly snapshot: number;
  /** The applied log position when the scan began. */
  readonly snapshotPosition: number;
  /** When the scan finishes. */
  readonly due: LocalTime;
}

export interface Database {
  rows: Rows;
  indexes: readonly Index[];
  /** The number of commits made visible so far. */
  visibleCommits: number;
  transactions: Map<number, Transaction>;
  locks: LockTable;
  /** The serializable transactions that can still conflict, by ID. */
  tracked: Map<number, SsiTransaction>;
  /** The IDs of the tracked transactions, by the keys that they read and wrote. */
  accesses: Readonly<Record<"reads" | "writes", Map<string, Set<number>>>> & {
    trackedCount: number;
  };
  /** The number of tracked transactions whose commit has entered the log so far. */
  decided: number;
  /**
   * Set if transaction IDs are exhausted, so that no new transaction can write (see `vacuum.ts`).
   */
  isOutOfNumbers?: true;
  /** Long-running scans. Absent until first used. */
  scans?: Map<RequestId, RunningScan>;
}

export const createDatabase = (indexes: readonly IndexSpec[] = []): Database => ({
  rows: new Map(),
  indexes: createIndexes(indexes),
  visibleCommits: 0,
  transactions: new Map(),
  locks: createLockTable(),
  tracked: new Map(),
  accesses: { reads: new Map(), writes: new Map(), trackedCount: 0 },
  decided: 0,
});

export function beginTransaction(
  { transactions }: Database,
  id: RequestId,
  isolation: Isolation,
  at: LocalTime,
): Transaction {
  const transaction: Transaction = {
    id,
    isolation,
    snapshot: undefined,
    writes: new Map(),
    writtenValues: [],
    locked: [],
    lockStructures: [],
    progress: undefined,
    waiting: undefined,
    isCommitting: false,
    lastActiveAt: at,
  };
  setEntry(transactions, id, transaction);
  return transaction;
}

/** Indexes and observers follow these fields, so they must not be assigned directly. */
export function updateTransaction(
  { transactions }: Database,
  transaction: Transaction,
  fields: Partial<Pick<Transaction, "snapshot" | "waiting">>,
): void {
  reportChange(transactions, Object.assign(transaction, fields).id);
}

/** Returns the transaction's snapshot, which it takes now if it has none. */
export function getSnapshot(database: Database, transaction: Transaction): number {
  if (transaction.snapshot === undefined)
    updateTransaction(database, transaction, { snapshot: database.visibleCommits });
  return transaction.snapshot!;
}

/** Returns the oldest snapshot in use, or undefined if there is none. */
export function findOldestSnapshot({ transactions, scans }: Database): number | undefined {
  const oldest = getIndex(transactions, "snapshot", listSnapshot).first?.position;
  // Scans are stored in the order in which they began.
  const scan = scans?.values().next().value;
  return scan === undefined ? oldest : Math.min(scan.snapshot, oldest ?? scan.snapshot);
}

const listSnapshot = ({ snapshot }: Transaction) => (snapshot === undefined ? [] : [snapshot]);

/**
 * Makes all of a commit's changes visible atomically. Returns the new number of visible commits.
 */
export function publishChanges(
  database: Database,
  changes: readonly Change[],
  position: number,
): number {
  const { rows, indexes, visibleCommits } = database;
  const oldest = findOldestSnapshot(database);
  for (const change of changes) {
    updateIndexEntries(indexes, rows, change);
    installRowVersion(rows, change, position, visibleCommits + 1, oldest);
  }
  return visibleCommits + 1;
}

/**
 * Ends a committed or aborted transaction. Returns the transactions that have been granted the
 * locks they waited for.
 */
export function endTransaction(
  { transactions, locks }: Database,
  { id, locked, waiting }: Transaction,
): readonly number[] {
  deleteEntry(transactions, id);
  return unlock(locks, id, locked, waiting?.key);
}
