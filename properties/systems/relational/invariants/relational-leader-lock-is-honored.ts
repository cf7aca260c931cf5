import type { Address } from "../../../../sim/kernel/role.ts";
import { server } from "../../../../sim/systems/relational/server.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { ServerStep } from "../acknowledged.ts";
import { listLockService } from "../sync-keys.ts";

/**
 * Checks that servers keep the leader lock that they granted, and that a primary relies on the lock
 * only while a majority has granted it. Each server is checked against its own clock, so clock
 * faults cannot break the invariant.
 */
export const relationalLeaderLockIsHonored = defineInvariant({
  name: "relational-leader-lock-is-honored",
  label: "leader lock is honored",
  aspect: "other",
  violation: "the leader lock was not honored",
  statement:
    "A server that has renewed the leader lock renews it for no other server until it expires or its holder releases it, even after a restart. A primary relies only on renewals by a majority.",
  source: "Patroni, how it works; Gray and Cheriton 1989 (leases)",
  watches: [server],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const checkGrants = createGrantCheck();
    const checkSupport = createSupportCheck();
    return (step) => {
      return checkGrants(step) ?? checkSupport(step, count);
    };
  },
});

/** Checks that a server keeps a lock that it has granted until the lock expires or is released. */
function createGrantCheck() {
  /** For each server, the primary whose lock it last renewed, and when that request arrived. */
  const grants = new Map<Address, { readonly holder: Address; at: number }>();
  /** For each server, the last renewal that it began to store. It responds once that is on disk. */
  const unflushed = new Map<Address, { readonly holder: Address; at: number }>();
  /** The primaries that have given up their lock, each with its timeline. */
  const released = new Set<string>();
  return ({ actor: { address, state, clock }, event, effects }: ServerStep): string | undefined => {
    if (effects.some((each) => each.kind === "send" && each.message.kind === "release")) {
      if (state.primaryState !== undefined) return `${address} released its lock as the primary`;
      released.add(`${address} ${state.timeline}`);
    }
    if (event?.kind === "message" && event.message.kind === "release") {
      const isFromHolder = grants.get(address)?.holder === event.from;
      if (isFromHolder && released.has(`${event.from} ${state.timeline}`)) grants.delete(address);
      unflushed.delete(address);
    }
    const grant = grants.get(address);
    if (grant !== undefined) {
      // The clock may have stepped back.
      grant.at = Math.min(grant.at, clock);
      const expiry = grant.at + state.setup.config.leaderLockTtl;
      if (clock >= expiry) grants.delete(address);
      else if (state.lock.until < expiry || (state.lock.holder ?? grant.holder) !== grant.holder)
        return `${address} released the leader lock of ${grant.holder} before it expired`;
    }
    if (event?.kind === "message" && event.message.kind === "renew") {
      // Only a renewal at time 0 can stand for one that took place before the run.
      const renewal = { holder: event.from, at: clock === 0 ? -(event.message.age ?? 0) : clock };
      if (effects.some(isGrant)) grants.set(address, renewal);
      else if (effects.some(({ kind }) => kind === "persist")) unflushed.set(address, renewal);
    }
    const stored = unflushed.get(address);
    if (stored === undefined) return undefined;
    stored.at = Math.min(stored.at, clock);
    if (event?.kind === "persisted" && effects.some(isGrant)) grants.set(address, stored);
    return undefined;
  };
}

/** A "renewed" response grants the lock only if it returns the time at which the request was sent. */
const isGrant = (effect: ServerStep["effects"][number]): boolean =>
  effect.kind === "send" &&
  effect.message.kind === "renewed" &&
  effect.message.sentAt !== undefined;

/** Checks that a serving primary relies on its lock only as long as a majority has granted it. */
function createSupportCheck() {
  /** By timeline and server, when the primary sent the newest request that the server granted. */
  const renewals = new Map<number, Map<Address, number>>();
  return (
    { actor: { address, state }, event }: ServerStep,
    count: () => void,
  ): string | undefined => {
    if (event?.kind !== "message") return undefined;
    const { from, message } = event;
    if (message.kind !== "renewed" || state.primaryState === undefined) return undefined;
    const times = renewals.get(state.timeline) ?? new Map<Address, number>();
    renewals.set(state.timeline, times);
    if (message.sentAt !== undefined && message.timeline === state.timeline)
      times.set(
        from,
        Math.max(message.sentAt, times.get(from) ?? (state.setup.hasRunningLock ? -Infinity : 0)),
      );
    const { lockedUntil, isOpen: isServing } = state.primaryState;
    const { fencing, leaderLockTtl } = state.setup.config;
    if (!isServing || !fencing) return undefined;
    count();
    // The primary supports itself, unless the lock service has its own machines.
    const members = listLockService(state.setup).map((each) => each.address);
    const supporters = members.filter(
      (each) =>
        each === address || (times.has(each) && times.get(each)! + leaderLockTtl > lockedUntil),
    );
    if (2 * supporters.length > members.length) return undefined;
    return `${address} relies on its leader lock for longer than a majority has granted it`;
  };
}
