/**
 * The primary appends to its oplog and tracks the majority commit point. A waiter is a response
 * that is held back until the optime `upTo` meets its write concern: in `waiting` for a majority,
 * and in `counting` for w:N or the journal.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration } from "../../kernel/time.ts";
import { majority, positionReachedBy } from "../../parts/replication/quorum.ts";
import { type Lsn, recordAt } from "../../parts/replication/replicated-log.ts";
import type { Response } from "../../parts/requests/operation.ts";
import { getImplicitWriteConcern, getRequiredCopies, type WriteConcern } from "./concerns.ts";
import type { Change } from "./documents.ts";
import type { Entry } from "./entry.ts";
import { flushJournal, getReportedPosition, scheduleJournalFlush } from "./journal.ts";
import type { MemberSetup } from "./member-setup.ts";
import type { MongoEffects, Position, Recipient } from "./messages.ts";
import { addEntry, applyUpTo } from "./oplog.ts";
import { getOpTimeTerm, type OpTime } from "./optime.ts";
import { sendResponse } from "./responses.ts";
import { trackMigrationChanges } from "./sharding/migration-tracking.ts";
import {
  buggy,
  type Confirmation,
  type CountingWaiter,
  type MemberState,
  type Waiter,
} from "./state.ts";
import { sendCommitPoint, sendNewEntries } from "./sync-source.ts";
import { noteTerm } from "./terms.ts";

/**
 * Appends and applies an oplog entry. `isUrgent` flushes the journal immediately, because a request
 * is waiting for it. `concern` is that of the request.
 */
export function writeEntry(
  state: MemberState,
  changes: readonly Change[],
  isUrgent: boolean,
  effects: MongoEffects,
  concern?: WriteConcern,
): OpTime {
  const plain = { lsn: (state.log.last + 1) as Lsn, term: state.term, at: state.at, changes };
  const awaitsApply = concern && getRequiredCopies(concern) > 1;
  const entry: Entry = awaitsApply ? { ...plain, awaitsApply } : plain;
  trackMigrationChanges(state, changes);
  addEntry(state, entry);
  applyUpTo(state, state.last);
  if (isUrgent) flushJournal(state, effects);
  else scheduleJournalFlush(state, effects);
  sendNewEntries(state, [entry], effects);
  return state.last;
}

export function getDefaultWriteConcern({ config, members }: MemberSetup): WriteConcern {
  if (config.writeConcern !== "implicit") return config.writeConcern;
  const arbiters = members.filter(({ isArbiter }) => isArbiter).length;
  return getImplicitWriteConcern(members.length - arbiters, arbiters);
}

/** True if this write concern waits for the journal. */
export const needsDisk = ({ setup }: MemberState, concern: WriteConcern): boolean =>
  concern === "journaled" || (concern === "majority" && setup.config.majorityJournaled);

export function respondWhenConcernMet(
  state: MemberState,
  concern: WriteConcern,
  waiter: Waiter,
  effects: MongoEffects,
): void {
  if (concern === "w:0" || concern === "w:1") {
    effects.mark("write-acknowledged");
    return sendResponse(waiter.to, waiter.response, waiter.upTo, effects);
  }
  // Error code 100. The write itself stays applied.
  if (getRequiredCopies(concern) > countDataMembers(state.setup))
    return failWaiter(waiter, "unsatisfiable-write-concern", effects);
  const primaryState = state.primaryState!;
  const { writeTimeout } = state.setup.config;
  const timedWaiter =
    writeTimeout === 0 ? waiter : { ...waiter, deadline: after(state.at, writeTimeout) };
  if (concern === "majority") primaryState.waiting.push(timedWaiter);
  else primaryState.counting.push({ ...timedWaiter, concern });
  if (writeTimeout === 0 || primaryState.isTimingWaiters) return;
  primaryState.isTimingWaiters = true;
  effects.setTimer("wtimeout", writeTimeout, writeTimeout);
}

/** Writes a no-op and responds once it, and so every earlier entry, meets the write concern. */
export function respondAfterNoop(
  state: MemberState,
  concern: WriteConcern,
  to: Recipient,
  response: Response,
  effects: MongoEffects,
): void {
  const upTo = writeEntry(state, [], needsDisk(state, concern), effects, concern);
  respondWhenConcernMet(state, concern, { upTo, to, response }, effects);
}

const countDataMembers = ({ members }: MemberSetup): number =>
  members.reduce((count, { isArbiter }) => (isArbiter ? count : count + 1), 0);

/** Arbiters count toward the majority, but a write never needs more than all data members. */
export const getWriteMajority = (setup: MemberSetup): number =>
  Math.min(majority(setup.members.length), countDataMembers(setup));

const failWaiter = ({ to, response, upTo }: Waiter, reason: string, effects: MongoEffects): void =>
  sendResponse(to, { kind: "failed", request: response.request, reason }, upTo, effects);

/** Fails the writes that have waited for `wtimeout` (error code 64). They stay applied. */
export function onWriteConcernTimer(
  { primaryState, at }: MemberState,
  effects: MongoEffects,
): void {
  if (primaryState === undefined) return;
  let nextDeadline = Number.POSITIVE_INFINITY;
  const keepsWaiting = (waiter: Waiter): boolean => {
    const { deadline = Number.POSITIVE_INFINITY } = waiter;
    if (deadline > at) nextDeadline = Math.min(nextDeadline, deadline);
    else failWaiter(waiter, "write-concern-timeout", effects);
    return deadline > at;
  };
  primaryState.waiting = primaryState.waiting.filter(keepsWaiting);
  primaryState.counting = primaryState.counting.filter(keepsWaiting);
  primaryState.isTimingWaiters = Number.isFinite(nextDeadline);
  if (primaryState.isTimingWaiters)
    effects.setTimer("wtimeout", (nextDeadline - at) as Duration, (nextDeadline - at) as Duration);
}

/** Sends a message to another node once a majority has the given optime. */
export const sendWhenCommitted = (
  { primaryState }: MemberState,
  confirmation: Confirmation,
): void => void primaryState!.confirmations!.push(confirmation);

function sendDueConfirmations(
  { primaryState, committed }: MemberState,
  effects: MongoEffects,
): void {
  const { confirmations = [] } = primaryState!;
  while (confirmations.length > 0 && confirmations[0]!.upTo <= committed) {
    const { to, message } = confirmations.shift()!;
    effects.send(to, message);
  }
}

/** Writes a no-op when idle, so that secondaries and drivers can measure replication lag. */
export function writePeriodicNoop(state: MemberState, effects: MongoEffects): void {
  const { primaryState, log, setup, at } = state;
  const lastAt = recordAt(log, log.last)?.at ?? at;
  if (primaryState?.isWritable !== true || at - lastAt < setup.config.noopInterval) return;
  writeEntry(state, [], false, effects);
}

export function onPosition(
  state: MemberState,
  _from: Address,
  position: Position,
  effects: MongoEffects,
): void {
  const {
    member,
    has: reportedOpTime,
    passed: hops,
    term = getOpTimeTerm(reportedOpTime),
  } = position;
  // A member that has voted in a later term must not help an old primary to commit.
  if (state.primaryState !== undefined) noteTerm(state, term, effects);
  const { primaryState, source, setup } = state;
  if (primaryState === undefined) {
    // Forward the position toward the primary.
    if (source !== undefined && source !== member && hops < setup.members.length) {
      effects.send(source, { ...position, passed: hops + 1 });
    }
    return;
  }
  primaryState.lastHeardAt.set(member, state.at);
  for (const each of position.live ?? [])
    if (each !== state.self) primaryState.lastHeardAt.set(each, state.at);
  recordPosition(state, member, reportedOpTime, position.applied, effects);
}

/** Records a position that the primary has learned from a report or from a heartbeat's reply. */
export function recordPosition(
  state: MemberState,
  member: Address,
  position: OpTime,
  applied: OpTime,
  effects: MongoEffects,
): void {
  const { positions, appliedPositions, counting } = state.primaryState!;
  const reached = Math.min(position, applied) as OpTime;
  if (reached > (appliedPositions.get(member) ?? 0)) appliedPositions.set(member, reached);
  if (position <= (positions.get(member) ?? 0)) {
    if (counting.length > 0) acknowledgeCountingWaiters(state, effects);
    return;
  }
  positions.set(member, position);
  advanceCommitPoint(state, effects);
}

/**
 * Advances the majority commit point. Entries from earlier terms commit only together with an entry
 * from the current term.
 */
export function advanceCommitPoint(state: MemberState, effects: MongoEffects): void {
  const { primaryState, setup, term, committed } = state;
  if (primaryState === undefined) return;
  const requiredCopies = getWriteMajority(setup);
  const reached = positionReachedBy(
    buggy(state, "majority-counts-one-short") ? requiredCopies - 1 : requiredCopies,
    [getReportedPosition(state), ...primaryState.positions.values()],
  ) as OpTime;
  if (reached > committed && getOpTimeTerm(reached) === term) {
    state.committed = reached;
    state.isCommitPointUnknown &&= false;
    const { waiting } = primaryState;
    while (waiting.length > 0 && waiting[0]!.upTo <= reached) {
      const { to, response, upTo } = waiting.shift()!;
      effects.mark("write-acknowledged");
      sendResponse(to, response, upTo, effects);
    }
    sendCommitPoint(state, effects);
    sendDueConfirmations(state, effects);
  }
  if (primaryState.counting.length > 0) acknowledgeCountingWaiters(state, effects);
}

function acknowledgeCountingWaiters(state: MemberState, effects: MongoEffects): void {
  const primaryState = state.primaryState!;
  primaryState.counting = primaryState.counting.filter((waiter) => {
    if (!isConcernMet(state, waiter)) return true;
    effects.mark("write-acknowledged");
    sendResponse(waiter.to, waiter.response, waiter.upTo, effects);
    return false;
  });
}

function isConcernMet(
  state: MemberState,
  { concern, upTo }: Pick<CountingWaiter, "concern" | "upTo">,
): boolean {
  if (concern === "journaled") return state.journal.durableUpTo >= upTo;
  // Unlike a majority, w:N counts the members that have applied a write (haveNumNodesReachedOpTime).
  const { appliedPositions } = state.primaryState!;
  let copies = 1;
  for (const position of appliedPositions.values()) if (position >= upTo) copies += 1;
  return copies >= getRequiredCopies(concern);
}
