/**
 * The router's cache of the partition map (ATC '22, §6.6). It has a bounded size, and the newest
 * version wins for each key.
 */

import type { Address } from "../../../kernel/role.ts";
import { wholeRange } from "../../../parts/items/key-range.ts";
import type { Route } from "../messages/routing.ts";
import { soleTable } from "../tables.ts";
import {
  emptyPartitionMap,
  findPartitionEntry,
  listTableEntries,
  type PartitionMap,
  withEntries,
  withTable,
} from "./partition-map.ts";
import { buggy, type RouterState } from "./state.ts";

/** Returns the route of the partition that holds the key, or undefined if the map has none. */
export const findRouteForKey = (map: PartitionMap, table: string, key: string): Route | undefined =>
  // Every entry in this system's maps is a route, possibly restricted to part of its range.
  findPartitionEntry(map, table, key) as Route | undefined;

/** Returns all routes of a table, sorted by range. */
export const listTableRoutes = (map: PartitionMap, table: string): readonly Route[] =>
  listTableEntries(map, table) as unknown as readonly Route[];

/**
 * Creates the map for a system with a single replication group, whose partition and table are
 * unnamed.
 */
export function createSingleRouteMap(
  members: readonly Address[],
  leader: Address | undefined,
): PartitionMap {
  const route: Route = {
    table: soleTable,
    id: "",
    range: wholeRange,
    version: 0,
    members,
    leader,
  };
  return withTable(emptyPartitionMap, soleTable, [route]);
}

/**
 * Caches the routes that are newer than the cached ones, and evicts the oldest if the cache is too
 * large.
 */
export function cacheRoutes(state: RouterState, routes: readonly Route[]): void {
  for (const route of routes) {
    const { id, table } = route;
    if (state.tables?.deleted.has(table)) continue;
    if (buggy(state, "router-keeps-stale-route") && state.cached.has(id)) continue;
    const routes = withEntries(state.routes, table, [route]);
    if (routes === state.routes) continue;
    state.routes = routes;
    if (!state.cached.has(id)) state.cached.set(id, table);
  }
  while (state.cached.size > state.setup.config.routeCacheSize) evictOldest(state);
}

function evictOldest(state: RouterState): void {
  const [oldest] = state.cached;
  if (oldest === undefined) return;
  const [id, table] = oldest;
  state.cached.delete(id);
  state.leaderHints.delete(id);
  state.routes = withTable(
    state.routes,
    table,
    listTableEntries(state.routes, table).filter((entry) => entry.id !== id),
  );
}

/** Creates a cache with up to `capacity` routes from the map, taken by table and in key order. */
export function createFilledCache(
  map: PartitionMap,
  capacity: number,
): Pick<RouterState, "routes" | "cached"> {
  const all = [...map.tables.keys()].flatMap((table) => listTableRoutes(map, table));
  const cached = new Map(all.slice(0, capacity).map(({ id, table }) => [id, table]));
  if (all.length <= capacity) return { routes: map, cached };
  const partial = { routes: emptyPartitionMap, cached };
  for (const route of all.slice(0, capacity)) {
    partial.routes = withEntries(partial.routes, route.table, [route]);
  }
  return partial;
}
