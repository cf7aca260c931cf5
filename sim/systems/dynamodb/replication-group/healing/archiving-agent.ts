/**
 * Archiving agents (ATC '22, §5.1, §5.2). Every replica of a group, including log replicas,
 * archives the log, so that it survives the loss of all of them. The first agent stores a segment,
 * and the others compare it with their own logs. Before storing a segment, an agent checks that the
 * records belong to this partition, have no gaps, and continue from the end of the archive.
 *
 * Only committed records are archived. A replica keeps each record until it knows that the record
 * is archived.
 */

import { us } from "../../../../kernel/time.ts";
import { contains } from "../../../../parts/items/key-range.ts";
import { type Lsn, recordsBetween } from "../../../../parts/replication/replicated-log.ts";
import type { ArchiveStatus, Segment } from "../../messages/healing.ts";
import { changesItem, type LogRecord } from "../../messages/records.ts";
import type { ReplicaEffects } from "../../messages.ts";
import { buggy, type ReplicaState } from "../state.ts";
import { checksumLogRecords } from "./checksum.ts";

/** Sets the archiving timer if there are unarchived records. */
export function scheduleArchiving(state: ReplicaState, effects: ReplicaEffects): void {
  const { setup, maintenance } = state;
  if (setup.archive === undefined || maintenance === undefined) return;
  if (maintenance.archiving || maintenance.archived >= state.committed) return;
  maintenance.archiving = true;
  const { logArchiveInterval } = setup.config;
  // Stagger the agents, so that most find the segment already stored and only compare it.
  effects.setTimer("archive", logArchiveInterval, us(logArchiveInterval * 1.25));
}

/** Queries the archive first, to avoid sending records that it already has. */
export function onArchiveTimer(state: ReplicaState, effects: ReplicaEffects): void {
  if (state.maintenance !== undefined) state.maintenance.archiving = false;
  requestArchiveStatus(state, effects);
}

/** Archives early if enough unarchived data has accumulated. */
export function archiveIfLarge(state: ReplicaState, effects: ReplicaEffects): void {
  const { unarchived = 0 } = state.maintenance ?? {};
  if (unarchived >= state.setup.config.logArchiveBytes) requestArchiveStatus(state, effects);
}

function requestArchiveStatus(state: ReplicaState, effects: ReplicaEffects): void {
  const { archive, partition } = state.setup;
  const { maintenance } = state;
  if (maintenance === undefined || archive === undefined || partition === undefined) return;
  maintenance.unarchived = 0;
  maintenance.archiveUpTo = state.committed;
  if (maintenance.archiveUpTo <= maintenance.archived) return;
  const from = (maintenance.archived + 1) as Lsn;
  effects.send(archive, { kind: "ask-archived", partition, from });
}

/** Verifies the archived segments and sends the next unarchived one. */
export function onArchived(
  state: ReplicaState,
  { upTo, segments }: ArchiveStatus,
  effects: ReplicaEffects,
): void {
  const { maintenance } = state;
  if (maintenance === undefined) return;
  for (const segment of segments) verifySegment(state, segment, effects);
  const skipsVerification = buggy(state, "archive-without-checking");
  if (upTo > maintenance.archived && !skipsVerification) {
    maintenance.archived = Math.min(upTo, state.committed) as Lsn;
  }
  const archivedUpTo = skipsVerification ? maintenance.archived : upTo;
  if (archivedUpTo >= maintenance.archiveUpTo) return;
  const segmentRecords = collectNextSegment(state, archivedUpTo);
  if (segmentRecords === undefined) return effects.mark("archive-not-continued");
  const { archive, partition, table = "" } = state.setup;
  if (archive === undefined || partition === undefined) return;
  const from = segmentRecords[0]!.lsn;
  const to = segmentRecords[segmentRecords.length - 1]!.lsn;
  const segment = { partition, table, from, to, checksum: checksumLogRecords(segmentRecords) };
  let bytes = 0;
  for (const record of segmentRecords) bytes += record.bytes;
  if (skipsVerification) maintenance.archived = to;
  effects.mark("segment-sent");
  effects.send(archive, { kind: "archive-segment", segment, records: segmentRecords }, bytes);
}

/** Compares an archived segment with the local log, if the log still has those records. */
function verifySegment(state: ReplicaState, segment: Segment, effects: ReplicaEffects): void {
  const { from, to, checksum } = segment;
  if (from < state.log.first || to > state.committed) return;
  if (checksumLogRecords(recordsBetween(state.log, from, to)) === checksum) {
    return effects.mark("segment-agrees");
  }
  effects.mark("segment-differs");
}

/** Returns up to one segment of records after `upTo`, or undefined if they fail validation. */
function collectNextSegment(state: ReplicaState, upTo: Lsn): readonly LogRecord[] | undefined {
  const collected: LogRecord[] = [];
  // The log of a split's child starts at the split position in the parent's log.
  const from = Math.max(upTo, state.setup.born ?? 0);
  let bytes = 0;
  for (const record of recordsBetween(state.log, from + 1, state.maintenance?.archiveUpTo ?? 0)) {
    if (collected.length > 0 && bytes + record.bytes > state.setup.config.logArchiveBytes) break;
    collected.push(record);
    bytes += record.bytes;
  }
  return mayArchive(state, from, collected) ? collected : undefined;
}

/**
 * True if the records start right after `upTo`, have no gaps and belong to this partition. A
 * truncated log may lack the first record.
 */
function mayArchive(state: ReplicaState, upTo: number, records: readonly LogRecord[]): boolean {
  const [first] = records;
  if (first === undefined || first.lsn !== upTo + 1) return false;
  return records.every(
    (record, index) =>
      record.lsn === first.lsn + index &&
      (!changesItem(record) || belongsToPartition(state, record.key)),
  );
}

/**
 * True if the key is in the partition's original range. The current range is not used, because a
 * key that has moved to a child belonged to this partition when it was written.
 */
const belongsToPartition = ({ setup, range }: ReplicaState, key: string): boolean =>
  contains(setup.range ?? range, key);
