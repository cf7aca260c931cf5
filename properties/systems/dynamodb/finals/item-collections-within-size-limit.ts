import { listSortedEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { isGlobal } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { findNewestReplica, listReplicationGroups } from "../groups/replication-groups.ts";
import { computeExpectedEntry } from "../indexes/expected-entry.ts";
import { owns } from "../rules/key-range.ts";

/** Sums the sizes of the items and of their entries in LSIs with projection ALL. */
export const itemCollectionsWithinSizeLimit = defineFinalCheck({
  name: "item-collections-within-size-limit",
  label: "item collections stay within the limit",
  aspect: "other",
  violation: "item collection above its size limit",
  statement:
    "No item collection (the items and LSI entries of one partition key) exceeds the size limit.",
  source: "developer guide, item collections (10 GB)",

  check(world) {
    let checked = 0;
    let largest = 0;
    for (const { views } of listReplicationGroups(world)) {
      const state = findNewestReplica(views);
      if (state === undefined) continue;
      const { maxItemCollectionBytes } = state.setup.config;
      for (const [key, bytes] of computeCollectionSizes(state)) {
        checked += 1;
        if (bytes > largest) largest = bytes;
        if (bytes <= maxItemCollectionBytes) continue;
        const reason = `the item collection of ${key} is ${bytes} bytes, expected at most ${maxItemCollectionBytes}`;
        return { verdict: "broken", checked, reason };
      }
    }
    if (checked === 0)
      return { verdict: "unknown", checked, reason: "no table has items with an LSI" };
    return {
      verdict: "holds",
      checked,
      reason: `the largest item collection (of ${checked}) is ${largest} bytes`,
    };
  },
});

/** Computes the total bytes of the items and LSI entries of each partition key. */
function computeCollectionSizes({
  setup,
  items,
  range,
}: Readonly<ReplicaState>): Map<string, number> {
  const sizes = new Map<string, number>();
  const localIndexes = (setup.derived?.table.indexes ?? []).filter((index) => !isGlobal(index));
  if (localIndexes.length === 0) return sizes;
  for (const [key, item] of listSortedEntries(items)) {
    if (!owns(range, key) || item.value === undefined) continue;
    let bytes = item.bytes;
    for (const index of localIndexes) {
      const projectsAll = (index.projection ?? "all") === "all";
      if (projectsAll && computeExpectedEntry(index, key, item) !== undefined) bytes += item.bytes;
    }
    const { partition } = parseItemKey(key);
    sizes.set(partition, (sizes.get(partition) ?? 0) + bytes);
  }
  return sizes;
}
