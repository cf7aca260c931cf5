/** Groups the running replicas by partition. A system without partitions has one group. */

import type { DiskRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import type { RoleView, World } from "../../../contracts/property.ts";

export type ReplicaView = RoleView<ReplicaState, DiskRecord>;

export interface ReplicationGroup {
  readonly partition: string;
  /**
   * The membership according to the replica with the highest commit position. The first replica
   * wins a tie.
   */
  readonly members: readonly string[];
  /** The members that are log replicas and hold no items. */
  readonly logMembers: readonly string[];
  /** Members that are running. */
  readonly views: readonly ReplicaView[];
  /**
   * True if nothing has been written since the run began. Members of an idle group may not have
   * started.
   */
  readonly idle: boolean;
}

/** Lists the groups that have a running replica, in order of first appearance. */
export function listReplicationGroups(world: World): readonly ReplicationGroup[] {
  const viewsByPartition = new Map<string, ReplicaView[]>();
  for (const view of world.instancesOf(replica)) {
    const partition = view.state.setup.partition ?? "";
    const known = viewsByPartition.get(partition);
    if (known === undefined) viewsByPartition.set(partition, [view]);
    else known.push(view);
  }
  return [...viewsByPartition].map(([partition, views]) => createGroup(partition, views));
}

function createGroup(partition: string, views: readonly ReplicaView[]): ReplicationGroup {
  let newest = views[0]!;
  for (const view of views) if (view.state.committed > newest.state.committed) newest = view;
  const { members, logMembers, committed, setup } = newest.state;
  // A group that existed before the run (`established`) starts at `born`, the log position of the
  // split that created it, or at 0.
  const initialPosition = setup.established === true ? (setup.born ?? 0) : 0;
  const memberViews = views.filter(({ address }) => members.includes(address));
  return { partition, members, logMembers, views: memberViews, idle: committed <= initialPosition };
}

/** Returns the state of the storage replica that has committed most. Log replicas hold no items. */
export const findNewestReplica = (
  views: readonly ReplicaView[],
): Readonly<ReplicaState> | undefined =>
  views
    .map(({ state }) => state)
    .filter(({ setup }) => setup.kind !== "log")
    .sort((left, right) => right.committed - left.committed)[0];
