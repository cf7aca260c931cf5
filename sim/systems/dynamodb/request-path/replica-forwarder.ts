/** Forwards a request to a replica through its storage node, or holds the request for a retry. */

import type { Address } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { PageRequest, RequestId } from "../../../parts/requests/operation.ts";
import { findLocalReadReplica, withOriginRegion } from "../global-tables/local-replica-routing.ts";
import type { PagePart } from "../messages/internal-requests.ts";
import type { Forward, Route } from "../messages/routing.ts";
import { getHostAddress } from "../tables.ts";
import { getLeaderHint, pickReplica } from "./leader-hints.ts";
import { computeMessageBytes, isEventualRead, isPageRequest } from "./requests.ts";
import {
  hasMetadata,
  type RoutedRequest,
  type RouterEffects,
  type RouterState,
  sumBytesRead,
} from "./state.ts";

/**
 * Chooses the replica and forwards to it: normally the leader, or any replica for an eventually
 * consistent read.
 */
export function forwardToPartition(
  state: RouterState,
  pending: RoutedRequest,
  route: Route,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const hint = getLeaderHint(state, route);
  const { request } = pending;
  const target =
    findLocalReadReplica(state, request, route, at) ??
    (isEventualRead(request) ? pickReplica(state, route, hint, effects) : hint.leader);
  forward(state, pending, route, target, at, effects);
}

export function forward(
  state: RouterState,
  pending: RoutedRequest,
  route: Route,
  target: Address,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const { request } = pending;
  pending.route = route;
  pending.target = target;
  pending.sent = at;
  pending.stage = "sent";
  pending.hops += 1;
  state.turn += 1;
  pending.turn = state.turn;
  if (pending.hops === 2 && hasMetadata(state)) effects.mark("second-hop");
  effects.send(
    getHostAddress(target),
    createForwardMessage(state, pending, route, at),
    computeMessageBytes(request),
  );
  scheduleTimeoutSweep(state, effects);
}

/**
 * Builds the forwarded message. A standalone replica has an empty partition ID and gets the
 * client's request unchanged.
 */
function createForwardMessage(
  state: RouterState,
  pending: RoutedRequest,
  route: Route,
  at: LocalTime,
): Forward {
  const { turn: sequenceNumber } = state;
  const request = isPageRequest(pending.request)
    ? createPageStep(state, pending, pending.request)
    : pending.request;
  if (route.id === "") return { kind: "forward", turn: sequenceNumber, request };
  const { id: partition, version } = route;
  const withStoredKey = request.key === pending.key ? request : { ...request, key: pending.key };
  const message: Forward = {
    kind: "forward",
    turn: sequenceNumber,
    request: withStoredKey,
    partition,
    version,
  };
  return withOriginRegion(state, pending, route, message, at);
}

/** Maximum number of partition requests for one query or scan, including retries. */
const maxSteps = 65_536;

/**
 * Builds the request to one partition for a query or scan. Each step has its own negative request
 * ID, so that a late response from one partition is never mistaken for the next one's.
 */
function createPageStep(
  state: RouterState,
  pending: RoutedRequest,
  request: PageRequest,
): PagePart {
  const { walk } = pending;
  if (pending.step !== undefined) state.steps.delete(pending.step);
  pending.steps += 1;
  const step = -(request.request * maxSteps + pending.steps + 1) as RequestId;
  pending.step = step;
  state.steps.set(step, request.request);
  const itemsRead = walk?.read ?? 0;
  const limit = request.limit === undefined ? undefined : request.limit - itemsRead;
  const part = { ...request, request: step, startAfter: walk?.startAfter, limit };
  // Tell the partition how many bytes earlier partitions have read for this page.
  const bytesRead = walk === undefined ? 0 : sumBytesRead(walk);
  return bytesRead === 0 ? part : { ...part, gathered: bytesRead };
}

export function scheduleTimeoutSweep(state: RouterState, effects: RouterEffects): void {
  if (state.sweeping) return;
  state.sweeping = true;
  const interval = (state.setup.config.routerAttemptTimeout / 4) as Duration;
  effects.setTimer("sweep", interval, interval);
}

/** Holds a request for a retry, because the replica could not serve it. */
export function holdForRetry(
  state: RouterState,
  pending: RoutedRequest,
  effects: RouterEffects,
): void {
  pending.stage = "held";
  // `hints` counts the leader redirects followed.
  pending.hints = 0;
  if (state.retrying) return;
  state.retrying = true;
  const { routerRetryDelay } = state.setup.config;
  effects.setTimer("retry", routerRetryDelay, routerRetryDelay);
}

/**
 * Whether a redirect responds to the latest forward of the request. A duplicate of an earlier one
 * must be ignored: the latest forward may still take effect, so a retry could apply a write twice.
 */
export const isCurrentRedirect = (
  { stage, target, turn: latest }: RoutedRequest,
  from: Address,
  sequenceNumber = latest,
): boolean =>
  stage === "sent" &&
  sequenceNumber === latest &&
  target !== undefined &&
  getHostAddress(target) === getHostAddress(from);
