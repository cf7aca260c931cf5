/**
 * Patroni's choice of synchronous standbys, which it records in the lock service's /sync key. In
 * each loop, the primary keeps those that still stream and have a member key (a liveness lease),
 * and replaces the others. It writes a new key only once the new standbys have its log, and commits
 * wait for both the old and the new ones until a majority of the lock service has stored that key.
 * A candidate can therefore rely on either key.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { majority } from "../../../parts/replication/quorum.ts";
import { getConfirmedLsn } from "../commits.ts";
import type { Renewed, ServerEffects } from "../messages.ts";
import {
  buggy,
  listLockMembers,
  type ServerSetup,
  type ServerState,
  type StandbySelection,
} from "../state.ts";
import { renewLock } from "./leader-lock.ts";
import { listMembers } from "./member-keys.ts";
import { type SyncKey, selectStandbys } from "./sync-key.ts";

/** A run starts with a cluster that has already chosen its synchronous standbys. */
export function createInitialSyncKey({ servers, first, config }: ServerSetup): SyncKey {
  const standbys = servers
    .filter(({ address, isWitness }) => !isWitness && address !== first)
    .toSorted((one, other) => Number(one.isNeverPromoted) - Number(other.isNeverPromoted))
    .map(({ address }) => address);
  return { timeline: 0, version: 0, leader: first, ...selectStandbys(config, standbys) };
}

/** A promoted server names no standby until its next loop. */
export function createStandbySelection(state: ServerState): StandbySelection {
  const { self, setup, timeline, wal, storedSyncKey } = state;
  const isFirst = self === setup.first && wal.log.last === 0 && storedSyncKey?.timeline === 0;
  const { standbys, count } = isFirst ? storedSyncKey : { standbys: [], count: 0 };
  const key = { timeline, version: 0, leader: self, standbys, count };
  return { current: undefined, next: { key, lsn: 0, storedBy: new Set() }, members: undefined };
}

/** Returns the fields that a lock service member adds to its response to a renewal. */
export const readPatroniKeys = (
  state: ServerState,
  writtenSyncKey: SyncKey | undefined,
  at: LocalTime,
): Pick<Renewed, "syncVersion" | "members"> =>
  writtenSyncKey
    ? {
        syncVersion: writtenSyncKey.version,
        members: listMembers(state, at, ({ isAvailable }) => isAvailable),
      }
    : {};

export function recordPatroniKeys(
  { primaryState, setup }: ServerState,
  from: Address,
  { syncVersion, members = [] }: Pick<Renewed, "syncVersion" | "members">,
): void {
  const selection = primaryState?.selection;
  if (!selection || !listLockMembers(setup).some(({ address }) => address === from)) return;
  for (const member of members) selection.members?.add(member);
  if (syncVersion === selection.next?.key.version) selection.next?.storedBy?.add(from);
}

/** Takes the next steps of a change of the synchronous standbys, if they are possible. */
export function advanceSelection(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { primaryState, setup } = state;
  const selection = primaryState?.selection;
  if (primaryState === undefined || selection === undefined) return;
  if ((selection.next?.storedBy?.size ?? 0) >= majority(listLockMembers(setup).length)) {
    const { key } = selection.next!;
    if (key.version > 0)
      effects.mark(key.count === 0 ? "no-synchronous-standby" : "synchronous-standbys-changed");
    [selection.current, selection.next] = [key, undefined];
  }
  if (selection.members !== undefined && primaryState.unconfirmedSince === undefined) {
    // A write that has begun may be visible, so it cannot be replaced.
    if (selection.next?.storedBy === undefined) selection.next = planChange(state, selection);
    selection.members = undefined;
  }
  const { next } = selection;
  if (next === undefined || next.storedBy !== undefined) return;
  const { standbys, count } = next.key;
  const confirmed = getConfirmedLsn(state, standbys, count, ({ flushed }) => flushed);
  if (confirmed < next.lsn && !buggy(state, "names-a-lagging-standby")) return;
  next.storedBy = new Set();
  renewLock(state, at, effects);
}

/** Prefers standbys that can be promoted, then the current ones, then the most advanced. */
function planChange(
  { primaryState, setup, wal, disk }: ServerState,
  { current, members }: StandbySelection,
): StandbySelection["next"] {
  const { standbys: currentStandbys, version } = current!;
  const candidates = setup.servers
    .flatMap(({ address, isNeverPromoted }) => {
      const standby = primaryState!.standbys.get(address);
      if (!standby || !members!.has(address) || standby.connection === "closed") return [];
      const isCurrent = currentStandbys.includes(address);
      const isStreaming = standby.connection === "open" && standby.next > disk.flushed;
      const rank = 2 * Number(isNeverPromoted) + Number(!isCurrent);
      return isCurrent || isStreaming ? [{ address, rank, flushed: standby.flushed }] : [];
    })
    .sort((one, other) => one.rank - other.rank || other.flushed - one.flushed)
    .map(({ address }) => address);
  const { standbys, count } = selectStandbys(setup.config, candidates);
  if (
    standbys.length === currentStandbys.length &&
    standbys.every((each) => currentStandbys.includes(each))
  )
    return undefined;
  return { key: { ...current!, version: version + 1, standbys, count }, lsn: wal.log.last };
}
