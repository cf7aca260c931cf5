/**
 * The journal is the on-disk oplog. This file writes it and restores a member from it after a
 * restart. `journal.submittedUpTo` is the last position submitted to the disk, and `journal.durableUpTo` is the
 * newest optime on it. `journal.isWanted` requests another flush once the disk is free.
 */

import {
  append,
  emptyLog,
  type Lsn,
  recordsBetween,
} from "../../parts/replication/replicated-log.ts";
import type { Version } from "./documents.ts";
import { type Entry, getEntryOpTime } from "./entry.ts";
import type { DataSnapshot, MongoEffects, MongoRecord } from "./messages.ts";
import { addEntry, applyUpTo, hasEntry, rollBackAfter } from "./oplog.ts";
import { getOpTimeLsn, type OpTime } from "./optime.ts";
import { buggy, type MemberState } from "./state.ts";

/**
 * Writes the oplog entries that are not on disk yet. Entries that arrive while the disk is busy go
 * together into the next write (group commit).
 */
export function flushJournal(state: MemberState, effects: MongoEffects): void {
  const { journal, log } = state;
  const isDeferred = journal.isBusy && !state.isShuttingDown;
  journal.isWanted = isDeferred;
  if (isDeferred || journal.submittedUpTo >= log.last) return;
  const entries = recordsBetween(log, journal.submittedUpTo + 1, log.last);
  journal.submittedUpTo = log.last;
  journal.isBusy = true;
  effects.persist({ kind: "entries", entries }, computeEntryBytes(entries));
}

/** Schedules a periodic flush for writes that do not wait for the journal. */
export function scheduleJournalFlush(state: MemberState, effects: MongoEffects): void {
  const { journal, setup } = state;
  if (journal.isTimed) return;
  journal.isTimed = true;
  const { journalCommitInterval } = setup.config;
  effects.setTimer("journal", journalCommitInterval, journalCommitInterval);
}

/**
 * Records that the entries are on disk. The durable position does not advance if the entries have
 * been rolled back in the meantime.
 */
export function noteJournaled(
  state: MemberState,
  entries: readonly Entry[],
  effects: MongoEffects,
): void {
  const { journal } = state;
  journal.isBusy = false;
  noteDurable(state, entries);
  journal.sinceCheckpoint += entries.length;
  if (journal.sinceCheckpoint > state.setup.config.oplogEntries)
    writeMemberCheckpoint(state, effects);
  if (journal.isWanted) flushJournal(state, effects);
}

export const getReportedPosition = (state: MemberState): OpTime =>
  reportsOnlyDurable(state) ? state.journal.durableUpTo : state.last;

export const reportsOnlyDurable = (state: MemberState): boolean =>
  state.setup.config.majorityJournaled && !buggy(state, "tells-before-the-disk-has-it");

export function computeEntryBytes(entries: readonly Entry[]): number {
  let bytes = 0;
  for (const { changes } of entries) {
    bytes += entryOverhead;
    for (const change of changes) bytes += change.key.length + change.bytes;
  }
  return bytes;
}

/** Assumed bytes of names and timestamps per entry. */
const entryOverhead = 100;

/** Returns a snapshot of all documents at the majority commit point. */
export function createDataSnapshot({
  documents,
  committed,
  applied,
  terms,
}: MemberState): DataSnapshot {
  const at = Math.min(committed, applied) as OpTime;
  const snapshot: [string, Version][] = [];
  for (const [key, versions] of documents) {
    const version = versions.findLast((each) => each.at <= at);
    if (version?.value !== undefined) snapshot.push([key, version]);
  }
  return { at, documents: snapshot, terms: terms.filter(({ first }) => first <= getOpTimeLsn(at)) };
}

export const computeSnapshotBytes = ({ documents }: DataSnapshot): number =>
  documents.reduce((sum, [key, { bytes }]) => sum + key.length + bytes, 0);

/** Writes all data to disk, so that earlier records do not have to be kept or replayed. */
export function writeMemberCheckpoint(state: MemberState, effects: MongoEffects): void {
  const { log, journal, vote } = state;
  const data = createDataSnapshot(state);
  const entries = recordsBetween(log, log.first, log.last);
  effects.checkpoint({ kind: "checkpoint", data, entries, vote }, computeSnapshotBytes(data));
  journal.sinceCheckpoint = 0;
  journal.checkpoints = (journal.checkpoints ?? 0) + 1;
  journal.submittedUpTo = log.last;
}

/**
 * Records that a checkpoint is on disk. It also makes durable any entries that were not part of a
 * journal write.
 */
export function noteCheckpointed(state: MemberState, entries: readonly Entry[]): void {
  const { journal } = state;
  journal.checkpoints! -= 1;
  if (entries.length > 0) noteDurable(state, entries);
}

function noteDurable(state: MemberState, entries: readonly Entry[]): void {
  const last = getEntryOpTime(entries.at(-1)!);
  if (last > state.journal.durableUpTo && hasEntry(state, last)) state.journal.durableUpTo = last;
}

/** Replaces the member's data with a snapshot. */
export function installDataSnapshot(
  state: MemberState,
  { at, documents, terms }: DataSnapshot,
): void {
  state.documents = new Map();
  for (const [key, version] of documents) state.documents.set(key, [version]);
  state.log = emptyLog((getOpTimeLsn(at) + 1) as Lsn);
  state.terms = [...terms];
  state.last = at;
  state.applied = at;
  state.committed = at;
  state.journal.submittedUpTo = getOpTimeLsn(at);
  state.journal.durableUpTo = at;
}

export function replayDiskRecord(state: MemberState, record: MongoRecord): void {
  switch (record.kind) {
    case "voted":
      state.vote = { term: record.term, for: record.for };
      break;
    case "entries":
      for (const entry of record.entries) addEntry(state, entry);
      break;
    case "undone":
      rollBackAfter(state, record.after, record.entries);
      state.rollbacks.push(record);
      break;
    case "checkpoint": {
      const { data, entries, vote } = record;
      installDataSnapshot(state, data);
      state.vote = vote;
      // Keep entries older than the snapshot, because other members may still need them.
      if (entries.length > 0) state.log = emptyLog(entries[0]!.lsn);
      for (const entry of entries) {
        if (getEntryOpTime(entry) <= data.at) append(state.log, entry);
        else addEntry(state, entry);
      }
    }
  }
  applyUpTo(state, state.last);
  state.journal.submittedUpTo = state.log.last;
  state.journal.durableUpTo = state.last;
}
