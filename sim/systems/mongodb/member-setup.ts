/** The configuration of a replica set member. It survives crashes. */

import type { Address } from "../../kernel/role.ts";
import type { SecondaryIndex } from "../../parts/items/secondary-index.ts";
import type { Change } from "./documents.ts";
import type { Config } from "./settings.ts";

/** One member's entry in the replica set configuration. */
export interface MemberSpec {
  readonly address: Address;
  /**
   * A member with priority 0 never starts an election. A member with a higher priority than the
   * primary takes over.
   */
  readonly priority: number;
  /** An arbiter votes but has no data. */
  readonly isArbiter: boolean;
}

export interface MemberSetup {
  readonly members: readonly MemberSpec[];
  readonly configVersion: number;
  /** The member that starts an election immediately when the set is new. */
  readonly first: Address;
  /** The nodes to notify when this member becomes primary or steps down. */
  readonly drivers: readonly Address[];
  readonly config: Config;
  readonly initialDocuments?: readonly Change[];
  readonly indexes?: readonly SecondaryIndex[];
  /** Absent if the replica set is not part of a sharded cluster. */
  readonly cluster?: Cluster;
}

interface Cluster {
  /** The set's shard name, or undefined if its members are the config servers. */
  readonly shard: string | undefined;
  readonly configServers: readonly Address[];
  readonly shards: readonly ShardSpec[];
}

export interface ShardSpec {
  readonly name: string;
  readonly members: readonly Address[];
}
