/**
 * Counts the replication groups that a storage node shares with each other node. Two nodes exchange
 * heartbeats only while they share a group. The counts are updated for one partition at a time, so
 * a heartbeat costs the same for any number of partitions.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { Route } from "../messages/routing.ts";
import { getHostAddress } from "../tables.ts";
import { getDelegatedLease, getLeaderNode } from "./delegated-leases.ts";
import {
  getOrCreatePeer,
  getPartitionRoute,
  hostsPartition,
  type NodeEffects,
  type NodeState,
} from "./node-state.ts";

/** For each node, counts the groups that it shares with each node, including itself. */
export function countSharedGroups(routes: readonly Route[]): Map<Address, Map<Address, number>> {
  const countsByNode = new Map<Address, Map<Address, number>>();
  for (const { members } of routes) {
    const nodes = members.map(getHostAddress);
    for (const node of nodes) {
      const counts = countsByNode.get(node) ?? new Map<Address, number>();
      countsByNode.set(node, counts);
      for (const other of nodes) counts.set(other, (counts.get(other) ?? 0) + 1);
    }
  }
  return countsByNode;
}

/** Updates the counts after a change to the partition's members, hosting or lease delegation. */
export function updateSharedGroups(
  state: NodeState,
  partition: string,
  at: LocalTime,
  effects: NodeEffects,
): void {
  const { sharedGroups: counts, groupPeers, setup } = state;
  const previous = groupPeers.get(partition) ?? listPeers(state, setup.routes.get(partition));
  const current = listCurrentPeers(state, partition);
  groupPeers.set(partition, current);
  for (const node of current) {
    if (previous.includes(node)) continue;
    if (!counts.has(node)) startHeartbeats(state, node, at, effects);
    counts.set(node, (counts.get(node) ?? 0) + 1);
  }
  for (const node of previous) {
    if (current.includes(node)) continue;
    const remaining = (counts.get(node) ?? 0) - 1;
    if (remaining > 0) counts.set(node, remaining);
    else counts.delete(node);
  }
}

/** Lists the nodes of the other members, or none if this node is not a member. */
function listPeers({ self }: NodeState, route: Route | undefined): Address[] {
  const nodes = route?.members.map(getHostAddress) ?? [];
  return nodes.includes(self) ? nodes.filter((node) => node !== self) : [];
}

/**
 * A delegation depends on heartbeats, so its nodes count even if they are missing from the route,
 * which can be out of date.
 */
function listCurrentPeers(state: NodeState, partition: string): Address[] {
  const route = hostsPartition(state, partition) ? getPartitionRoute(state, partition) : undefined;
  const nodes = new Set(listPeers(state, route));
  for (const node of getDelegatedLease(state, partition)?.peers ?? []) nodes.add(node);
  const leaderNode = getLeaderNode(state, partition);
  if (leaderNode !== undefined) nodes.add(leaderNode);
  return [...nodes];
}

function startHeartbeats(
  state: NodeState,
  node: Address,
  at: LocalTime,
  effects: NodeEffects,
): void {
  // The peer had no reason to send anything until now, so its timeouts start over.
  const peer = getOrCreatePeer(state, node, at);
  peer.lastHeartbeatAt = at;
  peer.lastReplyAt = at;
  peer.haveHeartbeatsStopped = false;
  peer.haveRepliesStopped = false;
  const { leaderHeartbeatInterval } = state.setup.config;
  if (state.sharedGroups.size === 0)
    effects.setTimer("beat", leaderHeartbeatInterval, leaderHeartbeatInterval);
}
