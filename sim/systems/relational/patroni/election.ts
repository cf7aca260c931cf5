/**
 * The race for a free leader lock. A new primary needs the votes of a majority of the lock service.
 * It must also be named in the /sync key, if there is one, or else have a log at least as complete
 * as each voter's.
 *
 * A timeline numbers a primary's tenure, like a Raft term. The /sync key is Patroni's record of the
 * synchronous standbys, and a witness is a voter without data. `state.preVoteRound` holds the votes of the
 * trial election (pre-vote), and `state.candidacy` holds those of the real election.
 */

import type { Address, DisconnectReason } from "../../../kernel/role.ts";
import { type Duration, type LocalTime, seconds } from "../../../kernel/time.ts";
import { majority } from "../../../parts/replication/quorum.ts";
import { getWalEnd, isBehind, type WalPosition } from "../log.ts";
import type { RequestVote, ServerEffects, Vote } from "../messages.ts";
import {
  buggy,
  type Candidacy,
  getOwnSpec,
  hasDedicatedLock,
  learnSyncKey,
  listLockMembers,
  listOtherServers,
  type ServerState,
} from "../state.ts";
import { adoptTimeline, demote, promote } from "./failover.ts";
import { runsAsPrimary } from "./lock-reads.ts";
import { knowsMember } from "./member-keys.ts";
import { allowsPromotion, hasSyncKey } from "./sync-key.ts";

/** True if the server was the last primary and, as far as it knows, nothing has replaced it. */
export const isLastHolder = ({ lock, self, wal, timeline, deposedBy }: ServerState): boolean =>
  lock.holder === self && (getWalEnd(wal).timeline === timeline || deposedBy === timeline);

/**
 * A standby runs for primary once the lock is free. It first holds a trial election. Otherwise a
 * server that was isolated or down would return with a newer timeline and depose a healthy primary.
 */
export function startTrialIfLockFree(
  state: ServerState,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { lock, self, isWitness, hasAllData, setup, wal, preVoteRound } = state;
  if (isWitness || !hasAllData || state.isStopping || preVoteRound?.awaited.size) return;
  // Patroni keeps the lock while a primary recovers, and need not wait for it to expire.
  // Once the lock has expired, its last holder is a candidate like any other, unless it still runs
  // as a primary (`is_healthiest_node` in `ha.py`).
  const skipsRace = at < lock.until || runsAsPrimary(state, at) || !hasDedicatedLock(setup);
  const isHolder = isLastHolder(state) && skipsRace;
  if (!isHolder && (at < lock.until || state.isRecovering)) return;
  if (exceedsMaxLag(state, wal.bytes)) return effects.mark("lags-too-far-behind");
  if (getOwnSpec(state).isNeverPromoted) return;
  const serverIndex = setup.servers.findIndex(({ address }) => address === self);
  // Each server uses its own timeline numbers, so no two servers ever run for the same timeline.
  let timeline = state.timeline + 1;
  while (timeline % setup.servers.length !== serverIndex) timeline += 1;
  const awaited = new Set(isHolder ? [] : awaitRivals(state, effects));
  state.preVoteRound = { awaited, ...createCandidacy(timeline) };
  startTrialRound(state, effects);
}

const createCandidacy = (timeline: number): Candidacy => ({
  timeline,
  votes: new Set(),
  votersWithoutKey: new Set(),
  ahead: new Set(),
});

function startTrialRound(state: ServerState, effects: ServerEffects): void {
  addVote(state, state.preVoteRound!, state.self, reportSyncKey(state));
  requestVotes(state, state.preVoteRound!.timeline, true, effects);
  startElectionIfTrialWon(state, effects);
}

/** The timeout of Patroni's REST calls. It is scaled down with a ttl below Patroni's minimum of 20 s. */
const getRestTimeout = ({ setup }: ServerState): number =>
  Math.min(seconds(2), setup.config.leaderLockTtl / 10);

/**
 * Before it takes the lock, a candidate consults every known member that could be promoted,
 * including the former primary, and yields to one that is ahead. Returns those servers.
 */
function awaitRivals(state: ServerState, effects: ServerEffects): readonly Address[] {
  const { setup, self, lock } = state;
  const rivals = setup.servers
    .map(({ address }) => address)
    .filter((address) => mayBePromoted(state, address));
  // Each candidate waits for a different time, because the lock service has no compare-and-set.
  const rank = Math.max(0, rivals.filter((address) => address !== lock.holder).indexOf(self));
  // Each rank adds a tenth of the timeout.
  const wait = Math.ceil(getRestTimeout(state) * (1 + rank / 10)) as Duration;
  effects.setTimer("peers", wait, wait);
  return rivals.filter((address) => address !== self && knowsMember(state, address));
}

export function mayBePromoted({ setup, syncKey }: ServerState, server: Address): boolean {
  const { isWitness, isNeverPromoted } = setup.servers.find(({ address }) => address === server)!;
  if (isWitness || isNeverPromoted) return false;
  return syncKey === undefined || syncKey.leader === server || syncKey.standbys.includes(server);
}

/** Stops waiting for silent servers, and requests the votes again because they are out of date. */
export function onPeerTimeout(state: ServerState, _at: LocalTime, effects: ServerEffects): void {
  if (!state.preVoteRound?.awaited.size) return;
  state.preVoteRound = { awaited: new Set(), ...createCandidacy(state.preVoteRound.timeline) };
  startTrialRound(state, effects);
}

/** A server that refuses a connection is down, but the end of an old connection proves nothing. */
export function onRivalDisconnect(
  state: ServerState,
  peer: Address,
  reason: DisconnectReason,
  effects: ServerEffects,
): void {
  const { preVoteRound, setup } = state;
  if (!preVoteRound?.awaited.has(peer)) return;
  if (reason !== "refused" && hasDedicatedLock(setup)) {
    // Each request can cause another reset, so a request to every server would multiply them.
    const voters = listOtherServers(state).filter(({ address }) => address === peer);
    return requestVotes(state, preVoteRound.timeline, true, effects, voters);
  }
  preVoteRound.awaited.delete(peer);
  startElectionIfTrialWon(state, effects);
}

/**
 * True if a log of `bytes` bytes is too far behind for promotion. Lag is measured against the
 * primary's flushed log at its last renewal. Anything written since then is lost regardless.
 */
export const exceedsMaxLag = ({ lock, setup }: ServerState, bytes: number): boolean =>
  lock.bytes - bytes > setup.config.maximumLagOnFailover;

function requestVotes(
  state: ServerState,
  timeline: number,
  isTrial: boolean,
  effects: ServerEffects,
  voters = listOtherServers(state),
): void {
  const { bytes } = state.wal;
  const end = getWalEnd(state.wal);
  for (const { address } of voters)
    effects.send(address, { kind: "request-vote", timeline, end, bytes, isTrial });
}

function startElectionIfTrialWon(state: ServerState, effects: ServerEffects): void {
  const { preVoteRound, self, primaryState } = state;
  if (
    preVoteRound === undefined ||
    preVoteRound.awaited.size > 0 ||
    !isElected(state, preVoteRound)
  )
    return;
  const { timeline } = preVoteRound;
  state.preVoteRound = undefined;
  if (primaryState !== undefined || timeline <= state.timeline) return;
  state.timeline = timeline;
  state.source = undefined;
  state.candidacy = createCandidacy(timeline);
  state.yieldsTo = undefined;
  effects.mark("stands-for-primary");
  effects.persist({ kind: "voted", timeline, for: self });
}

export function onRequestVote(
  state: ServerState,
  from: Address,
  { timeline, end, bytes, isTrial }: RequestVote,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { lock, isWitness, hasAllData, wal, setup } = state;
  const isLockFree = at >= lock.until || lock.holder === from;
  const lagsTooFar = exceedsMaxLag(state, bytes);
  if (lagsTooFar) effects.mark("lags-too-far-behind");
  const isVoterBetter = isBetterCandidate(state, end);
  const hasLongerLog =
    !isWitness && !buggy(state, "votes-for-less-of-the-log") && isBehind(end, getWalEnd(wal));
  // With a /sync key, a voter with a longer log objects only if it can be promoted itself.
  const isCandidateBehind = hasSyncKey(setup.config) ? isVoterBetter : hasLongerLog;
  if (timeline <= state.timeline || !isLockFree || !hasAllData || lagsTooFar || isCandidateBehind) {
    const rejection = createVote(state, state.timeline, false, isTrial);
    return effects.send(from, isVoterBetter ? { isAhead: isVoterBetter, ...rejection } : rejection);
  }
  if (isTrial) return effects.send(from, createVote(state, timeline, true, true));
  if (state.primaryState !== undefined) demote(state, effects);
  state.timeline = timeline;
  state.source = undefined;
  state.preVoteRound = undefined;
  state.candidacy = undefined;
  effects.persist({ kind: "voted", timeline, for: from });
}

function isBetterCandidate(state: ServerState, candidateEnd: WalPosition): boolean {
  const { setup, self, wal, hasAllData, isStopping, syncKey } = state;
  // If the database servers form the lock service, their votes already compare the logs.
  if (!hasDedicatedLock(setup) && !hasSyncKey(setup.config)) return false;
  // A server reports no log position until its crash recovery has ended.
  if (state.isRecovering && hasDedicatedLock(setup)) return false;
  // Patroni ignores a former primary that is ahead of a synchronous standby.
  if (!hasAllData || isStopping || syncKey?.leader === self) return false;
  return mayBePromoted(state, self) && isBehind(candidateEnd, getWalEnd(wal));
}

const createVote = (
  state: ServerState,
  timeline: number,
  isGranted: boolean,
  isTrial: boolean,
): Vote => ({ kind: "vote", timeline, isGranted, isTrial, ...reportSyncKey(state) });

type SyncKeyReport = Pick<Vote, "syncKey" | "end">;

const reportSyncKey = ({ setup, storedSyncKey, wal }: ServerState): SyncKeyReport =>
  hasSyncKey(setup.config) ? { syncKey: storedSyncKey, end: getWalEnd(wal) } : {};

/** A vote counts only once it is on disk. */
export function onVotePersisted(
  state: ServerState,
  { timeline, for: candidate }: { readonly timeline: number; readonly for: Address },
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (timeline !== state.timeline) return;
  const vote = createVote(state, timeline, true, false);
  if (candidate !== state.self) return effects.send(candidate, vote);
  requestVotes(state, timeline, false, effects);
  onVote(state, state.self, vote, at, effects);
}

export function onVote(
  state: ServerState,
  from: Address,
  vote: Vote,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { timeline, isGranted, isTrial, isAhead } = vote;
  learnSyncKey(state, vote.syncKey);
  // This server yields to a better candidate, even to one that cannot reach the lock service.
  if (isAhead && knowsMember(state, from)) [state.preVoteRound, state.yieldsTo] = [undefined, from];
  if (isTrial) return onTrialVote(state, from, vote, effects);
  const { candidacy } = state;
  if (isGranted && timeline === candidacy?.timeline) {
    addVote(state, candidacy, from, vote);
    if (isElected(state, candidacy)) promote(state, at, effects);
  } else if (state.primaryState === undefined) {
    // A later timeline ends the candidacy, because the votes so far do not count for it.
    adoptTimeline(state, timeline, effects);
  }
}

function onTrialVote(state: ServerState, from: Address, vote: Vote, effects: ServerEffects): void {
  const { preVoteRound, primaryState } = state;
  if (vote.isGranted && vote.timeline === preVoteRound?.timeline)
    addVote(state, preVoteRound, from, vote);
  if (!vote.isGranted && primaryState === undefined) adoptTimeline(state, vote.timeline, effects);
  preVoteRound?.awaited.delete(from);
  startElectionIfTrialWon(state, effects);
}

function addVote(
  state: ServerState,
  { votes, votersWithoutKey, ahead }: Candidacy,
  voter: Address,
  { syncKey, end }: SyncKeyReport,
): void {
  votes.add(voter);
  if (end === undefined) return;
  if (syncKey === undefined) votersWithoutKey.add(voter);
  if (isBehind(getWalEnd(state.wal), end)) ahead.add(voter);
}

function isElected(state: ServerState, { votes, votersWithoutKey, ahead }: Candidacy): boolean {
  const { setup, self, syncKey } = state;
  const { servers, config } = setup;
  const members = listLockMembers(setup);
  const voters = members.filter(
    ({ address }) => votes.has(address) && !votersWithoutKey.has(address),
  );
  if (voters.length < majority(members.length)) return false;
  if (syncKey !== undefined) {
    const notAhead = [...votes].filter((voter) => !ahead.has(voter));
    return allowsPromotion(syncKey, self, notAhead);
  }
  if (!config.synchronousMode || config.synchronousStandbys === 0) return true;
  const dataServers = servers.filter(({ isWitness }) => !isWitness);
  const dataVoters = dataServers.filter(({ address }) => votes.has(address)).length;
  // Every commit is on the primary and `synchronousStandbys` standbys, so at least one of those
  // must be a voter.
  return dataVoters >= Math.max(1, dataServers.length - config.synchronousStandbys);
}
