import { lookUp } from "../../sim/parts/ordered-map.ts";
import { itemKey } from "../../sim/parts/primary-key.ts";
import type { ReplicaState } from "../../sim/systems/dynamodb/replication-group/state.ts";
import { soleTable } from "../../sim/systems/dynamodb/tables.ts";
import type { SystemChecks } from "../system-checks.ts";
import { findKeySalt } from "./groups/fleet-groups.ts";
import { RangeIndex } from "./groups/range-index.ts";
import { findNewestReplica, listReplicationGroups } from "./groups/replication-groups.ts";

type Partition = Pick<ReplicaState, "range" | "items">;

/**
 * Reads each item from the most up-to-date replica of its partition. A group without a leader
 * cannot be read, because its replicas may not know which records are committed.
 */
export const readFinalState: NonNullable<SystemChecks["readFinalState"]> = ({ world }) => {
  const tables = new Map<string, RangeIndex<Partition>>();
  for (const { views } of listReplicationGroups(world)) {
    const newest = findNewestReplica(views);
    if (newest === undefined || !views.some(({ state }) => state.role === "leader")) continue;
    const { table = soleTable } = newest.setup;
    if (!tables.has(table)) tables.set(table, new RangeIndex());
    tables.get(table)!.add({ range: newest.range, items: newest.items });
  }
  const salt = findKeySalt(world);
  return {
    read({ table, key, sort }) {
      // A system with a single table stores its keys without encoding them.
      const stored = table === undefined ? key : itemKey(key, sort, salt);
      const partition = (tables.get(table ?? soleTable) ?? tables.get(soleTable))?.findOwner(
        stored,
      );
      return partition === undefined ? [] : [lookUp(partition.items, stored)?.value];
    },
  };
};
