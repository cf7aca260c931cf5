/**
 * The log archive: an object store, S3 in DynamoDB's case (ATC '22, §5.1), modeled as one role that
 * confirms a segment once it is on disk. It keeps the first segment uploaded for a position and
 * verifies its checksum (§5.2: S3 verifies the checksum of an upload).
 */

import type { Address, Effects, Role } from "../../../kernel/role.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { describe } from "../describe.ts";
import type { ArchiveSegment, ArchiveStatusRequest, Segment } from "../messages/healing.ts";
import type { LogRecord } from "../messages/records.ts";
import type { TableSteps } from "../messages/tables.ts";
import type { DynamoMessage } from "../messages.ts";
import { checksumLogRecords } from "../replication-group/healing/checksum.ts";
import { applyTableSteps, type TrackedTables } from "../table-lifecycle/table-tracker.ts";

export interface ArchivedSegment {
  readonly segment: Segment;
  readonly records: readonly LogRecord[];
  /** For an old segment whose records were discarded, their range and count. */
  readonly forgotten?: { readonly from: Lsn; readonly to: Lsn; readonly count: number };
}

/**
 * The minimum number of records retained per partition. It exceeds what a replica usually has, so
 * that the two can be compared. Older records are never read and would use memory for the rest of
 * the run.
 */
const minRetainedRecords = 20_000;

export interface ArchiveState {
  /** The segments of each partition, in arrival order. */
  readonly segments: Map<string, ArchivedSegment[]>;
  /** The number of uploads that are being written to disk. */
  unflushed?: number;
  /** Absent until a table is created, updated or deleted. */
  tables?: TrackedTables;
}

/** An uploaded segment, or a checkpoint of all segments that omits the discarded records. */
type ArchiveRecord =
  | (ArchiveSegment & { readonly uploader: Address })
  | {
      readonly kind: "archive-checkpoint";
      readonly segments: readonly (readonly [string, readonly ArchivedSegment[]])[];
    };

type ArchiveEffects = Effects<DynamoMessage, ArchiveRecord>;

export const archive: Role<ArchiveState, DynamoMessage, ArchiveRecord, object> = {
  name: "archive",
  describe: (item) =>
    item.kind === "archive-checkpoint" ? "all archived segments" : describe(item),

  start(_self, _setup, { records }) {
    const state: ArchiveState = { segments: new Map() };
    for (const record of records) {
      if (record.kind === "archive-checkpoint")
        for (const [partition, stored] of record.segments)
          state.segments.set(partition, [...stored]);
      else if (isNewSegment(state, record.segment)) addSegment(state, record);
    }
    return state;
  },

  handle(state, event, effects) {
    if (event.kind === "persisted" && event.record.kind === "archive-segment")
      return onSegmentPersisted(state, event.record.uploader, event.record, effects);
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "ask-archived") return sendSegmentList(state, from, message, effects);
    if (message.kind === "archive-segment") return onUpload(state, from, message, effects);
    if (message.kind === "table-steps") return onTableSteps(state, from, message, effects);
    throw new RangeError(
      `the archive received an unexpected "${message.kind}" message from ${from}`,
    );
  },
};

/** Discards the segments of deleted tables. The control plane also sends this message periodically. */
function onTableSteps(
  state: ArchiveState,
  from: Address,
  message: TableSteps,
  effects: ArchiveEffects,
): void {
  const update = applyTableSteps(state.tables, new Map(), message, from, effects);
  if (update !== undefined) state.tables = update.tables;
  const { tables, segments, unflushed } = state;
  if (!tables?.deleted.size || unflushed) return;
  const { size } = segments;
  for (const [partition, [first]] of segments)
    if (tables.deleted.has(first!.segment.table)) segments.delete(partition);
  if (segments.size < size) writeCheckpoint(state, effects);
}

function writeCheckpoint(state: ArchiveState, effects: ArchiveEffects): void {
  const segments = [...state.segments].map(([name, stored]) => [name, [...stored]] as const);
  effects.checkpoint({ kind: "archive-checkpoint", segments });
}

function sendSegmentList(
  state: ArchiveState,
  to: Address,
  { partition, from }: Pick<ArchiveStatusRequest, "partition" | "from">,
  effects: ArchiveEffects,
): void {
  const stored = state.segments.get(partition) ?? [];
  // Search from the end, because the match is usually the last of many segments.
  const lastEarlierIndex = stored.findLastIndex(({ segment }) => segment.to < from);
  const segments = stored.slice(lastEarlierIndex + 1).map(({ segment }) => segment);
  const upTo = stored[stored.length - 1]?.segment.to ?? (0 as Lsn);
  effects.send(to, { kind: "archived", partition, upTo, segments });
}

/**
 * Stores a segment unless one already covers its position. The response lists the stored segments,
 * so that a second uploader can compare them with its own.
 */
function onUpload(
  state: ArchiveState,
  from: Address,
  upload: ArchiveSegment,
  effects: ArchiveEffects,
): void {
  const { segment, records } = upload;
  if (checksumLogRecords(records) !== segment.checksum) return effects.mark("segment-damaged");
  if (!isNewSegment(state, segment)) return sendSegmentList(state, from, segment, effects);
  state.unflushed = (state.unflushed ?? 0) + 1;
  effects.persist({ uploader: from, ...upload });
}

function onSegmentPersisted(
  state: ArchiveState,
  uploader: Address,
  upload: ArchiveSegment,
  effects: ArchiveEffects,
): void {
  state.unflushed = (state.unflushed ?? 1) - 1;
  if (isNewSegment(state, upload.segment)) {
    effects.mark("segment-archived");
    // A checkpoint would also replace the uploads that are still being written.
    if (addSegment(state, upload) && state.unflushed === 0) writeCheckpoint(state, effects);
  }
  sendSegmentList(state, uploader, upload.segment, effects);
}

const isNewSegment = ({ segments }: ArchiveState, { partition, from }: Segment): boolean =>
  from > (segments.get(partition)?.at(-1)?.segment.to ?? 0);

/** Returns true if the records of an older segment were discarded. */
function addSegment(state: ArchiveState, { segment, records }: ArchiveSegment): boolean {
  if (!state.segments.has(segment.partition)) state.segments.set(segment.partition, []);
  const stored = state.segments.get(segment.partition)!;
  stored.push({ segment, records });
  return discardOldRecords(stored);
}

function discardOldRecords(stored: ArchivedSegment[]): boolean {
  let hasDiscarded = false;
  let newerRecordCount = 0;
  for (let index = stored.length - 1; index >= 0; index -= 1) {
    const { segment, records } = stored[index]!;
    const [first, last] = [records[0], records[records.length - 1]];
    if (first === undefined || last === undefined) break;
    if (newerRecordCount >= minRetainedRecords) {
      const forgotten = { from: first.lsn, to: last.lsn, count: records.length };
      stored[index] = { segment, records: [], forgotten };
      hasDiscarded = true;
    }
    newerRecordCount += records.length;
  }
  return hasDiscarded;
}
