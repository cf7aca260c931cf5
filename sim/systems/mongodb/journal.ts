/** The journal: the oplog on disk, and what a member finds there when it starts again. */

import { append, emptyLog, type Lsn, recordsBetween } from "../../parts/replicated-log.ts";
import type { Version } from "./documents.ts";
import { type Entry, timeOf } from "./entry.ts";
import type { DataCopy, MongoEffects, MongoRecord } from "./messages.ts";
import { addEntry, applyUpTo, hasEntry, undoAfter } from "./oplog.ts";
import { lsnOf, type OpTime } from "./optime.ts";
import { buggy, type MemberState } from "./state.ts";

/**
 * Writes what the oplog holds and the disk does not. While the disk is busy everything that comes waits
 * for the next write, which takes all of it.
 */
export function flush(state: MemberState, effects: MongoEffects): void {
  const { journal, log } = state;
  journal.isWanted = journal.isBusy;
  if (journal.isBusy || journal.asked >= log.last) return;
  const entries = recordsBetween(log, journal.asked + 1, log.last);
  journal.asked = log.last;
  journal.isBusy = true;
  effects.persist({ kind: "entries", entries }, bytesOf(entries));
}

/** Whoever waits for no disk has his write there at the next turn. */
export function flushSoon(state: MemberState, effects: MongoEffects): void {
  const { journal, setup } = state;
  if (journal.isTimed) return;
  journal.isTimed = true;
  const { journalEvery } = setup.config;
  effects.setTimer("journal", journalEvery, journalEvery);
}

/** These are on disk; they count unless they have been undone since. */
export function noteJournaled(
  state: MemberState,
  entries: readonly Entry[],
  effects: MongoEffects,
): void {
  const { journal } = state;
  journal.isBusy = false;
  noteDurable(state, entries);
  journal.sinceCheckpoint += entries.length;
  if (journal.sinceCheckpoint > state.setup.config.oplogEntries) checkpoint(state, effects);
  if (journal.isWanted) flush(state, effects);
}

/** What this member tells others that it has. */
export const countedAs = (state: MemberState): OpTime =>
  countsOnlyDisks(state) ? state.journal.has : state.last;

export const countsOnlyDisks = (state: MemberState): boolean =>
  state.setup.config.majorityJournaled && !buggy(state, "tells-before-the-disk-has-it");

export function bytesOf(entries: readonly Entry[]): number {
  let bytes = 0;
  for (const { changes } of entries) {
    bytes += entryOverhead;
    for (const each of changes) bytes += each.key.length + each.bytes;
  }
  return bytes;
}

/** Assumption: names and times around a change. */
const entryOverhead = 100;

/** All documents as they were at the last entry that a majority has. */
export function copyOfData({ documents, committed, applied, terms }: MemberState): DataCopy {
  const at = Math.min(committed, applied) as OpTime;
  const found: [string, Version][] = [];
  for (const [key, versions] of documents) {
    const version = versions.findLast((each) => each.at <= at);
    if (version?.value !== undefined) found.push([key, version]);
  }
  return { at, documents: found, terms: terms.filter(({ first }) => first <= lsnOf(at)) };
}

export const bytesOfCopy = ({ documents }: DataCopy): number =>
  documents.reduce((sum, [key, { bytes }]) => sum + key.length + bytes, 0);

/** All data once more, so that what was written before need not be kept, or read at the next start. */
export function checkpoint(state: MemberState, effects: MongoEffects): void {
  const { log, journal, vote } = state;
  const data = copyOfData(state);
  const entries = recordsBetween(log, log.first, log.last);
  effects.checkpoint({ kind: "checkpoint", data, entries, vote }, bytesOfCopy(data));
  journal.sinceCheckpoint = 0;
  journal.checkpoints = (journal.checkpoints ?? 0) + 1;
  journal.asked = log.last;
}

/** A checkpoint also makes the entries durable that no journal write has covered. */
export function noteCheckpointed(state: MemberState, entries: readonly Entry[]): void {
  const { journal } = state;
  journal.checkpoints! -= 1;
  if (entries.length > 0) noteDurable(state, entries);
}

function noteDurable(state: MemberState, entries: readonly Entry[]): void {
  const last = timeOf(entries.at(-1)!);
  if (last > state.journal.has && hasEntry(state, last)) state.journal.has = last;
}

/** Begins with a copy of somebody's data. */
export function beginWith(state: MemberState, { at, documents, terms }: DataCopy): void {
  state.documents = new Map(documents.map(([key, version]) => [key, [version]]));
  state.log = emptyLog((lsnOf(at) + 1) as Lsn);
  state.terms = [...terms];
  state.last = at;
  state.applied = at;
  state.committed = at;
  state.journal.asked = lsnOf(at);
  state.journal.has = at;
}

/** Carries out a record found on disk at the start. */
export function readBack(state: MemberState, record: MongoRecord): void {
  switch (record.kind) {
    case "voted":
      state.vote = { term: record.term, for: record.for };
      break;
    case "entries":
      for (const entry of record.entries) addEntry(state, entry);
      break;
    case "undone":
      undoAfter(state, record.after, record.entries);
      state.rollbacks.push(record);
      break;
    case "checkpoint": {
      const { data, entries, vote } = record;
      beginWith(state, data);
      state.vote = vote;
      // Others may want to read what is older than the copy.
      if (entries.length > 0) state.log = emptyLog(entries[0]!.lsn);
      for (const entry of entries) {
        if (timeOf(entry) <= data.at) append(state.log, entry);
        else addEntry(state, entry);
      }
    }
  }
  applyUpTo(state, state.last);
  state.journal.asked = state.log.last;
  state.journal.has = state.last;
}
