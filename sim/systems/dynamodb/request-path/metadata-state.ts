/** The state of a metadata server. It is only in memory and is lost in a crash. */

import type { Address, Effects } from "../../../kernel/role.ts";
import type { Config } from "../config.ts";
import type { Route } from "../messages/routing.ts";
import type { TableSteps } from "../messages/tables.ts";
import type { DynamoMessage } from "../messages.ts";
import { applyTableSteps, type TrackedTables } from "../table-lifecycle/table-tracker.ts";
import {
  listTableEntries,
  type PartitionMap,
  withEntries,
  withoutTable,
  withTable,
} from "./partition-map.ts";

export interface MetadataSetup {
  readonly config: Config;
  /** The partition map at the start of the run. */
  readonly routes: PartitionMap;
  readonly peers: readonly Address[];
  /** The control plane, if tables can be created, updated and deleted during the run. */
  readonly control?: Address;
}

/** A route change that some peers have not acknowledged. */
interface PendingRouteChange {
  readonly route: Route;
  waiting: Address[];
  /** True once the change has been sent at least once. */
  sent: boolean;
}

export interface MetadataState {
  readonly setup: MetadataSetup;
  /** An immutable snapshot. Each change creates a new one. */
  routes: PartitionMap;
  /** Unacknowledged changes by partition. Only the newest change of each is forwarded. */
  passing: Map<string, PendingRouteChange>;
  /** True while the timer that resends unacknowledged changes is set. */
  repeating: boolean;
  /** True if the server has a map and can serve lookups. */
  ready: boolean;
  /** The current table definitions. Absent if they have not changed since the setup. */
  tables?: TrackedTables;
  /** The number of peers from which it has requested the map. */
  contactedPeers: number;
  /** After it has fallen back to the initial map: the peers whose maps it has not received yet. */
  missingMaps?: Address[];
}

export type MetadataEffects = Effects<DynamoMessage, never>;

/** Adds the partitions of new tables to the map and removes those of deleted tables. */
export function onTableSteps(
  state: MetadataState,
  from: Address,
  message: TableSteps,
  effects: MetadataEffects,
): void {
  const update = applyTableSteps(state.tables, new Map(), message, from, effects);
  if (update === undefined) return;
  const { tables, fresh: newSteps } = update;
  state.tables = tables;
  for (const { table, spec, routes } of newSteps) {
    if (spec === undefined) state.routes = withoutTable(state.routes, table);
    for (const route of routes) mergeRoute(state, route);
  }
}

/** Merges in the route wherever it is newer than the map. Returns true if the map changed. */
export function mergeRoute(state: MetadataState, route: Route): boolean {
  const { table } = route;
  if (state.tables?.deleted.has(table)) return false;
  const before = state.routes;
  const ignoresVersions = state.setup.config.bugs.includes("metadata-takes-older-version");
  state.routes = ignoresVersions
    ? overwriteRoute(before, route)
    : withEntries(before, table, [route]);
  return state.routes !== before;
}

/** Injected bug: the last route to arrive wins, regardless of its version. */
function overwriteRoute(map: PartitionMap, route: Route): PartitionMap {
  const others = listTableEntries(map, route.table).filter(({ id }) => id !== route.id);
  return withEntries(withTable(map, route.table, others), route.table, [route]);
}
