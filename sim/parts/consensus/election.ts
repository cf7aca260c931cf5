/**
 * Leader election: phase 1 of Multi-Paxos, run once for all log positions (ATC '22, §3).
 *
 * A candidate asks every member to promise its ballot and to report the records above the
 * candidate's commit position. With promises from a majority, it takes the record with the highest
 * ballot at each position and proposes them all again under its own ballot. It then has every
 * record that may have been committed, and any other records on followers are obsolete.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import { type Ballot, createNextBallot, noBallot } from "../replication/ballot.ts";
import { majority } from "../replication/quorum.ts";
import { type Lsn, recordsBetween } from "../replication/replicated-log.ts";
import type { Context } from "./context.ts";
import { type Entry, getMembershipChange } from "./entry.ts";
import { promiseBallot } from "./follower.ts";
import { sumRecordBytes } from "./log.ts";
import type { HandOver, Outdated, Prepare, Promised } from "./messages.ts";
import { hasConsensusBug } from "./settings.ts";
import { type Candidacy, canStartElection, isLeading, type MemberState } from "./state.ts";
import { listUnexpiredLeases, stepDown } from "./step-down.ts";
import { takeOver } from "./takeover.ts";

/**
 * Starts an election with a ballot above every ballot seen so far. `released` is the ballot of a
 * lease that the previous leader gave up in a handover.
 */
export function startElection<Record extends Entry>(
  { state, at, effects, protocol }: Context<Record>,
  released: Ballot = noBallot,
): void {
  if (isLeading(state) || !canStartElection(state)) return;
  protocol.delegation?.takeBack(state, at, effects);
  const highest = Math.max(state.highest, state.promised) as Ballot;
  const ballot = createNextBallot(highest, state.roster.indexOf(state.self));
  state.role = "candidate";
  state.promised = ballot;
  state.highest = ballot;
  state.leader = undefined;
  state.matched = state.committed;
  state.unanswered = [];
  state.lastHeardAt = at;
  state.candidacy = {
    promises: [],
    leases: [],
    released: [released, state.released],
    reported: new Map(),
    committed: state.committed,
  };
  effects.cancelTimer("detect");
  effects.cancelTimer("ask");
  effects.mark("election-started");
  effects.persist({ kind: "promise", ballot });
  const { electionTimeout, electionJitter } = state.setup.config;
  effects.setTimer("election", electionTimeout, (electionTimeout + electionJitter) as Duration);
}

/** Promises a higher ballot and responds once the promise is durable. */
export function onPrepare<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { ballot, committed }: Prepare,
): void {
  const { state, at, effects } = context;
  if (from === state.unresponsiveSuccessor) state.unresponsiveSuccessor = undefined;
  if (ballot < state.promised) {
    return effects.send(from, { kind: "outdated", promised: state.promised });
  }
  // This is a duplicate of a prepare that was already promised. The response to the original is on
  // its way.
  if (ballot === state.promised) return;
  promiseBallot(context, ballot);
  state.lastHeardAt = at;
  if (hasConsensusBug(state, "ballot-forgotten-in-a-crash"))
    return sendPromise(context, from, committed);
  // Remember the prepare, so that it is answered once the promise is durable.
  state.heldPrepare = { ballot, committed, candidate: from };
  effects.persist({ kind: "promise", ballot });
}

/** Sends the candidate this member's records, commit position and unexpired leases. */
export function sendPromise<Record extends Entry>(
  { state, at, effects }: Context<Record>,
  to: Address,
  committed: Lsn,
): void {
  const records = recordsBetween(state.log, committed + 1, state.log.last);
  effects.send(to, createPromiseMessage(state, records, at), sumRecordBytes(records));
}

const createPromiseMessage = <Record extends Entry>(
  state: MemberState<Record>,
  records: readonly Record[],
  at: LocalTime,
): Promised<Record> => ({
  kind: "promised",
  ballot: state.promised,
  records,
  committed: state.committed,
  leases: listUnexpiredLeases(state, at),
  released: state.released,
});

export function onPromised<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  message: Promised<Record>,
): void {
  const { state, at } = context;
  const { candidacy } = state;
  if (state.role !== "candidate" || candidacy === undefined) return;
  if (message.ballot !== state.promised || candidacy.promises.includes(from)) return;
  candidacy.promises.push(from);
  candidacy.released.push(message.released);
  for (const { ballot, left: remaining } of message.leases) {
    candidacy.leases.push({ ballot, until: after(at, remaining) });
  }
  if (message.committed > candidacy.committed) candidacy.committed = message.committed;
  // A voter that has trimmed its log cannot report the records just above this commit position.
  const lastUnreportedLsn = (message.records[0]?.lsn ?? message.committed + 1) - 1;
  if (lastUnreportedLsn > state.committed)
    candidacy.maxTrimmedLsn = Math.max(candidacy.maxTrimmedLsn ?? 0, lastUnreportedLsn);
  else if (message.committed > state.committed)
    candidacy.maxConfirmedLsn = Math.max(candidacy.maxConfirmedLsn ?? 0, message.committed);
  if (!hasConsensusBug(state, "elect-without-catching-up")) {
    for (const record of message.records) mergeReportedRecord(candidacy.reported, record);
  }
  if (from !== state.self) contactNewMembers(context, candidacy);
  if (isElected(state, candidacy)) takeOver(context);
}

/** A promise can reveal a membership change that adds members, whose promises are needed too. */
function contactNewMembers<Record extends Entry>(
  { state, effects }: Context<Record>,
  { promises, reported }: Candidacy<Record>,
): void {
  const { promised: ballot, committed, self } = state;
  for (const member of listReportedMemberships(reported).flat()) {
    if (member === self || state.peers.includes(member) || promises.includes(member)) continue;
    effects.send(member, { kind: "prepare", ballot, committed });
  }
}

/** The candidate needs a majority of every membership that may be in effect. */
function isElected(state: MemberState<Entry>, candidacy: Candidacy<Entry>): boolean {
  const { promises, reported, maxConfirmedLsn = 0 } = candidacy;
  // A committed membership replaces the earlier ones, whose other members may no longer exist.
  const committedChanges = [...reported.values()]
    .filter((record) => record.lsn <= maxConfirmedLsn && getMembershipChange(record))
    .map(({ lsn }) => lsn);
  const from = Math.max(0, ...committedChanges);
  const groups = [
    ...(from === 0 ? [state.members] : []),
    ...listReportedMemberships(reported, from),
  ];
  return groups.every((group) => isMajority(promises, group));
}

const listReportedMemberships = (reported: ReadonlyMap<number, Entry>, from = 0) =>
  [...reported.values()]
    .filter(({ lsn }) => lsn >= from)
    .flatMap((record) => getMembershipChange(record) ?? [])
    .map(({ members }) => members);

const isMajority = (promises: readonly Address[], members: readonly Address[]): boolean =>
  promises.filter((voter) => members.includes(voter)).length >= majority(members.length);

/**
 * Counts the candidate's own promise and sends prepares to its peers, once that promise is durable.
 * If the prepares were sent earlier, a crash could make the candidate reuse the ballot and count
 * responses from the first attempt.
 */
export function requestPromises<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects } = context;
  const { promised: ballot, committed } = state;
  for (const peer of state.peers) effects.send(peer, { kind: "prepare", ballot, committed });
  const records = recordsBetween(state.log, state.committed + 1, state.log.last);
  onPromised(context, state.self, createPromiseMessage(state, records, at));
}

/**
 * Keeps the record with the highest ballot at each position, because only that record can have been
 * chosen.
 */
function mergeReportedRecord<Record extends Entry>(
  reported: Map<number, Record>,
  record: Record,
): void {
  const existing = reported.get(record.lsn);
  if (existing === undefined || record.ballot > existing.ballot) reported.set(record.lsn, record);
}

/** Another member has promised a higher ballot, so this leader or candidate must step down. */
export function onOutdated<Record extends Entry>(
  context: Context<Record>,
  { promised }: Outdated,
): void {
  const { state, effects } = context;
  if (promised > state.highest) state.highest = promised;
  if (promised <= state.promised || state.role === "follower") return;
  stepDown(context);
  // If the other candidate does not become leader soon, this member tries again.
  const { electionTimeout, electionJitter } = state.setup.config;
  const maxTimeout = (electionTimeout + electionJitter) as Duration;
  effects.setTimer("election", electionTimeout, maxTimeout);
}

/**
 * Starts an election at the leader's request. The leader has released its lease, so the successor
 * need not wait for it to expire.
 */
export function onHandOver<Record extends Entry>(
  context: Context<Record>,
  { released }: HandOver,
): void {
  const { role, draining, promised } = context.state;
  // A delayed handover from an old ballot must not depose the current leader.
  if (role !== "follower" || draining || released < promised) return;
  startElection(context, released);
}
