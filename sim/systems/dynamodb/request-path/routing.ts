/**
 * Routes a request to a replica by its key, using the cache or, on a miss, the metadata service.
 * A request for which no route exists names an unknown table and is rejected as "unsupported".
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { contains } from "../../../parts/items/key-range.ts";
import type { Route, RoutesFound, WrongPartition } from "../messages/routing.ts";
import { pickFraction } from "../random-delays.ts";
import { getLeaderHint, setLeaderHint } from "./leader-hints.ts";
import { forwardToPartition, holdForRetry, isCurrentRedirect } from "./replica-forwarder.ts";
import { rejectRequest } from "./request-completion.ts";
import { getRequestTable } from "./requests.ts";
import { cacheRoutes, findRouteForKey } from "./route-cache.ts";
import { lookUpRoute, refreshRoute } from "./route-lookup.ts";
import {
  findPendingRequest,
  hasMetadata,
  type RoutedRequest,
  type RouterEffects,
  type RouterState,
} from "./state.ts";

export const findCachedRoute = (
  state: RouterState,
  { request, cursor }: RoutedRequest,
): Route | undefined => findRouteForKey(state.routes, getRequestTable(request), cursor);

/** Forwards a request, or its next step, using the cached route. Looks up the route on a miss. */
export function routeRequest(
  state: RouterState,
  pending: RoutedRequest,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const cachedRoute = findCachedRoute(state, pending);
  if (!hasMetadata(state)) {
    if (cachedRoute === undefined) return rejectRequest(state, pending, "unsupported", effects);
    return forwardToPartition(state, pending, cachedRoute, at, effects);
  }
  if (cachedRoute === undefined || hasExpired(state, effects)) {
    effects.mark("cache-miss");
    return lookUpRoute(state, pending, at, effects);
  }
  effects.mark("cache-hit");
  forwardToPartition(state, pending, cachedRoute, at, effects);
  if (state.setup.config.routeCacheRefresh === "on-every-hit")
    refreshRoute(state, pending, effects);
}

/**
 * Decides at random whether this cache access counts as expired. A fixed fraction of accesses
 * expires, regardless of the request rate, because AWS has published only a hit rate.
 */
function hasExpired({ setup }: RouterState, effects: RouterEffects): boolean {
  const { routeCacheRefresh, routeCacheMissRate } = setup.config;
  return routeCacheRefresh === "on-miss" && pickFraction(effects) < routeCacheMissRate;
}

/** Caches the routes from a lookup, and resumes the request if one is waiting for them. */
export function onRoutesFound(
  state: RouterState,
  { request, key, routes }: RoutesFound,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const pending = state.pending.get(request);
  if (!isAlreadyCached(state, routes, pending?.route)) cacheRoutes(state, routes);
  if (pending?.stage !== "looking" || pending.cursor !== key) return;
  // Fall back to the routes in the response, because a cache that is too small for the table may
  // already have evicted the route.
  const containsCursor = ({ range }: Route): boolean => contains(range, pending.cursor);
  const route = findCachedRoute(state, pending) ?? routes.find(containsCursor);
  if (route === undefined) return rejectRequest(state, pending, "unsupported", effects);
  // If a storage node has already rejected this same route, wait before retrying.
  if (isSameRoute(route, pending.rejectedRoute)) return holdForRetry(state, pending, effects);
  forwardToPartition(state, pending, route, at, effects);
}

/**
 * Fast path: a refresh usually returns the route that the request just used, so no cache search is
 * needed.
 */
const isAlreadyCached = (
  { cached, setup }: RouterState,
  routes: readonly Route[],
  usedRoute: Route | undefined,
) =>
  routes.length === 1 &&
  isSameRoute(routes[0]!, usedRoute) &&
  cached.has(routes[0]!.id) &&
  // A full cache may have evicted the route and then learned an older version.
  cached.size < setup.config.routeCacheSize;

/**
 * Handles a node's response that it does not have the key's partition. If the node sent newer
 * routes, retries immediately. Otherwise queries the metadata service (ATC '22, §6.6). The request
 * had no effect, so retrying a write is safe too.
 */
export function onWrongPartition(
  state: RouterState,
  from: Address,
  { request, newer, turn: sequenceNumber }: WrongPartition,
  at: LocalTime,
  effects: RouterEffects,
): void {
  cacheRoutes(state, newer);
  const pending = findPendingRequest(state, request);
  if (pending === undefined || !isCurrentRedirect(pending, from, sequenceNumber)) return;
  const cachedRoute = findCachedRoute(state, pending);
  if (cachedRoute !== undefined && !isSameRoute(cachedRoute, pending.route)) {
    effects.mark("stale-route");
    return forwardToPartition(state, pending, cachedRoute, at, effects);
  }
  effects.mark("route-miss");
  pending.rejectedRoute = pending.route;
  dropHintToNonMember(state, pending);
  if (hasMetadata(state)) lookUpRoute(state, pending, at, effects);
  else holdForRetry(state, pending, effects);
}

/** A late redirect can name a removed replica, and no newer route would correct that hint. */
function dropHintToNonMember(state: RouterState, { route, target }: RoutedRequest): void {
  if (!route || route.members.includes(target!)) return;
  const hint = getLeaderHint(state, route);
  if (hint.leader === target) setLeaderHint(state, hint, route.leader ?? route.members[0]!);
}

const isSameRoute = (one: Route, other: Route | undefined): boolean =>
  one.id === other?.id && one.version === other.version;
