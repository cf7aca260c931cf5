/** A node's storage, on disk and in memory: its own rows, and hints for other nodes. */

import type { LocalTime } from "../../kernel/time.ts";
import { deleteEntry, setEntry } from "../../parts/collections/key-changes.ts";
import { noteIndexed } from "./index-tombstones.ts";
import type { AckTarget, CassandraEffects, CassandraRecord } from "./messages.ts";
import { noteAccepted, noteCommitted, notePromise, noteTakenOver } from "./paxos/acceptor-state.ts";
import type { Ballot } from "./paxos/proposal.ts";
import { noteStatus } from "./ring-status.ts";
import { computeRowBytes, emptyRow, mergeRows, type Row, withoutExpired } from "./rows.ts";
import { hasCassandraBug, type NodeState, type StoredHint } from "./state.ts";

/**
 * Returns this node's version of a row for a read. Tombstones older than `gc_grace_seconds` are
 * ignored.
 */
export const readLocalRow = ({ rows, setup }: NodeState, key: string, at: LocalTime): Row =>
  withoutExpired(rows.get(key) ?? emptyRow, at - setup.config.gcGrace);

/**
 * Persists a row and notifies `ackTarget` once it is durable. Returns true, without writing or
 * notifying, if the node already has all of the row. A Paxos commit, which has a `ballot`, is
 * always written.
 */
export function storeRow(
  state: NodeState,
  key: string,
  row: Row,
  effects: CassandraEffects,
  ackTarget?: AckTarget,
  ballot?: Ballot,
): boolean {
  const existing = state.rows.get(key);
  const isAlreadyStored =
    ballot === undefined && existing !== undefined && mergeRows(existing, row) === existing;
  // In group mode, the stored row may still be waiting for its sync.
  const isSynced = state.awaitingSync.length === 0;
  if (isAlreadyStored && isSynced && !hasCassandraBug(state, "last-come-wins")) return true;
  const record = { kind: "row", key, row, tell: ackTarget, at: state.now } as const;
  effects.persist(
    ballot === undefined ? record : { ...record, ballot },
    key.length + computeRowBytes(row),
  );
  return false;
}

/** Applies a durable record to the in-memory state, after a flush or during replay. */
export function applyRecord(state: NodeState, record: CassandraRecord): void {
  const { rows } = state;
  switch (record.kind) {
    case "row": {
      const { key, row, ballot } = record;
      if (ballot !== undefined) noteCommitted(state, key, { ballot, row });
      return noteRow(state, key, row);
    }
    case "promised":
      if (hasCassandraBug(state, "promise-forgotten-in-a-crash")) return;
      return notePromise(state, record.key, record.ballot, record.isWrite);
    case "accepted":
      return noteAccepted(state, record.key, record.proposal);
    case "rows":
      for (const { key, row } of record.rows) mergeRow(state, key, rows.get(key) ?? emptyRow, row);
      for (const { key, acceptor } of record.acceptors ?? []) noteTakenOver(state, key, acceptor);
      return;
    case "status":
      return noteStatus(state, record.node, record.status);
    case "kept":
      return noteHint(state, record);
    case "delivered":
      return forgetHint(state, record);
    case "logged":
      state.batchLog.set(`${record.from} ${record.call}`, record);
      return;
    case "unlogged":
      state.batchLog.delete(record.batch);
      return;
    case "compacted":
      return purgeTombstones(state, record.keys, record.before);
  }
}

function noteRow(state: NodeState, key: string, row: Row): void {
  const { rows } = state;
  const existing = rows.get(key);
  if (hasCassandraBug(state, "deletes-leave-nothing") && row.tombstone !== undefined)
    deleteEntry(rows, key);
  else if (existing === undefined || hasCassandraBug(state, "last-come-wins"))
    setEntry(rows, key, row);
  else if (
    hasCassandraBug(state, "first-of-two-wins") &&
    getFirstCellTimestamp(existing) === getFirstCellTimestamp(row)
  )
    return;
  else mergeRow(state, key, existing, row);
}

function mergeRow(state: NodeState, key: string, existing: Row, row: Row): void {
  const mergedRow = mergeRows(existing, row);
  setEntry(state.rows, key, mergedRow);
  if (existing.cells.length > 1 || row.cells.length > 1)
    noteIndexed(state, key, existing, mergedRow);
}

const getFirstCellTimestamp = ({ cells }: Row): number | undefined => cells[0]?.stamp;

/**
 * Persists a compaction record for the rows that have tombstones older than `gc_grace_seconds`. The
 * tombstones are purged when the record is applied.
 */
export function compact(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const before = at - state.setup.config.gcGrace;
  const keys: string[] = [];
  for (const [key, row] of state.rows) if (withoutExpired(row, before) !== row) keys.push(key);
  if (keys.length === 0) return;
  effects.mark("delete-forgotten");
  effects.persist({ kind: "compacted", before, keys });
}

function purgeTombstones({ rows }: NodeState, keys: readonly string[], before: number): void {
  for (const key of keys) {
    const remaining = withoutExpired(rows.get(key) ?? emptyRow, before);
    if (remaining.tombstone === undefined && remaining.cells.length === 0) deleteEntry(rows, key);
    else setEntry(rows, key, remaining);
  }
}

function noteHint(
  { hints }: NodeState,
  { to, key, id, row, at }: Extract<CassandraRecord, { kind: "kept" }>,
): void {
  const targetHints = hints.get(to) ?? new Map<number, StoredHint>();
  setEntry(targetHints, id, { key, row, since: at });
  hints.set(to, targetHints);
}

function forgetHint(
  { hints }: NodeState,
  { to, id }: Extract<CassandraRecord, { kind: "delivered" }>,
): void {
  const targetHints = hints.get(to);
  if (!targetHints?.has(id)) return;
  deleteEntry(targetHints, id);
  if (targetHints.size === 0) hints.delete(to);
}
