import { listSortedEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { preloadLsn } from "../../../../sim/systems/dynamodb/deployment/preloaded-items.ts";
import type { Item } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";

/**
 * Returns a partition's initial items the first time that one of its replicas is seen. These items
 * are not in any log.
 *
 * @param visited the partitions whose items were already returned
 */
export function readInitialItems(
  visited: Set<string>,
  { setup, items, committed }: Readonly<ReplicaState>,
): readonly (readonly [name: string, item: Item])[] {
  const { table = "", partition = "", born: splitLsn = 0 } = setup;
  // A partition split off after the preload has no initial items of its own.
  if (splitLsn > preloadLsn || visited.has(partition)) return noItems;
  // A replica that was wiped before its first start does not have them.
  if (committed < splitLsn) return noItems;
  visited.add(partition);
  return listSortedEntries(items).map(([key, item]) => [`${table} ${key}`, item]);
}

const noItems: readonly never[] = [];
