/** Records which storage nodes hold and lead each partition of DynamoDB's fleet over time. */

import { servesUntil } from "../../../../properties/systems/dynamodb/leader-lease-end.ts";
import { status } from "../../../../properties/systems/dynamodb/visualization.ts";
import type { Assembled } from "../../../../scenarios/engine/runner/prepare/assemble.ts";
import type { Observer, World } from "../../../../sim/kernel/observer.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import { ms } from "../../../../sim/kernel/time.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaSetup } from "../../../../sim/systems/dynamodb/replication-group/setup.ts";
import { getHostAddress } from "../../../../sim/systems/dynamodb/tables.ts";

interface ReplicaStatus {
  readonly node: string;
  /** Such as "leader" or "joining". It is empty for a follower that stores the items. */
  readonly text: string;
  /** The display style, such as "serving", "standby" or "down". */
  readonly look: string;
}

interface PartitionState {
  readonly from: number;
  readonly replicas: readonly ReplicaStatus[];
  /** The nodes of the members that store the items. */
  readonly members: readonly string[];
}

export interface FleetPartition {
  /** The child of a split has its parent's ID with a suffix, such as ".1". */
  readonly id: string;
  /** The model's name of the table or GSI. */
  readonly table: string;
  readonly states: readonly PartitionState[];
}

interface Group extends FleetPartition {
  readonly states: PartitionState[];
  /** The highest committed LSN so far, or -1. `members` comes from the replica that reached it. */
  committed: number;
  members: readonly Address[];
  logMembers: readonly Address[];
  /** The initial leader, while its replica is idle (not yet started) and no other replica leads. */
  idleLeader: Address | undefined;
}

/** The step of the playground's time slider. */
const samplingInterval = ms(100);
/** A larger fleet is sampled less often. */
const replicasPerInterval = 300;

/** The list of partitions stays empty for other systems and for a single replication group. */
export function recordFleet({ deployment, phases }: Assembled): {
  readonly observers: readonly Observer[];
  listPartitions(): readonly FleetPartition[];
} {
  const groups = new Map<string, Group>();
  const setups = deployment.placements
    .flatMap(({ role, setup }) => (role === replica ? [setup as ReplicaSetup] : []))
    .filter(({ partition }) => partition !== undefined);
  for (const setup of setups) addGroup(groups, setup);
  const interval = samplingInterval * Math.ceil(setups.length / replicasPerInterval);
  const stoppedMachines = new Map<string, "down" | "paused">();
  let nextSample = 0;
  const observer: Observer = {
    onMachine(machine, change) {
      if (change === "restart" || change === "resume") stoppedMachines.delete(machine);
      else if (change !== "wipe")
        stoppedMachines.set(machine, change === "pause" ? "paused" : "down");
    },
    onStep(_step, world) {
      if (world.now < nextSample || world.now >= phases.loadEnds) return;
      const from = world.now - (world.now % interval);
      nextSample = from + interval;
      samplePartitions(groups, stoppedMachines, world, from);
    },
  };
  return {
    observers: setups.length === 0 ? [] : [observer],
    listPartitions: () => [...groups.values()],
  };
}

function addGroup(groups: Map<string, Group>, setup: ReplicaSetup): Group {
  const { partition: id = "", table = "", members, witness, established, firstLeader } = setup;
  const group = groups.get(id) ?? {
    id,
    table,
    states: [],
    committed: -1,
    members,
    logMembers: witness === undefined ? [] : [witness],
    idleLeader: established ? firstLeader : undefined,
  };
  groups.set(id, group);
  return group;
}

function samplePartitions(
  groups: Map<string, Group>,
  stoppedMachines: ReadonlyMap<string, string>,
  world: World,
  from: number,
): void {
  const joining = new Map<Group, readonly Address[]>();
  for (const { address, state } of world.instancesOf(replica)) {
    const group = addGroup(groups, state.setup);
    if (address === group.idleLeader || state.role === "leader") group.idleLeader = undefined;
    const { role, committed, members, logMembers } = state;
    if (role === "joining") joining.set(group, [...(joining.get(group) ?? []), address]);
    else if (committed > group.committed) Object.assign(group, { committed, members, logMembers });
  }
  for (const group of groups.values()) {
    const replicas = [...new Set([...group.members, ...(joining.get(group) ?? [])])].map(
      (address) => {
        const node = getHostAddress(address);
        const stoppedStyle = stoppedMachines.get(node);
        return {
          node,
          ...(stoppedStyle
            ? { text: "", look: stoppedStyle }
            : describeReplica(group, address, world)),
        };
      },
    );
    const members = group.members
      .filter((member) => !group.logMembers.includes(member))
      .map(getHostAddress);
    const last = group.states.at(-1);
    if (JSON.stringify([replicas, members]) !== JSON.stringify([last?.replicas, last?.members]))
      group.states.push({ from, replicas, members });
  }
}

function describeReplica(group: Group, address: Address, world: World) {
  const view = world.at(address, replica);
  const role = view?.state.role ?? (address === group.idleLeader ? "leader" : "follower");
  if (role === "follower")
    return { text: group.logMembers.includes(address) ? "log only" : "", look: "standby" };
  if (view === undefined) return { text: role, look: "serving" };
  if (role === "leader" && (servesUntil(view, world) ?? 0) <= view.clock)
    return { text: "lease over", look: "electing" };
  return { text: role, look: status(replica, view.state)!.state };
}
