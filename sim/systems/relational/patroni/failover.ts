/**
 * Failover. The servers jointly hold a leader lock for the primary, as etcd does for Patroni. While
 * a majority holds the lock for one server, no other can take it. `election.ts` chooses the next
 * holder.
 *
 * A timeline numbers a primary's tenure, like a Raft term.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { createConfirmationLookup } from "../commits.ts";
import { createDatabase } from "../database.ts";
import { applyWal, flushWal, rebuildRows } from "../disk.ts";
import { addRecord } from "../log.ts";
import type { Renew, Renewed, ServerEffects } from "../messages.ts";
import { createStandbyStates, requestLog } from "../replication.ts";
import { cancelScans } from "../scans.ts";
import {
  getOwnSpec,
  hasDedicatedLock,
  readsLock,
  type ServerState,
  storeSyncKey,
} from "../state.ts";
import {
  holdLockFor,
  persistRenewal,
  recordLockGrant,
  renewLock,
  scheduleLoop,
  watchLock,
} from "./leader-lock.ts";
import { readLock } from "./lock-reads.ts";
import { onMemberUpdate, touchMember } from "./member-keys.ts";
import { hasSyncKey } from "./sync-key.ts";
import {
  createStandbySelection,
  readPatroniKeys,
  recordPatroniKeys,
} from "./synchronous-standbys.ts";

export function onRenew(
  state: ServerState,
  from: Address,
  message: Renew,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { timeline, bytes, age = 0 } = message;
  adoptTimeline(state, timeline, effects);
  const { holder, until } = state.lock;
  // A lock that this server held for itself is free once it has stopped being the primary.
  const isOwnStaleLock = holder === state.self && state.primaryState === undefined;
  const isMember = !readsLock(state);
  const isTaken = isMember && holder !== from && !isOwnStaleLock && at < until;
  if (timeline < state.timeline || isTaken) {
    // A response without `sentAt` rejects the renewal.
    return effects.send(from, { kind: "renewed", timeline: state.timeline, sentAt: undefined });
  }
  if (holder !== from) followInNextLoop(state, from, at, effects);
  // The lock service may not have received this renewal, so only its members extend the lock.
  if (isMember) holdLockFor(state, from, bytes, (at - age) as LocalTime);
  else state.lock = { holder: from, until, bytes };
  if (isMember && hasDedicatedLock(state.setup))
    onMemberUpdate(state, from, { isAvailable: true, age }, at);
  if (!state.isWitness) runStandbyLoop(state, age, at, effects);
  // Late votes must not promote a server that has since extended another server's lock.
  state.preVoteRound = state.yieldsTo = undefined;
  // A server that has lost its data requests the log. An idle primary sends no records, so it would
  // never notice the empty disk by itself.
  const hasLostData = !state.hasAllData;
  if (hasLostData && state.source === undefined) requestLog(state, from, effects);
  // A new holder must be persisted, or the server could grant the lock twice after a restart.
  if (storeSyncKey(state, message.syncKey) || holder !== from)
    return persistRenewal(state, from, message, effects);
  // If an earlier change is still being written to disk, its completion sends the response.
  if (state.unflushedRenewals) return;
  // etcd commits each update of the leader key to its log, so a slow disk delays the renewal.
  if (getOwnSpec(state).isLockServer) persistRenewal(state, from, message, effects);
  else confirmRenewal(state, from, message, at, effects);
}

/**
 * When the lock expires, a standby that the /sync key does not name leaves the race at once. It has
 * no leader key to watch (`Ha.watch`), so it finds the new primary only in its next loop.
 */
function followInNextLoop(
  state: ServerState,
  primary: Address,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { self, setup, lock, syncKey, isWitness } = state;
  if (isWitness || syncKey === undefined) return;
  const hasExpired = lock.holder === syncKey.leader && lock.until <= at && !lock.isReleased;
  if (!hasExpired || syncKey.leader === self || syncKey.standbys.includes(self)) return;
  const loop = setup.config.leaderLockRenewalInterval;
  const wait = (loop - ((at - lock.until) % loop)) as Duration;
  state.reconnectsTo = primary;
  effects.setTimer("reconnect", wait, wait);
}

/** A standby's loop is slightly slower than the primary's, so a renewal normally comes first. */
const standbyLoopFactor = 1.01;

/** Standbys watch the lock, so each renewal runs their loop and restarts its timer. */
function runStandbyLoop(
  state: ServerState,
  age: number,
  at: LocalTime,
  effects: ServerEffects,
): void {
  touchMember(state, at, effects, age);
  if (hasDedicatedLock(state.setup)) readLock(state, at, effects);
  watchLock(state, at, effects);
  scheduleLoop(
    state,
    state.setup.config.leaderLockRenewalInterval * standbyLoopFactor - age,
    at,
    effects,
  );
}

export function confirmRenewal(
  state: ServerState,
  holder: Address,
  { timeline, sentAt, syncKey }: Renew,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (readsLock(state)) return;
  const keys = readPatroniKeys(state, syncKey, at);
  if (holder !== state.self) effects.send(holder, { kind: "renewed", timeline, sentAt, ...keys });
  else if (timeline === state.timeline) recordPatroniKeys(state, holder, keys);
}

/**
 * Handles learning of a later timeline, which means that another server has been promoted or is a
 * candidate.
 */
export function adoptTimeline(state: ServerState, timeline: number, effects: ServerEffects): void {
  if (timeline <= state.timeline) return;
  if (state.primaryState !== undefined) {
    demote(state, effects);
    if (hasDedicatedLock(state.setup)) state.deposedBy = timeline;
  }
  state.timeline = timeline;
  state.candidacy = undefined;
  state.source = undefined;
}

export function onRenewed(
  state: ServerState,
  from: Address,
  message: Renewed,
  effects: ServerEffects,
): void {
  const { sentAt, timeline } = message;
  adoptTimeline(state, timeline, effects);
  if (state.primaryState === undefined || sentAt === undefined || timeline !== state.timeline)
    return;
  recordLockGrant(state, from, sentAt);
  recordPatroniKeys(state, from, message);
}

export function promote(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { wal, timeline } = state;
  state.candidacy = undefined;
  const standbys = createStandbyStates(state);
  applyWal(state, wal.log.last);
  const lsn = (wal.log.last + 1) as Lsn;
  // A cluster that is running at time 0 renewed its lock at a random time in the last loop.
  const { hasRunningLock, config } = state.setup;
  const age = hasRunningLock && at === 0 ? effects.pick(config.leaderLockRenewalInterval) : 0;
  state.primaryState = {
    isOpen: false,
    begins: lsn,
    lockedUntil: at,
    renewedAt: (at - age) as LocalTime,
    granted: new Map(),
    standbys,
    committing: [],
    awaitedLsns: new Map(),
    semiSync: { isOff: false, awaited: [] },
    ...(hasSyncKey(state.setup.config) && { selection: createStandbySelection(state) }),
  };
  addRecord(wal, { lsn, timeline, changes: [], request: undefined, level: "on" });
  effects.mark("promoted");
  effects.cancelTimer("watch");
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
  const { primaryState, setup } = state;
  if (primaryState === undefined || primaryState.isOpen || state.isRecovering) return;
  if (setup.config.fencing && at >= primaryState.lockedUntil) return;
  if (primaryState.begins > createConfirmationLookup(state)("on")) return;
  primaryState.isOpen = true;
  state.applied = primaryState.begins;
  effects.mark("primary-serves");
  // The first primary's loop has a random phase. A running lock's age has already set it.
  const { leaderLockRenewalInterval } = setup.config;
  const needsPhase = primaryState.begins === 1 && !setup.hasRunningLock;
  const elapsed = needsPhase ? effects.pick(leaderLockRenewalInterval) : 0;
  scheduleLoop(
    state,
    primaryState.renewedAt + leaderLockRenewalInterval - elapsed - at,
    at,
    effects,
  );
}

/**
 * Demotes the primary. Open transactions are dropped, and pending commits fail with an unknown
 * outcome.
 */
export function demote(state: ServerState, effects: ServerEffects): void {
  const { primaryState, database, disk } = state;
  for (const { client, response } of primaryState!.committing) {
    effects.send(client, { kind: "failed", request: response.request, reason: "primary-demoted" });
  }
  for (const { waiting } of database.transactions.values()) {
    if (waiting === undefined) continue;
    const { client, request } = waiting.statement;
    effects.send(client, { kind: "rejected", request: request.request, reason: "no-primary" });
  }
  const { accesses, locks, tracked, transactions } = createDatabase();
  database.transactions = transactions;
  database.locks = locks;
  database.tracked = tracked;
  database.accesses = accesses;
  state.primaryState = undefined;
  state.source = undefined;
  cancelScans(state, Number.POSITIVE_INFINITY, effects);
  // Rebuild the rows, because the primary may have made commits visible out of log order.
  rebuildRows(state, disk.flushed);
  effects.mark("stepped-down");
}
