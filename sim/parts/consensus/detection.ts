/**
 * Detecting that the leader is gone, and not standing for nothing: a follower that misses its
 * leader first asks the other members whether they can talk to it, and drops the attempt when one
 * says yes (ATC '22, §6.2, gray network failures).
 *
 * The paper does not say how many must say yes, nor what silence means. We drop the attempt on one
 * yes. Silence is no answer: without enough answers for a majority nobody could be elected, and a
 * member that stood all the same while it was cut off would depose a healthy leader when it comes
 * back, by its higher ballot alone (what Raft's pre-vote is for: Ongaro 2014, §9.6). So it asks on.
 */

import type { Address } from "../../kernel/role.ts";
import { between, type Duration } from "../../kernel/time.ts";
import { majority } from "../quorum.ts";
import type { Context } from "./context.ts";
import { stand } from "./election.ts";
import type { Entry } from "./entry.ts";
import type { LeaderHealth } from "./messages.ts";
import { isLeading } from "./state.ts";
import { armDetection } from "./step-down.ts";

export function onDetect<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects } = context;
  if (state.role !== "follower" || state.delegated !== undefined) return;
  const { detection, detectionSpread } = state.setup.config;
  const left = (detection - between(state.heard, at)) as Duration;
  // Setting a timer at every sign of life would cost more than looking once at its end.
  if (left > 0) {
    return effects.setTimer("detect", left, (left + detectionSpread) as Duration);
  }
  if (state.draining || state.setup.kind === "log") return armDetection(state, effects);
  effects.mark("leader-suspected");
  askPeers(context);
}

/** A round without a majority, or a leader deposed by somebody who does not come to lead. */
export function onElectionTimeout<Record extends Entry>(context: Context<Record>): void {
  const { role, leader, draining, setup } = context.state;
  const leaderless =
    role === "follower" && leader === undefined && !draining && setup.kind !== "log";
  if (role === "candidate" || leaderless) askPeers(context);
}

/** Asks all but the leader that is suspected, if one is; all when none is known. */
function askPeers<Record extends Entry>(context: Context<Record>): void {
  const { state, effects } = context;
  const { askPeersBeforeStanding, askTimeout } = state.setup.config;
  if (!askPeersBeforeStanding) return stand(context);
  const { leader } = state;
  state.role = "asking";
  state.candidacy = undefined;
  state.unanswered = state.peers.filter((peer) => peer !== leader);
  for (const peer of state.unanswered) effects.send(peer, { kind: "ask-leader-health" });
  effects.setTimer("ask", askTimeout, askTimeout);
}

/** `member` has shown that it does not lead. Its node's beats would hide that from a follower that relies on them. */
export function dropDelegationTo<Record extends Entry>(
  { state, at, effects, protocol }: Context<Record>,
  member: Address,
): void {
  if (member !== state.leader || state.delegated === undefined) return;
  protocol.delegation?.takeBack(state, at, effects);
  state.leader = undefined;
  armDetection(state, effects);
}

/** Healthy: this member leads, or has heard a leader lately, whoever it is by now. */
export function onAskLeaderHealth<Record extends Entry>(
  context: Context<Record>,
  from: Address,
): void {
  const { state, at, effects } = context;
  // A leader asks this after a handover that its successor never received.
  dropDelegationTo(context, from);
  const silence = between(state.heard, at);
  const hears = state.leader !== undefined && silence < state.setup.config.detection;
  const left = state.delegated !== undefined;
  const healthy = isLeading(state) || (state.role === "follower" && (hears || left));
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
  if (state.unanswered.length === 0) stand(context);
}

/** Those who have not answered by now are taken to be as far away as the leader. */
export function onAskTimeout<Record extends Entry>(context: Context<Record>): void {
  const { state, effects } = context;
  if (state.role !== "asking") return;
  const asked = state.peers.filter((peer) => peer !== state.leader).length;
  const answers = asked - state.unanswered.length;
  if (answers + 1 >= majority(state.members.length)) return stand(context);
  effects.mark("nobody-answers");
  state.role = "follower";
  state.unanswered = [];
  const { electionTimeout, electionSpread } = state.setup.config;
  effects.setTimer("detect", electionTimeout, (electionTimeout + electionSpread) as Duration);
}
