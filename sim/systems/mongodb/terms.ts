/**
 * Each primary has its own term. A member that learns of a later term adopts it, abandons its
 * candidacy, and steps down if it is the primary.
 */

import type { Duration, LocalTime } from "../../kernel/time.ts";
import { recordAt } from "../../parts/replication/replicated-log.ts";
import type { HelloReply, MongoEffects, PrimarySeen } from "./messages.ts";
import { getOpTimeLsn } from "./optime.ts";
import { sendResponse } from "./responses.ts";
import { buggy, type MemberState } from "./state.ts";

export function noteTerm(state: MemberState, term: number, effects: MongoEffects): void {
  if (term <= state.term) return;
  state.term = term;
  state.termAt = state.at;
  state.candidacy = undefined;
  if (state.primaryState !== undefined) stepDown(state, effects);
}

/**
 * Records another member's report that it saw the primary some time `ago`. The report is evidence
 * that the primary is alive.
 */
export function notePrimary(
  state: MemberState,
  { term, primary }: { readonly term: number; readonly primary: PrimarySeen },
): void {
  const { member, ago } = primary;
  if (member === undefined || term !== state.term || state.primaryState !== undefined) return;
  // A restarted primary can hear old reports about itself.
  if (member === state.self) return;
  state.primary = member;
  state.primaryAt = Math.max(state.primaryAt, state.at - ago) as LocalTime;
}

/**
 * Steps down. Pending writes fail with an unknown outcome, because the next primary may or may not
 * have them.
 */
export function stepDown(state: MemberState, effects: MongoEffects): void {
  const { primaryState } = state;
  if (primaryState === undefined) return;
  state.primaryState = undefined;
  state.role = "secondary";
  state.primary = undefined;
  effects.mark("stepped-down");
  effects.cancelTimer("majority-lost");
  // Notify drivers first, so that they do not send their retries here.
  notifyDrivers(state, effects);
  for (const { to, response } of [...primaryState.waiting, ...primaryState.counting]) {
    const { request } = response;
    const failure = { kind: "failed", request, reason: "primary-stepped-down" } as const;
    sendResponse(to, failure, state.applied, effects);
  }
  const { term } = state;
  for (const { from, routed } of [...primaryState.flow.waiting, ...primaryState.blocked]) {
    effects.send(from, { ...routed, kind: "not-primary", term });
  }
  scheduleElectionTimeout(state, effects);
}

export function notifyDrivers(state: MemberState, effects: MongoEffects): void {
  const reply = createHelloReply(state);
  for (const driver of state.setup.drivers) effects.send(driver, reply);
}

export function createHelloReply(state: MemberState): HelloReply {
  const { primaryState, role, term, applied, log, startedAt, isShuttingDown } = state;
  const isPrimary = primaryState?.isWritable === true;
  const lastAt = recordAt(log, getOpTimeLsn(applied))?.at ?? (0 as LocalTime);
  const isReadable = isPrimary || (role === "secondary" && !isShuttingDown);
  return { kind: "hello-reply", processId: startedAt, term, isPrimary, isReadable, lastAt };
}

/** A member with priority 0 votes but does not start elections. */
export const isElectable = (state: MemberState): boolean =>
  state.spec.priority > 0 || (buggy(state, "priority-0-stands") && !state.spec.isArbiter);

/**
 * Sets the election timer, which starts an election unless the primary is heard from first.
 * `elapsed` is the part of the timeout that has already passed.
 */
export function scheduleElectionTimeout(
  state: MemberState,
  effects: MongoEffects,
  elapsed = 0,
): void {
  if (!isElectable(state)) return;
  const { electionTimeout } = state.setup.config;
  const minDelay = electionTimeout - elapsed;
  const maxDelay = electionTimeout * (1 + electionJitter) - elapsed;
  effects.setTimer("election", Math.max(1, minDelay) as Duration, Math.round(maxDelay) as Duration);
}

/**
 * The maximum random extension of the election timeout, as a fraction
 * (replElectionTimeoutOffsetLimitFraction).
 */
export const electionJitter = 0.15;
