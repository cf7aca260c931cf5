/**
 * A replication group in a fleet (a deployment with many partitions on shared storage nodes),
 * derived from the state of its replicas and storage nodes.
 */

import type { Address } from "../../../../sim/kernel/role.ts";
import type { KeyRange } from "../../../../sim/parts/items/key-range.ts";
import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { ItemKey } from "../../../../sim/parts/requests/item-key.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import {
  isLeading,
  type ReplicaState,
} from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { RoleView, World } from "../../../contracts/property.ts";

export interface FleetGroup {
  readonly table: string;
  readonly partition: string;
  readonly range: KeyRange;
  readonly members: readonly Address[];
  /** Undefined if the group has no leader or has been idle since the run began. */
  readonly leader: RoleView<ReplicaState, unknown> | undefined;
  /** True if none of the group's replicas has received a request. */
  readonly idle: boolean;
}

/**
 * Lists every group in a deterministic order, using its leader's view or else its initial route.
 */
export function listFleetGroups(world: World): readonly FleetGroup[] {
  const groups = new Map<string, FleetGroup>();
  const maps = new Set(world.instancesOf(storageNode).map(({ state }) => state.setup.routes));
  for (const routes of maps) {
    for (const { id, table, range, members } of routes.values()) {
      groups.set(id, { table, partition: id, range, members, leader: undefined, idle: true });
    }
  }
  for (const view of world.instancesOf(replica)) {
    const { setup, range, members, promised } = view.state;
    const { partition = "", table = "" } = setup;
    const known = groups.get(partition);
    // If several replicas act as leader, the one with the highest ballot is used.
    const leads = isLeading(view.state) && promised > (known?.leader?.state.promised ?? -1);
    if (leads)
      groups.set(partition, { table, partition, range, members, leader: view, idle: false });
    else if (known?.leader === undefined) {
      groups.set(partition, { table, partition, range, members, leader: undefined, idle: false });
    }
  }
  return [...groups.values()];
}

/** Returns a function that names the partition of an item. */
export function locateFleetItems(world: World): (item: ItemKey) => string | undefined {
  const tables = new Map<string | undefined, { partition: string; range: KeyRange }[]>();
  for (const { table, partition, range } of listFleetGroups(world)) {
    if (!tables.has(table)) tables.set(table, []);
    tables.get(table)!.push({ partition, range });
  }
  for (const groups of tables.values())
    groups.sort((one, other) => (one.range.from < other.range.from ? -1 : 1));
  const salt = findKeySalt(world);
  return ({ table, key, sort }) => {
    const groups = tables.get(table);
    if (groups === undefined || groups.length === 1) return groups?.[0]?.partition;
    const position = itemKey(key, sort, salt);
    let [low, high] = [0, groups.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (groups[middle]!.range.from <= position) low = middle;
      else high = middle - 1;
    }
    return groups[low]!.partition;
  };
}

export const findKeySalt = (world: World): string | undefined =>
  world.instancesOf(storageNode)[0]?.state.setup.config.keySalt;
