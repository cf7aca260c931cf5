/**
 * Shard names and placement. Every stream server has a copy of every shard. A hash of the
 * partition's name decides the order in which readers prefer the servers.
 */

import type { Address } from "../../../kernel/role.ts";
import { keyHash } from "../../../parts/items/key-hash.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { ShardPosition } from "./messages.ts";

/**
 * Returns the partition's preferred server. `servers` must not be empty. The DynamoDB paper does not
 * say how shards are placed.
 */
export function findShardServer(partition: string, servers: readonly Address[]): Address {
  const index = Number.parseInt(keyHash(partition).slice(0, 6), 16) % servers.length;
  return servers[index]!;
}

/** Lists the servers in the partition's order of preference. */
export function listShardServers(partition: string, servers: readonly Address[]): Address[] {
  const first = servers.indexOf(findShardServer(partition, servers));
  return [...servers.slice(first), ...servers.slice(0, first)];
}

/** Returns the first of `servers` whose copy has every record that any copy shows to readers. */
export function selectCurrentServer(
  servers: readonly Address[],
  copies: readonly (ShardPosition & { readonly server: Address })[],
): Address | undefined {
  const visible = Math.max(...copies.map(({ visibleUpTo }) => visibleUpTo));
  return servers.find((server) =>
    copies.some((copy) => copy.server === server && copy.durableUpTo >= visible),
  );
}

/** A shard's ID is its partition plus the log position after which it starts. */
export const formatShardId = (partition: string, from: Lsn): string => `${partition}:${from}`;

export const parseShardPartition = (shard: string): string =>
  shard.slice(0, shard.lastIndexOf(":"));

/** True if the shard starts at the beginning of its partition's log, so that it has no parent. */
export const isRootShard = (shard: string): boolean => shard.endsWith(":0");
