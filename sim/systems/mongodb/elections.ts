/**
 * Elections in replication protocol version 1. A secondary that stops hearing from the primary
 * first holds a dry-run election, and increments the term only if it would win. Each member votes
 * once per term, and never for a candidate whose oplog is behind its own. `state.candidacy` holds a
 * candidate's votes.
 */

import type { Address } from "../../kernel/role.ts";
import { majority } from "../../parts/replication/quorum.ts";
import type { MongoEffects, RequestVote, Vote } from "./messages.ts";
import { becomePrimary } from "./primary.ts";
import { buggy, isUp, listOtherMembers, type MemberState } from "./state.ts";
import { isElectable, noteTerm, scheduleElectionTimeout } from "./terms.ts";

/**
 * Starts a dry-run election if the primary has been silent for the election timeout. Messages from
 * the primary do not reset the timer. They update `primaryAt`, and this handler sets the timer
 * again for the remaining time. A later term also restarts the timeout, as in MongoDB's
 * `_updateTerm_inlock`, so that a voter does not depose the member that it has just elected.
 */
export function onElectionTimer(state: MemberState, effects: MongoEffects): void {
  const { setup, primaryAt, termAt = primaryAt, role } = state;
  if (role === "primary") return;
  const silence = state.at - Math.max(primaryAt, termAt);
  if (silence < setup.config.electionTimeout)
    return scheduleElectionTimeout(state, effects, silence);
  scheduleElectionTimeout(state, effects);
  if (role === "secondary") startDryRunElection(state, effects);
}

export function startDryRunElection(state: MemberState, effects: MongoEffects): void {
  if (!isElectable(state) || state.role !== "secondary" || state.at < state.quietUntil) return;
  if (state.isShuttingDown) return;
  effects.mark("dry-run");
  state.candidacy = {
    term: state.term,
    isDryRun: true,
    votes: new Set([state.self]),
    startedAt: state.at,
  };
  requestVotes(state, effects);
  countVotes(state, effects);
}

function requestVotes(state: MemberState, effects: MongoEffects): void {
  const { term, isDryRun } = state.candidacy!;
  const { last, setup } = state;
  const { configVersion } = setup;
  for (const { address } of listOtherMembers(state)) {
    effects.send(address, { kind: "request-vote", isDryRun, term, last, configVersion });
  }
}

export function onRequestVote(
  state: MemberState,
  from: Address,
  { isDryRun, term, last, configVersion }: RequestVote,
  effects: MongoEffects,
): void {
  if (!isDryRun) noteTerm(state, term, effects);
  const isGranted =
    state.role !== "initial-sync" &&
    term >= state.term &&
    configVersion >= state.setup.configVersion &&
    (last >= state.last || buggy(state, "votes-for-who-is-behind")) &&
    (isDryRun || state.vote.term < term || buggy(state, "votes-twice")) &&
    !isVetoedByArbiter(state, from);
  if (isGranted && !isDryRun) {
    state.vote = { term, for: from };
    return effects.persist({ kind: "voted", term, for: from });
  }
  effects.send(from, { kind: "vote", isDryRun, term, isGranted, own: state.term });
}

/**
 * An arbiter that sees a primary votes only for a candidate of higher priority. Otherwise a network
 * partition would make two members take turns as primary.
 */
function isVetoedByArbiter(state: MemberState, candidate: Address): boolean {
  const { spec, primary, peers, setup } = state;
  if (!spec.isArbiter || primary === undefined || !isUp(state, primary)) return false;
  if (!peers.get(primary)!.isPrimary) return false;
  const getPriority = (member: Address): number =>
    setup.members.find(({ address }) => address === member)?.priority ?? 0;
  return getPriority(primary) >= getPriority(candidate);
}

/** A vote is sent only once it is on disk, or the member could vote twice after a restart. */
export function onVotePersisted(
  state: MemberState,
  { term, for: candidate }: { readonly term: number; readonly for: Address },
  effects: MongoEffects,
): void {
  if (candidate !== state.self) {
    const { term: voterTerm } = state;
    return effects.send(candidate, {
      kind: "vote",
      isDryRun: false,
      term,
      isGranted: true,
      own: voterTerm,
    });
  }
  if (state.candidacy?.term !== term || state.candidacy.isDryRun) return;
  requestVotes(state, effects);
  countVotes(state, effects);
}

export function onVote(
  state: MemberState,
  from: Address,
  { isDryRun, term, isGranted, own: voterTerm }: Vote,
  effects: MongoEffects,
): void {
  noteTerm(state, voterTerm, effects);
  const { candidacy } = state;
  if (candidacy?.term !== term || candidacy.isDryRun !== isDryRun || !isGranted) return;
  candidacy.votes.add(from);
  countVotes(state, effects);
}

function countVotes(state: MemberState, effects: MongoEffects): void {
  const { candidacy, setup, self } = state;
  if (candidacy === undefined || candidacy.votes.size < majority(setup.members.length)) return;
  const needsAll = candidacy.isDryRun && buggy(state, "dry-run-waits-for-all-votes");
  if (needsAll && candidacy.votes.size < setup.members.length) return;
  state.candidacy = undefined;
  if (!candidacy.isDryRun) return becomePrimary(state, effects);
  state.term += 1;
  state.vote = { term: state.term, for: self };
  state.candidacy = { term: state.term, isDryRun: false, votes: new Set([self]) };
  effects.mark("election-started");
  effects.persist({ kind: "voted", ...state.vote });
}
