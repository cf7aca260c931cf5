/** One member's log: what is put into it, and how far its own disk holds it. */

import {
  append,
  emptyLog,
  type Lsn,
  overwrite,
  recordAt,
  recordsBetween,
  truncateAfter,
} from "../replicated-log.ts";
import { type Entry, isLeftOver, opensBallot } from "./entry.ts";
import { noteLogged } from "./membership.ts";
import type { Append, GroupEffects } from "./messages.ts";
import { buggy } from "./settings.ts";
import { ballotAt, type MemberState } from "./state.ts";

/**
 * Puts a record at its position in the log, in place of an older one that may be there. Records
 * behind it stay: an earlier leader may have committed them, and this one will propose them again.
 * Only behind a leader's own first record is everything void: no promise had reported it.
 */
export function putRecord<Record extends Entry>(state: MemberState<Record>, record: Record): void {
  const { log, memberships } = state;
  const { lsn } = record;
  if (lsn > log.last + 1 && buggy(state, "follower-accepts-a-hole")) state.log = emptyLog(lsn);
  if (lsn > state.log.last) append(state.log, record);
  else if (lsn >= state.log.first) overwrite(state.log, record);
  if (state.durable >= lsn) state.durable = (lsn - 1) as Lsn;
  if (voidsSuffix(state, record)) truncateAfter(state.log, lsn);
  const newestMembership = memberships[memberships.length - 1]!.lsn;
  if (record.order !== undefined || lsn <= newestMembership) noteLogged(state, record);
}

/** An earlier leader's first record can arrive again. What that leader logged after it may be committed. */
const voidsSuffix = ({ log }: MemberState<Entry>, record: Entry): boolean =>
  opensBallot(record) && isLeftOver(record, recordAt(log, record.lsn + 1));

/** Writes records to this member's disk, with what it knows to be committed. */
export function persistRecords<Record extends Entry>(
  state: MemberState<Record>,
  records: readonly Record[],
  effects: GroupEffects<Record>,
): void {
  effects.persist({ kind: "records", records, committed: state.committed }, bytesOf(records));
}

export function bytesOf(records: readonly Entry[]): number {
  let bytes = 0;
  for (const record of records) bytes += record.bytes;
  return bytes;
}

/** The disk has these records. */
export function noteDurable(state: MemberState<Entry>, records: readonly Entry[]): void {
  const minds = !buggy(state, "follower-accepts-a-hole");
  for (const { lsn, ballot } of records) {
    if (ballot > state.promiseDurable) state.promiseDurable = ballot;
    // Behind one that was replaced since it was asked for, the disk is not yet what the log is.
    if ((minds && lsn > state.durable + 1) || ballotAt(state, lsn) !== ballot) break;
    if (lsn > state.durable) state.durable = lsn;
  }
}

/** Whether the records continue a log that is the leader's up to there. */
export function fits(
  state: MemberState<Entry>,
  { previous, previousBallot, records }: Append<Entry>,
): boolean {
  if (buggy(state, "follower-accepts-a-hole")) return records.length > 0;
  if (previous <= state.committed) return true;
  return previous <= state.log.last && ballotAt(state, previous) === previousBallot;
}

/**
 * Logs what is new, in place of older records at the same positions. Returns what has to be written to
 * disk: what stays behind a record that was replaced is written again, as the disk keeps the log's order.
 */
export function takeIn<Record extends Entry>(
  state: MemberState<Record>,
  { records, previous }: Append<Record>,
  effects: GroupEffects<Record>,
): readonly Record[] {
  if (buggy(state, "truncate-on-any-append")) {
    truncateAfter(state.log, Math.max(previous + records.length, state.log.first - 1) as Lsn);
    state.durable = Math.min(state.durable, state.log.last) as Lsn;
    state.matched = Math.min(state.matched, state.log.last) as Lsn;
  }
  let first: Record | undefined;
  for (const record of records) {
    if (record.lsn < state.log.first || ballotAt(state, record.lsn) === record.ballot) continue;
    // What is committed is the same everywhere, under whatever ballot it was learned.
    if (record.lsn <= state.committed) continue;
    if (voidsSuffix(state, record)) effects.mark("suffix-truncated");
    putRecord(state, record);
    first ??= record;
  }
  if (first === undefined) return [];
  const { log } = state;
  return first.lsn === log.last ? [first] : recordsBetween(log, first.lsn, log.last);
}
