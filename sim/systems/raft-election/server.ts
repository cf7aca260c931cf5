/**
 * Raft's leader election on its own, with no log replication or clients. It is not available to
 * scenarios and exists to validate the kernel: Raft elections have published measurements and
 * analyses, so correct timers, links, disks and crashes must reproduce those numbers
 * (`scenarios/validation/raft/table.ts`).
 *
 * Source: D. Ongaro, "Consensus: Bridging Theory and Practice", Stanford 2014, §3.4 and §3.6.1.
 * Negative vote responses are omitted, because a candidate only counts the votes that it receives.
 */

import { assertNever } from "../../kernel/assert.ts";
import type { Address, Role } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import {
  onHeartbeat,
  onHeartbeatTimer,
  onNewerTerm,
  onRequestVote,
  onVote,
  onVotePersisted,
  restartElectionTimer,
  startElection,
} from "./election.ts";
import type { ServerEffects, ServerMessage, VoteRecord } from "./messages.ts";
import { onPreVote, onPreVoteGranted, startPreVote } from "./pre-vote.ts";
import { createServerState, type ServerSetup, type ServerState } from "./state.ts";

export const server: Role<ServerState, ServerMessage, VoteRecord, ServerSetup> = {
  name: "server",

  start(self, setup, disk, _at, effects) {
    const state = createServerState(self, setup);
    const voted = disk.records.at(-1);
    if (voted !== undefined) {
      state.term = voted.term;
      state.votedFor = voted.candidate;
    }
    if (voted === undefined && setup.standsAtFirst) startElection(state, effects);
    else restartElectionTimer(state, effects);
    return state;
  },

  handle(state, event, effects) {
    switch (event.kind) {
      case "message":
        return onMessage(state, event.from, event.message, event.at, effects);
      case "timer":
        return onTimer(state, event.timer, effects);
      case "persisted":
        return onVotePersisted(state, event.record, effects);
      case "fetched":
        throw new RangeError(
          `${state.self} received an unexpected "fetched" event: a Raft server never fetches pages`,
        );
      default:
        return assertNever(event);
    }
  },
};

function onMessage(
  state: ServerState,
  from: Address,
  message: ServerMessage,
  at: LocalTime,
  effects: ServerEffects,
): void {
  switch (message.kind) {
    case "request-vote":
      return onRequestVote(state, from, message, effects);
    case "vote":
      return onVote(state, from, message, effects);
    case "pre-vote":
      return onPreVote(state, from, message, at, effects);
    case "pre-vote-given":
      return onPreVoteGranted(state, from, message, effects);
    case "heartbeat":
      return onHeartbeat(state, from, message, at, effects);
    case "newer-term":
      return onNewerTerm(state, message, effects);
    default:
      return assertNever(message);
  }
}

function onTimer(state: ServerState, timer: string, effects: ServerEffects): void {
  switch (timer) {
    case "election":
      return state.setup.preVote ? startPreVote(state, effects) : startElection(state, effects);
    case "heartbeat":
      return onHeartbeatTimer(state, effects);
    default:
      throw new RangeError(`unknown Raft server timer "${timer}"`);
  }
}
