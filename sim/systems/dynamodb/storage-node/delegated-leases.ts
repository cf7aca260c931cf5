/**
 * Tracks the leases that replication groups have delegated to this node, so that heartbeats between
 * nodes can replace each group's own heartbeats. A follower is "covered" when its node's heartbeat
 * replies renew the leader's lease.
 *
 * All groups start out delegated, and only differences from that are stored, so an idle group costs
 * nothing. The initial delegations apply only until this node first restarts. `delegatedLeases`
 * holds the differences for local leaders, and `leaderNodes` holds those for local followers.
 */

import type { Address } from "../../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../../kernel/time.ts";
import { majority } from "../../../parts/replication/quorum.ts";
import type { Follow, FollowerCovered, Uncover, Unfollow } from "../messages/nodes.ts";
import type { NodeLease, Route } from "../messages/routing.ts";
import { getHostAddress } from "../tables.ts";
import { listInitialPartitions } from "./initial-partitions.ts";
import {
  type DelegatedLease,
  getOrCreatePeer,
  hasRestarted,
  type NodeEffects,
  type NodeState,
} from "./node-state.ts";
import { getLocalPlacement, getLocalReplicaAddress } from "./replica-addresses.ts";

/** Returns the lease that this node holds for the partition's local leader, if any. */
export function getNodeLease(state: NodeState, partition: string): NodeLease | undefined {
  const stored = state.delegatedLeases.get(partition);
  const isInitial = !hasRestarted(state) && !state.delegatedLeases.has(partition);
  const delegation = isInitial ? getLocalPlacement(state, partition).initialLeadership : stored;
  if (delegation === undefined) return undefined;
  const grantTimes: LocalTime[] = [];
  for (const node of delegation.peers) {
    const requestedAt = state.peers.get(node)?.leaseStart;
    // In the initial state, all grants count.
    const countsFrom = stored === undefined ? requestedAt : stored.since.get(node);
    if (requestedAt !== undefined && countsFrom !== undefined && requestedAt >= countsFrom)
      grantTimes.push(requestedAt);
  }
  // The lease starts at the latest request time that a majority has granted. The leader itself
  // counts as one member of that majority.
  const leaseStart = findNthLatest(grantTimes, majority(delegation.peers.length + 1) - 1);
  if (leaseStart === undefined) return undefined;
  const { leaderLease, leaseSafetyMargin } = state.setup.config;
  return {
    ballot: delegation.ballot,
    end: after(leaseStart, (leaderLease - leaseSafetyMargin) as Duration),
  };
}

/**
 * Returns the `count`th latest time (1 is the latest), or undefined if there are fewer. There are
 * usually two times.
 */
function findNthLatest(times: readonly LocalTime[], count: number): LocalTime | undefined {
  if (times.length < count) return undefined;
  if (count === 1) return Math.max(...times) as LocalTime;
  return times.toSorted((left, right) => right - left)[count - 1];
}

export function getDelegatedLease(state: NodeState, partition: string): DelegatedLease | undefined {
  const stored = state.delegatedLeases.get(partition);
  if (stored !== undefined || state.delegatedLeases.has(partition)) return stored;
  return hasRestarted(state) ? undefined : createInitialDelegatedLease(state, partition);
}

/**
 * The initial delegation: the first leader holds the first ballot, and all its followers are
 * covered.
 */
function createInitialDelegatedLease(
  state: NodeState,
  partition: string,
): DelegatedLease | undefined {
  const { initialLeadership } = getLocalPlacement(state, partition);
  if (initialLeadership === undefined) return undefined;
  const { ballot, peers } = initialLeadership;
  const since = new Map<Address, LocalTime>();
  for (const peer of peers) since.set(peer, Number.MIN_SAFE_INTEGER as LocalTime);
  return { ballot, peers, since };
}

/** Returns the delegation, storing it in `delegatedLeases` so that it can be modified. */
function getMutableDelegatedLease(state: NodeState, partition: string): DelegatedLease | undefined {
  const delegation = getDelegatedLease(state, partition);
  if (delegation !== undefined && !state.delegatedLeases.has(partition))
    state.delegatedLeases.set(partition, delegation);
  return delegation;
}

/** Records that a follower's node now renews the lease for this group. */
export function onCovered(
  state: NodeState,
  { partition, ballot, by: followerNode, peers }: FollowerCovered,
  at: LocalTime,
): void {
  const existing = getMutableDelegatedLease(state, partition);
  const since = new Map<Address, LocalTime>();
  if (existing?.ballot === ballot) {
    for (const [node, from] of existing.since) if (peers.includes(node)) since.set(node, from);
  }
  // A grant requested before this time does not include this group.
  if (!since.has(followerNode)) since.set(followerNode, at);
  state.delegatedLeases.set(partition, { ballot, peers, since });
  getOrCreatePeer(state, followerNode, at);
}

/**
 * Drops a delegation if the follower's node withdrew it or restarted after the leader requested it.
 * The withdrawal can arrive before the follower's agreement does, and the leader must then request
 * the delegation again.
 */
export function dropIfWithdrawn(
  state: NodeState,
  { partition, by: followerNode, sent: heartbeatSentAt }: FollowerCovered,
  effects: NodeEffects,
): void {
  const { grantWithdrawnAt, restartSeenAt } = state.peers.get(followerNode) ?? {};
  const isStale = [grantWithdrawnAt?.get(partition), restartSeenAt].some(
    (time) => time !== undefined && heartbeatSentAt !== undefined && time > heartbeatSentAt,
  );
  if (isStale) loseDelegatedLease(state, partition, followerNode, effects);
}

export function onUncover(state: NodeState, { partition }: Uncover): void {
  state.delegatedLeases.set(partition, undefined);
}

/** A node has stopped granting this lease, so the leader must send its own heartbeats. */
export function loseDelegatedLease(
  state: NodeState,
  partition: string,
  followerNode: Address,
  effects: NodeEffects,
): void {
  if (getMutableDelegatedLease(state, partition)?.since.delete(followerNode) !== true) return;
  effects.send(getLocalReplicaAddress(state, partition), { kind: "uncovered", by: followerNode });
}

/** Drops all grants from a node that is unresponsive or has restarted. */
export function dropGrantsFromNode(
  state: NodeState,
  followerNode: Address,
  effects: NodeEffects,
): void {
  const peer = state.peers.get(followerNode);
  if (peer !== undefined) peer.leaseStart = undefined;
  for (const partition of listCoveredPartitions(state))
    loseDelegatedLease(state, partition, followerNode, effects);
}

/** Returns all partitions with a delegated lease on this node, in a deterministic order. */
function listCoveredPartitions(state: NodeState): string[] {
  const partitions = [...state.delegatedLeases.keys()];
  if (hasRestarted(state)) return partitions;
  for (const id of listInitialPartitions(state)) {
    if (
      getLocalPlacement(state, id).initialLeadership !== undefined &&
      !state.delegatedLeases.has(id)
    )
      partitions.push(id);
  }
  return partitions;
}

export function onFollow(state: NodeState, { partition, leader }: Follow, at: LocalTime): void {
  state.leaderNodes.set(partition, leader);
  const peer = getOrCreatePeer(state, leader, at);
  peer.revocations.delete(partition);
  // The leader's node may be silent because it has only now learned that it shares a group with
  // this one. Its timeout starts over, or a crash before its first heartbeat would go unreported.
  if (peer.haveHeartbeatsStopped) {
    peer.haveHeartbeatsStopped = false;
    peer.lastHeartbeatAt = at;
  }
}

/**
 * Revokes a local follower's delegation. `peer.revocations` records the number of the first heartbeat
 * reply that will report the revocation to the leader's node.
 */
export function onUnfollow(state: NodeState, { partition }: Unfollow, at: LocalTime): void {
  const leader = getLeaderNode(state, partition);
  state.leaderNodes.set(partition, undefined);
  if (leader === undefined) return;
  const peer = getOrCreatePeer(state, leader, at);
  peer.revocations.set(partition, peer.repliesSent + 1);
}

/** Returns the node whose heartbeats represent the leader of the local follower. */
export function getLeaderNode(state: NodeState, partition: string): Address | undefined {
  if (state.leaderNodes.has(partition)) return state.leaderNodes.get(partition);
  const route = state.setup.routes.get(partition);
  return !hasRestarted(state) && route !== undefined
    ? getInitialLeaderNode(state, route)
    : undefined;
}

function getInitialLeaderNode(
  state: NodeState,
  { id, members, leader }: Route,
): Address | undefined {
  const self = getLocalReplicaAddress(state, id);
  return leader === undefined || leader === self || !members.includes(self)
    ? undefined
    : getHostAddress(leader);
}

/**
 * The leader's node is unresponsive, so every group led from it must resume its own failure
 * detection.
 */
export function reportLeaderNodeSilent(
  state: NodeState,
  leader: Address,
  { heard: lastHeardAt, until }: { readonly heard: LocalTime; readonly until: LocalTime },
  effects: NodeEffects,
): void {
  const peer = getOrCreatePeer(state, leader, lastHeardAt);
  const partitions = new Set([...state.leaderNodes.keys()]);
  if (!hasRestarted(state)) for (const id of listInitialPartitions(state)) partitions.add(id);
  for (const partition of partitions) {
    if (getLeaderNode(state, partition) !== leader) continue;
    state.leaderNodes.set(partition, undefined);
    peer.revocations.set(partition, peer.repliesSent + 1);
    effects.send(getLocalReplicaAddress(state, partition), {
      kind: "leader-node-silent",
      heard: lastHeardAt,
      until,
    });
  }
}
