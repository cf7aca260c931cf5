/**
 * The write-ahead log (WAL) holds commits in order. A position in the log is a log sequence number
 * (LSN). As in PostgreSQL, each promotion of a standby to primary starts a new timeline.
 */

import {
  append,
  type Lsn,
  type ReplicatedLog,
  recordAt,
  truncateAfter,
} from "../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../parts/requests/operation.ts";
import type { Change } from "./rows.ts";
import type { CommitLevel } from "./settings.ts";

export interface WalRecord {
  readonly lsn: Lsn;
  /** The timeline of the primary that wrote the record. */
  readonly timeline: number;
  /** Empty for a new primary's first record. */
  readonly changes: readonly Change[];
  readonly request: RequestId | undefined;
  readonly level: CommitLevel;
  /**
   * Set if the commit removes old row versions. A reader that has not applied the log up to this
   * position still needs those versions.
   */
  readonly cleans?: number;
  /** Set on a VACUUM record: all rows up to this position are frozen. */
  readonly freezes?: number;
}

/** A position in a log, with its timeline. */
export interface WalPosition {
  readonly timeline: number;
  readonly lsn: number;
}

export interface TimelineStart {
  readonly timeline: number;
  readonly first: number;
}

export interface Wal {
  log: ReplicatedLog<WalRecord>;
  bytes: number;
  /** Rows are frozen up to this position. Absent if none are. */
  frozen?: number;
  /** Where each timeline starts in this log, oldest first. */
  starts: readonly TimelineStart[];
}

/**
 * Packs a timeline and an LSN into one ordered number (timeline * 2^32 + LSN), which responses use
 * as their version.
 */
export const encodeWalPosition = ({ timeline, lsn }: WalPosition): number =>
  timeline * 4_294_967_296 + lsn;

export const decodeLsn = (position: number): number => position % 4_294_967_296;

export const getTimelineAt = ({ starts }: Pick<Wal, "starts">, lsn: number): number =>
  starts.findLast(({ first }) => first <= lsn)?.timeline ?? 0;

export const getWalEnd = (wal: Wal): WalPosition => ({
  timeline: wal.starts.at(-1)?.timeline ?? 0,
  lsn: wal.log.last,
});

export const hasWalPosition = (wal: Wal, { timeline, lsn }: WalPosition): boolean =>
  lsn <= wal.log.last && getTimelineAt(wal, lsn) === timeline;

export function addRecord(wal: Wal, record: WalRecord): void {
  if (record.timeline !== (wal.starts.at(-1)?.timeline ?? 0)) {
    wal.starts = [...wal.starts, { timeline: record.timeline, first: record.lsn }];
  }
  append(wal.log, record);
  wal.bytes += computeWalBytes([record]);
  if (record.freezes !== undefined) wal.frozen = record.freezes;
}

export function truncateWalAfter(wal: Wal, lsn: number): readonly WalRecord[] {
  const removed: WalRecord[] = [];
  for (let at = lsn + 1; at <= wal.log.last; at += 1) removed.push(recordAt(wal.log, at)!);
  truncateAfter(wal.log, lsn as Lsn);
  wal.bytes -= computeWalBytes(removed);
  // The frozen position is no longer known. The next VACUUM sets it again.
  if (removed.some(({ freezes }) => freezes !== undefined)) delete wal.frozen;
  wal.starts = wal.starts.filter(({ first }) => first <= lsn);
  return removed;
}

/** Returns the last position that two logs have in common, using the starts of their timelines. */
export function findLastCommonLsn(
  localWal: Wal,
  other: { readonly starts: readonly TimelineStart[]; readonly last: number },
): number {
  let lsn = Math.min(localWal.log.last, other.last);
  while (lsn > 0 && getTimelineAt(localWal, lsn) !== getTimelineAt(other, lsn)) {
    const getTimelineStart = ({ starts }: Pick<Wal, "starts">) =>
      starts.findLast(({ first }) => first <= lsn)?.first ?? 1;
    lsn = Math.max(getTimelineStart(localWal), getTimelineStart(other)) - 1;
  }
  return lsn;
}

export const computeWalBytes = (records: readonly WalRecord[]): number => {
  let bytes = 0;
  for (const { changes } of records) {
    bytes += recordHeaderBytes;
    for (const change of changes) bytes += change.key.length + change.bytes;
  }
  return bytes;
};

/** Assumed size of the record and commit headers. */
const recordHeaderBytes = 60;

export const isBehind = (one: WalPosition, other: WalPosition): boolean =>
  one.timeline < other.timeline || (one.timeline === other.timeline && one.lsn < other.lsn);
