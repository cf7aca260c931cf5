/**
 * Node heartbeats. One periodic message between two storage nodes replaces the heartbeats of all
 * groups with the leader on one node and a follower on the other
 * (`replication-group/delegation.ts`). A reply grants the lease to all of these groups except those
 * in its `takenBack` list, whose followers have revoked the delegation.
 *
 * In messages, `life` is a node's incarnation number, which increases with each restart. Replies are
 * numbered, and a heartbeat acknowledges the highest reply number received (`heard`) from the
 * incarnation `heardLife`.
 */

import type { Address } from "../../../kernel/role.ts";
import { after, between, type LocalTime } from "../../../kernel/time.ts";
import type { Heartbeat, HeartbeatReply } from "../messages/nodes.ts";
import {
  dropGrantsFromNode,
  loseDelegatedLease,
  reportLeaderNodeSilent,
} from "./delegated-leases.ts";
import { getOrCreatePeer, type NodeEffects, type NodeState, type Peer } from "./node-state.ts";

/**
 * Sends a heartbeat to every peer that shares a group with this node, and detects unresponsive
 * peers. The timer stops if there is no such peer.
 */
export function onHeartbeatTimer(state: NodeState, at: LocalTime, effects: NodeEffects): void {
  const { leaderHeartbeatInterval } = state.setup.config;
  for (const node of state.sharedGroups.keys()) {
    const peer = getOrCreatePeer(state, node, at);
    effects.send(node, {
      kind: "beat",
      asked: at,
      life: state.incarnation,
      heard: peer.lastReplyNumber,
      heardLife: peer.replyIncarnation,
    });
    detectSilence(state, node, peer, at, effects);
  }
  if (state.sharedGroups.size > 0)
    effects.setTimer("beat", leaderHeartbeatInterval, leaderHeartbeatInterval);
}

/**
 * Notices, once each, that the peer's replies have stopped, which affects the local leaders, and that
 * its own heartbeats have stopped, which affects the local followers.
 */
function detectSilence(
  state: NodeState,
  node: Address,
  peer: Peer,
  at: LocalTime,
  effects: NodeEffects,
): void {
  const { failureDetectionTimeout: timeout } = state.setup.config;
  const { lastReplyAt, lastHeartbeatAt, haveRepliesStopped, haveHeartbeatsStopped } = peer;
  if (!haveRepliesStopped && between(lastReplyAt, at) > timeout) {
    peer.haveRepliesStopped = true;
    dropGrantsFromNode(state, node, effects);
  }
  if (!haveHeartbeatsStopped && between(lastHeartbeatAt, at) > timeout) {
    effects.mark("node-silent");
    peer.haveHeartbeatsStopped = true;
    reportLeadersLost(state, node, lastHeartbeatAt, effects);
  }
}

function reportLeadersLost(
  state: NodeState,
  node: Address,
  lastHeartbeatAt: LocalTime,
  effects: NodeEffects,
) {
  const until = after(lastHeartbeatAt, state.setup.config.leaderLease);
  reportLeaderNodeSilent(state, node, { heard: lastHeartbeatAt, until }, effects);
}

const noPartitions: readonly string[] = [];

/** Handles a peer's heartbeat, which requests the lease for the groups that the peer leads. */
export function onHeartbeat(
  state: NodeState,
  from: Address,
  {
    asked: sentAt,
    life: incarnation,
    heard: lastReplyNumber,
    heardLife: replyIncarnation = state.incarnation,
  }: Heartbeat,
  at: LocalTime,
  effects: NodeEffects,
): void {
  const peer = getOrCreatePeer(state, from, at);
  const { heartbeatIncarnation, lastHeartbeatAt, revocations } = peer;
  if (incarnation < heartbeatIncarnation) return;
  if (incarnation > heartbeatIncarnation) {
    // The peer has restarted, so its replicas are no longer leaders.
    reportLeadersLost(state, from, lastHeartbeatAt, effects);
    peer.heartbeatIncarnation = incarnation;
  }
  // Stop repeating the revocations that the peer has acknowledged.
  if (revocations.size > 0 && replyIncarnation === state.incarnation) {
    for (const [partition, replyNumber] of revocations)
      if (replyNumber <= lastReplyNumber) revocations.delete(partition);
  }
  peer.lastHeartbeatAt = at;
  peer.haveHeartbeatsStopped = false;
  peer.repliesSent += 1;
  const takenBack = revocations.size === 0 ? noPartitions : [...revocations.keys()];
  const replyNumber = peer.repliesSent;
  effects.send(from, {
    kind: "beat-reply",
    asked: sentAt,
    life: state.incarnation,
    number: replyNumber,
    takenBack,
  });
}

/** Handles a peer's reply, which grants the lease for all groups except the revoked ones. */
export function onHeartbeatReply(
  state: NodeState,
  from: Address,
  reply: HeartbeatReply,
  at: LocalTime,
  effects: NodeEffects,
): void {
  const peer = getOrCreatePeer(state, from, at);
  const { life: incarnation, asked: leaseRequestedAt, takenBack: revoked } = reply;
  if (incarnation < peer.replyIncarnation) return;
  if (incarnation > peer.replyIncarnation) {
    // The peer has restarted and has forgotten its replicas' delegations.
    peer.restartSeenAt = at;
    peer.replyIncarnation = incarnation;
    peer.lastReplyNumber = 0;
    dropGrantsFromNode(state, from, effects);
  }
  if (!state.setup.config.bugs.includes("beats-renew-what-was-taken-back")) {
    for (const partition of revoked) {
      peer.grantWithdrawnAt ??= new Map();
      peer.grantWithdrawnAt.set(partition, at);
      loseDelegatedLease(state, partition, from, effects);
    }
  }
  if (peer.leaseStart === undefined || leaseRequestedAt > peer.leaseStart)
    peer.leaseStart = leaseRequestedAt;
  if (reply.number > peer.lastReplyNumber) peer.lastReplyNumber = reply.number;
  peer.lastReplyAt = at;
  peer.haveRepliesStopped = false;
}
