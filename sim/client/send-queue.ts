/** Sends attempts when a connection is free and the client's rate limiter allows it. */

import { after, type Duration, type LocalTime } from "../kernel/time.ts";
import type { Request } from "../parts/requests/operation.ts";
import type { ClientEffects, ClientState, QueuedAttempt } from "./client-state.ts";
import { takeConnection } from "./connection-pool.ts";
import type { ReportingRequest } from "./driver.ts";
import { selectEntry } from "./entry-failover.ts";
import { getEntry } from "./region-routing.ts";
import { adaptSendingRate, takeToken } from "./sending-rate.ts";

/** Sends the attempt now, or queues it behind those that are already waiting. */
export function sendOrQueue(
  state: ClientState,
  attempt: QueuedAttempt,
  at: LocalTime,
  effects: ClientEffects,
): void {
  // The final reads that verify the data after a run (phase "audit") bypass the queue and the rate
  // limiter.
  const skipsQueue = attempt.logicalRequest.phase === "audit";
  if (
    hasFreeConnection(state) &&
    (skipsQueue || (!state.queued?.length && tryTakeToken(state, at, effects)))
  ) {
    return send(state, attempt, at, effects);
  }
  effects.mark(hasFreeConnection(state) ? "held-back" : "waits-for-a-socket");
  if (state.route) attempt.entry = getEntry(state);
  state.queued ??= [];
  state.queued.push(attempt);
  watchQueue(state, at, effects);
}

/** A final read belongs to the checker, so it waits for a connection without a limit. */
const canExpire = ({ logicalRequest }: QueuedAttempt): boolean => logicalRequest.phase === "load";

const getQueueDeadline = (state: ClientState, { queuedAt }: QueuedAttempt): number =>
  Math.max(queuedAt, state.rateLimitedUntil ?? queuedAt) +
  state.setup.settings.connectionAcquisitionTimeout!;

function watchQueue(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  if (!state.setup.settings.connectionAcquisitionTimeout || state.watchesQueue) return;
  const oldest = state.queued?.find(canExpire);
  if (oldest === undefined) return;
  state.watchesQueue = true;
  const wait = Math.max(0, getQueueDeadline(state, oldest) - at) as Duration;
  effects.setTimer("connection-wait", wait, wait);
}

/** Removes and returns the oldest attempt if it has waited too long for a connection. */
export function takeExpiredAttempt(
  state: ClientState,
  at: LocalTime,
  effects: ClientEffects,
): QueuedAttempt | undefined {
  const { queued = [] } = state;
  const index = queued.findIndex(canExpire);
  const isExpired = index >= 0 && getQueueDeadline(state, queued[index]!) <= at;
  const [expired] = isExpired ? queued.splice(index, 1) : [];
  state.watchesQueue = false;
  watchQueue(state, at, effects);
  return expired;
}

/** Each request in flight uses its own connection. A `maxConnections` setting of 0 means unlimited. */
const hasFreeConnection = ({ pending, setup: { settings } }: ClientState): boolean =>
  settings.maxConnections === 0 || pending.size < settings.maxConnections;

/** Takes a rate limiter token if one is available. Otherwise sets a timer for when one will be. */
function tryTakeToken(state: ClientState, at: LocalTime, effects: ClientEffects): boolean {
  const wait = takeToken(state.sendingRate, at);
  if (wait === undefined) return true;
  state.rateLimitedUntil = after(at, wait);
  effects.setTimer("sending-rate", wait, wait);
  return false;
}

export function sendQueued(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  while (state.queued?.length && hasFreeConnection(state) && tryTakeToken(state, at, effects)) {
    send(state, state.queued.shift()!, at, effects);
  }
}

/** Updates the rate limiter after an attempt, in adaptive retry mode. */
export function updateRateLimiter(state: ClientState, isThrottled: boolean, at: LocalTime): void {
  if (state.setup.settings.adaptiveRetryMode !== true) return;
  state.sendingRate = adaptSendingRate(state.sendingRate, isThrottled, at);
}

/**
 * Sends the attempt to the system's entry point. The timeout starts now, so time spent waiting for
 * a connection does not count.
 */
function send(
  state: ClientState,
  { logicalRequest, request, entry = getEntry(state) }: QueuedAttempt,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { settings } = state.setup;
  const deadline = after(at, settings.timeout);
  const sentTo = selectEntry(state, entry, at, effects);
  state.pending.set(request.request, {
    logicalRequest,
    request: request.request,
    deadline,
    sentTo,
    opensConnection: takeConnection(state, sentTo),
  });
  effects.send(sentTo, attachReport(state, request, at), logicalRequest.call.bytes);
  ensureTimeoutTimer(state, settings.timeout, effects);
}

/**
 * Tells a system's driver role how the earlier requests ended, if it has `reportsOutcomes`. A real
 * driver sees every response. Sending the responses through the role would add a network hop and an
 * event to each request, so the client reports them with its next request instead.
 */
function attachReport(state: ClientState, request: Request, at: LocalTime): ReportingRequest {
  const { unreported: outcomes } = state;
  if (outcomes === undefined || outcomes.length === 0) return request;
  state.unreported = [];
  return { report: { outcomes, sentAt: at }, ...request };
}

export function ensureTimeoutTimer(
  state: ClientState,
  wait: Duration,
  effects: ClientEffects,
): void {
  if (state.watching) return;
  state.watching = true;
  effects.setTimer("time-out", wait, wait);
}
