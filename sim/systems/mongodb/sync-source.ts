/**
 * The sync source's side of replication: it streams new oplog entries to the members that tail it.
 * For each such member (a tailer), it tracks the next position to send (`next`), the last commit
 * point sent (`sentCommitPoint`), and the time of the last batch (`sentAt`).
 */

import type { Address } from "../../kernel/role.ts";
import type { Duration } from "../../kernel/time.ts";
import { recordsBetween } from "../../parts/replication/replicated-log.ts";
import type { Entry } from "./entry.ts";
import { computeEntryBytes } from "./journal.ts";
import type { Batch, CannotTail, MongoEffects, Tail } from "./messages.ts";
import { getTermAt, hasEntry } from "./oplog.ts";
import { createOpTime, getOpTimeLsn, type OpTime, zeroOpTime } from "./optime.ts";
import { getPrimarySighting, type MemberState, type Tailer } from "./state.ts";

/** This limit is an assumption. MongoDB limits a batch to 16 MB instead. */
const maxBatchEntries = 500;

export function onTail(
  state: MemberState,
  from: Address,
  { after }: Tail,
  effects: MongoEffects,
): void {
  if (state.role !== "primary" && state.role !== "secondary") return;
  const reason = findTailProblem(state, after);
  if (reason !== undefined) return rejectTail(state, from, reason, effects);
  const tailer: Tailer = {
    next: getOpTimeLsn(after) + 1,
    sentCommitPoint: state.committed,
    sentAt: state.at,
  };
  state.tailers.set(from, tailer);
  sendBatch(state, from, tailer, effects, true);
  while (tailer.next <= state.log.last) sendBatch(state, from, tailer, effects);
}

/**
 * Returns why this member cannot stream the entries that follow `after`: it is behind the tailer,
 * their histories differ, or it has truncated those entries ("forgotten").
 */
function findTailProblem(state: MemberState, after: OpTime): CannotTail["why"] | undefined {
  if (after > state.last) return "behind";
  if (!hasEntry(state, after)) return "diverged";
  return getOpTimeLsn(after) + 1 < state.log.first ? "forgotten" : undefined;
}

function rejectTail(
  { tailers, last, terms }: MemberState,
  to: Address,
  reason: CannotTail["why"],
  effects: MongoEffects,
): void {
  tailers.delete(to);
  effects.send(to, { kind: "cannot-tail", why: reason, last, terms: [...terms] });
}

/**
 * Sends the next batch of entries that the tailer lacks. Even an empty batch carries the commit
 * point.
 */
function sendBatch(
  state: MemberState,
  to: Address,
  tailer: Tailer,
  effects: MongoEffects,
  isFirst = false,
): void {
  const { log } = state;
  if (tailer.next < log.first) return rejectTail(state, to, "forgotten", effects);
  const entries = recordsBetween(log, tailer.next, tailer.next + maxBatchEntries - 1);
  const batch = createBatchAfter(state, tailer.next - 1, entries);
  tailer.next += entries.length;
  tailer.sentCommitPoint = state.committed;
  tailer.sentAt = state.at;
  effects.send(to, isFirst ? { ...batch, isFirst } : batch, computeEntryBytes(entries));
}

function createBatchAfter(state: MemberState, lsn: number, entries: readonly Entry[]): Batch {
  const { term } = state;
  const committed = state.isCommitPointUnknown ? zeroOpTime : state.committed;
  const after = createOpTime(getTermAt(state, lsn)!, lsn);
  const sighting = getPrimarySighting(state);
  // A batch restarts the tailer's election timeout as long as the source considers the primary up
  // (DataReplicatorExternalStateImpl::processMetadata).
  const peer = state.primaryState ? undefined : sighting.member && state.peers.get(sighting.member);
  const primary = peer?.isPrimary && !peer.isDown ? { ...sighting, ago: 0 } : sighting;
  return { kind: "batch", after, entries, committed, term, primary };
}

/** Sends newly logged entries to every tailer that has been sent all earlier entries. */
export function sendNewEntries(
  state: MemberState,
  entries: readonly Entry[],
  effects: MongoEffects,
): void {
  const { tailers, committed } = state;
  const firstLsn = entries[0]!.lsn;
  let batch: Batch | undefined;
  for (const [to, tailer] of tailers) {
    if (tailer.next !== firstLsn) continue;
    batch ??= createBatchAfter(state, firstLsn - 1, entries);
    tailer.next = firstLsn + entries.length;
    tailer.sentCommitPoint = committed;
    tailer.sentAt = state.at;
    effects.send(to, batch, computeEntryBytes(entries));
  }
}

/** Sends the new commit point to the tailers that have not already received it with a batch. */
export function sendCommitPoint(state: MemberState, effects: MongoEffects): void {
  const { tailers, committed } = state;
  let batch: Batch | undefined;
  for (const [to, tailer] of tailers) {
    if (tailer.sentCommitPoint >= committed) continue;
    batch ??= createBatchAfter(state, getOpTimeLsn(committed), []);
    tailer.sentCommitPoint = committed;
    tailer.sentAt = state.at;
    effects.send(to, batch);
  }
}

/**
 * Sends an empty batch to each tailer that has waited for half an election timeout, which is the
 * fetcher's awaitData timeout. Sets a timer if another is due before the next heartbeat round.
 */
export function keepAlive(state: MemberState, effects: MongoEffects): void {
  const { electionTimeout, memberHeartbeatInterval } = state.setup.config;
  let wait: number = memberHeartbeatInterval;
  for (const [to, tailer] of state.tailers) {
    const isDue = state.at - tailer.sentAt >= electionTimeout / 2;
    if (isDue) sendBatch(state, to, tailer, effects);
    wait = Math.min(wait, Math.ceil(tailer.sentAt + electionTimeout / 2 - state.at));
  }
  if (wait < memberHeartbeatInterval)
    effects.setTimer("keepalive", Math.max(1, wait) as Duration, Math.max(1, wait) as Duration);
}
