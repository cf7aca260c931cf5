/** Computes the billable storage of tables and indexes, in bytes. */

import type { Stored } from "../../../../sim/kernel/system.ts";
import { listSortedEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { storedBytes } from "../../../../sim/parts/items/item-size.ts";
import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { isGlobal, type TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import type { World } from "../../../contracts/property.ts";
import { findKeySalt, listFleetGroups } from "../groups/fleet-groups.ts";
import { findNewestReplica, listReplicationGroups } from "../groups/replication-groups.ts";
import { computeExpectedEntry } from "../indexes/expected-entry.ts";
import { owns } from "../rules/key-range.ts";
import { entryBytes } from "../rules/write-charge.ts";
import { listBilledReplicas } from "./billed-replicas.ts";
import type { Tables } from "./consumption.ts";

/**
 * Returns the total billable bytes. The total includes data that existed before the run, whether it
 * was given as items (`stored`) or only as a table size.
 */
export function computeStoredBytes(
  world: World,
  tables: Tables,
  stored: readonly Stored[],
): number {
  let bytes = 0;
  for (const [name, table] of tables) {
    const share = computePreloadedShare(tables.get(name.split("/")[0]!)!, stored);
    bytes += Math.round((table.bytes ?? 0) * (1 - share)) * listBilledReplicas(table).length;
  }
  for (const { views } of listReplicationGroups(world)) {
    const state = findNewestReplica(views);
    if (state === undefined) continue;
    const table = tables.get((state.setup.table ?? "").split("/")[0]!);
    if (table !== undefined) bytes += computePartitionBytes(state, table);
  }
  return bytes + computeIdlePartitionBytes(world, tables, stored);
}

/** Returns the share of a table's initial size that its preloaded items account for. */
function computePreloadedShare({ name, bytes }: TableSpec, stored: readonly Stored[]): number {
  if (!bytes) return 0;
  const preloaded = stored.reduce((sum, item) => sum + (item.table === name ? item.bytes : 0), 0);
  return Math.min(1, preloaded / bytes);
}

function computePartitionBytes(
  { items, range, setup }: Readonly<ReplicaState>,
  table: TableSpec,
): number {
  const isIndex = setup.table !== undefined && setup.table !== table.name;
  const lsis = isIndex ? [] : (table.indexes ?? []).filter((index) => !isGlobal(index));
  let bytes = 0;
  for (const [key, item] of listSortedEntries(items)) {
    if (item.value === undefined || !owns(range, key)) continue;
    bytes += computeBilledItemBytes(item.bytes, table);
    for (const index of lsis) {
      if (computeExpectedEntry(index, key, item) === undefined) continue;
      bytes += computeBilledItemBytes(entryBytes(index, key, item), table);
    }
  }
  return bytes * listBilledReplicas(table).length;
}

const computeBilledItemBytes = (bytes: number, { replica, strong }: TableSpec): number =>
  storedBytes(bytes, replica !== undefined || strong !== undefined);

/**
 * Counts the items in partitions that received no requests, whose replicas therefore never started.
 */
function computeIdlePartitionBytes(
  world: World,
  tables: Tables,
  stored: readonly Stored[],
): number {
  const idle = stored.length === 0 ? [] : listFleetGroups(world).filter((group) => group.idle);
  if (idle.length === 0) return 0;
  const salt = findKeySalt(world);
  let bytes = 0;
  for (const item of stored) {
    const { table = "", key, sort } = item;
    const spec = tables.get(table);
    const name = itemKey(key, sort, salt);
    const isIdle = idle.some((group) => group.table === table && owns(group.range, name));
    if (spec !== undefined && isIdle) bytes += computeBilledItemBytes(item.bytes, spec);
  }
  return bytes;
}
