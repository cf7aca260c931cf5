/**
 * The follower's half: it obeys the leader of the highest ballot it knows, keeps its log equal to
 * the leader's, and says so once its disk holds it (ATC '22, §3). It applies a record when it
 * learns that it is committed: so an eventually consistent read here can be a little old.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../ballot.ts";
import type { Lsn } from "../replicated-log.ts";
import { applyUpTo } from "./commit.ts";
import type { Context } from "./context.ts";
import { type Entry, membershipIn } from "./entry.ts";
import { fits, persistRecords, takeIn } from "./log.ts";
import type { Append, CommitNotice, GroupEffects, Heartbeat } from "./messages.ts";
import { buggy } from "./settings.ts";
import type { MemberState } from "./state.ts";
import { servesOn, stepDown } from "./step-down.ts";

/** Logs what the leader sends, if it fits behind what is here. */
export function onAppend<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  message: Append<Record>,
): void {
  const { state, at, effects } = context;
  const { ballot, previous, records } = message;
  if (!obey(context, from, ballot)) return;
  if (!fits(state, message)) {
    const have = Math.max(state.committed, state.matched) as Lsn;
    effects.mark("append-refused");
    return effects.send(from, { kind: "append-refused", ballot, have });
  }
  const fresh = takeIn(state, message, effects);
  // Members that go may have granted the leader's lease: those that stay answer for it too.
  if (records.some((record) => membershipIn(record) !== undefined)) grant(state, ballot, at);
  const end = (previous + records.length) as Lsn;
  if (end > state.matched) state.matched = end;
  if (fresh.length === 0) acknowledge(state, effects);
  else persistRecords(state, fresh, effects);
  if (fresh.length > 0 && buggy(state, "follower-acks-before-persist")) {
    effects.send(from, { kind: "append-ack", ballot, upTo: end });
  }
  follow(context, message.committed);
}

/** Tells the leader how far this disk holds its log. */
export function acknowledge<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  if (state.leader === undefined || state.leader === state.self) return;
  const upTo = Math.min(state.durable, state.matched) as Lsn;
  effects.send(state.leader, { kind: "append-ack", ballot: state.promised, upTo });
}

/** Grants the lease that a leader asks for, and tells it how far this disk is. */
export function onHeartbeat<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { ballot, committed, renew, delegate, sent }: Heartbeat,
): void {
  const { state, at, effects, protocol } = context;
  if (!obey(context, from, ballot)) return;
  // A crash before the promise is on disk would make this member look new, and free to vote.
  const granted = state.promiseDurable >= ballot ? renew : undefined;
  if (granted !== undefined) grant(state, ballot, at);
  follow(context, committed);
  const upTo = Math.min(state.durable, state.matched) as Lsn;
  const { committed: applied } = state;
  const ack = { kind: "heartbeat-ack", ballot, renew: granted, upTo, committed: applied } as const;
  if (delegate !== true || state.promiseDurable < ballot) return effects.send(from, ack);
  protocol.delegation?.leave(state, from, ballot, effects);
  effects.send(from, { delegated: true, sent, ...ack });
}

/** Notes the lease until it is over, beside leases of earlier ballots that may still run. */
function grant(state: MemberState<Entry>, ballot: Ballot, at: LocalTime): void {
  const until = after(at, state.setup.config.leaderLease);
  const own = { ballot, until };
  if (state.grants.every((lease) => lease.ballot === ballot)) {
    state.grants = [own];
    return;
  }
  const others = state.grants.filter((lease) => lease.ballot !== ballot && lease.until > at);
  state.grants = [...others, own];
}

export function onCommitNotice<Record extends Entry>(
  context: Context<Record>,
  { ballot, committed }: CommitNotice,
): void {
  if (ballot === context.state.promised) follow(context, committed);
}

/** Applies what the leader has committed, as far as this log is known to be the leader's. */
function follow<Record extends Entry>(context: Context<Record>, committed: Lsn): void {
  const { state, at, effects, protocol } = context;
  const known = buggy(state, "commit-without-matching") ? state.log.last : state.matched;
  const before = state.committed;
  applyUpTo(context, Math.min(committed, known) as Lsn);
  protocol.store.snapshots?.checkpointIfDue(state, before, at, effects);
}

/** Whether `from` leads by a ballot that this member may follow; if so, follows it from now on. */
function obey<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  ballot: Ballot,
): boolean {
  const { state, at, effects } = context;
  if (ballot < state.promised) {
    effects.send(from, { kind: "outdated", promised: state.promised });
    return false;
  }
  if (ballot > state.promised) {
    promise(context, ballot);
    effects.persist({ kind: "promise", ballot });
  }
  if (state.role !== "follower" && !servesOn(state, at)) stepDown(context);
  state.leader = from;
  state.heard = at;
  return true;
}

/** Takes a higher ballot; the caller persists it before anybody may rely on it. */
export function promise<Record extends Entry>(context: Context<Record>, ballot: Ballot): void {
  const { state, at, effects, protocol } = context;
  if (state.role !== "follower" && !servesOn(state, at)) stepDown(context);
  protocol.delegation?.takeBack(state, at, effects);
  state.promised = ballot;
  if (ballot > state.highest) state.highest = ballot;
  state.leader = undefined;
  state.matched = state.committed;
}
