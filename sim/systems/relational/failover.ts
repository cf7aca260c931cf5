/**
 * Failover. The servers jointly hold a leader lock for the primary, as etcd does for Patroni. While
 * a majority holds the lock for one server, no other can take it. A new primary needs the votes of
 * a majority and a log at least as complete as each voter's.
 *
 * A timeline numbers a primary's tenure, like a Raft term. `state.trial` holds the votes of a
 * nonbinding trial election, and `state.standing` those of the real election. `state.leading` is
 * set only on a primary, and `state.source` identifies the primary that a standby replicates from.
 * `state.isWhole` is false while a server has not fully recovered from losing its data.
 */

import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { majority } from "../../parts/quorum.ts";
import type { Lsn } from "../../parts/replicated-log.ts";
import { createConfirmationLookup } from "./commits.ts";
import { createDatabase } from "./database.ts";
import { applyWal, flushWal, rebuildRows } from "./disk.ts";
import {
  holdLockFor,
  isAheadOfCandidate,
  isWaitingForPeers,
  recordLockGrant,
  renewLock,
  retryInterval,
  waitForPeers,
} from "./leader-lock.ts";
import { addRecord, getWalEnd, isBehind } from "./log.ts";
import type { Renew, Renewed, RequestVote, ServerEffects, Vote } from "./messages.ts";
import { createStandbyStates, requestLog } from "./replication.ts";
import { cancelScans } from "./scans.ts";
import {
  buggy,
  listLockMembers,
  listOtherServers,
  type ServerSetup,
  type ServerState,
} from "./state.ts";

export function onFailoverLoop(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  if (state.leading === undefined) startTrialIfLockFree(state, at, effects);
  else renewLock(state, at, effects);
  const { renewEvery } = state.setup.config;
  // Retry sooner during a handover, because a response may have been lost.
  const isUrgent = state.leading?.isOpen === false || state.lock.isReleased;
  const interval = isUrgent ? Math.min(renewEvery, retryInterval) : renewEvery;
  effects.setTimer("loop", interval as Duration, Math.round(interval * 1.1) as Duration);
}

export function onRenew(
  state: ServerState,
  from: Address,
  message: Renew,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { timeline, sentAt, bytes } = message;
  adoptTimeline(state, timeline, effects);
  const { holder, until } = state.lock;
  // A lock that this server held for itself is free once it has stopped being the primary.
  const isOwn = holder === state.self && state.leading === undefined;
  const isTaken = holder !== from && !isOwn && at < until;
  if (timeline < state.timeline || isTaken) {
    return effects.send(from, { kind: "renewed", timeline: state.timeline, sentAt: undefined });
  }
  holdLockFor(state, from, bytes, at);
  // Late votes must not promote a server that has since extended another server's lock.
  state.trial = undefined;
  // A server that has lost its data requests the log. An idle primary sends no records, so it would
  // never notice the empty disk by itself.
  if (!state.isWhole && state.source === undefined) requestLog(state, from, effects);
  if (holder === from) {
    // Respond now unless a change of holder is still being written to disk (`unstoredLocks`). In
    // that case, the response is sent when the write completes.
    if (!state.unstoredLocks) effects.send(from, { kind: "renewed", timeline, sentAt });
    return;
  }
  // The new holder must be persisted, or the server could grant the lock twice after a restart.
  state.unstoredLocks = (state.unstoredLocks ?? 0) + 1;
  effects.persist({ kind: "locked", for: from, renew: message });
}

/**
 * Handles learning of a later timeline, which means that another server has been promoted or is a
 * candidate.
 */
export function adoptTimeline(state: ServerState, timeline: number, effects: ServerEffects): void {
  if (timeline <= state.timeline) return;
  if (state.leading !== undefined) demote(state, effects);
  state.timeline = timeline;
  state.standing = undefined;
  state.source = undefined;
}

export function onRenewed(
  state: ServerState,
  from: Address,
  { sentAt, timeline }: Renewed,
  effects: ServerEffects,
): void {
  adoptTimeline(state, timeline, effects);
  if (state.leading === undefined || sentAt === undefined || timeline !== state.timeline) return;
  recordLockGrant(state, from, sentAt);
}

/**
 * A standby runs for primary once the lock is free. It first holds a trial election. Otherwise a
 * server that was isolated or down would return with a newer timeline and depose a healthy primary.
 */
export function startTrialIfLockFree(
  state: ServerState,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { lock, self, isWitness, isWhole, setup, wal } = state;
  // A server that restarts while holding the lock need not wait for it to expire, unless another
  // has been promoted since.
  const isStillHolder = lock.holder === self && getWalEnd(wal).timeline === state.timeline;
  if (isWitness || !isWhole || state.isStopping || (at < lock.until && !isStillHolder)) return;
  if (exceedsMaxLag(state, wal.bytes)) return effects.mark("lags-too-far-behind");
  const serverIndex = setup.servers.findIndex(({ address }) => address === self);
  if (setup.servers[serverIndex]!.isNeverPromoted) return;
  const { length } = setup.servers;
  // Each server uses its own timeline numbers, so no two servers ever run for the same timeline.
  let timeline = state.timeline + 1;
  while (timeline % length !== serverIndex) timeline += 1;
  state.trial = { timeline, votes: new Set([self]) };
  requestVotes(state, timeline, true, effects);
  waitForPeers(state, effects);
  startElectionIfTrialWon(state, effects);
}

/**
 * True if a log of `bytes` bytes is too far behind for promotion. Lag is measured against the
 * primary's log length at its last renewal (`lock.bytes`). Anything written since then is lost
 * regardless.
 */
const exceedsMaxLag = ({ lock, setup }: ServerState, bytes: number): boolean =>
  lock.bytes - bytes > setup.config.maximumLagOnFailover;

function requestVotes(
  state: ServerState,
  timeline: number,
  isTrial: boolean,
  effects: ServerEffects,
): void {
  const { wal } = state;
  const end = getWalEnd(wal);
  for (const { address } of listOtherServers(state)) {
    const { bytes } = wal;
    effects.send(address, { kind: "request-vote", timeline, end, bytes, isTrial });
  }
}

export function onPeerTimeout(state: ServerState, _at: LocalTime, effects: ServerEffects): void {
  if (state.trial !== undefined) state.trial.hasWaited = true;
  startElectionIfTrialWon(state, effects);
}

function startElectionIfTrialWon(state: ServerState, effects: ServerEffects): void {
  const { trial, self, setup, leading } = state;
  if (trial === undefined || !isElected(setup, trial.votes) || isWaitingForPeers(state)) return;
  const { timeline } = trial;
  state.trial = undefined;
  if (leading !== undefined || timeline <= state.timeline) return;
  state.timeline = timeline;
  state.source = undefined;
  state.standing = { timeline, votes: new Set() };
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
  const { lock, isWitness, isWhole, wal } = state;
  const isFree = at >= lock.until || lock.holder === from;
  const requiresFullLog = !isWitness && !buggy(state, "votes-for-less-of-the-log");
  const lags = exceedsMaxLag(state, bytes);
  if (lags) effects.mark("lags-too-far-behind");
  const isLogRecentEnough = !lags && !(requiresFullLog && isBehind(end, getWalEnd(wal)));
  if (timeline <= state.timeline || !isFree || !isWhole || !isLogRecentEnough) {
    return effects.send(from, {
      kind: "vote",
      timeline: state.timeline,
      isGranted: false,
      ...(isAheadOfCandidate(state, end) && { isAhead: true }),
      isTrial,
    });
  }
  if (isTrial) return effects.send(from, { kind: "vote", timeline, isGranted: true, isTrial });
  if (state.leading !== undefined) demote(state, effects);
  state.timeline = timeline;
  state.source = undefined;
  state.standing = undefined;
  effects.persist({ kind: "voted", timeline, for: from });
}

/** A vote counts only once it is on disk. */
export function onVotePersisted(
  state: ServerState,
  { timeline, for: candidate }: { readonly timeline: number; readonly for: Address },
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (timeline !== state.timeline) return;
  if (candidate !== state.self) {
    return effects.send(candidate, { kind: "vote", timeline, isGranted: true, isTrial: false });
  }
  requestVotes(state, timeline, false, effects);
  countVote(state, state.self, at, effects);
}

export function onVote(
  state: ServerState,
  from: Address,
  { timeline, isGranted, isTrial, isAhead }: Vote,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (isAhead) state.trial = undefined;
  if (isGranted && isTrial) {
    if (timeline === state.trial?.timeline) state.trial.votes.add(from);
    return startElectionIfTrialWon(state, effects);
  }
  if (isGranted && timeline === state.standing?.timeline)
    return countVote(state, from, at, effects);
  // If the response reports a later timeline, adopt it. This ends the candidacy, because the votes
  // collected so far do not count for that timeline.
  if (state.leading === undefined) adoptTimeline(state, timeline, effects);
}

function countVote(
  state: ServerState,
  voter: Address,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { standing, setup } = state;
  if (standing === undefined) return;
  standing.votes.add(voter);
  if (isElected(setup, standing.votes)) promote(state, at, effects);
}

function isElected(setup: ServerSetup, votes: ReadonlySet<Address>): boolean {
  const { servers, config } = setup;
  const members = listLockMembers(setup);
  const lockVoters = members.filter(({ address }) => votes.has(address)).length;
  if (lockVoters < majority(members.length)) return false;
  if (!config.synchronousMode || config.synchronousStandbys === 0) return true;
  const withData = servers.filter(({ isWitness }) => !isWitness);
  const dataVoters = withData.filter(({ address }) => votes.has(address)).length;
  // Every commit is on the primary and `synchronousStandbys` standbys, so at least one of those
  // must be a voter.
  return dataVoters >= Math.max(1, withData.length - config.synchronousStandbys);
}

function promote(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { wal, timeline } = state;
  state.standing = undefined;
  const standbys = createStandbyStates(state);
  applyWal(state, wal.log.last);
  const lsn = (wal.log.last + 1) as Lsn;
  state.leading = {
    isOpen: false,
    begins: lsn,
    lockedUntil: at,
    granted: new Map(),
    standbys,
    committing: [],
    semiSync: { isOff: false, awaited: [] },
  };
  addRecord(wal, { lsn, timeline, changes: [], request: undefined, level: "on" });
  effects.mark("promoted");
  flushWal(state, effects);
  renewLock(state, at, effects);
}

/**
 * Lets a new primary start serving (`isOpen`) once it has the lock and its first record, at
 * position `begins`, is confirmed like a synchronous commit.
 */
export function startServingIfReady(
  state: ServerState,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { leading, setup } = state;
  if (leading === undefined || leading.isOpen) return;
  if (setup.config.fencing && at >= leading.lockedUntil) return;
  if (leading.begins > createConfirmationLookup(state)("on")) return;
  leading.isOpen = true;
  state.applied = leading.begins;
  effects.mark("primary-serves");
}

/**
 * Demotes the primary. Open transactions are dropped, and pending commits fail with an unknown
 * outcome.
 */
export function demote(state: ServerState, effects: ServerEffects): void {
  const { leading, database, disk } = state;
  for (const { client, response } of leading!.committing) {
    effects.send(client, { kind: "failed", request: response.request, reason: "primary-demoted" });
  }
  for (const { waiting } of database.transactions.values()) {
    if (waiting === undefined) continue;
    const { client, request } = waiting.statement;
    effects.send(client, { kind: "rejected", request: request.request, reason: "no-primary" });
  }
  const { locks, tracked, transactions } = createDatabase();
  database.transactions = transactions;
  database.locks = locks;
  database.tracked = tracked;
  state.leading = undefined;
  state.source = undefined;
  cancelScans(state, Number.POSITIVE_INFINITY, effects);
  // Rebuild the rows, because the primary may have made commits visible out of log order.
  rebuildRows(state, disk.flushed);
  effects.mark("stepped-down");
}
