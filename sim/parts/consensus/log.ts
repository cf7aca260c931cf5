/** Operations on one member's log: adding records and tracking which of them are durable. */

import {
  append,
  emptyLog,
  type Lsn,
  overwrite,
  recordAt,
  recordsBetween,
  truncateAfter,
} from "../replication/replicated-log.ts";
import { type Entry, isLeaderNoOp, isLeftOver } from "./entry.ts";
import { noteLogged } from "./membership.ts";
import type { Append, GroupEffects } from "./messages.ts";
import { hasConsensusBug } from "./settings.ts";
import { ballotAt, type MemberState } from "./state.ts";

/**
 * Stores a record at its position, replacing any older record there. Later records are kept,
 * because an earlier leader may have committed them and the current leader will propose them again.
 * They are truncated only after a leader's first record, since no promise reported them.
 */
export function putRecord<Record extends Entry>(state: MemberState<Record>, record: Record): void {
  const { log, memberships } = state;
  const { lsn } = record;
  if (lsn > log.last + 1 && hasConsensusBug(state, "follower-accepts-a-hole"))
    state.log = emptyLog(lsn);
  if (lsn > state.log.last) append(state.log, record);
  else if (lsn >= state.log.first) overwrite(state.log, record);
  if (state.durable >= lsn) state.durable = (lsn - 1) as Lsn;
  if (invalidatesSuffix(state, record)) truncateAfter(state.log, lsn);
  const newestMembershipLsn = memberships[memberships.length - 1]!.lsn;
  // `order` is a command to the group, such as a membership change.
  if (record.order !== undefined || lsn <= newestMembershipLsn) noteLogged(state, record);
}

/**
 * Returns true if `record` is a leader's first record and the records after it come from an earlier
 * ballot. The ballot check is needed because a first record can arrive again, and the records that
 * its leader logged afterward may be committed and must be kept.
 */
const invalidatesSuffix = ({ log }: MemberState<Entry>, record: Entry): boolean =>
  isLeaderNoOp(record) && isLeftOver(record, recordAt(log, record.lsn + 1));

/** Writes records to this member's disk, together with its commit position. */
export function persistRecords<Record extends Entry>(
  state: MemberState<Record>,
  records: readonly Record[],
  effects: GroupEffects<Record>,
): void {
  effects.persist(
    { kind: "records", records, committed: state.committed },
    sumRecordBytes(records),
  );
}

export function sumRecordBytes(records: readonly Entry[]): number {
  let bytes = 0;
  for (const record of records) bytes += record.bytes;
  return bytes;
}

/** Advances the durable position after these records have been flushed. */
export function noteDurable(state: MemberState<Entry>, records: readonly Entry[]): void {
  const checksForGaps = !hasConsensusBug(state, "follower-accepts-a-hole");
  for (const { lsn, ballot } of records) {
    if (ballot > state.promiseDurable) state.promiseDurable = ballot;
    // Stop at a gap or at a record that was replaced while it was being written, because the disk
    // no longer matches the log from there.
    if ((checksForGaps && lsn > state.durable + 1) || ballotAt(state, lsn) !== ballot) break;
    if (lsn > state.durable) state.durable = lsn;
  }
}

/**
 * Returns true if this log matches the leader's up to the position just before the appended
 * records.
 */
export function continuesLog(
  state: MemberState<Entry>,
  { previous, previousBallot, records }: Append<Entry>,
): boolean {
  if (hasConsensusBug(state, "follower-accepts-a-hole")) return records.length > 0;
  if (previous <= state.committed) return true;
  return previous <= state.log.last && ballotAt(state, previous) === previousBallot;
}

/**
 * Adds the new records to the log, replacing older records at the same positions, and returns the
 * records to persist. Records after a replaced one are persisted again, so that the disk keeps the
 * log's order.
 */
export function mergeAppendedRecords<Record extends Entry>(
  state: MemberState<Record>,
  { records, previous }: Append<Record>,
  effects: GroupEffects<Record>,
): readonly Record[] {
  if (hasConsensusBug(state, "truncate-on-any-append")) {
    truncateAfter(state.log, Math.max(previous + records.length, state.log.first - 1) as Lsn);
    state.durable = Math.min(state.durable, state.log.last) as Lsn;
    state.matched = Math.min(state.matched, state.log.last) as Lsn;
  }
  let firstStored: Record | undefined;
  for (const record of records) {
    if (record.lsn < state.log.first || ballotAt(state, record.lsn) === record.ballot) continue;
    // A committed record is the same on every member, regardless of the ballot under which it was
    // learned.
    if (record.lsn <= state.committed) continue;
    if (invalidatesSuffix(state, record)) effects.mark("suffix-truncated");
    putRecord(state, record);
    firstStored ??= record;
  }
  if (firstStored === undefined) return [];
  const { log } = state;
  return firstStored.lsn === log.last
    ? [firstStored]
    : recordsBetween(log, firstStored.lsn, log.last);
}
