/** The replica side of secondary index queries. Each node indexes only its own rows. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { getIndex } from "../../parts/collections/sorted-index.ts";
import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import { countIndexTombstones } from "./index-tombstones.ts";
import type { CassandraEffects, Compare, IndexMatches, Search } from "./messages.ts";
import { findRangeEnd } from "./placement.ts";
import { computeRowBytes, getColumnValue, itemValue, type KeyedRow } from "./rows.ts";
import type { NodeState } from "./state.ts";
import { readLocalRow } from "./storage.ts";

export const onSearch = (
  state: NodeState,
  from: Address,
  query: Search,
  at: LocalTime,
  effects: CassandraEffects,
): void => send(from, findMatchingRows(state, query, at), effects);

export const onCompare = (
  state: NodeState,
  from: Address,
  query: Compare,
  at: LocalTime,
  effects: CassandraEffects,
): void => send(from, readRowsForComparison(state, query, at), effects);

const send = (to: Address, matches: IndexMatches, effects: CassandraEffects): void =>
  effects.send(
    to,
    matches,
    matches.rows.reduce((bytes, { key, row }) => bytes + key.length + computeRowBytes(row), 16),
  );

/** Returns this node's rows for these keys, whether or not they match the query. */
export const readRowsForComparison = (
  state: NodeState,
  { call, keys }: Compare,
  at: LocalTime,
): IndexMatches => ({
  kind: "matching",
  call,
  isComparison: true,
  rows: keys.map((key) => ({ key, row: readLocalRow(state, key, at) })),
});

/** Returns the rows that this node's index matches. The lookup takes no simulated time. */
export function findMatchingRows(
  state: NodeState,
  { call, column, value, table, ranges, ring = state.ring }: Search,
  at: LocalTime,
): IndexMatches {
  const rangeSet = new Set(ranges);
  const tombstones = countIndexTombstones(state, { column, value, ranges: rangeSet }, at);
  if (tombstones > state.setup.config.tombstoneFailureThreshold) {
    return { kind: "matching", call, rows: [], isOverwhelmed: true };
  }
  const rows: KeyedRow[] = [];
  const index = getIndex(state.rows, `column ${column}`, ({ cells }) =>
    cells.filter((cell) => cell.column === column).map((cell) => String(cell.value)),
  );
  for (const key of index.listAt(value)) {
    // The cell may have expired.
    if (getColumnValue(state.rows.get(key)!, column, at) === undefined) continue;
    if (table !== undefined && !key.startsWith(`${table}/`)) continue;
    if (!rangeSet.has(findRangeEnd({ setup: state.setup, ring }, getCachedRingPosition(key))))
      continue;
    const row = readLocalRow(state, key, at);
    if (itemValue(row, at) !== undefined) rows.push({ key, row });
  }
  return { kind: "matching", call, rows };
}
