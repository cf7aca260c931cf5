/**
 * Every two seconds, each member sends a heartbeat to every other member. A heartbeat and its reply
 * both carry the sender's status, in which `last` is the optime of its newest oplog entry.
 * `state.leading` is set only on a primary.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { recordAt } from "../../parts/replicated-log.ts";
import type { Heartbeat, MongoEffects, Status } from "./messages.ts";
import { learnCommitted } from "./oplog-fetcher.ts";
import {
  getPrimarySighting,
  hasLostData,
  isCatchingUp,
  listOtherMembers,
  type MemberState,
} from "./state.ts";
import { notePrimary, noteTerm } from "./terms.ts";

export function sendHeartbeats(state: MemberState, effects: MongoEffects): void {
  const status = createStatus(state);
  for (const { address } of listOtherMembers(state)) {
    effects.send(address, { kind: "heartbeat", ...status }, heartbeatBytes);
  }
}

const heartbeatBytes = 200;

function createStatus(state: MemberState): Status {
  const { term, setup, leading, last, log, committed } = state;
  return {
    term,
    configVersion: setup.configVersion,
    isPrimary: leading !== undefined,
    isCatchingUp: isCatchingUp(state),
    primary: getPrimarySighting(state),
    last,
    lastAt: recordAt(log, log.last)?.at ?? (0 as LocalTime),
    committed,
    ...(hasLostData(state) && { hasLostData: true }),
    ...(state.isShuttingDown && { isShuttingDown: true }),
  };
}

export function onHeartbeat(
  state: MemberState,
  from: Address,
  status: Heartbeat,
  effects: MongoEffects,
): void {
  noteTerm(state, status.term, effects);
  if (status.kind === "heartbeat") {
    effects.send(from, { kind: "heartbeat-reply", ...createStatus(state) }, heartbeatBytes);
    // Send a heartbeat to a new primary immediately instead of waiting for the next round.
    if (status.isPrimary && status.term === state.term && state.primary !== from) {
      effects.send(from, { kind: "heartbeat", ...createStatus(state) }, heartbeatBytes);
    }
    return;
  }
  state.peers.set(from, { heardAt: state.at, ...status });
  learnCommitted(state, status.committed, effects);
  if (status.isPrimary) notePrimary(state, status);
  const { leading } = state;
  if (leading === undefined) return;
  // A primary tracks when each member last replied, and which have not since its election.
  leading.heard.set(from, state.at);
  leading.unheard.delete(from);
}
