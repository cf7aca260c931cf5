/**
 * Tombstones: removed index entries and deleted global table items, which are kept until they are
 * purged (`tombstone-purge.ts`).
 */

import { remove } from "../../../parts/collections/ordered-map.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { GroupCommand, Item, LogRecord } from "../messages/records.ts";
import type { ReplicaState } from "../replication-group/state.ts";
import type { PurgeState } from "../replication-group/state-types.ts";

/**
 * A tombstone has no value, but has an index entry's source position (`source`) or a global table
 * version (`global`).
 */
const isTombstoneItem = ({ value, extras }: Pick<Item, "value" | "extras">): boolean =>
  value === undefined && (extras?.source !== undefined || extras?.global !== undefined);

export function countIfTombstone({ purging }: ReplicaState, record: LogRecord): void {
  if (purging !== undefined && isTombstoneItem(record)) purging.tombstoneCount += 1;
}

/** Counts tombstones from scratch, for a table that has not been tracking them. */
export function countTombstones({ items }: ReplicaState): PurgeState {
  let tombstoneCount = 0;
  for (const bucket of items.buckets)
    for (const item of bucket.values()) if (isTombstoneItem(item)) tombstoneCount += 1;
  return { tombstoneCount, armed: false, upTo: 0 as Lsn };
}

type Purge = Omit<Extract<GroupCommand, { kind: "purge" }>, "kind">;

const isPurgeable = ({ lsn, extras }: Item, { upTo, before }: Purge): boolean =>
  lsn <= upTo && (before === undefined || (extras?.global?.stamp ?? 0) < before);

/**
 * Applies a committed purge record: removes the tombstones up to its log position and, if it has
 * one, before its cutoff time.
 */
export function applyPurge(state: ReplicaState, purge: Purge): void {
  const purgedKeys: string[] = [];
  let remaining = 0;
  for (const bucket of state.items.buckets) {
    for (const [key, item] of bucket) {
      if (!isTombstoneItem(item)) continue;
      if (isPurgeable(item, purge)) purgedKeys.push(key);
      else remaining += 1;
    }
  }
  for (const key of purgedKeys) remove(state.items, key);
  if (state.purging !== undefined) state.purging.tombstoneCount = remaining;
}
