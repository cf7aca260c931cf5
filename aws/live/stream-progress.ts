/** Determines the progress of a table's stream by inspecting its replicas and stream servers. */

import { listReplicationGroups } from "../../properties/systems/dynamodb/groups/replication-groups.ts";
import type { World } from "../../sim/kernel/observer.ts";
import { findCoverageError } from "../../sim/parts/items/key-range.ts";
import type { ReplicaState } from "../../sim/systems/dynamodb/replication-group/state.ts";
import type { PartitionShards } from "../../sim/systems/dynamodb/streams/shards.ts";
import { streamServer } from "../../sim/systems/dynamodb/streams/stream-server.ts";
import type { StreamProgress } from "../operations/region.ts";

/** True if every partition of the table has an open shard of the stream with this label. */
export function hasAllShards(world: World, table: string, label: string): boolean {
  const stored = findStoredShards(world, table);
  return (
    findLeaders(world, table)?.every(
      ({ setup }) => stored.get(setup.partition ?? "")?.shards.at(-1)?.label === label,
    ) === true
  );
}

export function getStreamProgress(world: World, table: string): StreamProgress {
  const stored = findStoredShards(world, table);
  return {
    version: [...stored.values()].reduce((sum, { shown: visibleUpTo }) => sum + visibleUpTo + 1, 0),
    isCurrent:
      findLeaders(world, table)?.every(
        ({ setup, log }) => (stored.get(setup.partition ?? "")?.shown ?? -1) >= log.last,
      ) === true,
  };
}

/** Lists the running leaders of the table's partitions that have all committed records. */
export const listLeaders = (world: World, table: string): readonly ReplicaState[] =>
  listReplicationGroups(world).flatMap(({ views }) => {
    const states = views.map(({ state }) => state).filter(({ setup }) => setup.table === table);
    const end = Math.max(...states.map(({ committed }) => committed));
    return states.find(({ role, log }) => role === "leader" && log.last >= end) ?? [];
  });

/** Returns undefined unless every key of the table has a leader. */
function findLeaders(world: World, table: string): readonly ReplicaState[] | undefined {
  const leaders = listLeaders(world, table);
  return findCoverageError(leaders.map(({ range }) => range)) === undefined ? leaders : undefined;
}

const findStoredShards = (world: World, table: string): ReadonlyMap<string, PartitionShards> =>
  new Map(
    [...world.instancesOf(streamServer)].flatMap(({ state }) =>
      [...state.shardsByPartition].filter(([, shards]) => shards.table === table),
    ),
  );
