/** A replica's static configuration, which survives crashes and disk loss. */

import type { Address } from "../../../kernel/role.ts";
import type { Duration } from "../../../kernel/time.ts";
import { asSetup } from "../../../kernel/topology.ts";
import type { KeyRange } from "../../../parts/items/key-range.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { Config } from "../config.ts";
import type { DerivedDataSetup } from "../derived.ts";

export interface ReplicaSetup {
  /** All members of the group, in the same order on every replica. */
  readonly members: readonly Address[];
  readonly config: Config;
  /** The member that starts an election immediately when the group is new. */
  readonly firstLeader: Address | undefined;
  /** The member in the witness Region, if there is one. It is a permanent log replica. */
  readonly witness?: Address;
  /** True if the table has multi-Region strong consistency, so each member is in its own Region. */
  readonly spansRegions?: true;
  /** The storage node that hosts the replica. Absent if the replica has its own machine. */
  readonly node?: Address;
  /** The replica's partition and table. Absent if the system has a single partition. */
  readonly partition?: string;
  readonly table?: string;
  /** Defaults to the table's entire key range. */
  readonly range?: KeyRange;
  /**
   * Bytes of simulated bulk data in addition to `items`. It gives a large table its size for copies
   * and splits without storing the data. Defaults to 0.
   */
  readonly ballast?: number;
  /**
   * A "log" replica keeps only the recent write-ahead log and votes, but serves no requests.
   * Defaults to "storage".
   */
  readonly kind?: MemberKind;
  /**
   * True if the group was already running when the simulation began: all members have promised the
   * first ballot, `firstLeader` is the leader, and the storage nodes hold the lease. Applies only
   * to a role's first start.
   */
  readonly established?: boolean;
  /** The control plane, if there is one. The leader requests replacement replicas from it. */
  readonly control?: Address;
  /** The log archive, if there is one. */
  readonly archive?: Address;
  /** For the child of a split: the position of the split in the parent's log. Defaults to 0. */
  readonly born?: Lsn;
  /**
   * True if the replica starts empty and must join the group in `members`. By default it is already
   * a member.
   */
  readonly joins?: boolean;
  /** The indexes and stream derived from the replica's log, if any. */
  readonly derived?: DerivedDataSetup;
  /**
   * If tables can be updated during the run: the routers and stream servers that a later index or
   * stream will use.
   */
  readonly helpers?: Pick<DerivedDataSetup, "routers" | "streams">;
  /**
   * The recovery managers to notify of stalled transactions. Absent if transactions are disabled.
   */
  readonly transactions?: readonly Address[];
  /**
   * For the child of a split: the delay before its first leader starts an election. Defaults to no
   * delay.
   */
  readonly standsAfter?: Duration;
}

export type MemberKind = "storage" | "log";

/**
 * Returns an equal setup that has every field, in a fixed order. All running replicas then share one
 * hidden class for their setups, which makes reading a field faster.
 */
export const normalizeSetup = (setup: ReplicaSetup): ReplicaSetup =>
  asSetup({ ...(unsetFields as object), ...setup });

const unsetFields: Readonly<Record<keyof ReplicaSetup, undefined>> = {
  members: undefined,
  config: undefined,
  firstLeader: undefined,
  witness: undefined,
  spansRegions: undefined,
  node: undefined,
  partition: undefined,
  table: undefined,
  range: undefined,
  ballast: undefined,
  kind: undefined,
  established: undefined,
  control: undefined,
  archive: undefined,
  born: undefined,
  joins: undefined,
  derived: undefined,
  helpers: undefined,
  transactions: undefined,
  standsAfter: undefined,
};
