/**
 * Sends and installs snapshots, for a follower that needs records the leader has truncated or that
 * has lost its disk.
 */

import type { Address } from "../../../../kernel/role.ts";
import type { LocalTime } from "../../../../kernel/time.ts";
import { fromEntries, listSortedEntries } from "../../../../parts/collections/ordered-map.ts";
import { installSnapshotLog, shouldInstallSnapshot } from "../../../../parts/consensus/recovery.ts";
import { type Lsn, recordsBetween } from "../../../../parts/replication/replicated-log.ts";
import type { SnapshotMessage } from "../../messages/group.ts";
import type { ReplicaEffects } from "../../messages.ts";
import { adoptGroup, captureGroupState, writeCheckpoint } from "../checkpoint.ts";
import { getMinConsumerPosition } from "../consumer-positions.ts";
import { announceSplits } from "../route-announcement.ts";
import { hostMissedChildren } from "../split-off.ts";
import type { ReplicaState } from "../state.ts";

export function sendReplicaSnapshot(
  state: ReplicaState,
  to: Address,
  effects: ReplicaEffects,
  rebuild = false,
  nonce?: number,
): void {
  const { promised: ballot, committed: upTo } = state;
  const items = state.logMembers.includes(to) ? [] : listSortedEntries(state.items);
  // Include the records that log consumers still need.
  const from = Math.min(upTo, getMinConsumerPosition(state) ?? upTo) + 1;
  // Also include the last committed record, which a future leader needs to determine what may
  // follow it.
  const firstSent = Math.max(Math.min(from, upTo), state.log.first);
  const records = recordsBetween(state.log, firstSent, state.log.last);
  let bytes = 0;
  for (const [key, item] of items) bytes += key.length + item.bytes;
  for (const record of records) if (record.lsn >= from) bytes += record.bytes;
  effects.mark("copy-sent");
  const group = captureGroupState(state);
  const snapshot = { kind: "copy", ballot, items, upTo, records, group, nonce } as const;
  effects.send(to, rebuild ? { ...snapshot, rebuild } : snapshot, bytes);
  const progress = state.progress.get(to);
  if (progress !== undefined) progress.next = (state.log.last + 1) as Lsn;
}

/**
 * Replaces the replica's state with the snapshot, writes a checkpoint, and resumes normal
 * participation.
 */
export function onReplicaSnapshot(
  state: ReplicaState,
  from: Address,
  snapshot: SnapshotMessage,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (!shouldInstallSnapshot(state, snapshot)) return;
  effects.mark("copy-received");
  state.items = fromEntries(snapshot.items);
  // Discard the LSI entries, which were built from the old items.
  state.lsis = undefined;
  hostMissedChildren(state, snapshot.group, effects);
  adoptGroup(state, snapshot.group);
  announceSplits(state, effects);
  installSnapshotLog(state, from, snapshot, snapshot.group.membership, at);
  // The disk stays empty until the checkpoint is written, so that a crash in between does not make
  // the replica look new.
  writeCheckpoint(state, effects);
}
