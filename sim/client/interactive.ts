/**
 * A transaction that is asked request by request, as SQL's from BEGIN to COMMIT: what it writes depends on
 * what it has read, and its client may think in between, while others wait for its locks. The history has
 * it as one operation. It is not tried again by itself: an application would have to read anew.
 */

import type { Duration } from "../kernel/time.ts";
import type { Value } from "../parts/condition.ts";
import type { InteractiveCall, InteractiveStep } from "./call.ts";
import { type ClientEffects, type ClientState, nextId, type Session } from "./client-state.ts";
import type { Invoked, TransactionSteps } from "./facts.ts";
import type { PartOperation } from "./history.ts";
import { itemName } from "./item-key.ts";
import { completed } from "./noted.ts";
import type { PartDone, Response } from "./operation.ts";
import { thinkAgain } from "./pacing.ts";

export const isSessionTimer = (timer: string): boolean => timer.startsWith("transaction-");

export function beginTransaction(
  state: ClientState,
  call: InteractiveCall,
  worker: number | undefined,
  effects: ClientEffects,
): void {
  const id = nextId(state, worker);
  const { isolation: consistency } = call;
  const { index: client, tenant } = state.setup;
  const session: Session = { id, call, worker, parts: [], phase: "open", waitsFor: id };
  const named = consistency === undefined ? {} : { consistency };
  const invoked: Invoked = {
    kind: "invoked",
    client,
    request: { kind: "transaction", request: id, key: "", ...named },
    attempt: 0,
    retryOf: undefined,
    phase: "load",
    ...(tenant === undefined ? {} : { tenant }),
  };
  effects.note(invoked);
  state.sessions ??= new Map();
  state.sessions.set(id, session);
  effects.send(state.setup.entry, { kind: "begin", request: id, key: "", ...named }, call.bytes);
  awaitAnswer(state, session, effects);
}

export function onSessionAnswer(
  state: ClientState,
  answer: Response,
  effects: ClientEffects,
): void {
  const session = sessionsOf(state).find(({ waitsFor }) => waitsFor === answer.request);
  if (session === undefined) return;
  if (answer.kind !== "done") {
    if (mayGoOn(session, answer.reason)) {
      session.skipped = (session.skipped ?? 0) + 1;
      return think(session, effects);
    }
    // Its transaction is still open.
    if (answer.reason === "condition-failed") abort(state, session, effects);
    const isUnknown = answer.kind === "failed" && session.phase === "committing";
    end(state, session, isUnknown ? "info" : "fail", answer.reason, effects);
  } else if (session.phase === "committing") {
    end(state, session, "ok", undefined, effects, withVersions(session.parts, answer.parts));
  } else {
    const step = session.phase === "open" ? undefined : nextStep(session);
    if (step !== undefined) {
      const part = partOf(step, session, answer.value);
      session.parts.push({ ...part, result: answer.value, version: answer.version });
    }
    think(session, effects);
  }
}

const nextStep = ({ call, parts, skipped = 0 }: Session): InteractiveStep | undefined =>
  call.steps[parts.length + skipped];

const mayGoOn = (session: Session, error: string): boolean =>
  session.phase === "asking" &&
  nextStep(session)?.kind === "put" &&
  session.call.goesOnAfter?.includes(error) === true;

function think(session: Session, effects: ClientEffects): void {
  session.phase = "thinking";
  session.waitsFor = undefined;
  const [shortest, longest] = session.call.think ?? [0 as Duration, 0 as Duration];
  effects.setTimer(timerOf(session), shortest, longest);
}

/** It has thought, and asks on; or it was not answered. */
export function onSessionTimer(state: ClientState, timer: string, effects: ClientEffects): void {
  const session = sessionsOf(state).find((each) => timerOf(each) === timer);
  if (session === undefined) return;
  if (session.phase === "thinking") return askOn(state, session, effects);
  // Nothing has happened before a commit is asked for, and then nobody knows.
  if (session.phase === "committing") return end(state, session, "info", "time-out", effects);
  abort(state, session, effects);
  end(state, session, "fail", "time-out", effects);
}

function askOn(state: ClientState, session: Session, effects: ClientEffects): void {
  const { id: transaction, parts } = session;
  const step = nextStep(session);
  const request = nextId(state, session.worker);
  session.waitsFor = request;
  session.phase = step === undefined ? "committing" : "asking";
  const { entry } = state.setup;
  if (step === undefined) {
    // Before it is asked: whatever becomes of this client, others may see what it wrote.
    const steps: TransactionSteps = {
      kind: "transaction-steps",
      request: transaction,
      parts: [...parts],
    };
    effects.note(steps);
    effects.send(entry, { kind: "commit", request, key: "", transaction });
  } else {
    const { argument, condition } = partOf(step, session, undefined);
    if (step.kind === "put" && (argument === undefined || Number(argument) < 0)) {
      abort(state, session, effects);
      return end(state, session, "fail", "condition-failed", effects);
    }
    const asked = { request, ...step.item, transaction };
    const bytes = step.item.key.length;
    if (step.kind === "get") {
      const consistency = step.locks ? "for-update" : "strong";
      effects.send(entry, { kind: "get", ...asked, consistency }, bytes);
    } else {
      const put = { kind: "put", ...asked, value: argument!, condition } as const;
      effects.send(entry, { ...put, bytes: step.bytes }, step.bytes);
    }
  }
  awaitAnswer(state, session, effects);
}

/** A store that orders writes when they are committed tells their versions then, put by put. */
function withVersions(
  parts: readonly PartOperation[],
  told: readonly PartDone[] | undefined,
): readonly PartDone[] | undefined {
  if (told === undefined) return undefined;
  let put = 0;
  const written = new Map<string, number | undefined>();
  return parts.map(({ kind, key, result: value, version }) => {
    if (kind === "put") written.set(key, told[put++]?.version);
    // A read of the transaction's own write has that write's version.
    return { value, version: written.has(key) ? written.get(key) : version };
  });
}

/** A put writes so much more than the transaction has read of the item; undefined: there was none. */
function partOf(
  step: InteractiveStep,
  { parts }: Session,
  result: Value | undefined,
): PartOperation {
  const { kind, item } = step;
  const key = itemName(item);
  const read = parts.findLast((part) => part.key === key)?.result;
  const bytes = kind === "put" ? { bytes: step.bytes } : {};
  const part = { kind, item, key, condition: undefined, result, version: 0, ...bytes };
  if (kind === "get" || (read === undefined && !step.inserts)) {
    return { ...part, argument: undefined };
  }
  if (read !== undefined) return { ...part, argument: Number(read) + step.adds };
  return { ...part, argument: step.adds, condition: { kind: "absent" } as const };
}

/** Nobody waits for its answer. */
function abort(
  state: ClientState,
  { id: transaction, worker }: Session,
  effects: ClientEffects,
): void {
  const request = nextId(state, worker);
  effects.send(state.setup.entry, { kind: "abort", request, key: "", transaction });
}

function end(
  state: ClientState,
  session: Session,
  outcome: "ok" | "fail" | "info",
  error: Parameters<typeof completed>[2]["error"],
  effects: ClientEffects,
  parts?: readonly PartDone[],
): void {
  state.sessions?.delete(session.id);
  effects.cancelTimer(timerOf(session));
  effects.note(completed(state, session.id, { outcome, error, parts }));
  if (session.worker !== undefined) thinkAgain(state, session.worker, effects);
}

function awaitAnswer({ setup }: ClientState, session: Session, effects: ClientEffects): void {
  const { timeout } = setup.settings;
  effects.setTimer(timerOf(session), timeout, timeout);
}

const timerOf = ({ id }: Session): string => `transaction-${id}`;
const sessionsOf = ({ sessions }: ClientState): readonly Session[] => [
  ...(sessions?.values() ?? []),
];
