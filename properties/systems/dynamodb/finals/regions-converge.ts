import { listEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import { itemName, toItemKey } from "../../../../sim/parts/requests/item-key.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { parseGlobalTableName } from "../../../../sim/systems/dynamodb/global-tables/regions.ts";
import type { Version } from "../../../../sim/systems/dynamodb/global-tables/versions.ts";
import type { StreamRecord } from "../../../../sim/systems/dynamodb/streams/messages.ts";
import { defineFinalCheck, type World } from "../../../contracts/property.ts";
import { findNewestReplica, listReplicationGroups } from "../groups/replication-groups.ts";
import { listStoredShards } from "../groups/stored-shards.ts";
import { owns } from "../rules/key-range.ts";
import { isLater } from "../rules/last-writer.ts";

/**
 * Applies after the system has quiesced. The expected items are derived from the streams, which
 * contain every change made in any Region, rather than from the replicas being checked.
 */
export const regionsConverge = defineFinalCheck({
  name: "regions-converge",
  label: "Regions converge",
  aspect: "consistency",
  violation: "Regions diverged",
  statement:
    "All Regions of a global table converge to the same items, each with the write that has the latest timestamp.",
  source: "developer guide, global tables (the last writer wins)",

  check(world) {
    const tables = collectGlobalTables(world);
    const expected = collectLastWrites(world);
    let checked = 0;
    let withoutConflict: string | undefined;
    for (const [globalName, regions] of tables) {
      const { writers = new Set(), writes = new Map() } = expected.get(globalName) ?? {};

      for (const [region, contents] of regions) {
        const reason = findRegionMismatch(writes, contents, regions);
        checked += contents.items.size;
        if (reason !== undefined) {
          return { verdict: "broken", checked, reason: `${globalName} in ${region}: ${reason}` };
        }
      }
      if (writers.size < 2)
        withoutConflict = `${globalName} had no write conflicts between Regions (written in: ${[...writers].join(", ") || "no Region"})`;
    }
    // The Regions agree, but the verdict is unknown because the last-writer-wins rule had no
    // conflict to resolve.
    if (withoutConflict !== undefined)
      return { verdict: "unknown", checked: 0, reason: withoutConflict };
    if (tables.size === 0)
      return { verdict: "unknown", checked, reason: "the run has no global table" };
    return {
      verdict: "holds",
      checked,
      reason: `all Regions agree on ${counted(checked, "item")}`,
    };
  },
});

interface RegionContents {
  /** The text form of each item, by key. */
  readonly items: Map<string, string>;
  /** The keys that were not written since their partition was created. */
  readonly initialKeys: Set<string>;
  /** The running partitions. A partition starts with its first message. */
  readonly ranges: Parameters<typeof owns>[0][];
}

/** Collects the items by global table and Region, from each group's most up-to-date replica. */
function collectGlobalTables(world: World): Map<string, Map<string, RegionContents>> {
  const tables = new Map<string, Map<string, RegionContents>>();
  for (const { views } of listReplicationGroups(world)) {
    const state = findNewestReplica(views);
    if (state === undefined) continue;
    const { replica } = state.setup.derived?.table ?? {};
    if (replica === undefined) continue;
    const regions = tables.get(replica.of) ?? new Map<string, RegionContents>();
    tables.set(replica.of, regions);
    if (!regions.has(replica.region))
      regions.set(replica.region, { items: new Map(), initialKeys: new Set(), ranges: [] });
    const { items, initialKeys, ranges } = regions.get(replica.region)!;
    ranges.push(state.range);
    for (const [key, { value, bytes, extras, lsn }] of listEntries(state.items)) {
      if (value === undefined || !owns(state.range, key)) continue;
      items.set(key, formatItem(value, bytes, extras?.attributes));
      if (lsn <= (state.setup.born ?? 0)) initialKeys.add(key);
    }
  }
  return tables;
}

interface LastWrite {
  readonly version: Version;
  /** The resulting item, or undefined if the write deleted it. */
  readonly resultingItem: string | undefined;
}

interface TableWrites {
  /** The Regions that accepted writes. */
  readonly writers: Set<string>;
  readonly writes: Map<string, LastWrite>;
}

/** Collects the latest writes of each global table from its streams. */
function collectLastWrites(world: World): Map<string, TableWrites> {
  const writesByTable = new Map<string, TableWrites>();
  for (const { table, shards } of listStoredShards(world)) {
    const globalName = parseGlobalTableName(table);
    const written = writesByTable.get(globalName) ?? { writers: new Set(), writes: new Map() };
    writesByTable.set(globalName, written);
    for (const { records } of shards) for (const record of records) recordWrite(written, record);
  }
  return writesByTable;
}

function recordWrite(
  { writers, writes }: TableWrites,
  { key, version, after }: StreamRecord,
): void {
  if (version === undefined) return;
  writers.add(version.region);
  const known = writes.get(key);
  if (known !== undefined && !isLater(version, known.version)) return;
  const resultingItem = after && formatItem(after.value, after.bytes, after.attributes);
  writes.set(key, { version, resultingItem });
}

const formatItem = (value: unknown, bytes: number, attributes: object | undefined): string => {
  const suffix = attributes === undefined ? "" : ` with ${JSON.stringify(attributes)}`;
  return `${JSON.stringify(value)} (${bytes} bytes)${suffix}`;
};

/**
 * Compares one Region's items with the latest writes. An item that appears in no stream is valid
 * only if it existed before the run, in which case every Region has it.
 */
function findRegionMismatch(
  expected: ReadonlyMap<string, LastWrite>,
  { items, initialKeys }: RegionContents,
  regions: ReadonlyMap<string, RegionContents>,
): string | undefined {
  for (const [key, { resultingItem, version }] of expected) {
    if (items.get(key) === resultingItem) continue;
    const expectedText = `${resultingItem ?? "no item"}, written in ${version.region} at ${version.stamp / 1_000_000} s`;
    return `${formatKey(key)} is ${items.get(key) ?? "missing"}, expected ${expectedText}`;
  }
  for (const [key, item] of items) {
    if (expected.has(key)) continue;
    for (const others of regions.values()) {
      if (initialKeys.has(key) && !others.ranges.some((range) => owns(range, key))) continue;
      if (others.items.get(key) !== item)
        return `${formatKey(key)} differs between Regions, but no stream has a write of it`;
    }
  }
  return undefined;
}

function formatKey(stored: string): string {
  const { partition: key, sort } = parseItemKey(stored);
  return itemName(toItemKey({ key, sort }));
}
