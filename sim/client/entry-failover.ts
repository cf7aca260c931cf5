/**
 * Failover between entry points. If they share one DNS name, a real service checks their health and
 * updates the name. Here each client does so for itself, which takes no messages while all is well.
 */

import type { Address, Effects } from "../kernel/role.ts";
import type { EntryFailover } from "../kernel/system.ts";
import type { LocalTime } from "../kernel/time.ts";
import type { HealthMessage } from "./driver.ts";

interface EntryState {
  readonly usual: Address;
  current: Address;
  /** The time of the first request to `current` since its last response. */
  silentSince: LocalTime | undefined;
  /** The last time that `usual` was tried, while another entry point is in use. */
  checkedAt: LocalTime;
}

export interface EntryUser {
  readonly setup: { readonly entryFailover?: EntryFailover | undefined };
  /** Absent until the first request, and without `entryFailover`. */
  entry?: EntryState | undefined;
}

/** Returns the address for a request whose usual entry point is `usual`. */
export function selectEntry(
  user: EntryUser,
  usual: Address,
  at: LocalTime,
  effects: Pick<Effects<HealthMessage, never>, "send">,
): Address {
  const { entryFailover } = user.setup;
  if (entryFailover === undefined) return usual;
  if (user.entry?.usual !== usual)
    user.entry = { usual, current: usual, silentSince: undefined, checkedAt: at };
  const { entry } = user;
  const { healthCheck } = entryFailover;
  if (healthCheck === undefined) return entry.current;
  entry.silentSince ??= at;
  if (at - entry.silentSince >= healthCheck.after) {
    moveToNext(entry, entryFailover);
    entry.silentSince = at;
  }
  if (entry.current !== usual && at - entry.checkedAt >= healthCheck.interval) {
    entry.checkedAt = at;
    effects.send(usual, { kind: "health-check" });
  }
  return entry.current;
}

function moveToNext(entry: EntryState, { alternatives }: EntryFailover): void {
  const fleet = [entry.usual, ...(alternatives[entry.usual] ?? [])];
  entry.current = fleet[(fleet.indexOf(entry.current) + 1) % fleet.length]!;
}

/**
 * Looks for the leader after a transient error from `from`. Returns the number of other entry points
 * that the request may try at once.
 */
export function seekLeader({ entry, setup }: EntryUser, from: Address, error: string): number {
  const { entryFailover } = setup;
  if (entry === undefined || entryFailover === undefined || entryFailover.healthCheck) return 0;
  const isFollower = error === "no-leader";
  if (from === entry.current && (isFollower || from !== entry.usual))
    moveToNext(entry, entryFailover);
  return isFollower ? (entryFailover.alternatives[entry.usual]?.length ?? 0) : 0;
}

/** Any message, even an error or a late response, shows that its sender is up. */
export function recordEntryResponse({ entry, setup }: EntryUser, from: Address): void {
  if (entry === undefined || setup.entryFailover?.healthCheck === undefined) return;
  if (from !== entry.current && from !== entry.usual) return;
  entry.current = from;
  entry.silentSince = undefined;
}
