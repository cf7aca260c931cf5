/** The expiring lock that a primary must hold, and its renewal by a majority. */

import type { Address } from "../../../kernel/role.ts";
import { after, type Duration, type LocalTime, ms, seconds } from "../../../kernel/time.ts";
import { majority } from "../../../parts/replication/quorum.ts";
import { computeFlushedBytes } from "../disk.ts";
import type { Renew, ServerEffects } from "../messages.ts";
import { listLockMembers, listOtherServers, type ServerState, storeSyncKey } from "../state.ts";

/** Assumed clock drift over the lifetime of a lock, as a fraction. */
export const clockMargin = 0.05;

export function renewLock(state: ServerState, now: LocalTime, effects: ServerEffects): void {
  const { timeline, self } = state;
  const bytes = computeFlushedBytes(state);
  const primaryState = state.primaryState!;
  // Renewals during the instant boot stand for the last one before time 0.
  const at = state.setup.hasRunningLock && now === 0 ? primaryState.renewedAt : now;
  const age = now - at;
  const { current, next } = primaryState.selection ?? {};
  // The renewal carries Patroni's /sync key: the new one once its write has begun.
  const syncKey = next?.storedBy === undefined ? current : next.key;
  const renew: Renew = {
    kind: "renew",
    timeline,
    sentAt: at,
    bytes,
    ...(age > 0 && { age }),
    ...(syncKey && { syncKey }),
  };
  for (const { address } of listOtherServers(state)) effects.send(address, renew);
  holdLockFor(state, self, bytes, at);
  if (storeSyncKey(state, syncKey)) persistRenewal(state, self, renew, effects);
  primaryState.renewedAt = primaryState.unconfirmedSince = at;
  recordLockGrant(state, self, at);
  scheduleRetry(state, effects);
}

export const retryInterval = seconds(1);

export function scheduleRetry(state: ServerState, effects: ServerEffects): void {
  if (state.setup.config.leaderLockRenewalInterval > retryInterval)
    effects.setTimer("renew-again", retryInterval, retryInterval);
}

export function holdLockFor(
  state: ServerState,
  holder: Address,
  bytes: number,
  at: LocalTime,
): void {
  state.lock = { holder, until: after(at, state.setup.config.leaderLockTtl), bytes };
}

/**
 * Records that a server granted a renewal. The lock's lifetime is measured from the send time of
 * the latest renewal that a majority has granted.
 */
export function recordLockGrant(state: ServerState, from: Address, sentAt: LocalTime): void {
  const { primaryState, setup } = state;
  const { granted } = primaryState!;
  const members = listLockMembers(setup);
  if (!members.some(({ address }) => address === from)) return;
  granted.set(
    from,
    Math.max(sentAt, granted.get(from) ?? (setup.hasRunningLock ? sentAt : 0)) as LocalTime,
  );
  const newestFirst = [...granted.values()].sort((one, other) => other - one);
  const confirmedAt = newestFirst[majority(members.length) - 1];
  if (confirmedAt === undefined) return;
  if (confirmedAt >= (primaryState!.unconfirmedSince ?? 0))
    primaryState!.unconfirmedSince = undefined;
  // Patroni demotes a primary once the next renewal has failed for `retry_timeout`, which is
  // normally well before the lock expires.
  const { leaderLockTtl, leaderLockRenewalInterval, retryTimeout } = setup.config;
  const lifetime = Math.min(
    Math.floor(leaderLockTtl * (1 - clockMargin)),
    leaderLockRenewalInterval + retryTimeout,
  );
  primaryState!.lockedUntil = after(confirmedAt, lifetime as Duration);
  delete primaryState!.readDelay;
}

export function persistRenewal(
  state: ServerState,
  holder: Address,
  renew: Renew,
  effects: ServerEffects,
): void {
  state.unflushedRenewals = (state.unflushedRenewals ?? 0) + 1;
  effects.persist({ kind: "locked", for: holder, renew });
}

/** Sets the time of Patroni's next loop. */
export function scheduleLoop(
  state: ServerState,
  wait: number,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const delay = Math.max(1, Math.round(wait)) as Duration;
  state.loopDue = after(at, delay);
  effects.setTimer("loop", delay, delay);
}

/** Assumption: standbys that watch the lock react within this time. */
export const maxReactionTime = ms(100);

/** Wakes a standby when the lock expires or has been released, like a watch on the leader key. */
export function watchLock(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  if (state.isWitness) return;
  const remaining = Math.max(0, state.lock.until - at);
  const reaction = Math.min(maxReactionTime, state.setup.config.leaderLockRenewalInterval);
  const earliest = remaining + Math.ceil(reaction / 4);
  effects.setTimer("watch", earliest as Duration, (remaining + reaction) as Duration);
}
