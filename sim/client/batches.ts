/**
 * Batch requests. The history records each request in a batch separately. The SDK retries a batch
 * that fails entirely, like any other request. It does not retry the unprocessed items of a
 * successful batch. The application resends those, up to `batchAttempts` times in total.
 */

import type { LocalTime } from "../kernel/time.ts";
import type { Batched, RequestId, Response } from "../parts/requests/operation.ts";
import type { BatchCall, BatchedCall } from "./call.ts";
import {
  type ClientEffects,
  type ClientState,
  nextRequestId,
  type PendingBatch,
} from "./client-state.ts";
import { takeConnection } from "./connection-pool.ts";
import { selectEntry } from "./entry-failover.ts";
import { createCompletedFact, createInvokedFact, toAttemptOutcome } from "./fact-builders.ts";
import type { RetryDenied, Unprocessed } from "./facts.ts";
import { mayRetryAt } from "./final-reads.ts";
import { scheduleThinkTime } from "./pacing.ts";
import { scheduleReadBacks } from "./read-back.ts";
import { countFailure, getEntry, routeRequest } from "./region-routing.ts";
import { buildRequest } from "./request-builder.ts";
import { classifyError, computeBackoffRange, earnQuota, spendQuota } from "./retry.ts";
import type { ErrorName } from "./retry-policy.ts";

export const isBatchTimer = (timer: string): boolean => timer.startsWith("batch-");

export function startBatch(
  state: ClientState,
  { calls }: BatchCall,
  worker: number | undefined,
  at: LocalTime,
  effects: ClientEffects,
): void {
  sendBatch(state, { calls, worker, attempt: 0, round: 1 }, at, effects);
}

type BatchToSend = Omit<PendingBatch, "id" | "requests" | "phase">;

function sendBatch(
  state: ClientState,
  toSend: BatchToSend,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { settings } = state.setup;
  const id = nextRequestId(state, toSend.worker);
  const requests: Batched[] = [];
  const calls = toSend.calls.map((batched): BatchedCall => {
    const requestId = nextRequestId(state, toSend.worker);
    const first = batched.first ?? requestId;
    const request = {
      ...routeRequest(state, buildRequest(batched.call, requestId, first, undefined)),
      batch: id,
    } as Batched;
    requests.push(request);
    const { attempt } = batched;
    effects.note(createInvokedFact(state, { attempt, phase: "load", first }, request));
    return { ...batched, first };
  });
  state.batches ??= new Map();
  const requestIds = requests.map(({ request }) => request);
  const sentTo = selectEntry(state, getEntry(state), at, effects);
  const sent = { id, sentTo, opensConnection: takeConnection(state, sentTo), calls };
  state.batches.set(id, { ...toSend, ...sent, requests: requestIds, phase: "sent" });
  const kind = requests[0]?.kind === "get" ? "batch-get" : "batch-write";
  const bytes = calls.reduce((sum, { call }) => sum + call.bytes, 0);
  effects.send(sentTo, { kind, request: id, key: "", requests }, bytes);
  effects.setTimer(batchTimerName(id), settings.timeout, settings.timeout);
}

/** Handles the timeout of a batch, or the end of its backoff. */
export function onBatchTimer(
  state: ClientState,
  timer: string,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const batch = state.batches?.get(Number(timer.slice("batch-".length)) as RequestId);
  if (batch === undefined) return;
  state.batches?.delete(batch.id);
  if (batch.phase === "waiting") return sendBatch(state, batch, at, effects);
  for (const request of batch.requests) {
    effects.note(createCompletedFact(state, request, { outcome: "info", error: "time-out" }));
  }
  retryBatch(state, batch, "time-out", at, effects);
}

/** Returns true if the response belonged to a batch. */
export function onBatchResponse(
  state: ClientState,
  response: Response,
  at: LocalTime,
  effects: ClientEffects,
): boolean {
  const batch = state.batches?.get(response.request);
  if (batch?.phase !== "sent") return false;
  state.batches?.delete(batch.id);
  effects.cancelTimer(batchTimerName(batch.id));
  const { answers = [] } = response.kind === "done" ? response : {};
  batch.requests.forEach((request, index) => {
    const answer = answers[index] ?? response;
    const fact = createCompletedFact(state, request, toAttemptOutcome(answer));
    if (response.kind === "done" && answer.kind !== "done")
      effects.note({ kind: "left-unprocessed", request: fact.request } as Unprocessed);
    effects.note(fact);
  });
  if (response.kind !== "done") {
    retryBatch(state, batch, response.reason, at, effects);
    return true;
  }
  countFailure(state, batch.id);
  earnQuota(state, batch.retryTokens);
  for (const [index, { call }] of state.setup.readBack ? batch.calls.entries() : [])
    if (answers[index]?.kind === "done")
      scheduleReadBacks(state, call, batch.requests[index]!, at, effects);
  const unprocessed = batch.calls.filter((_, index) => answers[index]?.kind !== "done");
  const { batchAttempts = 1 } = state.setup.settings;
  if (unprocessed.length === 0 || batch.round >= batchAttempts || !mayRetryAt(state.setup, at)) {
    finishBatch(state, batch, effects);
    return true;
  }
  const { worker, round } = batch;
  const next = { calls: incrementAttempts(unprocessed), worker, attempt: 0, round: round + 1 };
  // Unprocessed items were throttled, so use the throttling backoff.
  scheduleRetry(state, next, "throttling", round - 1, effects);
  return true;
}

const incrementAttempts = (calls: readonly BatchedCall[]): readonly BatchedCall[] =>
  calls.map((batched) => ({ ...batched, attempt: batched.attempt + 1 }));

/** Retries a failed batch, as the SDK retries any request. */
function retryBatch(
  state: ClientState,
  batch: PendingBatch,
  error: ErrorName,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { settings, driver } = state.setup;
  const errorClass = classifyError(error, driver.retries);
  countFailure(state, batch.id, error);
  const attempt = batch.attempt + 1;
  const shouldRetry =
    errorClass !== "final" &&
    settings.retries &&
    mayRetryAt(state.setup, at) &&
    attempt < settings.attempts;
  const quotaSpent = shouldRetry ? spendQuota(state, errorClass) : undefined;
  if (shouldRetry && quotaSpent === undefined)
    effects.note({ kind: "retry-denied", requests: batch.calls.length } as RetryDenied);
  if (errorClass === "final" || quotaSpent === undefined) return finishBatch(state, batch, effects);
  const { worker, round, calls } = batch;
  const next = { calls: incrementAttempts(calls), worker, attempt, round, retryTokens: quotaSpent };
  scheduleRetry(state, next, errorClass, batch.attempt, effects);
}

function scheduleRetry(
  state: ClientState,
  toSend: BatchToSend,
  errorClass: "throttling" | "transient",
  retry: number,
  effects: ClientEffects,
): void {
  const id = nextRequestId(state, toSend.worker);
  state.batches?.set(id, { ...toSend, id, requests: [], phase: "waiting" });
  effects.setTimer(
    batchTimerName(id),
    ...computeBackoffRange(state.setup.settings, errorClass, retry),
  );
}

function finishBatch(state: ClientState, { worker }: PendingBatch, effects: ClientEffects): void {
  if (worker !== undefined) scheduleThinkTime(state, worker, effects);
}

const batchTimerName = (id: RequestId): string => `batch-${id}`;
