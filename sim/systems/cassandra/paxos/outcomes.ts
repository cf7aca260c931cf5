/** The ways in which a Paxos round ends: with a response, a timeout, or a retry after a backoff. */

import { after, type Duration, type LocalTime } from "../../../kernel/time.ts";
import type { CassandraRejectionReason, CassandraTimeoutReason } from "../errors.ts";
import type { CassandraEffects } from "../messages.ts";
import { computeRowBytes, itemValue } from "../rows.ts";
import type { NodeState, PaxosCall } from "../state.ts";
import { noBallot } from "./ballots.ts";
import type { Ballot } from "./proposal.ts";
import { beginStage } from "./rounds.ts";

export function respondWithoutWrite(
  state: NodeState,
  paxos: PaxosCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { client, request, row } = paxos;
  state.paxos.delete(paxos.call);
  if (request.kind !== "get") return rejectPaxos(paxos, "condition-failed", effects);
  const value = itemValue(row!, at);
  effects.send(client, { kind: "done", request: request.request, value }, computeRowBytes(row!));
}

export function rejectPaxos(
  { client, request }: PaxosCall,
  reason: CassandraRejectionReason,
  effects: CassandraEffects,
): void {
  effects.send(client, { kind: "rejected", request: request.request, reason });
}

/** Reports a timeout. The write may or may not take effect. */
export function reportPaxosTimeout(
  { client, request }: PaxosCall,
  effects: CassandraEffects,
): void {
  effects.mark("paxos-timed-out");
  const reason: CassandraTimeoutReason = request.kind === "get" ? "read-timeout" : "write-timeout";
  effects.send(client, { kind: "failed", request: request.request, reason });
}

export function abandonPaxos(state: NodeState, paxos: PaxosCall, effects: CassandraEffects): void {
  state.paxos.delete(paxos.call);
  reportPaxosTimeout(paxos, effects);
  const isContended = paxos.highest !== noBallot || paxos.hasWaitedForLock;
  if (isContended) effects.mark("paxos-contended");
}

/**
 * Schedules a retry after a higher ballot preempts this one. The delay is random so that competing
 * coordinators do not retry together.
 */
export function backOff(
  state: NodeState,
  paxos: PaxosCall,
  highest: Ballot,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  effects.mark("ballot-overtaken");
  paxos.highest = Math.max(paxos.highest, highest);
  beginStage(paxos, "waiting");
  const wait = effects.pick(state.setup.config.casMaxBackoff) + 1;
  paxos.triesAt = after(at, wait as Duration);
  watchPaxos(state, at, effects);
}

/** Sets a single timer for the earliest retry or timeout among the rounds in progress. */
export function watchPaxos(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const { casContentionTimeout } = state.setup.config;
  let earliestDeadline = Number.POSITIVE_INFINITY;
  for (const { stage, since, triesAt } of state.paxos.values()) {
    const deadline = after(since, casContentionTimeout);
    earliestDeadline = Math.min(
      earliestDeadline,
      stage === "waiting" ? Math.min(triesAt, deadline) : deadline,
    );
  }
  if (earliestDeadline >= state.paxosAt) return;
  state.paxosAt = earliestDeadline;
  const wait = Math.max(1, earliestDeadline - at) as Duration;
  effects.setTimer("paxos", wait, wait);
}
