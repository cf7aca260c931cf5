/**
 * Interactive transactions, like SQL's BEGIN ... COMMIT. Their writes depend on their reads, and
 * the client may pause between steps while others wait for its locks. The history records each as
 * one operation. They are not retried automatically, because the application would have to repeat
 * its reads.
 *
 * A session is one transaction in progress, and `parts` lists its completed steps. Its phase is
 * "open" while it waits for the response to BEGIN, and "asking" while it waits for a step's
 * response. The outcome "info" means unknown.
 */

import type { Duration, LocalTime } from "../kernel/time.ts";
import { itemName } from "../parts/requests/item-key.ts";
import type { PartDone, RequestId, Response } from "../parts/requests/operation.ts";
import type { InteractiveCall, InteractiveStep } from "./call.ts";
import {
  type ClientEffects,
  type ClientState,
  nextRequestId,
  type Session,
} from "./client-state.ts";
import { createCompletedFact, createInvokedFact } from "./fact-builders.ts";
import type { TransactionSteps } from "./facts.ts";
import type { PartOperation } from "./history.ts";
import { scheduleThinkTime } from "./pacing.ts";
import { scheduleReadBacks } from "./read-back.ts";
import type { ErrorName } from "./retry-policy.ts";

const timerPrefix = "transaction-";

export const isSessionTimer = (timer: string): boolean => timer.startsWith(timerPrefix);

export function beginTransaction(
  state: ClientState,
  call: InteractiveCall,
  worker: number | undefined,
  effects: ClientEffects,
): void {
  const id = nextRequestId(state, worker);
  const { isolation: consistency } = call;
  const session: Session = { id, call, worker, parts: [], phase: "open", waitsFor: id };
  const isolationField = consistency === undefined ? {} : { consistency };
  const request = { kind: "transaction", request: id, key: "", ...isolationField } as const;
  effects.note(createInvokedFact(state, { attempt: 0, phase: "load", first: id }, request));
  state.sessions ??= new Map();
  state.sessions.set(id, session);
  effects.send(state.setup.entry, { ...request, kind: "begin" }, call.bytes);
  startResponseTimer(state, session, effects);
}

export function onSessionResponse(
  state: ClientState,
  response: Response,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const session = listSessions(state).find(({ waitsFor }) => waitsFor === response.request);
  if (session === undefined) return;
  if (response.kind !== "done") {
    if (canIgnoreError(session, response.reason)) {
      session.skipped = (session.skipped ?? 0) + 1;
      return startThinkTime(session, effects);
    }
    if (leavesTransactionOpen(response.reason)) abort(state, session, effects);
    const isUnknown = response.kind === "failed" && session.phase === "committing";
    endSession(state, session, isUnknown ? "info" : "fail", response.reason, effects);
  } else if (session.phase === "committing") {
    const parts = withVersions(session.parts, response.parts);
    endSession(state, session, "ok", undefined, effects, parts);
    if (state.setup.readBack) scheduleReadBacks(state, session.call, session.id, at, effects);
  } else {
    const step = session.phase === "open" ? undefined : nextStep(session);
    if (step !== undefined) {
      const part = toPartOperation(step, session);
      session.parts.push({ ...part, result: response.value, version: response.version });
    }
    startThinkTime(session, effects);
  }
}

/** These errors can end only the statement, so the transaction keeps its locks until it is aborted. */
const leavesTransactionOpen = (error: string): boolean =>
  error === "condition-failed" || error === "lock-timeout" || error === "query-canceled";

const nextStep = ({ call, parts, skipped = 0 }: Session): InteractiveStep | undefined =>
  call.steps[parts.length + skipped];

const canIgnoreError = (session: Session, error: string): boolean =>
  session.phase === "asking" &&
  nextStep(session)?.kind === "put" &&
  session.call.goesOnAfter?.includes(error) === true;

function startThinkTime(session: Session, effects: ClientEffects): void {
  session.phase = "thinking";
  session.waitsFor = undefined;
  const [shortest, longest] = session.call.think ?? [0 as Duration, 0 as Duration];
  effects.setTimer(sessionTimerName(session), shortest, longest);
}

/** Sends the next step after think time, or ends the transaction if its request timed out. */
export function onSessionTimer(state: ClientState, timer: string, effects: ClientEffects): void {
  const session = state.sessions?.get(Number(timer.slice(timerPrefix.length)) as RequestId);
  if (session === undefined) return;
  if (session.phase === "thinking") return sendNextStep(state, session, effects);
  // A timeout before the commit is a definite failure. After the commit is sent, the outcome is
  // unknown.
  if (session.phase === "committing")
    return endSession(state, session, "info", "time-out", effects);
  abort(state, session, effects);
  endSession(state, session, "fail", "time-out", effects);
}

/** Ends the transactions that have not sent their commit, which is a definite failure. */
export function abortUncommittedSessions(
  state: ClientState,
  error: ErrorName,
  effects: ClientEffects,
): void {
  for (const session of listSessions(state)) {
    if (session.phase === "committing") continue;
    abort(state, session, effects);
    endSession(state, session, "fail", error, effects);
  }
}

function sendNextStep(state: ClientState, session: Session, effects: ClientEffects): void {
  const { id: transaction, parts } = session;
  const step = nextStep(session);
  const request = nextRequestId(state, session.worker);
  session.waitsFor = request;
  session.phase = step === undefined ? "committing" : "asking";
  const { entry } = state.setup;
  if (step === undefined) {
    // Record the steps before sending the commit, because others may see the writes even if this
    // client crashes.
    const steps: TransactionSteps = {
      kind: "transaction-steps",
      request: transaction,
      parts: [...parts],
    };
    effects.note(steps);
    effects.send(entry, { kind: "commit", request, key: "", transaction });
  } else {
    const { argument, condition } = toPartOperation(step, session);
    if (step.kind === "put" && (argument === undefined || Number(argument) < 0)) {
      abort(state, session, effects);
      return endSession(state, session, "fail", "condition-failed", effects);
    }
    const target = { request, ...step.item, transaction };
    const bytes = step.item.key.length;
    if (step.kind === "get") {
      const consistency = step.locks ? "for-update" : "strong";
      effects.send(entry, { kind: "get", ...target, consistency }, bytes);
    } else {
      const put = { kind: "put", ...target, value: argument!, condition } as const;
      effects.send(entry, { ...put, bytes: step.bytes }, step.bytes);
    }
  }
  startResponseTimer(state, session, effects);
}

/**
 * Returns each step's value and version. A store that orders writes at commit time reports the
 * version of each put only in the commit response (`committed`).
 */
function withVersions(
  parts: readonly PartOperation[],
  committed: readonly PartDone[] | undefined,
): readonly PartDone[] | undefined {
  if (committed === undefined) return undefined;
  let putIndex = 0;
  const writtenVersions = new Map<string, number | undefined>();
  return parts.map(({ kind, key, result: value, version }) => {
    if (kind === "put") writtenVersions.set(key, committed[putIndex++]?.version);
    // A read of the transaction's own write has that write's version.
    return { value, version: writtenVersions.has(key) ? writtenVersions.get(key) : version };
  });
}

/**
 * Converts a step to a history entry. A put's argument is the value read plus `adds`, or undefined
 * if the item is missing and cannot be inserted.
 */
function toPartOperation(step: InteractiveStep, { parts }: Session): PartOperation {
  const { kind, item } = step;
  const key = itemName(item);
  const valueRead = parts.findLast((part) => part.key === key)?.result;
  const bytes = kind === "put" ? { bytes: step.bytes } : {};
  const part = { kind, item, key, condition: undefined, result: undefined, version: 0, ...bytes };
  if (kind === "get" || (valueRead === undefined && !step.inserts)) {
    return Object.assign(part, { argument: undefined });
  }
  if (valueRead !== undefined)
    return Object.assign(part, { argument: Number(valueRead) + step.adds });
  return { ...part, argument: step.adds, condition: { kind: "absent" } as const };
}

/** Sends an abort without waiting for its response. */
function abort(
  state: ClientState,
  { id: transaction, worker }: Session,
  effects: ClientEffects,
): void {
  const request = nextRequestId(state, worker);
  effects.send(state.setup.entry, { kind: "abort", request, key: "", transaction });
}

function endSession(
  state: ClientState,
  session: Session,
  outcome: "ok" | "fail" | "info",
  error: ErrorName | undefined,
  effects: ClientEffects,
  parts?: readonly PartDone[],
): void {
  state.sessions?.delete(session.id);
  effects.cancelTimer(sessionTimerName(session));
  effects.note(createCompletedFact(state, session.id, { outcome, error, parts }));
  if (session.worker !== undefined) scheduleThinkTime(state, session.worker, effects);
}

function startResponseTimer(
  { setup }: ClientState,
  session: Session,
  effects: ClientEffects,
): void {
  const { timeout } = setup.settings;
  effects.setTimer(sessionTimerName(session), timeout, timeout);
}

const sessionTimerName = ({ id }: Session): string => `${timerPrefix}${id}`;
const listSessions = ({ sessions }: ClientState): readonly Session[] => [
  ...(sessions?.values() ?? []),
];
