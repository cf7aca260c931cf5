/**
 * The life cycle of a request's attempts: sending, responses, timeouts and retries. Every attempt
 * is recorded in the history. A logical request is one call across all of its attempts, and `first`
 * is the ID of its first attempt.
 *
 * The "audit" phase is the final reads, which start at `auditAt`, after the workload has ended.
 */

import { type Duration, type LocalTime, ms } from "../kernel/time.ts";
import { emptyBucketMap, insert } from "../parts/collections/bucket-map.ts";
import type { Value } from "../parts/requests/condition.ts";
import { itemName, toItemKey } from "../parts/requests/item-key.ts";
import type { Done, RequestId, Response } from "../parts/requests/operation.ts";
import { onBatchResponse, startBatch } from "./batches.ts";
import type { AnyCall, Call } from "./call.ts";
import {
  type Attempt,
  type ClientEffects,
  type ClientMessage,
  type ClientState,
  type LogicalRequest,
  nextRequestId,
} from "./client-state.ts";
import { seekLeader } from "./entry-failover.ts";
import {
  type AttemptOutcome,
  createCompletedFact,
  createInvokedFact,
  toAttemptOutcome,
} from "./fact-builders.ts";
import type { RetryDenied } from "./facts.ts";
import {
  getNextFinalReadItem,
  isEarlyFinalRead,
  mayRetryAt,
  rememberWrittenItems,
} from "./final-reads.ts";
import { planFirstStep, planFollowUp } from "./follow-up.ts";
import { beginTransaction, onSessionResponse } from "./interactive.ts";
import { planNextRound } from "./optimistic-locking.ts";
import { scheduleThinkTime } from "./pacing.ts";
import { scheduleReadBacks } from "./read-back.ts";
import { countFailure, getEntry, routeRequest } from "./region-routing.ts";
import { buildRequest } from "./request-builder.ts";
import {
  classifyError,
  computeBackoffRange,
  earnQuota,
  mayRepeat,
  retryCanceledTransaction,
  spendQuota,
} from "./retry.ts";
import type { ErrorClass, ErrorName } from "./retry-policy.ts";
import {
  ensureTimeoutTimer,
  sendOrQueue,
  sendQueued,
  takeExpiredAttempt,
  updateRateLimiter,
} from "./send-queue.ts";
import { rereadAccount } from "./transfer-steps.ts";
import { needsLastSeenValues } from "./workload/workload.ts";
import { attachVersionContext, resolveCurrentCondition, valueToPut } from "./write-inputs.ts";

export function startRequest(
  state: ClientState,
  call: AnyCall,
  worker: number | undefined,
  at: LocalTime,
  effects: ClientEffects,
): void {
  if (call.kind === "transaction") return beginTransaction(state, call, worker, effects);
  if (call.kind === "batch") {
    rememberWrittenItems(state, call);
    return startBatch(state, call, worker, at, effects);
  }
  const step = planFirstStep(call, state.setup.driver);
  const request: LogicalRequest =
    step.nextWrite === undefined
      ? { worker, phase: "load", first: undefined, attempt: 0, call: step.call }
      : { worker, phase: "load", first: undefined, attempt: 0, ...step };
  sendAttempt(state, request, at, effects);
}

export function sendAttempt(
  state: ClientState,
  logicalRequest: LogicalRequest,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const id = nextRequestId(state, logicalRequest.worker);
  logicalRequest.first ??= id;
  if (logicalRequest.round !== undefined) logicalRequest.round.first ??= id;
  const { call } = logicalRequest;
  const firstAttemptId = logicalRequest.round?.first ?? logicalRequest.first;
  const value = valueToPut(state, logicalRequest, firstAttemptId);
  const built = buildRequest(call, id, value, resolveCurrentCondition(state, call));
  const request = attachVersionContext(state, routeRequest(state, built), logicalRequest.read);
  if (logicalRequest.attempt > 0 && state.setup.driver.retries?.identifiesRetries)
    (request as { retryOf?: RequestId }).retryOf = firstAttemptId;
  effects.note(createInvokedFact(state, logicalRequest, request));
  sendOrQueue(state, { logicalRequest, request, queuedAt: at }, at, effects);
}

/** Fails an attempt that has waited too long for a connection. It was never sent. */
export function onQueueTimeout(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  const expired = takeExpiredAttempt(state, at, effects);
  if (expired === undefined) return;
  const { logicalRequest, request: unsent, entry: sentTo = getEntry(state) } = expired;
  const { request } = unsent;
  const error = { kind: "rejected", request, reason: "connection-pool-timeout" } as const;
  onErrorResponse(state, { logicalRequest, request, sentTo, deadline: at }, error, at, effects);
}

/** Times out overdue attempts. Their outcome is recorded as unknown. */
export function onAttemptTimeout(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  state.watching = false;
  for (const attempt of state.pending.values()) {
    if (attempt.deadline > at) {
      ensureTimeoutTimer(state, (attempt.deadline - at) as Duration, effects);
      break;
    }
    state.unreported?.push({ request: attempt.request, kind: "time-out", at });
    completeAttempt(state, attempt, { outcome: "info", error: "time-out" }, effects);
    onError(state, attempt, { kind: "failed", reason: "time-out" }, at, effects);
  }
  sendQueued(state, at, effects);
}

export function onResponse(
  state: ClientState,
  response: ClientMessage,
  at: LocalTime,
  effects: ClientEffects,
): void {
  if (response.kind !== "done" && response.kind !== "rejected" && response.kind !== "failed") {
    return;
  }
  const attempt = state.pending.get(response.request);
  if (attempt === undefined) {
    if (state.batches !== undefined && onBatchResponse(state, response, at, effects)) return;
    // The response belongs to an interactive transaction, or it is late. A late response is
    // ignored, because its attempt has timed out and is already recorded as unknown.
    if (state.sessions !== undefined) onSessionResponse(state, response, at, effects);
    return;
  }
  if (response.kind === "done") onDone(state, attempt, response, at, effects);
  else onErrorResponse(state, attempt, response, at, effects);
  sendQueued(state, at, effects);
}

function onErrorResponse(
  state: ClientState,
  attempt: Attempt,
  response: Exclude<Response, Done>,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { logicalRequest } = attempt;
  completeAttempt(state, attempt, toAttemptOutcome(response), effects);
  if (response.kind === "rejected" && response.found !== undefined) {
    rememberValue(state, logicalRequest.call, response.found);
  }
  const write = response.kind === "rejected" && planNextRound(logicalRequest.call, response);
  if (write && mayRetryAt(state.setup, at))
    return startRequest(state, write, logicalRequest.worker, at, effects);
  const nextRound =
    response.kind === "rejected"
      ? retryCanceledTransaction(state, logicalRequest, response)
      : undefined;
  if (nextRound !== undefined && mayRetryAt(state.setup, at)) {
    // Round 2 is the first retry, and retries are numbered from 0.
    const retry = nextRound.round!.number - 2;
    const backoff = computeBackoffRange(state.setup.settings, "transient", retry);
    return sendAfterBackoff(state, getRetryTimer(nextRound), nextRound, backoff, effects);
  }
  onError(state, attempt, response, at, effects);
}

function onError(
  state: ClientState,
  { logicalRequest, sentTo }: Attempt,
  error: { readonly kind: "rejected" | "failed"; readonly reason: ErrorName },
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { driver, settings } = state.setup;
  const errorClass = classifyError(error.reason, driver.retries);
  const others = errorClass === "transient" ? seekLeader(state, sentTo, error.reason) : 0;
  const { attempt, redirects = 0 } = logicalRequest;
  const mayRedirect = error.kind === "rejected" && redirects < others * (attempt - redirects + 1);
  if (mayRedirect && mayRetry(state, logicalRequest, at)) {
    const redirected = { ...logicalRequest, attempt: attempt + 1, redirects: redirects + 1 };
    return sendAttempt(state, redirected, at, effects);
  }
  if (isEarlyFinalRead(state.setup, logicalRequest, at))
    return retryOrGiveUp(state, logicalRequest, "transient", true, at, effects);
  // The final reads belong to the checker, so they do not depend on what a driver would retry.
  if (logicalRequest.phase === "audit" && driver.retries?.defaults && errorClass !== "final") {
    const retry = { ...logicalRequest, attempt: attempt + 1 };
    return sendAfterBackoff(state, getRetryTimer(retry), retry, finalReadBackoff, effects);
  }
  if (errorClass === "final") {
    const reread = rereadAccount(logicalRequest.call);
    if (reread === undefined) return finishRequest(state, logicalRequest, at, effects);
    return sendAttempt(state, createRequest(logicalRequest, reread), at, effects);
  }
  updateRateLimiter(state, errorClass === "throttling", at);
  // A "rejected" request had no effect, so it is safe to repeat. A "failed" one may have run.
  const isRethrown =
    settings.retryOnUnknownOutcome !== "all" && driver.retries?.rethrown?.includes(error.reason);
  const isRepeatable =
    error.kind === "rejected" || (!isRethrown && mayRepeat(logicalRequest.call, settings));
  retryOrGiveUp(state, logicalRequest, errorClass, isRepeatable, at, effects);
}

const finalReadBackoff = [ms(25), ms(25)] as const;

function onDone(
  state: ClientState,
  attempt: Attempt,
  response: Done,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { logicalRequest } = attempt;
  completeAttempt(state, attempt, toAttemptOutcome(response), effects);
  const result = response.value ?? response.siblings?.[0];
  if (response.context !== undefined) {
    state.contexts ??= emptyBucketMap();
    insert(state.contexts, itemName(logicalRequest.call), response.context);
  }
  if (result !== undefined) rememberValue(state, logicalRequest.call, result);
  rememberWrittenItems(state, logicalRequest.call);
  if (state.setup.readBack)
    scheduleReadBacks(state, logicalRequest.call, attempt.request, at, effects);
  earnQuota(state, logicalRequest.retryTokens);
  updateRateLimiter(state, false, at);
  // A follow-up request uses the first of several siblings.
  const resolved = response.siblings === undefined ? response : { ...response, value: result };
  const followUp = planFollowUp(state, logicalRequest, resolved, at);
  if (followUp === undefined) finishRequest(state, logicalRequest, at, effects);
  else sendAttempt(state, followUp, at, effects);
}

function rememberValue(state: ClientState, call: Call, value: Value): void {
  if (needsLastSeenValues(state.setup.workload)) insert(state.seen, itemName(call), value);
}

function completeAttempt(
  state: ClientState,
  { request }: Attempt,
  outcome: AttemptOutcome,
  effects: ClientEffects,
): void {
  state.pending.delete(request);
  countFailure(state, request, outcome.error);
  effects.note(createCompletedFact(state, request, outcome));
}

/** Retries after a backoff, unless the attempts, the retry quota or the time have run out. */
function retryOrGiveUp(
  state: ClientState,
  logicalRequest: LogicalRequest,
  errorClass: ErrorClass,
  isRepeatable: boolean,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { settings } = state.setup;
  const timer = getRetryTimer(logicalRequest);
  if (isEarlyFinalRead(state.setup, logicalRequest, at)) {
    const again = createRequest(logicalRequest, logicalRequest.call);
    return sendAfterBackoff(state, timer, again, finalReadBackoff, effects);
  }
  const nextAttempt = logicalRequest.attempt + 1;
  const retries = logicalRequest.attempt - (logicalRequest.redirects ?? 0);
  const shouldRetry = mayRetry(state, logicalRequest, at) && retries + 1 < settings.attempts;
  const quotaSpent = shouldRetry && isRepeatable ? spendQuota(state, errorClass) : undefined;
  if (quotaSpent !== undefined) {
    const retry = { ...logicalRequest, attempt: nextAttempt, retryTokens: quotaSpent };
    const backoff = computeBackoffRange(settings, errorClass, retries);
    return sendAfterBackoff(state, timer, retry, backoff, effects);
  }
  if (shouldRetry && isRepeatable && logicalRequest.phase === "load")
    effects.note({ kind: "retry-denied", requests: 1 } as RetryDenied);
  const reread = rereadAccount(logicalRequest.call);
  if (reread === undefined) return finishRequest(state, logicalRequest, at, effects);
  // A money transfer never gives up. It reads the account again to learn the outcome.
  const backoff = computeBackoffRange(settings, errorClass, settings.attempts);
  sendAfterBackoff(state, timer, createRequest(logicalRequest, reread), backoff, effects);
}

const mayRetry = ({ setup }: ClientState, { phase }: LogicalRequest, at: LocalTime): boolean =>
  setup.settings.retries && (phase === "audit" || mayRetryAt(setup, at));

const getRetryTimer = ({ first }: LogicalRequest): string => `retry-${first}`;

const createRequest = (
  { worker, phase }: Pick<LogicalRequest, "worker" | "phase">,
  call: Call,
): LogicalRequest => ({
  call,
  worker,
  phase,
  first: undefined,
  attempt: 0,
});

function sendAfterBackoff(
  state: ClientState,
  timer: string,
  logicalRequest: LogicalRequest,
  backoff: readonly [min: Duration, max: Duration],
  effects: ClientEffects,
): void {
  state.waiting.set(timer, logicalRequest);
  effects.setTimer(timer, ...backoff);
}

/** Ends a logical request, whether or not it succeeded. */
function finishRequest(
  state: ClientState,
  logicalRequest: LogicalRequest,
  at: LocalTime,
  effects: ClientEffects,
): void {
  if (logicalRequest.phase === "audit") return sendNextFinalRead(state, at, effects);
  if (logicalRequest.worker !== undefined) scheduleThinkTime(state, logicalRequest.worker, effects);
}

/** Sends the next final read, which is a strongly consistent get. */
export function sendNextFinalRead(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  const item = getNextFinalReadItem(state);
  if (item === undefined) return;
  state.audited += 1;
  const itemKey = toItemKey(item);
  const call: Call = { kind: "get", ...itemKey, consistency: "strong", bytes: item.key.length };
  sendAttempt(state, createRequest({ worker: undefined, phase: "audit" }, call), at, effects);
}
