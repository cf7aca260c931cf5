/**
 * Shard names and placement. All shards of a partition are on one server, chosen by a hash of the
 * partition's name.
 */

import type { Address } from "../../../kernel/role.ts";
import { keyHash } from "../../../parts/items/key-hash.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";

/**
 * Returns the server that stores the partition's shards. `servers` must not be empty. The DynamoDB
 * paper does not say how shards are placed.
 */
export function findShardServer(partition: string, servers: readonly Address[]): Address {
  const index = Number.parseInt(keyHash(partition).slice(0, 6), 16) % servers.length;
  return servers[index]!;
}

/** A shard's ID is its partition plus the log position after which it starts. */
export const formatShardId = (partition: string, from: Lsn): string => `${partition}:${from}`;

export const parseShardPartition = (shard: string): string =>
  shard.slice(0, shard.lastIndexOf(":"));

/** True if the shard starts at the beginning of its partition's log, so that it has no parent. */
export const isRootShard = (shard: string): boolean => shard.endsWith(":0");
