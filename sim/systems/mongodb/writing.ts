/** A primary writes its oplog, and finds out what a majority has. */

import type { Address } from "../../kernel/role.ts";
import { majority, positionReachedBy } from "../../parts/quorum.ts";
import { type Lsn, recordAt } from "../../parts/replicated-log.ts";
import { answer } from "./answers.ts";
import { copiesOf, implicitWriteConcern, type WriteConcern } from "./concerns.ts";
import type { Change } from "./documents.ts";
import { countedAs, flush, flushSoon } from "./journal.ts";
import type { MongoEffects, Position } from "./messages.ts";
import { addEntry, applyUpTo } from "./oplog.ts";
import { type OpTime, termOf } from "./optime.ts";
import { noteChanged } from "./sharding/on-the-way.ts";
import {
  buggy,
  type Confirmation,
  type CountingWaiter,
  type MemberSetup,
  type MemberState,
  type Waiter,
} from "./state.ts";
import { noteTailed, sendNew, tellCommitted } from "./tailing.ts";
import { noteTerm } from "./terms.ts";

/** `isUrgent`: somebody waits for the journal. */
export function writeEntry(
  state: MemberState,
  changes: readonly Change[],
  isUrgent: boolean,
  effects: MongoEffects,
): OpTime {
  const entry = { lsn: (state.log.last + 1) as Lsn, term: state.term, at: state.at, changes };
  noteChanged(state, changes);
  addEntry(state, entry);
  applyUpTo(state, state.last);
  if (isUrgent) flush(state, effects);
  else flushSoon(state, effects);
  sendNew(state, [entry], effects);
  return state.last;
}

/** What a write waits for that names no concern. */
export function usualWriteConcern({ config, members }: MemberSetup): WriteConcern {
  if (config.writes !== "implicit") return config.writes;
  const arbiters = members.filter(({ isArbiter }) => isArbiter).length;
  return implicitWriteConcern(members.length - arbiters, arbiters);
}

/** Whether somebody who waits for this concern waits for the journal. */
export const needsDisk = ({ setup }: MemberState, concern: WriteConcern): boolean =>
  concern === "journaled" || (concern === "majority" && setup.config.majorityJournaled);

/** Answers a write as soon as its concern is met. */
export function answerOnce(
  { leading }: MemberState,
  concern: WriteConcern,
  waiter: Waiter,
  effects: MongoEffects,
): void {
  if (concern === "majority") leading!.waiting.push(waiter);
  else if (concern === "w:0" || concern === "w:1") {
    effects.mark("write-acknowledged");
    answer(waiter.to, waiter.response, waiter.upTo, effects);
  } else leading!.counting.push({ ...waiter, concern });
}

/** Says it to another machine as soon as a majority has so much. */
export const confirmOnce = ({ leading }: MemberState, confirmation: Confirmation): void =>
  void leading!.confirmations!.push(confirmation);

function confirm({ leading, committed }: MemberState, effects: MongoEffects): void {
  const { confirmations = [] } = leading!;
  while (confirmations.length > 0 && confirmations[0]!.upTo <= committed) {
    const { to, message } = confirmations.shift()!;
    effects.send(to, message);
  }
}

/** Nothing was written for so long: a no-op shows secondaries, and drivers, how far they are. */
export function keepOplogMoving(state: MemberState, effects: MongoEffects): void {
  const { leading, log, setup, at } = state;
  const lastAt = recordAt(log, log.last)?.at ?? at;
  if (leading?.isWritable !== true || at - lastAt < setup.config.noopEvery) return;
  writeEntry(state, [], false, effects);
}

export function onPosition(
  state: MemberState,
  from: Address,
  position: Position,
  effects: MongoEffects,
): void {
  const { member, has, passed, term = termOf(has) } = position;
  // A member that has voted in a later term must not help an old primary to commit.
  if (state.leading !== undefined) noteTerm(state, term, effects);
  if (member === from) noteTailed(state, from, has, effects);
  const { leading, source, setup } = state;
  if (leading === undefined) {
    // On towards the primary.
    if (source !== undefined && source !== member && passed < setup.members.length) {
      effects.send(source, { ...position, passed: passed + 1 });
    }
    return;
  }
  leading.heard.set(member, state.at);
  if (has <= (leading.positions.get(member) ?? 0)) return;
  leading.positions.set(member, has);
  advance(state, effects);
}

/** Entries of earlier terms are committed only together with one of this primary's own. */
export function advance(state: MemberState, effects: MongoEffects): void {
  const { leading, setup, term, committed } = state;
  if (leading === undefined) return;
  const needed = majority(setup.members.length);
  const reached = positionReachedBy(
    buggy(state, "majority-counts-one-short") ? needed - 1 : needed,
    [countedAs(state), ...leading.positions.values()],
  ) as OpTime;
  if (reached > committed && termOf(reached) === term) {
    state.committed = reached;
    const { waiting } = leading;
    while (waiting.length > 0 && waiting[0]!.upTo <= reached) {
      const { to, response, upTo } = waiting.shift()!;
      effects.mark("write-acknowledged");
      answer(to, response, upTo, effects);
    }
    tellCommitted(state, effects);
    confirm(state, effects);
  }
  if (leading.counting.length > 0) answerCounting(state, effects);
}

function answerCounting(state: MemberState, effects: MongoEffects): void {
  const leading = state.leading!;
  leading.counting = leading.counting.filter((waiter) => {
    if (!hasEnough(state, waiter)) return true;
    effects.mark("write-acknowledged");
    answer(waiter.to, waiter.response, waiter.upTo, effects);
    return false;
  });
}

function hasEnough(
  { journal, leading }: MemberState,
  { concern, upTo }: Pick<CountingWaiter, "concern" | "upTo">,
): boolean {
  if (concern === "journaled") return journal.has >= upTo;
  let copies = 1;
  for (const has of leading!.positions.values()) if (has >= upTo) copies += 1;
  return copies >= copiesOf(concern);
}
