import { listEntries } from "../../../../sim/parts/collections/ordered-map.ts";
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
  state: Readonly<ReplicaState>,
): readonly (readonly [name: string, item: Item])[] {
  if (!claimInitialItems(visited, state)) return noItems;
  const { table = "" } = state.setup;
  return listEntries(state.items).map(([key, item]) => [`${table} ${key}`, item]);
}

/** Returns true for the first replica of each partition that has the initial items. */
export function claimInitialItems(
  visited: Set<string>,
  { setup, committed }: Readonly<ReplicaState>,
): boolean {
  const { partition = "", born: splitLsn = 0 } = setup;
  // A partition split off after the preload has no initial items of its own.
  if (splitLsn > preloadLsn || visited.has(partition)) return false;
  // A replica that was wiped before its first start does not have them.
  if (committed < splitLsn) return false;
  visited.add(partition);
  return true;
}

const noItems: readonly never[] = [];
