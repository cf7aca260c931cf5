import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { isGlobal } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withIndexes } from "../groups/replica-filters.ts";

/**
 * The length of the hash at the start of a stored key. The partition key follows the hash. If there
 * is a sort key, U+0000 separates it from the partition key.
 */
const hashDigits = 32;

export const itemCollectionsAreNeverSplit = defineInvariant({
  name: "item-collections-are-never-split",
  label: "item collections are never split",
  aspect: "other",
  violation: "an item collection was split",
  statement:
    "In a table with LSIs, the items of one partition key are never split across partitions.",
  source: "developer guide, burst and adaptive capacity (no split of a collection), LSI",
  watches: [replica],
  appliesTo: withIndexes,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    return ({ actor }) => {
      const { setup, range } = actor.state ?? {};
      // A range that starts at a key with a sort key splits an item collection.
      const indexes = setup?.derived?.table.indexes;
      if (range === undefined || indexes === undefined || indexes.every(isGlobal)) {
        return undefined;
      }
      count();
      return range.from.indexOf("\0", hashDigits) === -1
        ? undefined
        : `partition ${setup?.partition} starts at ${JSON.stringify(range.from)}, in the middle of an item collection`;
    };
  },
});
