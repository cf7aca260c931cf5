/**
 * Applies admission control to a router's requests (ATC '22, §4.2). An admitted request is routed,
 * and a throttled one is rejected. A request may first wait while the router fetches more tokens.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { computeDemand, isPaid } from "../admission/demand.ts";
import { admitAtRouter, stopWaiting } from "../admission/router-admission.ts";
import type { AdmissionDecision } from "../admission/token-wait-queue.ts";
import type { Throttle } from "../errors.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import { createPageWalk, getRoutingCursor } from "./pagination.ts";
import { respondToClient } from "./request-completion.ts";
import { getStoredKey, isPageRequest } from "./requests.ts";
import { routeRequest } from "./routing.ts";
import type { RoutedRequest, RouterEffects, RouterState } from "./state.ts";

export function admitRequest(
  state: RouterState,
  client: Address,
  request: AnyRequest,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const demand = computeDemand(request);
  const throttle = isPaid(demand)
    ? undefined
    : admitAtRouter(state.admission, demand, at, effects, request.request);
  if (throttle === "waits") awaitTokens(state, client, request, effects);
  else onAdmissionDecided(state, client, request, throttle, at, effects);
}

function awaitTokens(
  state: RouterState,
  client: Address,
  request: AnyRequest,
  effects: RouterEffects,
): void {
  state.waiting ??= new Map();
  state.waiting.set(request.request, { client, request });
  if (state.waiting.size === 1) watchTokens(state, effects);
}

/** Sets a timeout after which the router decides without the tokens. */
function watchTokens({ setup, waiting }: RouterState, effects: RouterEffects): void {
  if (waiting === undefined || waiting.size === 0) return;
  const { tokenRequestTimeout } = setup.config;
  effects.setTimer("tokens", tokenRequestTimeout, tokenRequestTimeout);
}

/**
 * Removes the requests that admission control has decided from the queue, and returns them with
 * their decisions.
 */
function takeDecidedRequests(
  { waiting }: RouterState,
  decided: readonly AdmissionDecision[],
): readonly (Pick<RoutedRequest, "client" | "request"> & Pick<AdmissionDecision, "throttle">)[] {
  return decided.flatMap(({ request, throttle }) => {
    const found = waiting?.get(request);
    waiting?.delete(request);
    return found === undefined ? [] : [{ ...found, throttle }];
  });
}

export function onTokenTimeout(state: RouterState, at: LocalTime, effects: RouterEffects): void {
  resumeDecidedRequests(state, stopWaiting(state.admission, at, effects), at, effects);
  watchTokens(state, effects);
}

export function resumeDecidedRequests(
  state: RouterState,
  decided: readonly AdmissionDecision[],
  at: LocalTime,
  effects: RouterEffects,
): void {
  for (const { client, request, throttle } of takeDecidedRequests(state, decided)) {
    onAdmissionDecided(state, client, request, throttle, at, effects);
  }
}

function onAdmissionDecided(
  state: RouterState,
  client: Address,
  request: AnyRequest,
  throttle: Throttle | undefined,
  at: LocalTime,
  effects: RouterEffects,
): void {
  if (throttle !== undefined) {
    effects.mark("throttled-by-table");
    const response = { kind: "rejected", request: request.request, reason: "throttled" } as const;
    return respondToClient(state, client, request, { throttle, ...response }, effects);
  }
  const pending = createPendingRequest(client, request, at, state.setup.config.keySalt);
  state.pending.set(request.request, pending);
  routeRequest(state, pending, at, effects);
}

function createPendingRequest(
  client: Address,
  request: AnyRequest,
  at: LocalTime,
  salt?: string,
): RoutedRequest {
  const key = getStoredKey(request, salt);
  const walk = createPageWalk(request, salt);
  return {
    client,
    request,
    key,
    cursor:
      walk !== undefined && isPageRequest(request)
        ? getRoutingCursor(request, walk.remainingRange)
        : key,
    walk,
    arrived: at,
    stage: "looking",
    route: undefined,
    target: undefined,
    turn: 0,
    sent: at,
    step: undefined,
    steps: 0,
    hops: 0,
    hints: 0,
    rejectedRoute: undefined,
    lookupAttempts: 0,
    lookupServer: 0,
    lookupSentAt: at,
  };
}
