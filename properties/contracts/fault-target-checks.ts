/** What a system reports so that a fault can name its parts by role. */

import type { Observer, World } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { Placement } from "../../sim/kernel/topology.ts";

export interface FaultTargetChecks {
  /** Groups of machines by name, such as "routers". */
  readonly groups?: Readonly<Record<string, MachineGroup>>;
  /** True if a secondary index is stored on the machines that store its data. */
  readonly colocatesIndexes?: true;
  /** For a leaderless system: the machines that store a partition key, in order of preference. */
  listReplicas?(world: World, key: string): readonly string[];
  /**
   * Creates a tracker for one run. It returns undefined if `status` describes every replication
   * group of this deployment.
   */
  trackPartitions?(placements: readonly Placement[]): PartitionTracker | undefined;
  /** Names the replica with this state if it leads something other than the table, such as a GSI. */
  nameLeader?(state: unknown): string | undefined;
}

export interface MachineGroup {
  /** The noun for one of the machines, such as "request router". */
  readonly noun: string;
  /** Names that users may try instead, such as that of the real product. */
  readonly suggestedFor?: readonly string[];
  /** An alias in stored scenarios. It stands for the group if no machine has this name. */
  readonly formerName?: string;
  has(placement: Placement): boolean;
}

/** Follows the partitions of a run through elections, splits and replica replacement. */
export interface PartitionTracker {
  readonly observer: Observer;
  /** Whether the machine leads any partition, or did until an election that is in progress. */
  isLeader(machine: string): boolean;
  /** The names of the table's GSIs at present. */
  listIndexes(table: string | undefined): readonly string[];
  /** Lists the matching partitions, starting with the one that has received the most requests. */
  listPartitions(query: PartitionQuery): readonly ReplicaMachines[];
}

export interface PartitionQuery {
  /** Defaults to the table that has received the most requests. */
  readonly table?: string | undefined;
  /** Selects this GSI instead of the base table. */
  readonly index?: string | undefined;
  /** Selects the partitions that hold this partition key. */
  readonly key?: string | undefined;
}

/** The machines of one replication group. */
export interface ReplicaMachines {
  /** During an election, this is the last leader. */
  readonly leader: string;
  /** The machines that hold the group's data, running or not, including the leader. */
  readonly members: readonly string[];
}

/** The group of all machines that host a role. */
export const groupByRole = (noun: string, role: AnyRole): MachineGroup => ({
  noun,
  has: (placement) => placement.role === role,
});
