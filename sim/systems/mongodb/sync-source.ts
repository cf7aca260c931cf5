/**
 * The sync source's side of replication: it streams new oplog entries to the members that tail it.
 * For each such member (a tailer), it tracks the next position to send (`next`), the last
 * acknowledged position (`has`), the last commit point sent (`told`) and the position that had been
 * sent at the last retransmission check (`checked`).
 */

import type { Address } from "../../kernel/role.ts";
import { ms } from "../../kernel/time.ts";
import { recordsBetween } from "../../parts/replicated-log.ts";
import type { Entry } from "./entry.ts";
import { computeEntryBytes } from "./journal.ts";
import type { Batch, CannotTail, MongoEffects, Tail } from "./messages.ts";
import { getTermAt, hasEntry } from "./oplog.ts";
import { createOpTime, getOpTimeLsn, getOpTimeTerm, type OpTime } from "./optime.ts";
import { getPrimarySighting, isUp, type MemberState, type Tailer } from "./state.ts";

/**
 * The maximum number of entries per batch. This is an assumption; MongoDB limits a batch to 16 MB.
 */
const batchEntries = 500;

/**
 * The retransmission interval, matching TCP's, and the number of unacknowledged retransmissions
 * after which the source only probes a tailer, once per heartbeat round.
 */
const resendAfter = ms(200);
const maxMisses = 5;

export function onTail(
  state: MemberState,
  from: Address,
  { after }: Tail,
  effects: MongoEffects,
): void {
  if (state.role !== "primary" && state.role !== "secondary") return;
  const reason = findTailProblem(state, after);
  if (reason !== undefined) return rejectTail(state, from, reason, effects);
  const has = getOpTimeLsn(after);
  const tailer: Tailer = {
    next: has + 1,
    has,
    told: state.committed,
    isFresh: true,
    checked: has,
    misses: 0,
  };
  state.tailers.set(from, tailer);
  sendBatch(state, from, tailer, effects);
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
export function sendBatch(
  state: MemberState,
  to: Address,
  tailer: Tailer,
  effects: MongoEffects,
): void {
  const { log, last, term, leading } = state;
  if (tailer.next < log.first) return rejectTail(state, to, "forgotten", effects);
  const entries = recordsBetween(log, tailer.next, tailer.next + batchEntries - 1);
  const batch = createBatchAfter(state, tailer.next - 1, entries);
  tailer.next += entries.length;
  tailer.told = state.committed;
  tailer.isFresh = true;
  // With an empty batch, a primary asks for the tailer's position if the tailer has not reported
  // the newest entry of this term.
  const isUnconfirmed =
    entries.length === 0 &&
    getOpTimeTerm(last) === term &&
    leading !== undefined &&
    leading.positions.get(to) !== last;
  effects.send(
    to,
    isUnconfirmed ? { ...batch, wantsPosition: true } : batch,
    computeEntryBytes(entries),
  );
  if (entries.length > 0) scheduleResend(state, effects);
}

function createBatchAfter(state: MemberState, lsn: number, entries: readonly Entry[]): Batch {
  const { term, committed } = state;
  const after = createOpTime(getTermAt(state, lsn)!, lsn);
  const primary = getPrimarySighting(state);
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
    tailer.told = committed;
    tailer.isFresh = true;
    effects.send(to, batch, computeEntryBytes(entries));
  }
  if (batch !== undefined) scheduleResend(state, effects);
}

/** Sends the new commit point to the tailers that have not already received it with a batch. */
export function sendCommitPoint(state: MemberState, effects: MongoEffects): void {
  const { tailers, committed } = state;
  let batch: Batch | undefined;
  for (const [to, tailer] of tailers) {
    if (tailer.told >= committed) continue;
    batch ??= createBatchAfter(state, getOpTimeLsn(committed), []);
    tailer.told = committed;
    tailer.isFresh = true;
    effects.send(to, batch);
  }
}

/**
 * With each heartbeat round, sends a keepalive to the tailers that have been sent nothing since the
 * last round.
 */
export function keepAlive(state: MemberState, effects: MongoEffects): void {
  for (const [to, tailer] of state.tailers) {
    if (tailer.misses > maxMisses) {
      // Like a closed connection, the rejection makes the tailer choose a source again.
      if (!isUp(state, to)) {
        rejectTail(state, to, "behind", effects);
        continue;
      }
      tailer.next = tailer.has + 1;
      tailer.isFresh = false;
    }
    if (!tailer.isFresh) sendBatch(state, to, tailer, effects);
    tailer.isFresh = false;
  }
}

export function recordTailerPosition(
  state: MemberState,
  from: Address,
  has: OpTime,
  effects: MongoEffects,
): void {
  const tailer = state.tailers.get(from);
  if (tailer === undefined || !hasEntry(state, has)) return;
  if (tailer.misses > maxMisses) scheduleResend(state, effects);
  tailer.misses = 0;
  if (getOpTimeLsn(has) > tailer.has) tailer.has = getOpTimeLsn(has);
  if (tailer.next <= tailer.has) tailer.next = tailer.has + 1;
  if (tailer.next <= state.log.last && tailer.next === tailer.has + 1) {
    sendBatch(state, from, tailer, effects);
  }
}

/** Sets the retransmission timer, unless `state.isWatching` shows that it is already set. */
function scheduleResend(state: MemberState, effects: MongoEffects): void {
  if (state.isWatching) return;
  state.isWatching = true;
  effects.setTimer("resend", resendAfter, resendAfter);
}

/** Resends the entries that were in flight at the last check and are still unacknowledged. */
export function onResend(state: MemberState, effects: MongoEffects): void {
  state.isWatching = false;
  let hasUnacknowledged = false;
  for (const [to, tailer] of state.tailers) {
    if (tailer.has < tailer.checked) {
      tailer.misses += 1;
      if (tailer.misses > maxMisses) continue;
      effects.mark("entries-sent-again");
      tailer.next = tailer.has + 1;
      sendBatch(state, to, tailer, effects);
    }
    tailer.checked = tailer.next - 1;
    hasUnacknowledged ||= tailer.has < tailer.checked;
  }
  if (hasUnacknowledged) scheduleResend(state, effects);
}
