/**
 * Serializable snapshot isolation (SSI) as in PostgreSQL (Cahill, Röhm, Fekete 2008; Ports and
 * Grittner 2012). If a transaction reads a row that a concurrent transaction overwrites, the reader
 * must be ordered before the writer (an rw-antidependency). Every dependency cycle contains two
 * consecutive such edges whose last transaction commits first. The middle transaction, the pivot,
 * is aborted.
 */

import { deleteEntry, reportChange, setEntry } from "../../parts/collections/key-changes.ts";
import { getIndex } from "../../parts/collections/sorted-index.ts";
import type { Database, SsiCommit, SsiTransaction, Transaction } from "./database.ts";

export function trackSsiRead(database: Database, transaction: Transaction, key: string): void {
  if (!transaction.isolation.tracksReads) return;
  const reader = getOrTrack(database, transaction);
  recordAccess(database, reader, "reads", key);
  if (transaction.isolation.reads === "snapshot")
    recordAccess(database, reader, "reads", indexPageKey);
  for (const writer of key === wholeTableKey
    ? database.tracked.values()
    : listAccessors(database, "writes", [key])) {
    if (writer === reader || writer.writes.size === 0 || isSeenBy(reader, writer)) continue;
    addRwDependency(database, reader, writer);
  }
}

/**
 * Starts tracking a serializable transaction, so that later commits of other transactions are
 * checked against it.
 */
export function startSsiTracking(database: Database, transaction: Transaction): void {
  if (transaction.isolation.tracksReads) getOrTrack(database, transaction);
}

/** The read key for a full table scan, which also conflicts with inserted rows. */
export const wholeTableKey = "*";

/** The read key for a predicate lock on a page of the primary key index. */
const indexPageKey = "\0index page";

type AccessKind = "reads" | "writes";

function recordAccess(
  { accesses }: Database,
  entry: SsiTransaction,
  kind: AccessKind,
  key: string,
): void {
  entry[kind].add(key);
  accesses[kind].set(key, (accesses[kind].get(key) ?? new Set<number>()).add(entry.id));
}

/** Lists the transactions that read or wrote any of these keys, in the order in which their tracking began. */
function listAccessors(
  { accesses, tracked }: Database,
  kind: AccessKind,
  keys: readonly string[],
): readonly SsiTransaction[] {
  const found = new Set<SsiTransaction>();
  for (const key of keys)
    for (const id of accesses[kind].get(key) ?? []) found.add(tracked.get(id)!);
  return [...found].sort((one, other) => one.sequence - other.sequence);
}

export function trackSsiWrite(database: Database, transaction: Transaction, key: string): void {
  if (!transaction.isolation.tracksReads) return;
  const writer = getOrTrack(database, transaction);
  recordAccess(database, writer, "writes", key);
  for (const reader of listAccessors(database, "reads", [key, wholeTableKey])) {
    if (reader === writer || isSeenBy(writer, reader)) continue;
    addRwDependency(database, reader, writer);
  }
}

/** The number of short keys that fit in one 8 kB B-tree page. */
const indexPageRows = 407;

/**
 * A lookup locks a whole index page, so in a table with a one-page index, an insert conflicts with
 * every reader. In a larger table, the model tracks only exact keys. `duplicateKey` is set if the
 * insert is about to fail.
 */
export function trackSsiInsert(
  database: Database,
  transaction: Transaction,
  duplicateKey?: string,
): void {
  if (duplicateKey !== undefined) trackSsiWrite(database, transaction, duplicateKey);
  if (!transaction.isolation.tracksReads || database.rows.size > indexPageRows) return;
  const writer = getOrTrack(database, transaction);
  for (const reader of listAccessors(database, "reads", [indexPageKey])) {
    if (reader === writer || isSeenBy(writer, reader)) continue;
    addRwDependency(database, reader, writer);
  }
}

/** Tracks a standalone read, which commits as it reads and never fails. */
export function trackStandaloneRead(database: Database, id: number, key: string): void {
  if (database.tracked.size === 0) return;
  const reader = track(database, id, database.visibleCommits);
  recordAccess(database, reader, "reads", key);
  for (const writer of listAccessors(database, "writes", [key])) {
    if (!isSeenBy(reader, writer)) addRwDependency(database, reader, writer);
  }
  recordCommitDecision(database, id);
  recordCommitVisible(database, id);
}

/** True if SSI has chosen this transaction to be aborted. */
export const isDoomed = ({ tracked }: Database, { id }: Transaction): boolean =>
  tracked.get(id)?.isDoomed ?? false;

function getOrTrack(database: Database, { id, snapshot }: Transaction): SsiTransaction {
  return database.tracked.get(id) ?? track(database, id, snapshot ?? database.visibleCommits);
}

function track({ tracked, accesses }: Database, id: number, snapshot: number): SsiTransaction {
  // The items of a transactional read share one ID.
  const earlier = tracked.get(id);
  if (earlier !== undefined) forgetAccesses(accesses, earlier);
  const entry: SsiTransaction = {
    id,
    sequence: earlier?.sequence ?? accesses.trackedCount++,
    snapshot,
    reads: new Set(),
    writes: new Set(),
    readers: new Set(),
    writers: new Set(),
    pastWriter: undefined,
    committed: undefined,
    isDoomed: false,
  };
  setEntry(tracked, id, entry);
  // Read it back, because in check mode the map returns a draft of the object.
  return tracked.get(id)!;
}

/**
 * True if the second transaction's commit is in the first one's snapshot. `committed.shown` is the
 * commit's position among visible commits, and a snapshot is a count of visible commits.
 */
const isSeenBy = ({ snapshot }: SsiTransaction, { committed }: SsiTransaction): boolean =>
  committed?.commitNumber !== undefined && committed.commitNumber <= snapshot;

/**
 * Records the edge `reader` → `writer`, and checks each pair of consecutive edges that it
 * completes. A transaction's `readers` are its incoming edges, and its `writers` are its outgoing
 * edges.
 */
function addRwDependency(
  { tracked }: Database,
  reader: SsiTransaction,
  writer: SsiTransaction,
): void {
  reader.writers.add(writer.id);
  writer.readers.add(reader.id);
  for (const last of listCommittedWriters(tracked, writer)) abortIfDangerous(reader, writer, last);
  if (writer.committed === undefined) return;
  for (const first of reader.readers) {
    const trackedReader = tracked.get(first);
    if (trackedReader !== undefined) abortIfDangerous(trackedReader, reader, writer.committed);
  }
}

function listCommittedWriters(
  tracked: ReadonlyMap<number, SsiTransaction>,
  { writers, pastWriter }: SsiTransaction,
): readonly SsiCommit[] {
  const commits = pastWriter === undefined ? [] : [pastWriter];
  for (const id of writers) {
    const committed = tracked.get(id)?.committed;
    if (committed !== undefined) commits.push(committed);
  }
  return commits;
}

/** Aborts a transaction if `first` → `pivot` → `last` (committed) is a dangerous structure. */
function abortIfDangerous(first: SsiTransaction, pivot: SsiTransaction, last: SsiCommit): void {
  // A doomed transaction never commits, so it cannot be part of a cycle.
  if (first.isDoomed) return;
  if (pivot.committed !== undefined && pivot.committed.order < last.order) return;
  if (first.committed !== undefined) {
    if (first.committed.order < last.order) return;
    const isReadOnly = first.writes.size === 0;
    if (isReadOnly && (last.commitNumber === undefined || last.commitNumber > first.snapshot))
      return;
  }
  const victim = pivot.committed === undefined ? pivot : first;
  if (victim.committed === undefined) victim.isDoomed = true;
}

/** Records that the commit is in the log. From now on, conflicts must abort other transactions. */
export function recordCommitDecision(database: Database, id: number): void {
  const { tracked } = database;
  const entry = tracked.get(id);
  if (entry === undefined) return;
  database.decided += 1;
  entry.committed = { order: database.decided, commitNumber: undefined };
  for (const reader of entry.readers) {
    const pivot = tracked.get(reader);
    for (const first of pivot?.readers ?? []) {
      const trackedReader = tracked.get(first);
      if (trackedReader !== undefined) abortIfDangerous(trackedReader, pivot!, entry.committed);
    }
  }
}

export function recordCommitVisible(database: Database, id: number): void {
  const entry = database.tracked.get(id);
  if (entry?.committed === undefined) return;
  entry.committed = { order: entry.committed.order, commitNumber: database.visibleCommits };
  reportChange(database.tracked, id);
  pruneCommitted(database);
}

export function untrackAborted(database: Database, id: number): void {
  if (!database.tracked.has(id)) return;
  untrack(database, id);
  pruneCommitted(database);
}

function untrack({ tracked, accesses }: Database, id: number): void {
  forgetAccesses(accesses, tracked.get(id)!);
  deleteEntry(tracked, id);
}

function forgetAccesses(accesses: Database["accesses"], entry: SsiTransaction): void {
  for (const kind of ["reads", "writes"] as const) {
    for (const key of entry[kind]) {
      const ids = accesses[kind].get(key)!;
      if (ids.size === 1) accesses[kind].delete(key);
      else ids.delete(entry.id);
    }
  }
}

/**
 * Stops tracking transactions that committed before all active transactions began. Each reader of a
 * dropped transaction keeps the earliest such commit in `pastWriter`.
 */
function pruneCommitted(database: Database): void {
  const { tracked } = database;
  // An active transaction sorts just after the last commit in its snapshot.
  const timeline = getIndex(tracked, "timeline", ({ committed, snapshot }) => [
    committed?.commitNumber ?? snapshot + 0.5,
  ]);
  while (timeline.first !== undefined) {
    const { id, committed, readers } = tracked.get(timeline.first.key)!;
    if (committed?.commitNumber === undefined) return;
    for (const reader of readers) {
      const trackedReader = tracked.get(reader);
      if (
        trackedReader === undefined ||
        (trackedReader.pastWriter?.order ?? Infinity) < committed.order
      )
        continue;
      trackedReader.pastWriter = committed;
    }
    untrack(database, id);
  }
}
