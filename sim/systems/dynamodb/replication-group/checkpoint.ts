/**
 * Checkpoints of a replica. A checkpoint, like a snapshot, holds the items and the group state: the
 * membership and the effects of the other group commands.
 */

import { listSortedEntries } from "../../../parts/collections/ordered-map.ts";
import { adoptMembership, committedMembership } from "../../../parts/consensus/membership.ts";
import { type Lsn, recordsBetween, trimBefore } from "../../../parts/replication/replicated-log.ts";
import { omitUndefined } from "../../../parts/settings/omit-undefined.ts";
import type { GroupState } from "../messages/records.ts";
import type { Timestamp } from "../messages/transactions.ts";
import type { ReplicaEffects } from "../messages.ts";
import { adoptTable } from "../table-lifecycle/replica-table-changes.ts";
import { getMinConsumerPosition } from "./consumer-positions.ts";
import type { ReplicaState } from "./state.ts";

/**
 * Periodically checkpoints the B-tree and truncates the log, which bounds memory and disk use. A
 * checkpoint's cost is proportional to the item count, so at least that many records must pass
 * between checkpoints. Records just committed (after `previousCommit`) are kept because log
 * consumers have not read them yet.
 */
export function checkpointIfDue(
  state: ReplicaState,
  previousCommit: Lsn,
  effects: ReplicaEffects,
): void {
  const { recordsPerCheckpoint, retainedLogRecords } = state.setup.config;
  const checkpointInterval = Math.max(recordsPerCheckpoint, state.items.size);
  if (state.committed - state.checkpointed < checkpointInterval) return;
  const retainedCount = Math.max(retainedLogRecords, state.committed - previousCommit, 1);
  const firstRecentLsn = Math.max(state.log.first, state.committed + 1 - retainedCount);
  // Also keep the records that have not been archived or that a log consumer still needs.
  const archived = state.setup.archive === undefined ? undefined : state.maintenance?.archived;
  const minConsumerLsn = getMinConsumerPosition(state);
  const releasableUpTo = Math.min(archived ?? firstRecentLsn, minConsumerLsn ?? firstRecentLsn);
  const keepFrom = Math.min(firstRecentLsn, releasableUpTo + 1);
  trimBefore(state.log, keepFrom as Lsn);
  writeCheckpoint(state, effects);
}

export function writeCheckpoint(state: ReplicaState, effects: ReplicaEffects): void {
  state.checkpointed = state.committed;
  effects.checkpoint({
    kind: "checkpoint",
    promised: state.promised,
    items: listSortedEntries(state.items),
    upTo: state.committed,
    records: recordsBetween(state.log, state.log.first, state.log.last),
    group: captureGroupState(state),
  });
}

/** Returns the group state as of the commit position. */
export const captureGroupState = (state: ReplicaState): GroupState => ({
  membership: committedMembership(state),
  range: state.range,
  ballast: state.ballast,
  ...omitUndefined({
    children: state.children,
    followed: state.consumerPositions && [...state.consumerPositions],
  }),
  ...omitUndefined({ deleteStamp: state.deleteStamp, tableIs: state.tableIs }),
});

/** A partition keeps only its highest delete timestamp (ATC '23, §3.3). */
export function recordDeleteTimestamp(state: ReplicaState, stamp: Timestamp): void {
  state.deleteStamp = Math.max(state.deleteStamp ?? 0, stamp) as Timestamp;
}

/** Restores the group state from a checkpoint or a snapshot. */
export function adoptGroup(state: ReplicaState, group: GroupState): void {
  const { membership, range, ballast: bulkBytes, children, followed, deleteStamp, tableIs } = group;
  if (tableIs !== undefined) adoptTable(state, tableIs);
  state.range = range;
  state.ballast = bulkBytes;
  if (children !== undefined) state.children = children;
  state.consumerPositions = followed === undefined ? undefined : new Map(followed);
  if (deleteStamp !== undefined) recordDeleteTimestamp(state, deleteStamp);
  adoptMembership(state, membership);
}
