/**
 * Becoming leader: Multi-Paxos's first phase, once for all positions of the log (ATC '22, §3).
 *
 * A candidate asks every member to promise its ballot and to report what it has logged above the
 * candidate's commit. With a majority of promises it takes, for each position, the record of the
 * highest ballot, and proposes all of them again under its own: so it holds every record that may
 * have been committed, and whatever else followers hold is void.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import { type Ballot, ballotAfter, noBallot } from "../ballot.ts";
import { majority } from "../quorum.ts";
import { type Lsn, recordsBetween } from "../replicated-log.ts";
import type { Context } from "./context.ts";
import { type Entry, membershipIn } from "./entry.ts";
import { promise } from "./follower.ts";
import { bytesOf } from "./log.ts";
import type { HandOver, Outdated, Prepare, Promised } from "./messages.ts";
import { buggy } from "./settings.ts";
import { type Candidacy, isLeading, type MemberState, mayStand } from "./state.ts";
import { runningLeases, stepDown } from "./step-down.ts";
import { takeOver } from "./taking-over.ts";

/** Stands for leadership with a ballot above all heard of. `released`: a lease handed over to it. */
export function stand<Record extends Entry>(
  { state, at, effects, protocol }: Context<Record>,
  released: Ballot = noBallot,
): void {
  if (isLeading(state) || !mayStand(state)) return;
  protocol.delegation?.takeBack(state, at, effects);
  const highest = Math.max(state.highest, state.promised) as Ballot;
  const ballot = ballotAfter(highest, state.roster.indexOf(state.self));
  state.role = "candidate";
  state.promised = ballot;
  state.highest = ballot;
  state.leader = undefined;
  state.matched = state.committed;
  state.unanswered = [];
  state.heard = at;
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
  const { electionTimeout, electionSpread } = state.setup.config;
  effects.setTimer("election", electionTimeout, (electionTimeout + electionSpread) as Duration);
}

/** Promises a higher ballot; answers when the promise is on disk. */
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
  // A copy of a prepare already promised: the answer to the first is on its way.
  if (ballot === state.promised) return;
  promise(context, ballot);
  state.heard = at;
  if (buggy(state, "ballot-forgotten-in-a-crash")) return sendPromise(context, from, committed);
  state.owed = { ballot, committed };
  effects.persist({ kind: "promise", ballot });
}

/** Reports to the candidate what it needs to carry on: records, commit, and leases that run. */
export function sendPromise<Record extends Entry>(
  { state, at, effects }: Context<Record>,
  to: Address,
  committed: Lsn,
): void {
  const records = recordsBetween(state.log, committed + 1, state.log.last);
  effects.send(to, promiseOf(state, records, at), bytesOf(records));
}

const promiseOf = <Record extends Entry>(
  state: MemberState<Record>,
  records: readonly Record[],
  at: LocalTime,
): Promised<Record> => ({
  kind: "promised",
  ballot: state.promised,
  records,
  committed: state.committed,
  leases: runningLeases(state, at),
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
  for (const { ballot, left } of message.leases) {
    candidacy.leases.push({ ballot, until: after(at, left) });
  }
  if (message.committed > candidacy.committed) candidacy.committed = message.committed;
  const omitted = (message.records[0]?.lsn ?? message.committed + 1) - 1;
  if (omitted > state.committed) candidacy.trimmed = Math.max(candidacy.trimmed ?? 0, omitted);
  else if (message.committed > state.committed)
    candidacy.confirmed = Math.max(candidacy.confirmed ?? 0, message.committed);
  if (!buggy(state, "elect-without-catching-up")) {
    for (const record of message.records) report(candidacy.reported, record);
  }
  if (isElected(context, candidacy, from)) takeOver(context);
}

/**
 * A candidate may learn from a promise that the group has changed: then it needs a majority of each
 * membership that may count, and asks those that it has not asked.
 */
function isElected<Record extends Entry>(
  { state, effects }: Context<Record>,
  { promises, reported }: Candidacy<Record>,
  from: Address,
): boolean {
  const { promised: ballot, committed, self } = state;
  let elected = isMajority(promises, state.members);
  for (const record of reported.values()) {
    const change = membershipIn(record);
    if (change === undefined) continue;
    elected &&= isMajority(promises, change.members);
    if (from === self) continue;
    for (const member of change.members) {
      if (member === self || state.peers.includes(member) || promises.includes(member)) continue;
      effects.send(member, { kind: "prepare", ballot, committed });
    }
  }
  return elected;
}

const isMajority = (promises: readonly Address[], members: readonly Address[]): boolean =>
  promises.filter((promised) => members.includes(promised)).length >= majority(members.length);

/**
 * The candidate's disk has its own promise: it counts, and others may be asked. Not before, or a
 * crash could make it propose one ballot twice, and answers to the first would count for the second.
 */
export function canvass<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects } = context;
  const { promised: ballot, committed } = state;
  for (const peer of state.peers) effects.send(peer, { kind: "prepare", ballot, committed });
  const records = recordsBetween(state.log, state.committed + 1, state.log.last);
  onPromised(context, state.self, promiseOf(state, records, at));
}

/** For each position the record of the highest ballot counts: only that may have been chosen. */
function report<Record extends Entry>(reported: Map<number, Record>, record: Record): void {
  const known = reported.get(record.lsn);
  if (known === undefined || record.ballot > known.ballot) reported.set(record.lsn, record);
}

/** Somebody has promised a higher ballot: this leadership or candidacy cannot go on. */
export function onOutdated<Record extends Entry>(
  context: Context<Record>,
  { promised }: Outdated,
): void {
  const { state, effects } = context;
  if (promised > state.highest) state.highest = promised;
  if (promised <= state.promised || state.role === "follower") return;
  stepDown(context);
  // If the other one does not come to lead soon, this member tries again.
  const { electionTimeout, electionSpread } = state.setup.config;
  const soon = (electionTimeout + electionSpread) as Duration;
  effects.setTimer("election", electionTimeout, soon);
}

/** The leader that hands over names its lease, which nobody need wait for. */
export function onHandOver<Record extends Entry>(
  context: Context<Record>,
  { released }: HandOver,
): void {
  const { role, draining, promised } = context.state;
  // An old hand-over, delivered late, is no reason to depose whoever leads by now.
  if (role !== "follower" || draining || released < promised) return;
  stand(context, released);
}
