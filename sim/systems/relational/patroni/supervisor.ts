/**
 * Patroni is the agent that supervises each database server. In its periodic loop, a primary renews
 * the leader lock and a standby tries to take it. Patroni also restarts a server that has crashed.
 */

import type { Address, RecoveredDisk } from "../../../kernel/role.ts";
import { type Duration, type LocalTime, ms } from "../../../kernel/time.ts";
import { getWalEnd } from "../log.ts";
import type { DiskRecord, LockState, ServerEffects } from "../messages.ts";
import { probeSilentStandbys, reconnect } from "../replication.ts";
import {
  hasDedicatedLock,
  listOtherServers,
  readsLock,
  type ServerSetup,
  type ServerState,
} from "../state.ts";
import { isLastHolder, startTrialIfLockFree } from "./election.ts";
import { renewLock, retryInterval, scheduleLoop, scheduleRetry, watchLock } from "./leader-lock.ts";
import { delayDemotion, readLock, recordLockState } from "./lock-reads.ts";
import { touchMember } from "./member-keys.ts";
import { stepAside } from "./shutdown.ts";
import { readPatroniKeys, recordPatroniKeys } from "./synchronous-standbys.ts";

export function onFailoverLoop(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  scheduleLoop(state, drawLoopDelay(state, at, effects), at, effects);
  if (state.primaryState === undefined) touchMember(state, at, effects);
  if (!readsLock(state)) return actOnLock(state, at, effects);
  if (state.primaryState !== undefined) scheduleRetry(state, effects);
  readLock(state, at, effects);
}

/** The lock has expired, unless it was renewed since this standby last read it. */
export function onLockWatch(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  if (state.primaryState === undefined) readLock(state, at, effects);
}

export function onLockState(
  state: ServerState,
  from: Address,
  message: LockState,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const until = recordLockState(state, from, message, at);
  if (until === undefined) return;
  if (state.primaryState === undefined) {
    state.lock = { ...state.lock, until };
    if (at < until) watchLock(state, at, effects);
    else scheduleLoop(state, drawLoopDelay(state, at, effects), at, effects);
  }
  actOnLock(state, at, effects);
}

/** Repeats a read or renewal that a majority has not answered, as Patroni does within `retry_timeout`. */
export function retryRenewal(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  if (state.primaryState === undefined) return;
  if (state.lockRead !== undefined) {
    delayDemotion(state, effects);
    scheduleRetry(state, effects);
    readLock(state, at, effects);
  } else if (state.primaryState.unconfirmedSince !== undefined) renewLock(state, at, effects);
}

function actOnLock(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { primaryState, self } = state;
  if (primaryState === undefined) return startTrialIfLockFree(state, at, effects);
  renewLock(state, at, effects);
  probeSilentStandbys(state, at, effects);
  if (primaryState.selection === undefined) return;
  // Start collecting the available standbys, from which the synchronous ones are chosen.
  primaryState.selection.members = new Set();
  const { members = [] } = readPatroniKeys(state, primaryState.selection.current, at);
  recordPatroniKeys(state, self, { members });
}

/** During a handover, Patroni retries without waiting for its next loop. */
function drawLoopDelay(state: ServerState, at: LocalTime, effects: ServerEffects): number {
  const { primaryState, lock } = state;
  const { leaderLockRenewalInterval } = state.setup.config;
  const isHandover = primaryState ? !primaryState.isOpen : at >= lock.until || isLastHolder(state);
  if (!isHandover) return leaderLockRenewalInterval;
  // Up to 10% of jitter keeps candidates from colliding again and again.
  const interval = Math.min(leaderLockRenewalInterval, retryInterval);
  const delay = interval + effects.pick(Math.ceil(interval / 10));
  return primaryState ? Math.min(delay, leaderLockRenewalInterval) : delay;
}

/** systemd's default RestartSec. MySQL's packages install a unit with Restart=on-failure. */
const systemdRestartDelay = ms(100);

/** Patroni outlives a killed postmaster and notices it in its next loop. It does not supervise etcd. */
export function computeRespawnTime(
  { config }: ServerSetup,
  { isWitness, isStopping, loopDue }: ServerState,
  at: LocalTime,
): Duration | undefined {
  if (isWitness || isStopping) return undefined;
  if (config.engine === "mysql") return systemdRestartDelay;
  return Math.min(Math.max(1, loopDue - at), 2 * config.leaderLockRenewalInterval) as Duration;
}

/** Starts the loop of a database server whose disk has been replayed. */
export function startSupervisor(
  state: ServerState,
  { records, restarted, keptPageCache }: RecoveredDisk<DiskRecord>,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { self, setup, wal } = state;
  // A primary does not store its own lock. Its vote for itself and its first record imply it.
  const lastLockRecord = records.findLast(({ kind }) => kind === "voted" || kind === "locked");
  if (
    lastLockRecord?.kind === "voted" &&
    lastLockRecord.for === self &&
    lastLockRecord.timeline === getWalEnd(wal).timeline
  )
    state.lock = { ...state.lock, holder: self };
  // After a process kill (`keptPageCache`), Patroni's loop is what restarts the server, so the loop
  // runs now. After a reboot, only the lock holder runs its loop immediately.
  const runsLoopNow = state.lock.holder === self || keptPageCache;
  scheduleLoop(
    state,
    runsLoopNow ? 1 : effects.pick(setup.config.leaderLockRenewalInterval),
    at,
    effects,
  );
  if (state.lock.holder !== self) watchLock(state, at, effects);
  if (!restarted) return;
  // The lock may have expired while this standby was down.
  if (readsLock(state) && !isLastHolder(state)) readLock(state, at, effects);
  const controlRecord = records.findLast((record) => record.kind === "control");
  if (controlRecord?.isShutDown) effects.persist({ kind: "control", isShutDown: false });
  if (controlRecord?.isShutDown || records.length === 0) reconnect(state, at, effects);
  else beginCrashRecovery(state, effects);
  if (hasDedicatedLock(setup)) touchMember(state, at, effects);
}

function beginCrashRecovery(state: ServerState, effects: ServerEffects): void {
  const { crashRecoveryDuration, primaryStartTimeout, leaderLockTtl, leaderLockRenewalInterval } =
    state.setup.config;
  state.isRecovering = true;
  effects.mark("crash-recovery");
  effects.setTimer("recovered", crashRecoveryDuration, crashRecoveryDuration);
  const hasSuccessor = listOtherServers(state).some(
    (server) => !server.isWitness && !server.isNeverPromoted,
  );
  if (!isLastHolder(state) || !hasSuccessor || primaryStartTimeout > crashRecoveryDuration) return;
  // If the lock outlasts the timeout without a renewal, its release can be scheduled now.
  if (primaryStartTimeout <= Math.max(0, leaderLockTtl - 2 * leaderLockRenewalInterval))
    stepAside(state, primaryStartTimeout, effects);
  else effects.setTimer("start-timeout", primaryStartTimeout, primaryStartTimeout);
}

/** Patroni renews the lock during crash recovery, until `primary_start_timeout` has passed. */
export function onStartTimeout(state: ServerState, _at: LocalTime, effects: ServerEffects): void {
  if (!state.isRecovering || state.isStopping) return;
  if (state.primaryState !== undefined) return stepAside(state, ms(0), effects);
  // The restarted server may still be confirming its lock.
  effects.setTimer("start-timeout", retryInterval, retryInterval);
}

/** Assumption, from the logs of Patroni 3.0.2, in which a standby started in about half a second. */
const maxStandbyStartTime = ms(1_000);

/**
 * If the lock is free, Patroni starts a recovered server as a standby (`recover` in `ha.py`). The
 * first server to start can take the lock, even if another has a longer log.
 */
export function finishCrashRecovery(
  state: ServerState,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (hasDedicatedLock(state.setup) && state.primaryState === undefined && at >= state.lock.until)
    effects.setTimer("started", ms(1), maxStandbyStartTime);
  else leaveRecovery(state, at, effects);
}

export function finishStandbyStart(
  state: ServerState,
  at: LocalTime,
  effects: ServerEffects,
): void {
  leaveRecovery(state, at, effects);
  onFailoverLoop(state, at, effects);
}

function leaveRecovery(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  delete state.isRecovering;
  if (state.primaryState !== undefined) return;
  touchMember(state, at, effects);
  reconnect(state, at, effects);
}
