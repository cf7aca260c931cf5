/**
 * A server of the metadata service, MemDS (ATC '22, §6.6). It keeps the whole partition map in
 * memory and serves lookups. Storage nodes, which are the authority on membership, report each
 * change to one server, which forwards it to all the others. The highest version wins, so arrival
 * order does not matter.
 *
 * The paper does not describe recovery. In this model, a server that restarts with empty memory
 * serves no lookups until it has received the map from a peer or has tried all peers without
 * success. In that case it keeps asking them, because they may have changes that nobody resends.
 */

import type { Address, Role } from "../../../kernel/role.ts";
import type { Duration } from "../../../kernel/time.ts";
import { describe } from "../describe.ts";
import type { LookUp, Route, RoutePassed } from "../messages/routing.ts";
import type { DynamoMessage } from "../messages.ts";
import { setLongTailTimer } from "../random-delays.ts";
import { requestTablesAfterRestart } from "../table-lifecycle/table-tracker.ts";
import {
  type MetadataEffects,
  type MetadataSetup,
  type MetadataState,
  mergeRoute,
  onTableSteps,
} from "./metadata-state.ts";
import { emptyPartitionMap } from "./partition-map.ts";
import { findRouteForKey, listTableRoutes } from "./route-cache.ts";

/** Approximate size of a route on the network: two keys, three addresses and a version. */
const routeBytes = 200;

export const metadataServer: Role<MetadataState, DynamoMessage, never, MetadataSetup> = {
  name: "metadata-server",
  describe,
  serviceTime: (message, { config }) =>
    message.kind === "look-up" ? config.metadataCpuTime : (0 as Duration),

  start(_self, setup, { restarted }, _at, effects) {
    const isEmpty = restarted && setup.peers.length > 0;
    const state: MetadataState = {
      setup,
      routes: isEmpty ? emptyPartitionMap : setup.routes,
      passing: new Map(),
      repeating: false,
      ready: !isEmpty,
      contactedPeers: 0,
    };
    requestTablesAfterRestart(setup.control, restarted, effects);
    if (isEmpty) requestMapFromNextPeer(state, effects);
    return state;
  },

  handle(state, event, effects) {
    if (event.kind === "message") onMessage(state, event.from, event.message, effects);
    else if (event.kind === "timer") onTimer(state, event.timer, effects);
  },
};

function onMessage(
  state: MetadataState,
  from: Address,
  message: DynamoMessage,
  effects: MetadataEffects,
): void {
  switch (message.kind) {
    case "table-steps":
      return onTableSteps(state, from, message, effects);
    case "look-up":
      return onLookUp(state, from, message, effects);
    case "route-changed":
      return onRouteChanged(state, from, message.route, effects);
    case "pass-route": {
      const { id: partition, version } = message.route;
      mergeRoute(state, message.route);
      return effects.send(from, { kind: "route-passed", partition, version });
    }
    case "route-passed":
      return onRouteAcknowledged(state, from, message);
    case "ask-routes":
      return onAskRoutes(state, from, effects);
    case "all-routes":
      return onAllRoutes(state, from, message.routes, effects);
    default:
      throw new RangeError(`a metadata server received an unexpected "${message.kind}" message`);
  }
}

/**
 * Handles a route change from a storage node. The change is acknowledged only once all peers have
 * it, because this server could crash and lose it. Until then the partition is in `state.passing`,
 * and the node keeps resending.
 */
function onRouteChanged(
  state: MetadataState,
  from: Address,
  route: Route,
  effects: MetadataEffects,
): void {
  if (mergeRoute(state, route)) scheduleRoutePropagation(state, route, effects);
  const { id: partition, version } = route;
  if (state.passing.has(partition)) return;
  effects.send(from, { kind: "route-passed", partition, version });
}

function onTimer(state: MetadataState, timer: string, effects: MetadataEffects): void {
  if (timer === "repeat") return resendRouteChanges(state, effects);
  if (timer === "ask") return requestMapFromNextPeer(state, effects);
  sendRouteChange(state, timer.slice("pass-".length), effects);
}

/** A server that has no map does not respond, so the router tries another server. */
function onLookUp(
  state: MetadataState,
  from: Address,
  { request, table, key, wanted: scope }: LookUp,
  effects: MetadataEffects,
): void {
  if (!state.ready) return effects.mark("metadata-not-ready");
  const match = findRouteForKey(state.routes, table, key);
  const routes =
    scope === "table" ? listTableRoutes(state.routes, table) : match === undefined ? [] : [match];
  const bytes = routes.length * routeBytes;
  effects.send(from, { kind: "routes-found", request, key, routes }, bytes);
}

function onAskRoutes(state: MetadataState, from: Address, effects: MetadataEffects): void {
  if (!state.ready) return;
  const { routes: map } = state;
  const routes = [...map.tables.keys()].flatMap((table) => listTableRoutes(map, table));
  effects.send(from, { kind: "all-routes", routes }, routes.length * routeBytes);
}

function onAllRoutes(
  state: MetadataState,
  from: Address,
  routes: readonly Route[],
  effects: MetadataEffects,
): void {
  for (const route of routes) mergeRoute(state, route);
  if (state.missingMaps) state.missingMaps = state.missingMaps.filter((peer) => peer !== from);
  if (state.ready) return;
  state.ready = true;
  effects.cancelTimer("ask");
  effects.mark("metadata-caught-up");
}

/** Requests the map from one peer at a time. If none responds, falls back to the initial map. */
function requestMapFromNextPeer(state: MetadataState, effects: MetadataEffects): void {
  if (state.ready) return requestMissingMaps(state, effects);
  const { peers, routes, config } = state.setup;
  // `state.contactedPeers` counts the peers tried so far.
  const peer = peers[state.contactedPeers];
  if (peer === undefined) {
    for (const table of routes.tables.keys()) {
      for (const route of listTableRoutes(routes, table)) mergeRoute(state, route);
    }
    state.ready = true;
    state.missingMaps = [...peers];
    effects.mark("metadata-starts-over");
    return requestMissingMaps(state, effects);
  }
  state.contactedPeers += 1;
  effects.send(peer, { kind: "ask-routes" });
  effects.setTimer("ask", config.metadataRetryInterval, config.metadataRetryInterval);
}

function requestMissingMaps(
  { missingMaps = [], setup }: MetadataState,
  effects: MetadataEffects,
): void {
  if (missingMaps.length === 0) return;
  for (const peer of missingMaps) effects.send(peer, { kind: "ask-routes" });
  effects.setTimer("ask", setup.config.metadataRetryInterval, setup.config.metadataRetryInterval);
}

// Propagates a route change to every metadata server (ATC '22, §6.6). The server that receives the
// change forwards it to all others and resends it until they acknowledge it.

/** Schedules forwarding after a random delay, which is long in 2% of cases. */
function scheduleRoutePropagation(
  state: MetadataState,
  route: Route,
  effects: MetadataEffects,
): void {
  const { peers, config } = state.setup;
  if (peers.length === 0) return;
  state.passing.set(route.id, { route, waiting: [...peers], sent: false });
  const { metadataPropagationDelay: median, metadataPropagationDelayP99: p99 } = config;
  setLongTailTimer(effects, `pass-${route.id}`, { median, p99, isSlow: effects.pick(100) < 2 });
}

/** Sends the change to the peers that have not acknowledged it. */
function sendRouteChange(state: MetadataState, id: string, effects: MetadataEffects): void {
  const propagation = state.passing.get(id);
  if (propagation === undefined) return;
  propagation.sent = true;
  for (const server of propagation.waiting) {
    effects.send(server, { kind: "pass-route", route: propagation.route });
  }
  scheduleResend(state, effects);
}

function onRouteAcknowledged(
  state: MetadataState,
  from: Address,
  { partition, version }: RoutePassed,
): void {
  const propagation = state.passing.get(partition);
  if (propagation === undefined || propagation.route.version !== version) return;
  propagation.waiting = propagation.waiting.filter((server) => server !== from);
  if (propagation.waiting.length === 0) state.passing.delete(partition);
}

function resendRouteChanges(state: MetadataState, effects: MetadataEffects): void {
  state.repeating = false;
  for (const [id, { sent }] of state.passing) if (sent) sendRouteChange(state, id, effects);
}

function scheduleResend(state: MetadataState, effects: MetadataEffects): void {
  if (state.repeating) return;
  state.repeating = true;
  const { metadataRetryInterval } = state.setup.config;
  effects.setTimer("repeat", metadataRetryInterval, metadataRetryInterval);
}
