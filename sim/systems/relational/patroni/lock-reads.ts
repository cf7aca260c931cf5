/**
 * Patroni reads the leader key from etcd before it renews or takes the lock. A server that cannot
 * read it in time does neither, and a standby learns only from this read when the lock expires.
 * A server that is itself a member of the lock service needs no read.
 */

import type { Address } from "../../../kernel/role.ts";
import { after, type Duration, type LocalTime, seconds } from "../../../kernel/time.ts";
import { majority } from "../../../parts/replication/quorum.ts";
import type { LockState, ReadLock, ServerEffects } from "../messages.ts";
import { listLockMembers, readsLock, type ServerSetup, type ServerState } from "../state.ts";

export function readLock(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  state.lockRead = { since: state.lockRead?.since ?? at, remaining: new Map() };
  const own = runsAsPrimary(state, at) && { timeline: state.timeline };
  for (const { address } of listLockMembers(state.setup))
    effects.send(address, { kind: "read-lock", sentAt: at, ...own });
}

/**
 * Called when a primary stops serving because its lock has lapsed. If it was paused, Patroni's loop
 * has not run, and demotes it only after the lock service has been silent for `retry_timeout`.
 */
export function recordMissedLoop(state: ServerState, at: LocalTime): void {
  const { primaryRetakesLock, retryTimeout } = state.setup.config;
  const { isOpen, lockedUntil } = state.primaryState!;
  if (primaryRetakesLock && readsLock(state) && isOpen && state.loopDue < lockedUntil)
    state.runsAsPrimaryUntil = at + retryTimeout;
}

export const runsAsPrimary = (state: ServerState, at: LocalTime): boolean =>
  state.runsAsPrimaryUntil !== undefined && at < state.runsAsPrimaryUntil;

export function onReadLock(
  state: ServerState,
  from: Address,
  { sentAt, timeline = state.timeline }: ReadLock,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const remaining = Math.max(0, state.lock.until - at) as Duration;
  const history = timeline < state.timeline && ({ hasLaterTimeline: true } as const);
  effects.send(from, { kind: "lock-state", sentAt, remaining, ...history });
}

/**
 * Patroni divides `retry_timeout` among at least three attempts, and gives each at least a second
 * (`_calculate_timeouts` in its etcd client).
 */
function getAttemptTimeout(setup: ServerSetup): number {
  const { retryTimeout } = setup.config;
  const { length } = listLockMembers(setup);
  const attempts = length * (4 - Math.min(length, 3));
  return Math.max(retryTimeout / attempts, Math.min(retryTimeout, seconds(1)));
}

/** Returns when the lock expires, if this response completes a majority that arrived in time. */
export function recordLockState(
  state: ServerState,
  from: Address,
  { sentAt, remaining, hasLaterTimeline }: LockState,
  at: LocalTime,
): LocalTime | undefined {
  const { lockRead, setup } = state;
  if (hasLaterTimeline) delete state.runsAsPrimaryUntil;
  if (lockRead === undefined || at - sentAt > getAttemptTimeout(setup)) return undefined;
  if (lockRead.remaining.set(from, remaining).size < majority(listLockMembers(setup).length))
    return undefined;
  delete state.lockRead;
  // A trial election that starts too early is harmless, because the members' votes decide.
  return after(at, Math.min(...lockRead.remaining.values()) as Duration);
}

/** Such a server cannot take the lock, so candidates do not yield to it. */
export const hasLostLockService = ({ lockRead, setup }: ServerState, at: LocalTime): boolean =>
  lockRead !== undefined && at - lockRead.since > getAttemptTimeout(setup);
