/** Attempts at requests: sent, answered or not, tried again, given up; each noted for the history. */

import type { Duration, LocalTime } from "../kernel/time.ts";
import { emptyBucketMap, insert, lookUp } from "../parts/bucket-map.ts";
import type { Condition, Value } from "../parts/condition.ts";
import { askBatch, onBatchAnswer } from "./batches.ts";
import { type AnyCall, type Call, conditionOf } from "./call.ts";
import {
  type Attempt,
  type ClientEffects,
  type ClientMessage,
  type ClientState,
  type LogicalRequest,
  nextId,
} from "./client-state.ts";
import { firstStep, followUp } from "./follow-up.ts";
import { beginTransaction, onSessionAnswer } from "./interactive.ts";
import { itemKeyOf, itemName } from "./item-key.ts";
import { lookAgain } from "./moving-money.ts";
import { completed, type Found, foundBy, invoked } from "./noted.ts";
import type { Done, Rejected, Request, RequestId, Response } from "./operation.ts";
import { thinkAgain } from "./pacing.ts";
import { requestOf } from "./request-of.ts";
import { classOf, earnQuota, spendQuota, waitRange } from "./retry.ts";
import type { ErrorClass, ErrorName } from "./retry-policy.ts";
import { noteRate, sendInTurn, sendQueued, watchDeadline } from "./sending.ts";
import { type SetRead, withChange } from "./workload/word-sets.ts";
import { comparesWithSeen } from "./workload/workload.ts";

/** Asks for something new. */
export function ask(
  state: ClientState,
  call: AnyCall,
  worker: number | undefined,
  at: LocalTime,
  effects: ClientEffects,
): void {
  if (call.kind === "transaction") return beginTransaction(state, call, worker, effects);
  if (call.kind === "batch") return askBatch(state, call, worker, effects);
  const step = firstStep(call);
  tryOnce(state, { worker, phase: "load", first: undefined, attempt: 0, ...step }, at, effects);
}

export function tryOnce(
  state: ClientState,
  errand: LogicalRequest,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const id = nextId(state, errand.worker);
  errand.first ??= id;
  if (errand.round !== undefined) errand.round.first ??= id;
  const { call } = errand;
  const first = errand.round?.first ?? errand.first;
  const request = inContext(
    state,
    requestOf(call, id, valueToPut(state, errand, first), conditionNow(state, call)),
    errand.read,
  );
  effects.note(invoked(state, errand, request));
  sendInTurn(state, { errand, request }, at, effects);
}

/** A write gives back what the store told of the versions that this client has seen. */
function inContext({ contexts }: ClientState, request: Request, read?: SetRead): Request {
  if (contexts === undefined) return request;
  const { kind } = request;
  if (kind !== "put" && kind !== "update" && kind !== "delete") return request;
  const context = read === undefined ? lookUp(contexts, itemName(request)) : read.context;
  // The request is not sent yet, and a copy with one more field is slow.
  if (context !== undefined) (request as { context?: string }).context = context;
  return request;
}

function conditionNow(state: ClientState, call: Call): Condition | undefined {
  if (!("condition" in call) || call.condition === undefined) return undefined;
  return conditionOf(call.condition, lastSeen(state, call));
}

function lastSeen({ seen, setup }: ClientState, call: Call): Value | undefined {
  const name = itemName(call);
  return lookUp(seen, name) ?? setup.found?.get(name);
}

/** What a put writes: its own number, if it is not told what, or what was read and changed. */
function valueToPut(state: ClientState, { call, read }: LogicalRequest, first: RequestId): Value {
  if (call.kind !== "put") return first;
  if (call.change !== undefined && read !== undefined) return withChange(read, call.change, first);
  if (call.adds === undefined) return call.value ?? first;
  return Number(lastSeen(state, call) ?? 0) + call.adds;
}

/** Nobody knows what became of an attempt that was not answered in time. */
export function onTimeOut(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  state.watching = false;
  for (const attempt of state.pending.values()) {
    if (attempt.deadline > at) {
      watchDeadline(state, (attempt.deadline - at) as Duration, effects);
      break;
    }
    complete(state, attempt, { outcome: "info", error: "time-out" }, effects);
    onError(state, attempt.errand, "time-out", at, effects);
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
    if (state.batches !== undefined && onBatchAnswer(state, response, at, effects)) return;
    // Or too late: the attempt was given up, and the history says that nobody knows.
    if (state.sessions !== undefined) onSessionAnswer(state, response, effects);
    return;
  }
  if (response.kind === "done") onDone(state, attempt, response, at, effects);
  else onRefusal(state, attempt, response, at, effects);
  sendQueued(state, at, effects);
}

function onRefusal(
  state: ClientState,
  attempt: Attempt,
  response: Exclude<Response, Done>,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { errand } = attempt;
  complete(state, attempt, foundBy(response), effects);
  if (response.kind === "rejected" && response.found !== undefined) {
    remember(state, errand.call, response.found);
  }
  const renewed = response.kind === "rejected" ? anotherRound(state, errand, response) : undefined;
  if (renewed !== undefined && state.setup.workload.retries && at < state.setup.auditAt) {
    const { first, round } = renewed;
    const wait = waitRange(state.setup.settings, "transient", round!.number - 2);
    state.waiting.set(`retry-${first}`, renewed);
    return effects.setTimer(`retry-${first}`, ...wait);
  }
  onError(state, errand, response.reason, at, effects);
}

function onError(
  state: ClientState,
  errand: LogicalRequest,
  error: ErrorName,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const errorClass = classOf(error, state.setup.driver.retries);
  if (errorClass === "final") {
    const again = lookAgain(errand.call);
    if (again === undefined) return finish(state, errand, at, effects);
    return tryOnce(state, anew(errand, again), at, effects);
  }
  noteRate(state, errorClass === "throttling", at);
  tryAgain(state, errand, errorClass, at, effects);
}

function onDone(
  state: ClientState,
  attempt: Attempt,
  answer: Done,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { errand } = attempt;
  complete(state, attempt, foundBy(answer), effects);
  const result = answer.value ?? answer.siblings?.[0];
  if (answer.context !== undefined) {
    state.contexts ??= emptyBucketMap();
    insert(state.contexts, itemName(errand.call), answer.context);
  }
  if (result !== undefined) remember(state, errand.call, result);
  earnQuota(state, errand.paid);
  noteRate(state, false, at);
  // Who goes on from several values takes the first.
  const taken = answer.siblings === undefined ? answer : { ...answer, value: result };
  const next = followUp(state, errand, taken, at);
  if (next === undefined) finish(state, errand, at, effects);
  else tryOnce(state, next, at, effects);
}

function remember(state: ClientState, call: Call, value: Value): void {
  if (comparesWithSeen(state.setup.workload)) insert(state.seen, itemName(call), value);
}

function complete(
  state: ClientState,
  { request }: Attempt,
  found: Found,
  effects: ClientEffects,
): void {
  state.pending.delete(request);
  effects.note(completed(state, request, found));
}

/** Waits its back-off and tries again; or gives up, out of attempts, of tokens or of time. */
function tryAgain(
  state: ClientState,
  errand: LogicalRequest,
  kind: ErrorClass,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { settings, workload, auditAt } = state.setup;
  const next = errand.attempt + 1;
  const wanted = errand.phase === "audit" || (workload.retries && at < auditAt);
  const goesOn = settings.retries && wanted && next < settings.attempts;
  const paid = goesOn ? spendQuota(state, kind) : undefined;
  if (paid === undefined) {
    const again = lookAgain(errand.call);
    return again === undefined
      ? finish(state, errand, at, effects)
      : waitFor(state, anew(errand, again), `retry-${errand.first}`, kind, effects);
  }
  const timer = `retry-${errand.first}`;
  state.waiting.set(timer, { ...errand, attempt: next, paid });
  effects.setTimer(timer, ...waitRange(settings, kind, errand.attempt));
}

const anew = ({ worker, phase }: LogicalRequest, call: Call): LogicalRequest => ({
  call,
  worker,
  phase,
  first: undefined,
  attempt: 0,
});

/** A transfer that has begun goes on until it is over, whatever it takes. */
function waitFor(
  state: ClientState,
  errand: LogicalRequest,
  timer: string,
  kind: ErrorClass,
  effects: ClientEffects,
): void {
  const { settings } = state.setup;
  state.waiting.set(timer, errand);
  effects.setTimer(timer, ...waitRange(settings, kind, settings.attempts));
}

/** The errand is over, one way or the other. */
function finish(
  state: ClientState,
  errand: LogicalRequest,
  at: LocalTime,
  effects: ClientEffects,
): void {
  if (errand.phase === "audit") return nextFinalRead(state, at, effects);
  if (errand.worker !== undefined) thinkAgain(state, errand.worker, effects);
}

/** Strong reads of the keys that are this client's to read at the end, then of what it made itself. */
export function nextFinalRead(state: ClientState, at: LocalTime, effects: ClientEffects): void {
  const { setup, keys, audited } = state;
  const item = setup.auditKeys[audited] ?? keys.made?.[audited - setup.auditKeys.length];
  if (item === undefined) return;
  state.audited += 1;
  const place = itemKeyOf(item);
  const call: Call = { kind: "get", ...place, consistency: "strong", bytes: item.key.length };
  const errand: LogicalRequest = {
    call,
    worker: undefined,
    phase: "audit",
    first: undefined,
    attempt: 0,
  };
  tryOnce(state, errand, at, effects);
}

/** What an application asks after its transaction was cancelled because of others; undefined: no more. */
export function anotherRound(
  { setup }: ClientState,
  request: LogicalRequest,
  { reason, reasons = [] }: Rejected,
): LogicalRequest | undefined {
  const { cancelled } = setup.driver.retries ?? {};
  const { transactionAttempts = 1 } = setup.settings;
  const { round = { number: 1, before: 0 }, attempt } = request;
  if (reason !== cancelled?.error || !reasons.includes(cancelled.reason)) return undefined;
  if (round.number >= transactionAttempts) return undefined;
  const before = round.before + attempt + 1;
  return { ...request, attempt: 0, round: { number: round.number + 1, before, first: undefined } };
}
