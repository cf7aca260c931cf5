/**
 * The log archive: an object store, S3 in DynamoDB's case (ATC '22, §5.1), modeled as one role that
 * is always available and durable. It keeps the first segment uploaded for a position and verifies
 * its checksum (§5.2: S3 verifies the checksum of an upload).
 */

import type { Address, Effects, Role } from "../../../kernel/role.ts";
import type { Lsn } from "../../../parts/replicated-log.ts";
import { describe } from "../describe.ts";
import type { ArchiveSegment, ArchiveStatusRequest, Segment } from "../messages/healing.ts";
import type { LogRecord } from "../messages/records.ts";
import type { DynamoMessage } from "../messages.ts";
import { checksumLogRecords } from "../replication-group/healing/checksum.ts";

/** An archived segment and its records. */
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
}

type ArchiveEffects = Effects<DynamoMessage, never>;

export const archive: Role<ArchiveState, DynamoMessage, never, object> = {
  name: "archive",
  describe,

  start: () => ({ segments: new Map() }),

  handle(state, event, effects) {
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "ask-archived") return sendSegmentList(state, from, message, effects);
    if (message.kind === "archive-segment") return storeSegment(state, from, message, effects);
    throw new RangeError(
      `the archive received an unexpected "${message.kind}" message from ${from}`,
    );
  },
};

function sendSegmentList(
  state: ArchiveState,
  to: Address,
  { partition, from }: ArchiveStatusRequest,
  effects: ArchiveEffects,
): void {
  const stored = state.segments.get(partition) ?? [];
  // Search from the end, because the match is usually the last of many segments.
  const before = stored.findLastIndex(({ segment }) => segment.to < from);
  const segments = stored.slice(before + 1).map(({ segment }) => segment);
  const upTo = stored[stored.length - 1]?.segment.to ?? (0 as Lsn);
  effects.send(to, { kind: "archived", partition, upTo, segments });
}

/**
 * Stores a segment unless one already covers its position. The response lists the stored segments,
 * so that a second uploader can compare them with its own.
 */
function storeSegment(
  state: ArchiveState,
  from: Address,
  { segment, records }: ArchiveSegment,
  effects: ArchiveEffects,
): void {
  const { partition } = segment;
  if (checksumLogRecords(records) !== segment.checksum) return effects.mark("segment-damaged");
  const stored = state.segments.get(partition);
  const last = stored?.[stored.length - 1];
  if (stored === undefined) state.segments.set(partition, [{ segment, records }]);
  else if (last !== undefined && segment.from > last.segment.to) {
    stored.push({ segment, records });
    discardOldRecords(stored);
  } else
    return sendSegmentList(
      state,
      from,
      { kind: "ask-archived", partition, from: segment.from },
      effects,
    );
  effects.mark("segment-archived");
  sendSegmentList(state, from, { kind: "ask-archived", partition, from: segment.from }, effects);
}

function discardOldRecords(stored: ArchivedSegment[]): void {
  let newerRecordCount = 0;
  for (let at = stored.length - 1; at >= 0; at -= 1) {
    const { segment, records } = stored[at]!;
    const [first, last] = [records[0], records[records.length - 1]];
    if (first === undefined || last === undefined) return;
    if (newerRecordCount >= minRetainedRecords) {
      const forgotten = { from: first.lsn, to: last.lsn, count: records.length };
      stored[at] = { segment, records: [], forgotten };
    }
    newerRecordCount += records.length;
  }
}
