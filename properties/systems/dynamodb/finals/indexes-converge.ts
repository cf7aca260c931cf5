import { listEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { parseEntryKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { Item } from "../../../../sim/systems/dynamodb/messages/records.ts";
import {
  type IndexSpec,
  indexTable,
  isGlobal,
  type TableSpec,
} from "../../../../sim/systems/dynamodb/tables.ts";
import { defineFinalCheck, type World } from "../../../contracts/property.ts";
import { listReplicationGroups } from "../groups/replication-groups.ts";
import { computeExpectedEntry, formatEntryLocation } from "../indexes/expected-entry.ts";
import { owns } from "../rules/key-range.ts";

/** Applies after the system has quiesced and all index queues are empty. */
export const indexesConverge = defineFinalCheck({
  name: "indexes-converge",
  label: "GSIs converge",
  aspect: "consistency",
  violation: "index does not match the table",
  statement: "Every GSI eventually matches its table, with no missing, stale or extra entries.",
  source: "developer guide, GSI (eventually consistent with the table); claims K3, K5",

  check(world) {
    const items = collectItemsByTable(world);
    const deleted = findDeletedIndexes(world);
    let checked = 0;
    for (const table of listActiveTables(world)) {
      for (const index of (table.indexes ?? []).filter(isGlobal)) {
        if (deleted.has(indexTable(table.name, index.name))) continue;
        // A GSI whose creation is disabled or cut off is planned for after the end of the run.
        if (index.from !== undefined && index.from > world.now) continue;
        const ownedItems = items.get(table.name) ?? [];
        const entries = parseIndexEntries(items.get(indexTable(table.name, index.name)) ?? []);
        const reason = findIndexMismatch(index, ownedItems, entries);
        checked += ownedItems.length;
        if (reason !== undefined) {
          return { verdict: "broken", checked, reason: `${table.name}/${index.name}: ${reason}` };
        }
      }
    }
    if (checked === 0)
      return { verdict: "unknown", checked, reason: "no table with a GSI has any items" };
    return {
      verdict: "holds",
      checked,
      reason: `the GSIs match their tables for ${counted(checked, "item")}`,
    };
  },
});

/**
 * Returns the index table names of the deleted indexes. A replica records a deletion as the key
 * "<name> deleted" in `consumerPositions`, its map of log consumer positions.
 */
function findDeletedIndexes(world: World): ReadonlySet<string> {
  const deleted = new Set<string>();
  for (const { views } of listReplicationGroups(world)) {
    for (const { state } of views) {
      for (const name of state.consumerPositions?.keys() ?? []) {
        if (name.endsWith(" deleted")) deleted.add(name.slice(0, -" deleted".length));
      }
    }
  }
  return deleted;
}

/** Lists the tables whose partitions received any request. */
function listActiveTables(world: World): readonly TableSpec[] {
  const tables = new Map<string, TableSpec>();
  for (const { views } of listReplicationGroups(world)) {
    const table = views[0]?.state.setup.derived?.table;
    if (table !== undefined) tables.set(table.name, table);
  }
  return [...tables.values()];
}

type StoredItems = readonly (readonly [string, Item])[];

/** Collects each table's items from the most up-to-date replica of every group. */
function collectItemsByTable(world: World): Map<string, StoredItems> {
  const items = new Map<string, StoredItems>();
  for (const { views, logMembers } of listReplicationGroups(world)) {
    const holders = views.filter(({ address }) => !logMembers.includes(address));
    if (holders.length === 0) continue;
    const { state } = holders.reduce((left, right) =>
      right.state.committed > left.state.committed ? right : left,
    );
    const { table = "" } = state.setup;
    const ownedItems = listEntries(state.items).filter(([key]) => owns(state.range, key));
    items.set(table, [...(items.get(table) ?? []), ...ownedItems]);
  }
  return items;
}

function parseIndexEntries(stored: StoredItems): Map<string, Value> {
  const entries = new Map<string, Value>();
  for (const [key, { value }] of stored) {
    if (value === undefined) continue;
    const { partition, sort, of: baseKey } = parseEntryKey(key);
    entries.set(formatEntryLocation(partition, sort, baseKey), value);
  }
  return entries;
}

function findIndexMismatch(
  index: IndexSpec,
  items: StoredItems,
  entries: Map<string, Value>,
): string | undefined {
  let expected = 0;
  let first: { key: string; reason: string } | undefined;
  for (const [key, item] of items) {
    const entry = computeExpectedEntry(index, key, item);
    if (entry === undefined) continue;
    expected += 1;
    const actual = entries.get(entry.place);
    if (actual !== entry.projected && (first === undefined || key < first.key)) {
      const reason = `the index has ${actual ?? "no entry"} at ${entry.place}, expected ${entry.projected}`;
      first = { key, reason };
    }
  }
  if (first !== undefined) return first.reason;
  return entries.size === expected
    ? undefined
    : `the index has ${counted(entries.size, "entry", "entries")}, expected ${expected} for ${counted(items.length, "item")}`;
}
