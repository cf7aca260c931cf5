/** What a node answers to queries by a secondary index: each indexes its own rows and no others. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { placeOf } from "../../parts/hash-ring.ts";
import { tombstonesOf } from "./index-tombstones.ts";
import type { CassandraEffects, Compare, Matching, Search } from "./messages.ts";
import { rangeOf } from "./placement.ts";
import { bytesOf, itemValue, type KeyedRow, valueIn } from "./rows.ts";
import type { NodeState } from "./state.ts";
import { rowFor } from "./storage.ts";

export const onSearch = (
  state: NodeState,
  from: Address,
  question: Search,
  at: LocalTime,
  effects: CassandraEffects,
): void => send(from, matching(state, question, at), effects);

export const onCompare = (
  state: NodeState,
  from: Address,
  question: Compare,
  at: LocalTime,
  effects: CassandraEffects,
): void => send(from, having(state, question, at), effects);

const send = (to: Address, found: Matching, effects: CassandraEffects): void =>
  effects.send(
    to,
    found,
    found.rows.reduce((bytes, { key, row }) => bytes + key.length + bytesOf(row), 16),
  );

/** The rows under these keys, be they as they may. */
export const having = (state: NodeState, { call, keys }: Compare, at: LocalTime): Matching => ({
  kind: "matching",
  call,
  isComparison: true,
  rows: keys.map((key) => ({ key, row: rowFor(state, key, at) })),
});

/** What the node's index would give: finding it takes no time here. */
export function matching(
  state: NodeState,
  { call, column, value, table, ranges, ring = state.ring }: Search,
  at: LocalTime,
): Matching {
  const wanted = new Set(ranges);
  const tombstones = tombstonesOf(state, { column, value, ranges: wanted }, at);
  if (tombstones > state.setup.config.tombstoneFailureThreshold) {
    return { kind: "matching", call, rows: [], isOverwhelmed: true };
  }
  const rows: KeyedRow[] = [];
  for (const [key, has] of state.rows) {
    if (String(valueIn(has, column, at)) !== value) continue;
    if (table !== undefined && !key.startsWith(`${table}/`)) continue;
    if (!wanted.has(rangeOf({ setup: state.setup, ring }, placeOf(key)))) continue;
    const row = rowFor(state, key, at);
    if (itemValue(row, at) !== undefined) rows.push({ key, row });
  }
  return { kind: "matching", call, rows };
}
