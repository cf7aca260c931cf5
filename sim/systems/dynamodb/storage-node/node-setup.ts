import type { Address } from "../../../kernel/role.ts";
import type { Config } from "../config.ts";
import type { DerivedDataSetup } from "../derived.ts";
import type { Route } from "../messages/routing.ts";
import type { TableSpec } from "../tables.ts";

export interface NodeSetup {
  readonly config: Config;
  /** Storage nodes in the other zones, which host the followers of groups led from this node. */
  readonly peers: readonly Address[];
  /** The number of groups that this node initially shares with each peer, if not 0. */
  readonly sharedGroups: ReadonlyMap<Address, number>;
  /** Metadata servers to notify of route changes. */
  readonly metadata: readonly Address[];
  /** The control plane, if there is one. */
  readonly control: Address | undefined;
  /** Set if the capacity of a table can change during the run. */
  readonly canCapacityChange?: true;
  /** The log archive, if there is one. */
  readonly archive?: Address;
  /** The initial route of each partition. All nodes share this map. */
  readonly routes: ReadonlyMap<string, Route>;
  readonly tables: ReadonlyMap<string, TableSpec>;
  /** The log consumers (indexes and stream) of each table that has any. */
  readonly derived?: ReadonlyMap<string, DerivedDataSetup>;
  /**
   * If tables can be created, updated and deleted during the run: the routers and stream servers
   * for their indexes and streams.
   */
  readonly helpers?: Pick<DerivedDataSetup, "routers" | "streams">;
  /** Recovery managers, nearest first. Absent if transactions are disabled. */
  readonly transactions?: readonly Address[];
}
