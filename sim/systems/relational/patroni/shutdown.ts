/**
 * A clean shutdown, as Patroni performs on SIGTERM. The primary stops serving and sends the rest of
 * its log to the standbys. It then releases the leader lock, so that a standby can take over without
 * waiting for the lock to expire. A switchover is the same, except that the server comes back as a
 * standby.
 */

import type { Address } from "../../../kernel/role.ts";
import { type Duration, type LocalTime, ms, seconds } from "../../../kernel/time.ts";
import { computeFlushedBytes, flushWal } from "../disk.ts";
import type { Release, ServerEffects } from "../messages.ts";
import { listOtherServers, type ServerSetup, type ServerState } from "../state.ts";
import { isLastHolder } from "./election.ts";
import { demote } from "./failover.ts";
import { watchLock } from "./leader-lock.ts";
import { touchMember } from "./member-keys.ts";

/**
 * Patroni stops a synchronous standby only after the primary has replaced it, which takes at most
 * one loop.
 */
const computeStopDelay = ({ setup: { config }, syncKey, self }: ServerState): Duration =>
  (config.shutdownDuration +
    (syncKey?.standbys.includes(self) ? config.leaderLockRenewalInterval : 0)) as Duration;

/** The server stops just after it has released the lock. */
export const computeShutdownTime = (_setup: ServerSetup, state: ServerState): Duration =>
  (computeStopDelay(state) + ms(1)) as Duration;

export function beginShutdown(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const delay = computeStopDelay(state);
  if (!state.isWitness) effects.setTimer("stop", delay, delay);
  if (state.isStopping) return effects.cancelTimer("rejoin");
  stopServing(state, delay, effects);
  if (!state.isWitness) touchMember(state, at, effects);
}

export function recordCleanShutdown(
  state: ServerState,
  _at: LocalTime,
  effects: ServerEffects,
): void {
  if (!state.isRecovering) effects.persist({ kind: "control", isShutDown: true });
}

function stopServing(state: ServerState, releaseAfter: Duration, effects: ServerEffects): void {
  state.isStopping = true;
  state.preVoteRound = undefined;
  state.candidacy = undefined;
  flushWal(state, effects);
  effects.setTimer("release", releaseAfter, releaseAfter);
}

/**
 * Patroni demotes a primary that has lost its lock with a fast shutdown. PostgreSQL then rejects
 * connections until each standby has confirmed the log (`WalSndDone`) or has been silent for
 * `wal_sender_timeout`. Assumption: that silence began with the first renewal that failed.
 */
export function beginShutdownWait(state: ServerState): void {
  const { engine, standbyReads, retryTimeout, connectionTimeout } = state.setup.config;
  if (engine !== "postgresql" || !standbyReads) return;
  const { standbys, lockedUntil, readDelay = 0 } = state.primaryState!;
  const connected = [...standbys].filter(([, { connection }]) => connection === "open");
  state.shutdownWait = {
    timeline: state.timeline,
    until: lockedUntil - readDelay - retryTimeout + (connectionTimeout || Number.POSITIVE_INFINITY),
    standbys: new Set(connected.map(([address]) => address)),
  };
}

/** Assumption: once news of a later timeline arrives, the standbys also reset the old connections. */
export const isShutdownWaiting = (
  { shutdownWait, timeline }: ServerState,
  at: LocalTime,
): boolean =>
  shutdownWait?.timeline === timeline && shutdownWait.standbys.size > 0 && at < shutdownWait.until;

/** The time that Patroni leaves a released lock to the standbys. */
const rejoinDelay = seconds(2);

/** Releases the lock after a delay, and then continues as a standby. */
export function stepAside(
  state: ServerState,
  releaseAfter: Duration,
  effects: ServerEffects,
): void {
  stopServing(state, releaseAfter, effects);
  const delay = (releaseAfter + rejoinDelay) as Duration;
  effects.setTimer("rejoin", delay, delay);
}

export function beginSwitchover(state: ServerState, _at: LocalTime, effects: ServerEffects): void {
  if (state.primaryState !== undefined && !state.isStopping)
    stepAside(state, state.setup.config.shutdownDuration, effects);
}

/** If no standby has taken the lock, the server becomes the primary again. */
export function rejoinAsStandby(state: ServerState): void {
  delete state.isStopping;
}

export function releaseLock(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  if (state.primaryState !== undefined) demote(state, effects);
  else if (!isLastHolder(state)) return;
  const { timeline } = state;
  const bytes = computeFlushedBytes(state);
  state.lock = { ...state.lock, until: at };
  effects.mark("lock-released");
  for (const { address } of listOtherServers(state)) {
    effects.send(address, { kind: "release", timeline, bytes });
  }
}

export function onRelease(
  state: ServerState,
  from: Address,
  { timeline, bytes }: Release,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (timeline !== state.timeline || state.lock.holder !== from) return;
  state.lock = { holder: from, until: at, bytes, isReleased: true };
  watchLock(state, at, effects);
}
