/** Lists the shards of a table's stream, with the Region's internal IDs. */

import { keyHash } from "../../../sim/parts/key-hash.ts";
import type { Lsn } from "../../../sim/parts/replicated-log.ts";
import type { ShardInfo } from "../../../sim/systems/dynamodb/streams/messages.ts";
import { ApiError, notFound } from "../api-error.ts";
import type { Context } from "../context.ts";

export async function listShards(
  { region }: Context,
  table: string,
): Promise<readonly ShardInfo[]> {
  const response = await region.readStream({ kind: "list-shards", table });
  if (response?.kind === "shards") return response.shards;
  throw new ApiError("InternalServerError", "Internal server error");
}

/**
 * Returns the API's shard ID: the shard's start position, and an 8-digit hash that distinguishes
 * shards with the same start.
 */
export function formatShardId(id: string): string {
  const startPosition = id.slice(id.lastIndexOf(":") + 1);
  return `shardId-${startPosition.padStart(20, "0")}-${keyHash(id).slice(0, 8)}`;
}

export async function findShardId(context: Context, table: string, name: string): Promise<string> {
  const shards = await listShards(context, table);
  const shard = shards.find(({ id }) => formatShardId(id) === name);
  if (shard !== undefined) return shard.id;
  throw notFound(`Requested resource not found: Shard: ${name} not found`);
}

/** Formats a log position as a 21-digit sequence number that sorts in log order. */
export const formatSequenceNumber = (position: number): string =>
  `1${String(position).padStart(20, "0")}`;

export const parseSequenceNumber = (sequence: string): Lsn => Number(sequence.slice(1)) as Lsn;
