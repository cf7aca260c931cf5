/**
 * Sends a coordinator's requests through routers and retries them until they get a final response.
 * `state.pendingRequests` holds the pending requests, and `isRetryDue` marks those that the next periodic sweep
 * must retry.
 *
 * Requests for a transaction's items use the router on the same machine (`own`). Other requests
 * rotate through the routers in the same zone (`near`), and after a timeout also through those in
 * other zones (`far`).
 */

import type { Address } from "../../../kernel/role.ts";
import { after, type LocalTime } from "../../../kernel/time.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import { createInternalRequestId } from "../internal-request-ids.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import { computeMessageBytes, isTransactionPart } from "../request-path/requests.ts";
import type {
  CoordinatorEffects,
  CoordinatorRequest,
  CoordinatorState,
  RequestPurpose,
} from "./coordinator-state.ts";

export function sendCoordinatorRequest(
  state: CoordinatorState,
  purpose: RequestPurpose,
  request: AnyRequest,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const { near } = state.setup;
  send(state, { about: purpose, request, sent: at, isRetryDue: false }, near, effects);
  scheduleSweep(state, effects);
}

/** Leaves the request for the next sweep to send. */
export function deferCoordinatorRequest(
  state: CoordinatorState,
  purpose: RequestPurpose,
  request: AnyRequest,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  state.count += 1;
  const id = createInternalRequestId(state.self, state.count);
  state.pendingRequests.set(id, {
    about: purpose,
    request,
    sent: at,
    isRetryDue: true,
    isDeferred: true,
  });
  scheduleSweep(state, effects);
}

function send(
  state: CoordinatorState,
  pending: CoordinatorRequest,
  routers: readonly Address[],
  effects: CoordinatorEffects,
): void {
  state.count += 1;
  state.roundRobin += 1;
  const id = createInternalRequestId(state.self, state.count);
  state.pendingRequests.set(id, pending);
  const request = { ...pending.request, request: id };
  const router = isTransactionPart(request)
    ? state.setup.own
    : routers[state.roundRobin % routers.length]!;
  effects.send(router, request, computeMessageBytes(request));
}

/**
 * Returns the request that a response completes. Returns undefined if the request is no longer
 * pending, or if it must be retried because it could not be served or its outcome is unknown.
 */
export function takeCompletedRequest(
  state: CoordinatorState,
  response: Response,
): CoordinatorRequest | undefined {
  const pending = state.pendingRequests.get(response.request);
  if (pending === undefined) return undefined;
  if (needsRetry(pending.request, response)) {
    pending.isRetryDue = true;
    return undefined;
  }
  state.pendingRequests.delete(response.request);
  return pending;
}

/**
 * True if the request must be retried. A request with an unknown outcome is retried only if it is
 * idempotent, which a one-round transaction ("write-together") is not.
 */
function needsRetry({ kind }: AnyRequest, response: Response): boolean {
  if (response.kind === "failed") return kind !== "write-together";
  if (response.kind !== "rejected") return false;
  const isFirstPhase = kind === "prepare-part" || kind === "read-part" || kind === "write-together";
  return response.reason === "no-leader" || (response.reason === "throttled" && !isFirstPhase);
}

function scheduleSweep(state: CoordinatorState, effects: CoordinatorEffects): void {
  if (state.sweeping) return;
  state.sweeping = true;
  const { coordinatorRetryInterval } = state.setup.config;
  effects.setTimer("asks", coordinatorRetryInterval, coordinatorRetryInterval);
}

/** Retries rejected requests, and resends timed-out requests through another router. */
export function retryCoordinatorRequests(
  state: CoordinatorState,
  isStillNeeded: (purpose: RequestPurpose) => boolean,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  state.sweeping = false;
  const { near, far, config } = state.setup;
  for (const [id, pending] of [...state.pendingRequests]) {
    const { about: purpose, request, sent: sentAt, isRetryDue, isDeferred } = pending;
    const isTimedOut = !isRetryDue && at >= after(sentAt, config.coordinatorAttemptTimeout);
    if (!isRetryDue && !isTimedOut) continue;
    state.pendingRequests.delete(id);
    // A one-round transaction that timed out may have been applied, so it is not sent again.
    if (!isStillNeeded(purpose) || (isTimedOut && request.kind === "write-together")) continue;
    if (!isDeferred) effects.mark("coordinator-asks-again");
    const routers = isTimedOut ? [...near, ...far] : near;
    send(state, { about: purpose, request, sent: at, isRetryDue: false }, routers, effects);
  }
  if (state.pendingRequests.size > 0) scheduleSweep(state, effects);
}
