/**
 * Sends a program's stream requests to the stream servers and collects the responses. Shard
 * listings are requested from all servers, and records from the shard's own server.
 */

import type { Address, Effects } from "../../sim/kernel/role.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import type {
  IteratorResponse,
  ShardInfo,
  Shards,
  StreamReadRejected,
  StreamRecords,
} from "../../sim/systems/dynamodb/streams/messages.ts";
import {
  findShardServer as homeOf,
  parseShardPartition,
} from "../../sim/systems/dynamodb/streams/shard-placement.ts";
import type { StreamRequest } from "../operations/region.ts";

export type StreamReply = Shards | IteratorResponse | StreamRecords | StreamReadRejected;

/** The reads in progress, by call number. */
export type StreamReads = Map<number, { pendingReplies: number; readonly shards: ShardInfo[] }>;

type ReadEffects = Effects<StreamRequest, never>;

const timerName = (call: number): string => `stream-${call}`;

export function readStream(
  reads: StreamReads,
  servers: readonly Address[],
  request: StreamRequest & { readonly call: number },
  timeout: Duration,
  effects: ReadEffects,
): void {
  const targets = request.kind === "list-shards" ? servers : [findShardServer(request, servers)];
  reads.set(request.call, { pendingReplies: targets.length, shards: [] });
  effects.setTimer(timerName(request.call), timeout, timeout);
  for (const server of targets) effects.send(server, request);
}

function findShardServer(
  request: Exclude<StreamRequest, { readonly kind: "list-shards" }>,
  servers: readonly Address[],
): Address {
  const shard = request.kind === "get-records" ? request.iterator.shard : request.shard;
  return homeOf(parseShardPartition(shard), servers);
}

/**
 * Returns the complete response, or undefined if more replies are expected or the call has timed
 * out.
 */
export function onReply(
  reads: StreamReads,
  reply: StreamReply,
  effects: ReadEffects,
): { readonly call: number; readonly reply: StreamReply } | undefined {
  const { call = -1 } = reply;
  const read = reads.get(call);
  if (read === undefined) return undefined;
  read.pendingReplies -= 1;
  if (reply.kind === "shards") read.shards.push(...reply.shards);
  if (read.pendingReplies > 0) return undefined;
  reads.delete(call);
  effects.cancelTimer(timerName(call));
  return { call, reply: reply.kind === "shards" ? { kind: "shards", shards: read.shards } : reply };
}

/** Returns the call that timed out, or undefined if the timer is not a stream read's. */
export function expireStreamRead(reads: StreamReads, name: string): number | undefined {
  const call = Number(name.slice("stream-".length));
  return name.startsWith("stream-") && reads.delete(call) ? call : undefined;
}
