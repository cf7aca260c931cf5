/**
 * The attempts that a driver or router has sent, and its retries. After a network error or a
 * stepdown, a retryable read or write is sent once more (driver specifications, retryable reads and
 * retryable writes).
 */

import type { ReportingRequest } from "../../../client/driver.ts";
import type { Address } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { FailReason, Response } from "../../../parts/requests/operation.ts";
import {
  type ConnectionPool,
  checkInConnection,
  createConnectionPool,
  createPausedPool,
  type PoolOwner,
} from "../driver/connection-pool.ts";
import {
  finishRequest,
  type QueuedRequest,
  type RequestQueueState,
} from "../driver/request-queue.ts";
import { isPlainRead } from "../driver/server-selection.ts";
import type { MongoRequest } from "../messages.ts";
import type { Config } from "../settings.ts";

/** A member that has not responded yet, and the sequence number of the message sent to it. */
export interface Target {
  readonly member: Address;
  readonly turn: number;
}

export interface Attempt {
  readonly queued: QueuedRequest;
  readonly sentAt: LocalTime;
  /** Only a scatter-gather request has more than one target. */
  targets: readonly Target[];
}

export interface InFlightState extends RequestQueueState {
  /** By request ID, in the order in which they were sent. */
  readonly inFlight: Map<number, Attempt>;
  /** How often each member is among the targets of `inFlight`. */
  readonly attemptCounts: Map<Address, number>;
  readonly connections: Map<Address, ConnectionPool>;
  isSocketTimerSet: boolean;
}

export interface Sender extends PoolOwner {
  readonly state: InFlightState;
}

export function trackAttempt(
  { state, at, effects }: Omit<Sender, "route">,
  queued: QueuedRequest,
  targets: readonly Target[],
): void {
  // An abort has no response.
  if (queued.request.kind === "abort") return;
  const { request } = queued.request;
  // A duplicate of a request can arrive after the filter has forgotten it.
  countTargets(state, state.inFlight.get(request)?.targets, -1);
  state.inFlight.set(request, { queued, sentAt: at, targets });
  countTargets(state, targets, 1);
  const { socketTimeout } = state.setup.config;
  if (socketTimeout === 0 || state.isSocketTimerSet) return;
  state.isSocketTimerSet = true;
  effects.setTimer("socket", socketTimeout, socketTimeout);
}

function countTargets(
  { attemptCounts }: InFlightState,
  targets: readonly Target[] | undefined,
  change: number,
): void {
  for (const { member } of targets ?? [])
    attemptCounts.set(member, (attemptCounts.get(member) ?? 0) + change);
}

function removeAttempt(state: InFlightState, request: number): void {
  countTargets(state, state.inFlight.get(request)?.targets, -1);
  state.inFlight.delete(request);
}

/** Records that one of a scatter-gather request's members has responded. */
export function removeTarget(state: InFlightState, attempt: Attempt, from: Address): void {
  countTargets(state, attempt.targets, -1);
  attempt.targets = attempt.targets.filter(({ member }) => member !== from);
  countTargets(state, attempt.targets, 1);
}

/**
 * Cancels the reads that have timed out at their client, as an AbortSignal does. Their connections
 * are closed, so they do not return to the pool. A write cannot be canceled in this way.
 */
export function cancelAbandonedReads(state: InFlightState, message: MongoRequest): void {
  const { report } = message as ReportingRequest;
  if (report === undefined) return;
  for (const { kind, request: id } of report.outcomes) {
    if (kind !== "time-out") continue;
    const isAbandoned = ({ request }: QueuedRequest) =>
      request.request === id && isPlainRead(request);
    const attempt = state.inFlight.get(id);
    if (attempt !== undefined && isAbandoned(attempt.queued)) removeAttempt(state, id);
    for (const { waiting } of [state, ...state.connections.values()]) {
      const index = waiting.findIndex(isAbandoned);
      if (index >= 0) waiting.splice(index, 1);
    }
  }
}

/**
 * Returns the attempt that a response belongs to, and releases its connection. Returns undefined for
 * a duplicate message, or for a response to an abandoned attempt.
 */
export function acceptResponse(
  sender: Sender,
  request: number,
  from: Address,
  sequenceNumber: number | undefined,
): Attempt | undefined {
  const attempt = sender.state.inFlight.get(request);
  const isAwaited = attempt?.targets.some(
    (each) => each.member === from && each.turn === sequenceNumber,
  );
  if (!isAwaited) return undefined;
  checkInConnection(sender, from);
  return attempt;
}

/** A router resends a request that a member returned unexecuted, without using the driver's retry. */
export function redirectAttempt({ state, at, route }: Sender, { queued }: Attempt): void {
  removeAttempt(state, queued.request.request);
  route({ ...queued, since: at });
}

/** A write concern error other than a stepdown is not retried. */
const retryableErrors: ReadonlySet<FailReason> = new Set([
  "network-error",
  "time-out",
  "primary-stepped-down",
  "no-primary",
]);

/** Retries the request if it can be retried, and otherwise sends the response to the client. */
export function endAttempt(
  sender: Sender,
  { queued }: Pick<Attempt, "queued">,
  response: Response,
): void {
  const { state, at, effects, route } = sender;
  const { client, request } = queued;
  removeAttempt(state, request.request);
  const error = response.kind === "failed" || response.kind === "rejected" ? response : undefined;
  if (error === undefined || !retryableErrors.has(error.reason))
    return finishRequest(state, queued, response, effects);
  if (!queued.isRetry && isRetryable(queued, state.setup.config)) {
    effects.mark("driver-retried");
    const retry = { ...queued, since: at, isRetry: true } as const;
    return route(error.kind === "failed" ? { ...retry, firstError: error.reason } : retry);
  }
  finishRequest(state, queued, response, effects);
  // Like `withTransaction`, abort a transaction after a failed statement, to release its documents.
  if (!isStatement(request)) return;
  const { transaction } = request;
  const abort = { kind: "abort", request: request.request, key: "", transaction } as const;
  route({ client, request: abort, since: at });
}

const isStatement = (
  request: MongoRequest,
): request is MongoRequest & { readonly transaction: MongoRequest["request"] } =>
  "transaction" in request && request.transaction !== undefined && request.kind !== "commit";

function isRetryable({ request, retryable }: QueuedRequest, { retryReads }: Config): boolean {
  // Drivers retry transactions regardless of retryWrites and retryReads.
  if (request.kind === "transact-write") return request.token !== undefined;
  if (request.kind === "transact-get") return true;
  return isPlainRead(request) ? retryReads : retryable !== undefined;
}

export type CloseCause = "reset" | "monitor-timeout";

/** Clears a member's pool, which fails its attempts and the waiting requests that it does not keep. */
export function closeConnections(sender: Sender, closed: Address, cause: CloseCause): void {
  const { connections, inFlight } = sender.state;
  const pool = connections.get(closed)!;
  const cleared = cause === "reset" ? createConnectionPool() : createPausedPool(pool);
  const kept = new Set(cleared.waiting);
  connections.set(closed, cleared);
  for (const attempt of [...inFlight.values()]) {
    if (attempt.targets.some(({ member }) => member === closed))
      failAttempt(sender, attempt, "network-error");
  }
  for (const queued of pool.waiting) if (!kept.has(queued)) failCheckOut(sender, queued);
}

/** Ends an attempt that got no connection, and so had no effect. */
export function failCheckOut(sender: Sender, queued: QueuedRequest): void {
  const { request } = queued.request;
  endAttempt(sender, { queued }, { kind: "rejected", request, reason: "network-error" });
}

export function onSocketTimer(sender: Sender): void {
  const { state, at, effects } = sender;
  const { socketTimeout } = state.setup.config;
  for (const attempt of [...state.inFlight.values()]) {
    if (at - attempt.sentAt >= socketTimeout) failAttempt(sender, attempt, "time-out");
  }
  const [oldest] = state.inFlight.values();
  state.isSocketTimerSet = oldest !== undefined;
  if (oldest === undefined) return;
  const wait = Math.max(1, socketTimeout - Math.max(0, at - oldest.sentAt)) as Duration;
  effects.setTimer("socket", wait, wait);
}

const failAttempt = (sender: Sender, attempt: Attempt, reason: FailReason): void =>
  endAttempt(sender, attempt, { kind: "failed", request: attempt.queued.request.request, reason });
