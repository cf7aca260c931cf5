/**
 * Purges tombstones. An index keeps a tombstone with the position of the write that removed an
 * entry, so that a delayed older change cannot bring the entry back. Tombstones can be purged
 * eventually: a new table leader that resends old changes also resends the later removal, and the
 * index rejects a message that is older than its tombstones. Purges go through the log, so all
 * members apply them at the same position.
 */

import { type Duration, type LocalTime, seconds } from "../../../kernel/time.ts";
import { computeTombstoneCutoff, isGlobalTableReplica } from "../global-tables/tombstones.ts";
import type { IndexWrite } from "../messages/internal-requests.ts";
import type { ReplicaEffects } from "../messages.ts";
import { logGroupCommand } from "../replication-group/group-commands.ts";
import type { CurrentItem } from "../replication-group/outcome.ts";
import type { ReplicaState } from "../replication-group/state.ts";

/** A timer cannot be longer than 71 minutes. */
const maxPurgeInterval = seconds(3_600);

/** Leader only: schedules a purge if there are tombstones. */
export function schedulePurge(state: ReplicaState, effects: ReplicaEffects): void {
  const { purging } = state;
  if (purging === undefined || purging.armed || purging.tombstoneCount === 0) return;
  if (state.role !== "leader") return;
  purging.armed = true;
  purging.upTo = state.committed;
  const { gsiTombstonePurgeInterval, tombstoneRetention } = state.setup.config;
  const interval = isGlobalTableReplica(state)
    ? (Math.min(tombstoneRetention, maxPurgeInterval) as Duration)
    : gsiTombstonePurgeInterval;
  effects.setTimer("purge", interval, interval);
}

export function onPurgeTimer(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  const { purging } = state;
  if (purging === undefined || !purging.armed) return;
  purging.armed = false;
  if (state.role !== "leader") return;
  const { upTo } = purging;
  const purge = { kind: "purge", upTo } as const;
  const command = isGlobalTableReplica(state)
    ? { ...purge, before: computeTombstoneCutoff(state, at) }
    : purge;
  logGroupCommand(state, command, at, effects);
}

/** True if a write was delayed so long that its entry could have been removed and purged since. */
export const mayFollowPurge = (
  { setup: { config } }: ReplicaState,
  { validAt }: IndexWrite,
  { extras }: CurrentItem,
  at: LocalTime,
): boolean =>
  extras?.source === undefined && at - (validAt ?? at) > config.gsiTombstonePurgeInterval;
