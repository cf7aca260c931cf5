import type { RoleView, World } from "../../../sim/kernel/observer.ts";
import type { LocalTime } from "../../../sim/kernel/time.ts";
import { getServingDeadline as servesByItself } from "../../../sim/systems/dynamodb/replication-group/lease.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import { getNodeLease } from "../../../sim/systems/dynamodb/storage-node/delegated-leases.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";

/**
 * Returns when a leader's lease ends. Its storage node may hold a newer lease for it than the
 * replica knows about.
 */
export function getLeaseEnd(
  { state }: RoleView<unknown, unknown>,
  world: World,
): LocalTime | undefined {
  // The replica stopped with its machine, or its partition has moved.
  if (state === undefined) return undefined;
  const leader = state as ReplicaState;
  const replicaLeaseEnd = servesByItself(leader) === undefined ? undefined : leader.leaseEnd;
  const { node, partition } = leader.setup;
  if (replicaLeaseEnd === undefined || node === undefined || partition === undefined)
    return replicaLeaseEnd;
  const host = world.at(node, storageNode);
  const nodeLease = host && getNodeLease(host.state, partition);
  return nodeLease?.ballot === leader.promised && nodeLease.end > replicaLeaseEnd
    ? nodeLease.end
    : replicaLeaseEnd;
}

/** Returns when a leader stops serving. With an injected bug, that is after its lease ends. */
export function servesUntil(view: RoleView<unknown, unknown>, world: World): LocalTime | undefined {
  const end = getLeaseEnd(view, world);
  if (end === undefined) return undefined;
  return Math.max(end, servesByItself(view.state as ReplicaState)!) as LocalTime;
}
