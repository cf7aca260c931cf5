/**
 * A global table's replicator processes one batch per poll. It checkpoints the batch once the other
 * Region has acknowledged all of its changes.
 */

import { replicate } from "../../global-tables/replicator.ts";
import { applyAndReport } from "./apply.ts";
import {
  type ConsumerEffects,
  type ConsumerState,
  type ReplicatorBatch,
  type ShardReader,
  writeCheckpoint,
} from "./state.ts";

const workTimerPrefix = "work ";

export function beginBatch(
  state: ConsumerState,
  reader: ShardReader,
  batch: ReplicatorBatch,
  effects: ConsumerEffects,
): void {
  const { consumerProcessingTime } = state.setup.config;
  reader.batch = batch;
  effects.setTimer(workTimerPrefix + reader.id, consumerProcessingTime, consumerProcessingTime);
}

/** Sends a batch to the other Region once its processing time has passed. */
export function onWorkDone(state: ConsumerState, timer: string, effects: ConsumerEffects): void {
  const shard = timer.slice(workTimerPrefix.length);
  const batch = state.readers.get(shard)?.batch;
  if (batch === undefined) return;
  const isSent = replicate(state, shard, batch.records, effects);
  if (!isSent || state.setup.config.bugs.includes("replication-noted-when-sent"))
    onBatchReplicated(state, shard, effects);
}

/**
 * Completes and checkpoints a batch that the other Region has fully acknowledged.
 *
 * @param shard undefined if no batch has completed
 */
export function onBatchReplicated(
  state: ConsumerState,
  shard: string | undefined,
  effects: ConsumerEffects,
): void {
  const reader = shard === undefined ? undefined : state.readers.get(shard);
  if (reader?.batch === undefined) return;
  const { records, next } = reader.batch;
  applyAndReport(state, reader, records, effects);
  reader.checkpoint = records.at(-1)!.sequence;
  reader.iterator = next;
  reader.isFinished = next === undefined;
  reader.batch = undefined;
  if (reader.isFinished) effects.mark("shard-read-out");
  writeCheckpoint(state, effects);
}

/** Finishes a closed shard that has no more records. */
export function finishShard(
  state: ConsumerState,
  reader: ShardReader,
  effects: ConsumerEffects,
): void {
  reader.isFinished = true;
  reader.checkpoint ??= reader.iterator?.after;
  effects.mark("shard-read-out");
  writeCheckpoint(state, effects);
}
