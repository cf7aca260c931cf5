/**
 * Storage nodes are the authority on partition locations (ATC '22, §6.6). A replica reports every
 * route change to its node, and the leader's node reports it to the metadata service.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { contains } from "../../../parts/items/key-range.ts";
import { noteNewReplica, noteSplits } from "../admission/division.ts";
import type { Route, RouteChanged, RoutePassed } from "../messages/routing.ts";
import { getHostAddress, replicaOn } from "../tables.ts";
import { getPartitionRoute, type NodeEffects, type NodeState } from "./node-state.ts";
import { sendTableSpecToReplica } from "./tables.ts";

export function onRouteChanged(
  state: NodeState,
  { route }: RouteChanged,
  at: LocalTime,
  effects: NodeEffects,
): void {
  // Only local replicas send routes to a node, for their own partition or for its children.
  const isHere = route.members.includes(replicaOn(route.id, state.self));
  if (isHere && !state.hostingChanges.has(route.id)) state.hostingChanges.set(route.id, true);
  const knownRoute = getPartitionRoute(state, route.id);
  if (!isNewer(route, knownRoute)) return;
  // A changed range means that the partition has split. Discard its usage monitor, because
  // consumption measured before the split does not apply to the remaining range.
  if (knownRoute !== undefined && knownRoute.range.to !== route.range.to) {
    state.admission.monitors.delete(route.id);
  }
  if (knownRoute === undefined && isHere)
    noteNewReplica(state.admission, route.id, route.table, at);
  noteSplits(state.admission, route.id, route.table, route.splits ?? 0, at);
  state.routes.set(route.id, route);
  state.mayNeedThroughputSplit = true;
  if (route.leader === undefined || getHostAddress(route.leader) !== state.self) return;
  if (state.tableChanges !== undefined)
    sendTableSpecToReplica(state, route.id, route.table, effects);
  const { metadata } = state.setup;
  if (metadata.length === 0) return;
  const wasIdle = state.unacknowledgedRoutes.size === 0;
  state.unacknowledgedRoutes.set(route.id, route);
  reportRoute(state, route, effects);
  if (wasIdle) scheduleRouteResend(state, effects);
}

function reportRoute({ setup }: NodeState, route: Route, effects: NodeEffects): void {
  const server = setup.metadata[effects.pick(setup.metadata.length)] as Address;
  effects.send(server, { kind: "route-changed", route });
}

function scheduleRouteResend({ setup }: NodeState, effects: NodeEffects): void {
  const { metadataRetryInterval } = setup.config;
  effects.setTimer("tell-routes", metadataRetryInterval, metadataRetryInterval);
}

/**
 * Resends unacknowledged route changes, because the message may have been lost or the server may
 * have crashed.
 */
export function onRouteResendTimer(state: NodeState, effects: NodeEffects): void {
  for (const route of state.unacknowledgedRoutes.values()) reportRoute(state, route, effects);
  if (state.unacknowledgedRoutes.size > 0) scheduleRouteResend(state, effects);
}

/** Stops resending a route once all metadata servers have this version of it or a newer one. */
export function onRoutePassed(state: NodeState, { partition, version }: RoutePassed): void {
  if (state.unacknowledgedRoutes.get(partition)?.version === version)
    state.unacknowledgedRoutes.delete(partition);
}

const isNewer = (route: Route, knownRoute: Route | undefined): boolean =>
  knownRoute === undefined || route.version > knownRoute.version;

export const listMemberNodes = (state: NodeState, partition: string): readonly Address[] =>
  getPartitionRoute(state, partition)?.members.map(getHostAddress) ?? [];

/** Returns the routes that this node knows for a key that was sent to the wrong partition. */
export function findNewerRoutes(
  state: NodeState,
  partition: string,
  key: string,
): readonly Route[] {
  const newerRoutes: Route[] = [];
  const partitionRoute = state.routes.get(partition);
  if (partitionRoute !== undefined) newerRoutes.push(partitionRoute);
  // The node learns the routes of a split's children when it applies the split.
  for (const route of state.routes.values()) {
    if (route.id !== partition && contains(route.range, key)) newerRoutes.push(route);
  }
  return newerRoutes;
}
