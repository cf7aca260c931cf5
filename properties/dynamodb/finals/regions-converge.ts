import { itemKeyOf, itemName } from "../../../sim/client/item-key.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { entriesOf } from "../../../sim/parts/ordered-map.ts";
import { parseItemKey } from "../../../sim/parts/primary-key.ts";
import { globalTable } from "../../../sim/systems/dynamodb/global-tables/regions.ts";
import type { Version } from "../../../sim/systems/dynamodb/global-tables/versions.ts";
import type { StreamRecord } from "../../../sim/systems/dynamodb/streams/messages.ts";
import { streamServer } from "../../../sim/systems/dynamodb/streams/stream-server.ts";
import type { FinalProperty, World } from "../../property.ts";
import { newestCopy, replicationGroups } from "../groups/replication-groups.ts";
import { owns } from "../rules/key-range.ts";
import { isLater } from "../rules/last-writer.ts";

/**
 * Once everything is at rest. What all Regions should hold is worked out from the streams, which have
 * every change that was made anywhere, and not from what the replicas of items say of themselves.
 */
export const regionsConverge: FinalProperty = {
  kind: "final",
  name: "regions-converge",
  statement:
    "All Regions of a global table hold the same items: of each the write with the last stamp.",
  source: "developer guide, global tables (the last writer wins)",

  judge(world) {
    const tables = tablesOf(world);
    const expected = lastWrites(world);
    let checked = 0;
    let withoutConflict: string | undefined;
    for (const [of, regions] of tables) {
      const { writers = new Set(), writes = new Map() } = expected.get(of) ?? {};

      for (const [region, items] of regions) {
        const reason = difference(writes, items, regions);
        checked += items.size;
        if (reason !== undefined) {
          return { verdict: "broken", checked, reason: `${of} in ${region}: ${reason}` };
        }
      }
      if (writers.size < 2)
        withoutConflict = `${of} was written in ${[...writers].join(", ") || "no Region"} alone`;
    }
    // The Regions agree, but last writer wins had no conflict to resolve.
    if (withoutConflict !== undefined)
      return { verdict: "unknown", checked: 0, reason: withoutConflict };
    if (tables.size === 0) return { verdict: "unknown", checked, reason: "no table is global" };
    return {
      verdict: "holds",
      checked,
      reason: `${counted(checked, "item")}, the same in all Regions`,
    };
  },
};

/** Values by key. */
type Items = ReadonlyMap<string, string>;

/** By global table and Region: as the replica of each group has it that has committed most. */
function tablesOf(world: World): Map<string, Map<string, Map<string, string>>> {
  const tables = new Map<string, Map<string, Map<string, string>>>();
  for (const { views } of replicationGroups(world)) {
    const state = newestCopy(views);
    if (state === undefined) continue;
    const { replica } = state.setup.derived?.table ?? {};
    if (replica === undefined) continue;
    const regions = tables.get(replica.of) ?? new Map<string, Map<string, string>>();
    tables.set(replica.of, regions);
    const items = regions.get(replica.region) ?? new Map<string, string>();
    regions.set(replica.region, items);
    for (const [key, { value, bytes, extras }] of entriesOf(state.items)) {
      if (value === undefined || !owns(state.range, key)) continue;
      items.set(key, inWords(value, bytes, extras?.attributes));
    }
  }
  return tables;
}

/** The write of an item that came last, wherever it was made. */
interface LastWrite {
  readonly version: Version;
  /** Undefined: it removed the item. */
  readonly left: string | undefined;
}

interface Written {
  /** Regions that anything was written in. */
  readonly writers: Set<string>;
  /** By key. */
  readonly writes: Map<string, LastWrite>;
}

/** By global table. */
function lastWrites(world: World): Map<string, Written> {
  const found = new Map<string, Written>();
  for (const { state } of world.playing(streamServer)) {
    for (const { table, shards } of state.shelves.values()) {
      const of = globalTable(table);
      const written = found.get(of) ?? { writers: new Set(), writes: new Map() };
      found.set(of, written);
      for (const { records } of shards) for (const record of records) noteWrite(written, record);
    }
  }
  return found;
}

function noteWrite({ writers, writes }: Written, { key, version, after }: StreamRecord): void {
  if (version === undefined) return;
  writers.add(version.region);
  const known = writes.get(key);
  if (known !== undefined && !isLater(version, known.version)) return;
  const left = after && inWords(after.value, after.bytes, after.attributes);
  writes.set(key, { version, left });
}

const inWords = (value: unknown, bytes: number, attributes: object | undefined): string => {
  const more = attributes === undefined ? "" : ` with ${JSON.stringify(attributes)}`;
  return `${JSON.stringify(value)} of ${bytes} bytes${more}`;
};

/** What no stream knows of was there before the run, or should not be: then one Region has it alone. */
function difference(
  expected: ReadonlyMap<string, LastWrite>,
  items: Items,
  regions: ReadonlyMap<string, Items>,
): string | undefined {
  for (const [key, { left, version }] of expected) {
    if (items.get(key) === left) continue;
    const should = `${left ?? "nothing"}, written in ${version.region} at ${version.stamp / 1_000_000} s`;
    return `${named(key)} is ${items.get(key) ?? "not there"}, expected ${should}`;
  }
  for (const [key, item] of items) {
    if (expected.has(key)) continue;
    for (const others of regions.values()) {
      if (others.get(key) !== item) return `${named(key)} is there, which no stream knows of`;
    }
  }
  return undefined;
}

/** The stored key in people's words. */
function named(stored: string): string {
  const { partition: key, sort } = parseItemKey(stored);
  return itemName(itemKeyOf({ key, sort }));
}
