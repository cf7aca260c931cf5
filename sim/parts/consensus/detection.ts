/**
 * Leader failure detection. To avoid unnecessary elections, a follower that stops hearing from its
 * leader first asks the other members whether they can reach the leader, and abandons the election
 * if they can (ATC '22, §6.2, gray network failures).
 *
 * The paper does not say how many members must confirm, or how to treat silence. Here, one
 * confirmation is enough. Without responses from a majority, the follower retries instead of
 * starting an election. It could not win, and if it were partitioned, its higher ballot would
 * depose a healthy leader when it reconnects. Raft's pre-vote solves the same problem (Ongaro 2014,
 * §9.6).
 */

import type { Address } from "../../kernel/role.ts";
import { between, type Duration } from "../../kernel/time.ts";
import { majority } from "../replication/quorum.ts";
import type { Context } from "./context.ts";
import { startElection } from "./election.ts";
import type { Entry } from "./entry.ts";
import { isLeaderUnableToRenew } from "./lease-lapse.ts";
import type { LeaderHealth } from "./messages.ts";
import { canStartElection, findBallotProposer, isLeading } from "./state.ts";
import { armDetection } from "./step-down.ts";

/**
 * Handles the failure detection timer. `state.delegated` is set while the follower's machine
 * monitors the leader instead.
 */
export function onDetect<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects } = context;
  if (state.role !== "follower" || state.delegated !== undefined) return;
  const { failureDetectionTimeout, failureDetectionJitter } = state.setup.config;
  const remaining = (failureDetectionTimeout - between(state.lastHeardAt, at)) as Duration;
  // Checking once when the timer expires is cheaper than resetting it on every message from the
  // leader.
  if (remaining > 0)
    return effects.setTimer("detect", remaining, (remaining + failureDetectionJitter) as Duration);
  if (state.draining) alertPeersIfLastLeader(context);
  if (state.draining || state.setup.kind === "log") return armDetection(state, effects);
  effects.mark("leader-suspected");
  queryLeaderHealth(context);
}

/**
 * If the handover was lost, a follower that monitors only this machine still trusts it, and vetoes
 * every election. The query ends that trust. A drained member ignores the responses.
 */
function alertPeersIfLastLeader<Record extends Entry>({ state, effects }: Context<Record>): void {
  if (findBallotProposer(state, state.promised) !== state.self) return;
  for (const peer of state.peers) effects.send(peer, { kind: "ask-leader-health" });
}

/** Treats a leader that cannot renew its lease like a silent one. */
export function suspectIfUnableToRenew<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects } = context;
  if (state.role !== "follower" || !isLeaderUnableToRenew(state, at)) return;
  if (state.draining || !canStartElection(state)) return;
  effects.mark("leader-suspected");
  queryLeaderHealth(context);
}

/**
 * Retries after an election that got no majority, or after a leader was deposed by a candidate that
 * did not win.
 */
export function onElectionTimeout<Record extends Entry>(context: Context<Record>): void {
  const { role, leader, draining, setup } = context.state;
  const leaderless =
    role === "follower" && leader === undefined && !draining && setup.kind !== "log";
  if (role === "candidate" || leaderless) queryLeaderHealth(context);
}

/** Asks every peer except the suspected leader whether the leader is healthy. */
function queryLeaderHealth<Record extends Entry>(context: Context<Record>): void {
  const { state, effects } = context;
  const { preVote, preVoteTimeout } = state.setup.config;
  if (!preVote) return startElection(context);
  const { leader } = state;
  state.role = "asking";
  state.candidacy = undefined;
  state.unanswered = state.peers.filter((peer) => peer !== leader);
  for (const peer of state.unanswered) effects.send(peer, { kind: "ask-leader-health" });
  effects.setTimer("ask", preVoteTimeout, preVoteTimeout);
}

/**
 * Stops delegating failure detection to the machine if `member`, the presumed leader, has shown
 * that it is not the leader. A follower that relies on node-level heartbeats would otherwise not
 * notice.
 */
export function dropDelegationTo<Record extends Entry>(
  { state, at, effects, protocol }: Context<Record>,
  member: Address,
): void {
  if (member !== state.leader || state.delegated === undefined) return;
  protocol.delegation?.takeBack(state, at, effects);
  state.leader = undefined;
  armDetection(state, effects);
}

/**
 * Reports healthy if this member is the leader, or has recently heard from a leader that can renew
 * its lease.
 */
export function onAskLeaderHealth<Record extends Entry>(
  context: Context<Record>,
  from: Address,
): void {
  const { state, at, effects } = context;
  // The sender may be the presumed leader itself, which asks this after a handover that its
  // successor never received.
  dropDelegationTo(context, from);
  const silence = between(state.lastHeardAt, at);
  const hasHeardLeader =
    state.leader !== undefined && silence < state.setup.config.failureDetectionTimeout;
  const isDelegated = state.delegated !== undefined;
  const isFollowing = state.role === "follower" && (hasHeardLeader || isDelegated);
  const healthy = isLeading(state) || (isFollowing && !isLeaderUnableToRenew(state, at));
  effects.send(from, { kind: "leader-health", healthy });
}

export function onLeaderHealth<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { healthy }: LeaderHealth,
): void {
  const { state, effects } = context;
  if (state.role !== "asking") return;
  if (healthy) {
    effects.mark("election-dropped");
    effects.cancelTimer("ask");
    state.role = "follower";
    state.unanswered = [];
    return armDetection(state, effects);
  }
  state.unanswered = state.unanswered.filter((peer) => peer !== from);
  if (state.unanswered.length === 0) startElection(context);
}

/** Peers that have not responded by now are assumed to be unreachable, like the leader. */
export function onAskTimeout<Record extends Entry>(context: Context<Record>): void {
  const { state, effects } = context;
  if (state.role !== "asking") return;
  const queriedCount = state.peers.filter((peer) => peer !== state.leader).length;
  const responseCount = queriedCount - state.unanswered.length;
  if (responseCount + 1 >= majority(state.members.length)) return startElection(context);
  effects.mark("nobody-answers");
  state.role = "follower";
  state.unanswered = [];
  const { electionTimeout, electionJitter } = state.setup.config;
  // After a lost handover, the old leader and its successor each take the other for the leader.
  // Neither would ask the other, although together they can be a majority.
  if (findBallotProposer(state, state.promised) === state.self) state.leader = undefined;
  effects.setTimer("detect", electionTimeout, (electionTimeout + electionJitter) as Duration);
}
