/** The side of a sync source: other members read its oplog, and it goes on sending what is new. */

import type { Address } from "../../kernel/role.ts";
import { ms } from "../../kernel/time.ts";
import { recordsBetween } from "../../parts/replicated-log.ts";
import type { Entry } from "./entry.ts";
import { bytesOf } from "./journal.ts";
import type { Batch, CannotTail, MongoEffects, Tail } from "./messages.ts";
import { hasEntry, termAt } from "./oplog.ts";
import { lsnOf, type OpTime, opTime, termOf } from "./optime.ts";
import { type MemberState, primarySeenBy, type Tailer } from "./state.ts";

/** Assumption; the real one ends a batch at 16 MB. */
const batchEntries = 500;

/** As long as TCP waits before it sends again, and how often a reader may stay silent before he is given up. */
const resendAfter = ms(200);
const patience = 5;

export function onTail(
  state: MemberState,
  from: Address,
  { after }: Tail,
  effects: MongoEffects,
): void {
  if (state.role !== "primary" && state.role !== "secondary") return;
  const why = whyNot(state, after);
  if (why !== undefined) return refuse(state, from, why, effects);
  const has = lsnOf(after);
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

function whyNot(state: MemberState, after: OpTime): CannotTail["why"] | undefined {
  if (after > state.last) return "behind";
  if (!hasEntry(state, after)) return "diverged";
  return lsnOf(after) + 1 < state.log.first ? "forgotten" : undefined;
}

function refuse(
  { tailers, last, terms }: MemberState,
  to: Address,
  why: CannotTail["why"],
  effects: MongoEffects,
): void {
  tailers.delete(to);
  effects.send(to, { kind: "cannot-tail", why, last, terms: [...terms] });
}

/** What a reader lacks, as far as one batch goes; he is told at least what is committed. */
export function sendBatch(
  state: MemberState,
  to: Address,
  tailer: Tailer,
  effects: MongoEffects,
): void {
  const { log, last, term, leading } = state;
  if (tailer.next < log.first) return refuse(state, to, "forgotten", effects);
  const entries = recordsBetween(log, tailer.next, tailer.next + batchEntries - 1);
  const batch = batchBehind(state, tailer.next - 1, entries);
  tailer.next += entries.length;
  tailer.told = state.committed;
  tailer.isFresh = true;
  const isUnconfirmed =
    entries.length === 0 &&
    termOf(last) === term &&
    leading !== undefined &&
    leading.positions.get(to) !== last;
  effects.send(to, isUnconfirmed ? { ...batch, wantsPosition: true } : batch, bytesOf(entries));
  if (entries.length > 0) watch(state, effects);
}

function batchBehind(state: MemberState, lsn: number, entries: readonly Entry[]): Batch {
  const { term, committed } = state;
  const after = opTime(termAt(state, lsn)!, lsn);
  const primary = primarySeenBy(state);
  return { kind: "batch", after, entries, committed, term, primary };
}

/** Sends entries that were just logged to everybody who has all before them, or has it on its way. */
export function sendNew(
  state: MemberState,
  entries: readonly Entry[],
  effects: MongoEffects,
): void {
  const { tailers, committed } = state;
  const first = entries[0]!.lsn;
  let batch: Batch | undefined;
  for (const [to, tailer] of tailers) {
    if (tailer.next !== first) continue;
    batch ??= batchBehind(state, first - 1, entries);
    tailer.next = first + entries.length;
    tailer.told = committed;
    tailer.isFresh = true;
    effects.send(to, batch, bytesOf(entries));
  }
  if (batch !== undefined) watch(state, effects);
}

/** Tells readers that more is committed, unless they have just heard it with new entries. */
export function tellCommitted(state: MemberState, effects: MongoEffects): void {
  const { tailers, committed } = state;
  let batch: Batch | undefined;
  for (const [to, tailer] of tailers) {
    if (tailer.told >= committed) continue;
    batch ??= batchBehind(state, lsnOf(committed), []);
    tailer.told = committed;
    tailer.isFresh = true;
    effects.send(to, batch);
  }
}

/** With each round of heartbeats: who has heard nothing since the last one hears that this member is there. */
export function keepAlive(state: MemberState, effects: MongoEffects): void {
  for (const [to, tailer] of state.tailers) {
    if (!tailer.isFresh) sendBatch(state, to, tailer, effects);
    tailer.isFresh = false;
  }
}

export function noteTailed(
  state: MemberState,
  from: Address,
  has: OpTime,
  effects: MongoEffects,
): void {
  const tailer = state.tailers.get(from);
  if (tailer === undefined || !hasEntry(state, has)) return;
  tailer.misses = 0;
  if (lsnOf(has) > tailer.has) tailer.has = lsnOf(has);
  if (tailer.next <= tailer.has) tailer.next = tailer.has + 1;
  if (tailer.next <= state.log.last && tailer.next === tailer.has + 1) {
    sendBatch(state, from, tailer, effects);
  }
}

function watch(state: MemberState, effects: MongoEffects): void {
  if (state.isWatching) return;
  state.isWatching = true;
  effects.setTimer("resend", resendAfter, resendAfter);
}

/** What a reader has not said to have, though it was on its way at the last look, is sent again. */
export function onResend(state: MemberState, effects: MongoEffects): void {
  state.isWatching = false;
  let isOpen = false;
  for (const [to, tailer] of state.tailers) {
    if (tailer.has < tailer.checked) {
      tailer.misses += 1;
      if (tailer.misses > patience) {
        state.tailers.delete(to);
        continue;
      }
      effects.mark("entries-sent-again");
      tailer.next = tailer.has + 1;
      sendBatch(state, to, tailer, effects);
    }
    tailer.checked = tailer.next - 1;
    isOpen ||= tailer.has < tailer.checked;
  }
  if (isOpen) watch(state, effects);
}
