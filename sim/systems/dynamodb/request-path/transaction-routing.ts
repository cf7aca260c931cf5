/**
 * Routes transactions to a coordinator (ATC '23, §3.1): one in the same zone or, while that one is
 * unresponsive, another. The router does not resend a write transaction that may have arrived; it
 * relies on the client's retry and idempotency token.
 */

import type { Address, Disconnect } from "../../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../../kernel/time.ts";
import type { RequestId, Response } from "../../../parts/requests/operation.ts";
import type { AnyTransaction } from "../messages/internal-requests.ts";
import { createDisconnectError, createTimeoutError, mayResend } from "./disconnects.ts";
import { computeMessageBytes } from "./requests.ts";
import {
  type ForwardedTransaction,
  getRouterTables,
  type RouterEffects,
  type RouterState,
} from "./state.ts";
import { findValidationFailure, rejectInvalidRequest } from "./validation.ts";

export function onTransaction(
  state: RouterState,
  client: Address,
  request: AnyTransaction,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const forwarded = getForwardedTransactions(state);
  // Ignore a network duplicate.
  if (forwarded.has(request.request)) return;
  const error = findValidationFailure(request, getRouterTables(state), at);
  if (error !== undefined) return rejectInvalidRequest(client, request, error, effects);
  const coordinator = pickCoordinator(state, at);
  if (coordinator === undefined) {
    const { request: id } = request;
    return effects.send(client, { kind: "rejected", request: id, reason: "unsupported" });
  }
  forwarded.set(request.request, { client, coordinator, request, sent: at });
  effects.send(coordinator, request, computeMessageBytes(request));
  if (forwarded.size === 1) scheduleSweep(state, effects);
}

function getForwardedTransactions(state: RouterState): Map<RequestId, ForwardedTransaction> {
  state.transactions ??= new Map();
  return state.transactions;
}

/**
 * Returns the first coordinator that is not being avoided, or the first of all if every one is.
 * `skippedUntil` maps each unresponsive coordinator to the time until which it is avoided. Returns
 * undefined if transactions are disabled.
 */
const pickCoordinator = (state: RouterState, at: LocalTime): Address | undefined =>
  findAvailableCoordinator(state, at) ?? state.setup.coordinators?.[0];

const findAvailableCoordinator = ({ setup, skippedUntil }: RouterState, at: LocalTime) =>
  setup.coordinators?.find((coordinator) => (skippedUntil?.get(coordinator) ?? at) <= at);

function avoidCoordinator(state: RouterState, coordinator: Address, at: LocalTime): void {
  state.skippedUntil ??= new Map();
  state.skippedUntil.set(coordinator, after(at, state.setup.config.routerEjectionTime));
}

export function onCoordinatorDisconnect(
  state: RouterState,
  { peer, reason, at }: Disconnect,
  effects: RouterEffects,
): void {
  effects.mark("coordinator-disconnected");
  avoidCoordinator(state, peer, at);
  const hasAlternative = findAvailableCoordinator(state, at) !== undefined;
  const forwarded = getForwardedTransactions(state);
  for (const [id, { client, coordinator, request }] of [...forwarded]) {
    if (coordinator !== peer) continue;
    forwarded.delete(id);
    if (hasAlternative && mayResend(request, reason))
      onTransaction(state, client, request, at, effects);
    else effects.send(client, createDisconnectError(id, reason));
  }
}

export function onTransactionResponse(
  state: RouterState,
  coordinator: Address,
  response: Response,
  effects: RouterEffects,
): void {
  state.skippedUntil?.delete(coordinator);
  const forwarded = getForwardedTransactions(state).get(response.request);
  if (forwarded === undefined) return;
  getForwardedTransactions(state).delete(response.request);
  effects.send(forwarded.client, response, computeMessageBytes(response));
}

/** Fails timed-out transactions and avoids their coordinators for a while. */
export function sweepTransactions(state: RouterState, at: LocalTime, effects: RouterEffects): void {
  const { routerHealthTimeout } = state.setup.config;
  for (const [request, { client, coordinator, sent }] of [...getForwardedTransactions(state)]) {
    if (at < after(sent, routerHealthTimeout)) continue;
    getForwardedTransactions(state).delete(request);
    effects.send(client, createTimeoutError(request));
    effects.mark("coordinator-silent");
    avoidCoordinator(state, coordinator, at);
  }
  if (getForwardedTransactions(state).size > 0) scheduleSweep(state, effects);
}

function scheduleSweep({ setup }: RouterState, effects: RouterEffects): void {
  const interval = Math.ceil(setup.config.routerHealthTimeout / 4) as Duration;
  effects.setTimer("transactions", interval, interval);
}
