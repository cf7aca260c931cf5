/** The expiring lock that a primary must hold, and its renewal by a majority. */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime, seconds } from "../../kernel/time.ts";
import { majority } from "../../parts/quorum.ts";
import { getWalEnd, isBehind, type WalPosition } from "./log.ts";
import type { ServerEffects } from "./messages.ts";
import { hasDedicatedLock, listLockMembers, listOtherServers, type ServerState } from "./state.ts";

/** Assumed clock drift over the lifetime of a lock, as a fraction. */
export const clockMargin = 0.05;

export function renewLock(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { timeline, self } = state;
  const { bytes } = state.wal;
  for (const { address } of listOtherServers(state)) {
    effects.send(address, { kind: "renew", timeline, sentAt: at, bytes });
  }
  holdLockFor(state, self, bytes, at);
  state.leading!.unconfirmedSince = at;
  recordLockGrant(state, self, at);
  if (state.setup.config.renewEvery > retryInterval)
    effects.setTimer("renew-again", retryInterval, retryInterval);
}

export const retryInterval = seconds(1);

/** Repeats a renewal that a majority has not granted, as Patroni does within `retry_timeout`. */
export function retryRenewal(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  if (state.leading?.unconfirmedSince !== undefined) renewLock(state, at, effects);
}

export function holdLockFor(
  state: ServerState,
  holder: Address,
  bytes: number,
  at: LocalTime,
): void {
  state.lock = { holder, until: after(at, state.setup.config.lockLasts), bytes };
}

/**
 * Records that a server granted a renewal. The lock's lifetime is measured from the send time of
 * the latest renewal that a majority has granted.
 */
export function recordLockGrant(state: ServerState, from: Address, sentAt: LocalTime): void {
  const { leading, setup } = state;
  const { granted } = leading!;
  const members = listLockMembers(setup);
  if (!members.some(({ address }) => address === from)) return;
  granted.set(from, Math.max(sentAt, granted.get(from) ?? 0) as LocalTime);
  const times = [...granted.values()].sort((one, other) => other - one);
  const since = times[majority(members.length) - 1];
  if (since === undefined) return;
  if (since >= (leading!.unconfirmedSince ?? 0)) leading!.unconfirmedSince = undefined;
  // Patroni demotes a primary once the next renewal has failed for `retry_timeout`, which is
  // normally well before the lock expires.
  const { lockLasts, renewEvery, retryTimeout } = setup.config;
  const lifetime = Math.min(Math.floor(lockLasts * (1 - clockMargin)), renewEvery + retryTimeout);
  leading!.lockedUntil = after(since, lifetime as Duration);
}

/**
 * A dedicated lock service has no log to compare with a candidate's. As in Patroni, a candidate
 * consults the database servers that it can reach before it takes the lock, and yields to one that
 * is ahead. Assumption: it waits 500 ms for a silent server, or half of a shorter `loop_wait`.
 */
export function waitForPeers({ setup }: ServerState, effects: ServerEffects): void {
  if (!hasDedicatedLock(setup)) return;
  const wait = Math.ceil(Math.min(setup.config.renewEvery, retryInterval) / 2) as Duration;
  effects.setTimer("peers", wait, wait);
}

/** The last holder of the lock is not awaited, because it has usually failed. */
export function isWaitingForPeers(state: ServerState): boolean {
  const { setup, trial, lock } = state;
  if (!hasDedicatedLock(setup) || trial === undefined || trial.hasWaited) return false;
  return listOtherServers(state).some(
    ({ address, isWitness }) => !isWitness && address !== lock.holder && !trial.votes.has(address),
  );
}

export function isAheadOfCandidate(state: ServerState, candidateEnd: WalPosition): boolean {
  const { setup, self, wal, isWhole, isStopping } = state;
  if (!hasDedicatedLock(setup) || !isWhole || isStopping) return false;
  const { isNeverPromoted } = setup.servers.find(({ address }) => address === self)!;
  return !isNeverPromoted && isBehind(candidateEnd, getWalEnd(wal));
}
