/**
 * How a router handles replicas that cannot serve, do not respond or lose their connection.
 *
 * The DynamoDB paper (ATC '22) describes none of these cases. In this model, while there is no leader the
 * router holds the request, retries it until `routerDeadline` has passed, and then rejects it. A
 * replica times out after `routerAttemptTimeout`. A write that got no response may have taken effect, so
 * it is never resent. The client gets an error saying that the outcome is unknown, and decides what
 * to do.
 */

import type { Disconnect } from "../../../kernel/role.ts";
import { after, between, type LocalTime } from "../../../kernel/time.ts";
import { skipSilentLocalReplica } from "../global-tables/local-replica-routing.ts";
import { getHostAddress } from "../tables.ts";
import { createDisconnectError, createTimeoutError, mayResend } from "./disconnects.ts";
import { getLeaderHint, isSilent, nextMember, setLeaderHint } from "./leader-hints.ts";
import { forward, holdForRetry, scheduleTimeoutSweep } from "./replica-forwarder.ts";
import { completeRequest, rejectRequest } from "./request-completion.ts";
import { isRead } from "./requests.ts";
import { lookUpRoute } from "./route-lookup.ts";
import { findCachedRoute } from "./routing.ts";
import type { RoutedRequest, RouterEffects, RouterState } from "./state.ts";

/** Resends held requests, and rejects those that have waited too long. */
export function retryHeldRequests(state: RouterState, at: LocalTime, effects: RouterEffects): void {
  state.retrying = false;
  const { routerDeadline } = state.setup.config;
  for (const pending of [...state.pending.values()]) {
    if (pending.stage !== "held") continue;
    if (between(pending.arrived, at) < routerDeadline) resend(state, pending, at, effects);
    else rejectRequest(state, pending, "no-leader", effects);
  }
}

/**
 * Resends to the leader. This includes eventually consistent reads, because another replica has
 * already failed to serve them.
 */
function resend(
  state: RouterState,
  pending: RoutedRequest,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const route = findCachedRoute(state, pending);
  if (route === undefined) return lookUpRoute(state, pending, at, effects);
  // Allow another attempt on the route that a storage node rejected earlier.
  pending.rejectedRoute = undefined;
  forward(state, pending, route, getLeaderHint(state, route).leader, at, effects);
}

/** Finds timed-out requests, treats their replicas as down, and tries other replicas. */
export function sweepTimedOutRequests(
  state: RouterState,
  at: LocalTime,
  effects: RouterEffects,
): void {
  state.sweeping = false;
  const { routerAttemptTimeout } = state.setup.config;
  let waiting = false;
  for (const pending of [...state.pending.values()]) {
    if (pending.stage !== "sent") continue;
    if (at < after(pending.sent, routerAttemptTimeout)) waiting = true;
    else onReplicaTimeout(state, pending, at, effects);
  }
  if (waiting) scheduleTimeoutSweep(state, effects);
}

function onReplicaTimeout(
  state: RouterState,
  pending: RoutedRequest,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const { request, target, route } = pending;
  if (target === undefined || route === undefined) return;
  effects.mark("replica-silent");
  skipSilentLocalReplica(state, pending, at);
  const hint = getLeaderHint(state, route);
  if (hint.leader === target && isSilent(state, hint, at)) {
    setLeaderHint(state, hint, nextMember(route, target));
  }
  const tooLate = between(pending.arrived, at) >= state.setup.config.routerDeadline;
  if (isRead(request) && !tooLate) {
    return forward(state, pending, route, nextMember(route, target), at, effects);
  }
  completeRequest(state, pending, createTimeoutError(request.request), effects);
}

/** Requests go to a storage node and responses come from its replicas, so `peer` can be either. */
export function onReplicaDisconnect(
  state: RouterState,
  { peer, reason, at }: Disconnect,
  effects: RouterEffects,
): void {
  for (const pending of [...state.pending.values()]) {
    const { request, stage, target, route } = pending;
    if (stage !== "sent" || target === undefined || route === undefined) continue;
    if (peer !== target && peer !== getHostAddress(target)) continue;
    effects.mark("replica-disconnected");
    const next = nextMember(route, target);
    if (reason === "refused") {
      skipSilentLocalReplica(state, pending, at);
      const hint = getLeaderHint(state, route);
      if (hint.leader === target) setLeaderHint(state, hint, next);
    }
    if (!mayResend(request, reason))
      completeRequest(state, pending, createDisconnectError(request.request, reason), effects);
    else if (pending.hops < route.members.length) forward(state, pending, route, next, at, effects);
    // Followers redirect to a dead leader until they detect its failure, so the router backs off.
    else holdForRetry(state, pending, effects);
  }
}
