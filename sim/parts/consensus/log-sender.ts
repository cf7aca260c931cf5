/**
 * The leader's side of log replication: sending records to followers and tracking their progress.
 */

import { InvariantViolation } from "../../kernel/assert.ts";
import type { Address } from "../../kernel/role.ts";
import { after } from "../../kernel/time.ts";
import { type Lsn, recordsBetween } from "../replication/replicated-log.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { sumRecordBytes } from "./log.ts";
import type { GroupEffects } from "./messages.ts";
import { ballotAt, type MemberState, type Progress } from "./state.ts";

/** Sends newly logged records, unless the follower is still catching up on earlier ones. */
export function sendNewRecords<Record extends Entry>(
  state: MemberState<Record>,
  peer: Address,
  records: readonly Record[],
  effects: GroupEffects<Record>,
): void {
  const progress = state.progress.get(peer);
  if (progress === undefined || progress.next !== records[0]?.lsn) return;
  progress.next = (progress.next + records.length) as Lsn;
  sendRecords(state, peer, records, effects);
}

/**
 * Sends the next batch of records that the follower lacks, or a snapshot if they have been trimmed.
 */
export function sendBatch<Record extends Entry>(context: Context<Record>, peer: Address): void {
  const { state, effects, protocol } = context;
  const progress = state.progress.get(peer);
  if (progress === undefined || progress.next > state.log.last) return;
  if (progress.next < state.log.first) {
    progress.next = (state.log.last + 1) as Lsn;
    return protocol.store.snapshots?.sendCopy(state, peer, effects);
  }
  const { maxAppendBatchSize } = state.setup.config;
  const records = recordsBetween(state.log, progress.next, progress.next + maxAppendBatchSize - 1);
  progress.next = (progress.next + records.length) as Lsn;
  effects.mark("records-sent-again");
  sendRecords(state, peer, records, effects);
}

function sendRecords<Record extends Entry>(
  state: MemberState<Record>,
  peer: Address,
  records: readonly Record[],
  effects: GroupEffects<Record>,
): void {
  const { promised: ballot, committed } = state;
  const previous = (records[0]!.lsn - 1) as Lsn;
  const previousBallot = ballotAt(state, previous);
  state.announcedCommit = committed;
  effects.send(
    peer,
    { kind: "append", ballot, previous, previousBallot, records, committed },
    sumRecordBytes(records),
  );
}

/**
 * Records a follower's durable position. Acknowledgments can arrive out of order, but the position
 * never decreases, so the highest is kept.
 */
export function noteProgress(state: MemberState<Entry>, from: Address, upTo: Lsn): void {
  const progress = getFollowerProgress(state, from);
  if (upTo > state.log.last) {
    // A former leader that committed alone can have more records than its successor. It never
    // replaces a committed record, so resending would not help, and the replicas stay diverged.
    if (state.setup.config.writeQuorum === 1) return;
    throw new InvariantViolation(
      `${from} acknowledged position ${upTo}, which is beyond the end of the leader's log`,
    );
  }
  if (upTo <= progress.persisted) return;
  progress.persisted = upTo;
  if (progress.next <= upTo) progress.next = (upTo + 1) as Lsn;
}

/**
 * Resends from the position after `matchedUpTo`. The follower also rejects every other append in
 * flight, so rejections soon after the last resend are ignored.
 */
export function resendFrom<Record extends Entry>(
  context: Context<Record>,
  peer: Address,
  matchedUpTo: Lsn,
): void {
  const { state, at } = context;
  const progress = getFollowerProgress(state, peer);
  if (at < after(progress.rewound, state.setup.config.appendRetryInterval)) return;
  progress.rewound = at;
  progress.next = (Math.min(matchedUpTo, state.log.last) + 1) as Lsn;
  sendBatch(context, peer);
}

export function getFollowerProgress(state: MemberState<Entry>, peer: Address): Progress {
  const progress = state.progress.get(peer);
  if (progress === undefined) {
    throw new InvariantViolation(`${peer} is not a follower in the group of ${state.self}`);
  }
  return progress;
}
