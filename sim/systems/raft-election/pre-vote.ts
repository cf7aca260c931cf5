/**
 * Starts the Pre-Vote phase (Ongaro 2014, §9.6), in which a server asks whether it would win before
 * it increases its term. Without this phase, a server that cannot hear the leader would keep
 * increasing the term and depose a leader that all other servers can reach.
 */

import type { Address } from "../../kernel/role.ts";
import { between, type LocalTime } from "../../kernel/time.ts";
import { majority } from "../../parts/replication/quorum.ts";
import { restartElectionTimer, startElection } from "./election.ts";
import { nextTerm, type PreVote, type PreVoteGranted, type ServerEffects } from "./messages.ts";
import type { ServerState } from "./state.ts";

export function startPreVote(state: ServerState, effects: ServerEffects): void {
  const { peers, setup } = state;
  const term = nextTerm(state.term);
  state.preVoters = [state.self];
  restartElectionTimer(state, effects);
  const { logLength } = setup;
  for (const peer of peers) effects.send(peer, { kind: "pre-vote", term, logLength });
}

export function onPreVote(
  state: ServerState,
  from: Address,
  { term, logLength }: PreVote,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (hasRecentLeader(state, at)) return;
  if (term <= state.term) effects.send(from, { kind: "newer-term", term: state.term });
  else if (logLength >= state.setup.logLength) effects.send(from, { kind: "pre-vote-given", term });
}

function hasRecentLeader({ role, heardAt, setup }: ServerState, at: LocalTime): boolean {
  if (role === "leader") return true;
  return heardAt !== undefined && between(heardAt, at) < setup.electionTimer.min;
}

export function onPreVoteGranted(
  state: ServerState,
  from: Address,
  { term }: PreVoteGranted,
  effects: ServerEffects,
): void {
  const { preVoters, peers, role } = state;
  const isStale = preVoters.length === 0 || term !== nextTerm(state.term);
  if (role === "leader" || isStale || preVoters.includes(from)) return;
  preVoters.push(from);
  if (preVoters.length < majority(peers.length + 1)) return;
  state.preVoters = [];
  startElection(state, effects);
}
