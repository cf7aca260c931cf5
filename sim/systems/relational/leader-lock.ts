/** The expiring lock that a primary must hold, and its renewal by a majority. */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime, seconds } from "../../kernel/time.ts";
import { majority } from "../../parts/quorum.ts";
import type { ServerEffects } from "./messages.ts";
import { listOtherServers, type ServerState } from "./state.ts";

/** Assumed clock drift over the lifetime of a lock, as a fraction. */
const clockMargin = 0.05;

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
  granted.set(from, Math.max(sentAt, granted.get(from) ?? 0) as LocalTime);
  const { length } = setup.servers;
  const times = [...granted.values()].sort((one, other) => other - one);
  const since = times[majority(length) - 1];
  if (since === undefined) return;
  if (since >= (leading!.unconfirmedSince ?? 0)) leading!.unconfirmedSince = undefined;
  // Patroni demotes a primary once the next renewal has failed for `retry_timeout`, which is
  // normally well before the lock expires.
  const { lockLasts, renewEvery, retryTimeout } = setup.config;
  const lifetime = Math.min(Math.floor(lockLasts * (1 - clockMargin)), renewEvery + retryTimeout);
  leading!.lockedUntil = after(since, lifetime as Duration);
}
