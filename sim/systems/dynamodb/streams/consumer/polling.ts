/** A consumer polls each of its shards for records at a fixed interval. */

import { between, type LocalTime, seconds } from "../../../../kernel/time.ts";
import type { StreamReadRefused } from "../facts.ts";
import type { IteratorResponse, StreamReadRejected, StreamRecords } from "../messages.ts";
import { findShardServer, parseShardPartition } from "../shard-placement.ts";
import { beginBatch, finishShard } from "./batch-processing.ts";
import { applyEventFilter, shouldWaitForMore } from "./batch-selection.ts";
import { defaultBatchSize } from "./lanes.ts";
import type { ConsumerEffects, ConsumerState, ShardReader } from "./state.ts";

/** A request that gets no response within this time is repeated. */
const requestTimeout = seconds(1);

/** Polls every readable shard that has no batch in progress. */
export function pollShards(state: ConsumerState, at: LocalTime, effects: ConsumerEffects): void {
  const { streamPoll } = state.setup.config;
  effects.setTimer("poll", streamPoll, streamPoll);
  for (const reading of state.readings.values()) {
    if (reading.over || reading.batch !== undefined || !isReady(state, reading)) continue;
    if (reading.asked !== undefined && between(reading.asked, at) < requestTimeout) continue;
    reading.asked = at;
    pollShard(state, reading, effects);
  }
}

/**
 * A child shard is not read until its parent is finished, because the parent holds earlier changes
 * to the same items.
 */
function isReady({ readings, setup }: ConsumerState, { parent, done }: ShardReader): boolean {
  if (parent === undefined || done !== undefined || setup.spec.mistake === "no-lineage")
    return true;
  return readings.get(parent)?.over === true;
}

function pollShard({ setup }: ConsumerState, reading: ShardReader, effects: ConsumerEffects): void {
  const { id: shard, iterator, done, parent } = reading;
  const server = findShardServer(parseShardPartition(shard), setup.servers);
  if (iterator !== undefined) {
    const { batch = defaultBatchSize, parallel = 1 } = setup.spec;
    const limit = batch * parallel;
    const asked = { kind: "get-records", iterator, limit } as const;
    const isReplicator = setup.replication !== undefined;
    return effects.send(server, isReplicator ? { ...asked, isReplicator } : asked);
  }
  const startPosition = parent === undefined ? (setup.spec.from ?? "trim-horizon") : "trim-horizon";
  const type =
    done === undefined
      ? { kind: startPosition }
      : { kind: "after-sequence" as const, sequence: done };
  effects.send(server, { kind: "get-iterator", shard, type });
}

export function onIterator(state: ConsumerState, { shard, iterator }: IteratorResponse): void {
  const reading = state.readings.get(shard);
  // A late or duplicate response must not move the consumer, or it would repeat or skip records.
  if (reading === undefined || reading.iterator !== undefined) return;
  if (iterator !== undefined && iterator.after < (reading.done ?? 0)) return;
  reading.asked = undefined;
  reading.iterator = iterator;
}

export function onRecords(
  state: ConsumerState,
  { shard, asked, records: received, next }: StreamRecords,
  at: LocalTime,
  effects: ConsumerEffects,
): void {
  const reading = state.readings.get(shard);
  // Ignore a response to an earlier request.
  if (reading?.iterator?.after !== asked || reading.batch !== undefined || reading.over) return;
  reading.asked = undefined;
  const records = applyEventFilter(state, received);
  // The records will be read again, along with any that have arrived by then.
  if (
    next !== undefined &&
    records.length > 0 &&
    shouldWaitForMore(state, reading, received.length, at)
  )
    return;
  delete reading.gathering;
  if (records.length > 0) return beginBatch(state, reading, { records, next }, effects);
  if (next === undefined) finishShard(state, reading, effects);
  else reading.iterator = next;
}

/**
 * Handles a rejected read. A throttled read is retried later. Otherwise the consumer requests a new
 * iterator.
 */
export function onReadRejected(
  state: ConsumerState,
  { shard, reason, asked }: StreamReadRejected,
  effects: ConsumerEffects,
): void {
  const reading = state.readings.get(shard);
  if (reading === undefined) return;
  // A late "trimmed" response would discard the progress made since.
  if (asked !== undefined && asked !== reading.iterator?.after) return;
  reading.asked = undefined;
  const fact: StreamReadRefused = { kind: "stream-read-refused" };
  effects.note(fact);
  if (reason === "limit-exceeded") return;
  reading.iterator = undefined;
  // The next records have been trimmed, so restart from the trim horizon.
  if (reason === "trimmed") reading.done = undefined;
}
