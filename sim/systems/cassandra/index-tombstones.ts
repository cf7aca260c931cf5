/**
 * The tombstones of a wide partition. The model has no clustering keys, so the rows of one indexed
 * value stand in for the partition. A row that loses the value leaves a tombstone for
 * `gc_grace_seconds`. A query scans them all and fails if there are too many
 * (`TombstoneOverwhelmingException`). Index queries of Cassandra 5.0.9 did not fail in this way.
 */

import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import { findRangeEnd } from "./placement.ts";
import type { Row } from "./rows.ts";
import type { NodeState } from "./state.ts";

const formatIndexKey = (column: string, value: unknown): string => `${column}=${value}`;

/**
 * Updates the index tombstones after a row is written. The column "" holds the item's value and is
 * not indexed.
 */
export function noteIndexed(state: NodeState, key: string, oldRow: Row, newRow: Row): void {
  for (const { column, value } of oldRow.cells) {
    if (column === "") continue;
    const current = newRow.cells.find((cell) => cell.column === column);
    if (current?.value === value) continue;
    state.indexTombstones ??= new Map();
    const tombstones =
      state.indexTombstones.get(formatIndexKey(column, value)) ?? new Map<string, number>();
    state.indexTombstones.set(formatIndexKey(column, value), tombstones);
    tombstones.set(key, current?.stamp ?? newRow.tombstone?.stamp ?? 0);
  }
  if (state.indexTombstones === undefined) return;
  for (const { column, value } of newRow.cells) {
    state.indexTombstones.get(formatIndexKey(column, value))?.delete(key);
  }
}

export function countIndexTombstones(
  state: NodeState,
  { column, value, ranges }: { column: string; value: string; ranges: ReadonlySet<number> },
  at: number,
): number {
  const tombstones = state.indexTombstones?.get(formatIndexKey(column, value));
  if (tombstones === undefined) return 0;
  let count = 0;
  for (const [key, since] of tombstones) {
    if (since < at - state.setup.config.gcGrace) tombstones.delete(key);
    else if (ranges.has(findRangeEnd(state, getCachedRingPosition(key)))) count += 1;
  }
  return count;
}
