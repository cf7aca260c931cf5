import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Route } from "../../../../sim/systems/dynamodb/messages/routing.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { metadataServer } from "../../../../sim/systems/dynamodb/request-path/metadata-service.ts";
import {
  findPartitionEntry,
  type PartitionMap,
} from "../../../../sim/systems/dynamodb/request-path/partition-map.ts";
import { requestRouter } from "../../../../sim/systems/dynamodb/request-path/request-router.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step } from "../../../contracts/property.ts";

const routeMessages = [
  "route-changed",
  "pass-route",
  "routes-found",
  "all-routes",
  "wrong-partition",
] as const;

/**
 * Route updates can arrive out of order. Once a role has received a version of a partition's route,
 * neither a late message nor its earlier map may leave it with an older version.
 */
export const newestRouteWins = defineInvariant({
  name: "newest-route-wins",
  label: "newest route wins",
  aspect: "other",
  violation: "an old route replaced a newer one",
  statement:
    "A metadata server or router never keeps an older route than the newest one it has received.",
  source: "ATC '22, §6.6 (storage nodes are the authority; caches catch up with them)",
  watches: [metadataServer, requestRouter],
  subscriptions: [
    subscribe(metadataServer, { receives: routeMessages }),
    subscribe(requestRouter, { receives: routeMessages }),
  ],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const received = new Map<Address, ReceivedVersions>();
    return (step) => {
      const holder = getRouteHolder(step);
      if (holder === undefined) return undefined;
      const { address, starts, map, receivedRoutes } = holder;
      const newest = getVersionsSinceStart(received, address, starts);
      for (const route of receivedRoutes) {
        count();
        const routeKey = getRouteKey(route);
        const version = Math.max(newest.get(routeKey) ?? 0, route.version);
        newest.set(routeKey, version);
        const stale = findStaleRoute(map, route, version);
        if (stale !== undefined) return `${address} ${stale}`;
      }
      forgetEvicted(step, newest);
      return undefined;
    };
  },
});

/** Every router receives the same route objects, so each key is built and hashed only once. */
const routeKeys = new WeakMap<Route, string>();

/**
 * The key includes the range start, because during a split a map may keep the old route for the
 * other part of the range.
 */
function getRouteKey(route: Route): string {
  let key = routeKeys.get(route);
  if (key === undefined) routeKeys.set(route, (key = `${route.id} ${route.range.from}`));
  return key;
}

/** The newest route versions that a role has received since its last start, by route key. */
interface ReceivedVersions {
  readonly starts: number;
  readonly newest: Map<string, number>;
}

/** A metadata server or router that has just received a message. */
interface RouteHolder {
  readonly address: Address;
  /** The number of times that the role has started. */
  readonly starts: number;
  readonly map: PartitionMap;
  readonly receivedRoutes: readonly Route[];
}

/**
 * Forgets the versions of routes that a router's full cache has evicted. After an eviction, the
 * router cannot tell that a later response is stale.
 */
function forgetEvicted(step: Step, newest: Map<string, number>): void {
  const state = step.by(requestRouter)?.actor.state;
  if (state === undefined || state.cached.size < state.setup.config.routeCacheSize) return;
  for (const routeKey of newest.keys()) {
    if (!state.cached.has(routeKey.slice(0, routeKey.indexOf(" ")))) newest.delete(routeKey);
  }
}

function getRouteHolder(step: Step): RouteHolder | undefined {
  const roleStep = step.by(metadataServer) ?? step.by(requestRouter);
  if (roleStep?.event?.kind !== "message") return undefined;
  const receivedRoutes = extractRoutes(roleStep.event.message);
  if (receivedRoutes === undefined || receivedRoutes.length === 0) return undefined;
  const { address, starts, state } = roleStep.actor;
  return { address, starts, map: state.routes, receivedRoutes };
}

function extractRoutes(message: DynamoMessage): readonly Route[] | undefined {
  switch (message.kind) {
    case "route-changed":
    case "pass-route":
      return [message.route];
    case "routes-found":
    case "all-routes":
      return message.routes;
    case "wrong-partition":
      return message.newer;
    default:
      return undefined;
  }
}

function getVersionsSinceStart(
  received: Map<Address, ReceivedVersions>,
  address: Address,
  starts: number,
): Map<string, number> {
  const known = received.get(address);
  if (known?.starts === starts) return known.newest;
  const newest = new Map<string, number>();
  received.set(address, { starts, newest });
  return newest;
}

/**
 * Reports a route in the map that is older than version `newest`. It is valid for the map to have
 * evicted the partition or replaced it with newer partitions.
 */
function findStaleRoute(map: PartitionMap, { id, table, range }: Route, newest: number) {
  const entry = findPartitionEntry(map, table, range.from);
  if (entry?.id !== id || entry.version >= newest) return undefined;
  return `has version ${entry.version} of the route for ${id}, although it has received version ${newest}`;
}
