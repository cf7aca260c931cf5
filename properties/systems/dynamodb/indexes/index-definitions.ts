import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { RunConditions } from "../../../contracts/guarantee.ts";
import type { IndexDefinition } from "../../../contracts/index-definition.ts";
import { getOperationItem } from "../../../history-analysis/possible-writes.ts";
import { findKeySalt } from "../groups/fleet-groups.ts";
import { computeEntryKeys } from "./expected-entry.ts";

/** Omits the indexes of document tables, whose attributes are not in the history. */
export const listIndexes = ({ world }: RunConditions): readonly IndexDefinition[] => {
  const salt = findKeySalt(world);
  return [
    ...new Set(
      world.instancesOf(storageNode).flatMap(({ state }) => [...state.setup.tables.values()]),
    ),
  ].flatMap(({ name: table, indexes = [] }) =>
    indexes
      .filter(({ documents }) => documents === undefined)
      .map(
        (index): IndexDefinition => ({
          table,
          name: index.name,
          isLocal: index.kind === "local",
          isKeysOnly: index.projection === "keys-only",
          findEntry(write) {
            const { key, sort } = getOperationItem(write);
            return computeEntryKeys(index, itemKey(key, sort, salt), write.attributes ?? {});
          },
        }),
      ),
  );
};
