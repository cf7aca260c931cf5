/**
 * Client-driven request routing for a global table. The SDKs never change Regions, so this is the
 * application's own logic: a circuit breaker in each client, and switches that an operator orders.
 */

import type { Address } from "../kernel/role.ts";
import type { LocalTime } from "../kernel/time.ts";
import type { ItemKey } from "../parts/requests/item-key.ts";
import type { Request, RequestId } from "../parts/requests/operation.ts";
import type { ClientEffects, ClientState, RegionRouting, Route } from "./client-state.ts";
import type { RegionSwitched } from "./facts.ts";
import { classifyError } from "./retry.ts";
import type { ErrorName } from "./retry-policy.ts";

/** Runs before each event of a client, so a switch needs no timer. */
export function updateRoute(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  const { routing, clients } = state.setup;
  if (routing === undefined) return;
  const { route } = state;
  const preferred = routing.switches.findLast((each) => each.at <= at)?.region ?? routing.home;
  const region = route?.preferred === preferred ? selectRegion(routing, route, at) : preferred;
  if (region === route?.region && preferred === route.preferred) return;
  if (region !== (route?.region ?? routing.home))
    effects.note({ kind: "region-switched", region } as RegionSwitched);
  const firstRequest = region === route?.region ? route.firstRequest : state.count * clients;
  state.route = { region, preferred, since: at, firstRequest, failures: 0 };
}

function selectRegion(routing: RegionRouting, route: Route, at: LocalTime): string {
  const { regions, afterFailures = Infinity, failBackAfter = Infinity } = routing;
  if (route.failures >= afterFailures)
    return regions[(regions.indexOf(route.region) + 1) % regions.length]!;
  return at - route.since >= failBackAfter ? route.preferred : route.region;
}

export const getEntry = ({ setup, route }: ClientState): Address =>
  route ? setup.routing!.endpoints[route.region]!.entry : setup.entry;

export const isOnCurrentRoute = ({ route }: ClientState, request: RequestId): boolean =>
  route === undefined || request >= route.firstRequest;

/** Any response other than a transient error, even a throttled one, shows that the Region is up. */
export function countFailure(state: ClientState, request: RequestId, error?: ErrorName): void {
  if (state.route === undefined || !isOnCurrentRoute(state, request)) return;
  const isFailure = error && classifyError(error, state.setup.driver.retries) === "transient";
  state.route.failures = isFailure ? state.route.failures + 1 : 0;
}

/** Directs a request to the current Region's replica. A strongly consistent table has no prefix. */
export function routeRequest({ setup, route }: ClientState, request: Request): Request {
  if (route === undefined) return request;
  const { prefix } = setup.routing!.endpoints[route.region]!;
  const move = <Item extends ItemKey>(item: Item): Item =>
    item.table === undefined ? item : { ...item, table: item.table.replace(/^[^:]+:/, prefix) };
  if (request.kind === "transact-get") return { ...request, items: request.items.map(move) };
  if (request.kind === "transact-write") return { ...request, actions: request.actions.map(move) };
  return move(request);
}
