/**
 * Requests that go together in a batch. The history has each of them for itself. A batch that failed as a whole
 * is tried again by the SDK, as any request; what one that succeeded has left unprocessed is not: the application
 * has to ask for it again, as often as `batchAttempts` says.
 */

import type { LocalTime } from "../kernel/time.ts";
import type { BatchCall, BatchedCall } from "./call.ts";
import {
  type BatchUnderWay,
  type ClientEffects,
  type ClientState,
  nextId,
} from "./client-state.ts";
import { completed, foundBy, invoked } from "./noted.ts";
import type { Batched, RequestId, Response } from "./operation.ts";
import { thinkAgain } from "./pacing.ts";
import { requestOf } from "./request-of.ts";
import { classOf, earnQuota, spendQuota, waitRange } from "./retry.ts";
import type { ErrorName } from "./retry-policy.ts";

export const isBatchTimer = (timer: string): boolean => timer.startsWith("batch-");

export function askBatch(
  state: ClientState,
  { calls }: BatchCall,
  worker: number | undefined,
  effects: ClientEffects,
): void {
  send(state, { calls, worker, attempt: 0, round: 1 }, effects);
}

type Asked = Omit<BatchUnderWay, "id" | "requests" | "phase">;

function send(state: ClientState, asked: Asked, effects: ClientEffects): void {
  const { entry, settings } = state.setup;
  const id = nextId(state, asked.worker);
  const requests: Batched[] = [];
  const calls = asked.calls.map((batched): BatchedCall => {
    const number = nextId(state, asked.worker);
    const first = batched.first ?? number;
    const request = { ...requestOf(batched.call, number, first, undefined), batch: id } as Batched;
    requests.push(request);
    const { attempt } = batched;
    effects.note(invoked(state, { attempt, phase: "load", first }, request));
    return { ...batched, first };
  });
  state.batches ??= new Map();
  const sent = requests.map(({ request }) => request);
  state.batches.set(id, { ...asked, id, calls, requests: sent, phase: "sent" });
  const kind = requests[0]?.kind === "get" ? "batch-get" : "batch-write";
  const bytes = calls.reduce((sum, { call }) => sum + call.bytes, 0);
  effects.send(entry, { kind, request: id, key: "", requests }, bytes);
  effects.setTimer(timerOf(id), settings.timeout, settings.timeout);
}

/** It was not answered in time, or has waited and goes on. */
export function onBatchTimer(
  state: ClientState,
  timer: string,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const batch = state.batches?.get(Number(timer.slice("batch-".length)) as RequestId);
  if (batch === undefined) return;
  state.batches?.delete(batch.id);
  if (batch.phase === "waiting") return send(state, batch, effects);
  for (const request of batch.requests) {
    effects.note(completed(state, request, { outcome: "info", error: "time-out" }));
  }
  tryAgain(state, batch, "time-out", at, effects);
}

/** Whether it was one to a batch. */
export function onBatchAnswer(
  state: ClientState,
  answer: Response,
  at: LocalTime,
  effects: ClientEffects,
): boolean {
  const batch = state.batches?.get(answer.request);
  if (batch?.phase !== "sent") return false;
  state.batches?.delete(batch.id);
  effects.cancelTimer(timerOf(batch.id));
  const { answers = [] } = answer.kind === "done" ? answer : {};
  batch.requests.forEach((request, index) => {
    effects.note(completed(state, request, foundBy(answers[index] ?? answer)));
  });
  if (answer.kind !== "done") {
    tryAgain(state, batch, answer.reason, at, effects);
    return true;
  }
  earnQuota(state, batch.paid);
  const left = batch.calls.filter((_, index) => answers[index]?.kind !== "done");
  const { batchAttempts = 1 } = state.setup.settings;
  if (left.length === 0 || batch.round >= batchAttempts || !mayGoOn(state, at)) {
    finish(state, batch, effects);
    return true;
  }
  const { worker, round } = batch;
  const next = { calls: again(left), worker, attempt: 0, round: round + 1 };
  // What was left for want of capacity needs time, as after a throttling error.
  wait(state, next, "throttling", round - 1, effects);
  return true;
}

const mayGoOn = ({ setup }: ClientState, at: LocalTime): boolean =>
  setup.workload.retries && at < setup.auditAt;

const again = (calls: readonly BatchedCall[]): readonly BatchedCall[] =>
  calls.map((batched) => ({ ...batched, attempt: batched.attempt + 1 }));

/** As the SDK does with any request. */
function tryAgain(
  state: ClientState,
  batch: BatchUnderWay,
  error: ErrorName,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { settings, driver } = state.setup;
  const kind = classOf(error, driver.retries);
  const attempt = batch.attempt + 1;
  const goesOn =
    kind !== "final" && settings.retries && mayGoOn(state, at) && attempt < settings.attempts;
  const paid = goesOn ? spendQuota(state, kind) : undefined;
  if (kind === "final" || paid === undefined) return finish(state, batch, effects);
  const { worker, round, calls } = batch;
  const next = { calls: again(calls), worker, attempt, round, paid };
  wait(state, next, kind, batch.attempt, effects);
}

function wait(
  state: ClientState,
  asked: Asked,
  kind: "throttling" | "transient",
  retry: number,
  effects: ClientEffects,
): void {
  const id = nextId(state, asked.worker);
  state.batches?.set(id, { ...asked, id, requests: [], phase: "waiting" });
  effects.setTimer(timerOf(id), ...waitRange(state.setup.settings, kind, retry));
}

function finish(state: ClientState, { worker }: BatchUnderWay, effects: ClientEffects): void {
  if (worker !== undefined) thinkAgain(state, worker, effects);
}

const timerOf = (id: RequestId): string => `batch-${id}`;
