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
import { clockMargin } from "./leader-lock.ts";
import { rememberMembers, reportMembers } from "./member-keys.ts";

export function readLock(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  state.lockRead = { since: state.lockRead?.since ?? at, responses: new Map() };
  const own = runsAsPrimary(state, at) && { timeline: state.timeline };
  for (const { address } of listLockMembers(state.setup))
    effects.send(address, { kind: "read-lock", sentAt: at, ...own });
}

/**
 * Called when a primary stops serving because its lock has lapsed. If it was paused, Patroni's loop
 * has not run, and demotes it only after the lock service has been silent for `retry_timeout`.
 */
export function recordMissedLoop(state: ServerState, at: LocalTime): void {
  const { retryTimeout } = state.setup.config;
  const { isOpen, lockedUntil } = state.primaryState!;
  if (readsLock(state) && isOpen && state.loopDue < lockedUntil)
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
  effects.send(from, {
    kind: "lock-state",
    sentAt,
    remaining,
    ...history,
    ...reportMembers(state, at),
  });
}

/**
 * Patroni divides `retry_timeout` among at least three attempts, and gives each at least a second
 * (`_calculate_timeouts` in its etcd client).
 */
export function getAttemptTimeout(setup: ServerSetup): number {
  const { retryTimeout } = setup.config;
  const { length } = listLockMembers(setup);
  const attempts = length * (4 - Math.min(length, 3));
  return Math.max(retryTimeout / attempts, Math.min(retryTimeout, seconds(1)));
}

/**
 * A single etcd member can answer Patroni's read, and Patroni tries the members in random order. A
 * primary that reaches only a minority therefore waits for some of the others first, and then
 * spends a whole `retry_timeout` on its renewal.
 */
export function delayDemotion(state: ServerState, effects: ServerEffects): void {
  const { setup, primaryState, lockRead } = state;
  const reachable = lockRead!.responses.size;
  if (reachable === 0 || !primaryState!.isOpen || primaryState!.readDelay !== undefined) return;
  let [untried, timeouts] = [listLockMembers(setup).length, 0];
  while (effects.pick(untried--) >= reachable) timeouts += 1;
  const { leaderLockTtl, leaderLockRenewalInterval, retryTimeout } = setup.config;
  const slack = leaderLockTtl * (1 - clockMargin) - leaderLockRenewalInterval - retryTimeout;
  const delay = Math.floor(Math.max(0, Math.min(timeouts * getAttemptTimeout(setup), slack)));
  primaryState!.readDelay = delay;
  primaryState!.lockedUntil = after(primaryState!.lockedUntil, delay as Duration);
}

/** Returns when the lock expires, if this response completes a majority that arrived in time. */
export function recordLockState(
  state: ServerState,
  from: Address,
  response: LockState,
  at: LocalTime,
): LocalTime | undefined {
  const { lockRead, setup } = state;
  if (response.hasLaterTimeline) delete state.runsAsPrimaryUntil;
  if (lockRead === undefined || at - response.sentAt > getAttemptTimeout(setup)) return undefined;
  if (lockRead.responses.set(from, response).size < majority(listLockMembers(setup).length))
    return undefined;
  delete state.lockRead;
  const responses = [...lockRead.responses.values()];
  rememberMembers(state, responses);
  // A trial election that starts too early is harmless, because the members' votes decide.
  return after(at, Math.min(...responses.map(({ remaining }) => remaining)) as Duration);
}
