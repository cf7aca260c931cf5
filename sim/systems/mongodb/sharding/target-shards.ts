import { getCachedKeyHash } from "../../../parts/items/key-hash.ts";
import type { MongoRequest } from "../messages.ts";
import { type ClusterMap, findShardForHash, listShardsWithChunks } from "./cluster-map.ts";

/**
 * Returns the shards that a request needs. Returns undefined for cross-shard and interactive
 * transactions, which are not supported.
 */
export function findTargetShards(
  map: ClusterMap,
  request: MongoRequest,
  salt?: string,
): readonly string[] | undefined {
  const findShard = (key: string) => findShardForHash(map, getCachedKeyHash(key, salt));
  switch (request.kind) {
    case "get":
    case "put":
    case "update":
    case "delete":
      return [findShard(request.key)];
    case "query":
      if (request.index === undefined) return [findShard(request.key)];
      return listShardsWithChunks(map);
    case "scan":
      return listShardsWithChunks(map);
    case "transact-get":
    case "transact-write": {
      const items = request.kind === "transact-get" ? request.items : request.actions;
      const shards = new Set(items.map(({ key }) => findShard(key)));
      return shards.size === 1 ? [...shards] : undefined;
    }
    default:
      return undefined;
  }
}
