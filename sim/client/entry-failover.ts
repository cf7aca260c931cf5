/**
 * Failover between entry points that share one DNS name. A real service checks their health and
 * updates the name. Here each client does so for itself, which takes no messages while all is well.
 */

import type { Address, Effects } from "../kernel/role.ts";
import type { EntryFailover } from "../kernel/system.ts";
import type { LocalTime } from "../kernel/time.ts";
import type { HealthMessage } from "./driver.ts";

export interface EntryState {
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
  entry.silentSince ??= at;
  if (at - entry.silentSince >= entryFailover.after) {
    const fleet = [usual, ...entryFailover.alternatives[usual]!];
    entry.current = fleet[(fleet.indexOf(entry.current) + 1) % fleet.length]!;
    entry.silentSince = at;
  }
  if (entry.current !== usual && at - entry.checkedAt >= entryFailover.checkInterval) {
    entry.checkedAt = at;
    effects.send(usual, { kind: "health-check" });
  }
  return entry.current;
}

/** Any message, even an error or a late response, shows that its sender is up. */
export function recordEntryResponse({ entry }: EntryUser, from: Address): void {
  if (entry === undefined || (from !== entry.current && from !== entry.usual)) return;
  entry.current = from;
  entry.silentSince = undefined;
}
