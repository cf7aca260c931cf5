/**
 * The leader's side of a stream. It sends committed changes to the server that holds the
 * partition's shard, in log order and one batch at a time. The server accepts each position only
 * once, so a new leader can safely resend records.
 *
 * Public sources say only that each partition has a shard. In this model, the server is a separate
 * machine so that readers do not load the group, and batches are read from the log so that no
 * second buffer is needed while a server is down.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { type Lsn, recordAt } from "../../../parts/replication/replicated-log.ts";
import { streamName, streamSince } from "../derived.ts";
import type { ReplicaEffects } from "../messages.ts";
import { getConsumerPosition } from "../replication-group/consumer-positions.ts";
import { recordConsumerProgress } from "../replication-group/consumer-progress.ts";
import { buggy, type ReplicaState } from "../replication-group/state.ts";
import type { ShardSplit, StreamAck, StreamAppend, StreamRecord } from "./messages.ts";
import { findShardServer } from "./shard-placement.ts";
import { toStreamRecord } from "./stream-record.ts";

/** Sends the next batch, unless one is awaiting acknowledgment. */
export function publishToStream(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  const { derived: derivedData, partition } = state.setup;
  if (derivedData?.table.stream === undefined || partition === undefined) return;
  state.publishing ??= { durableUpTo: getConsumerPosition(state, streamName), waiting: false };
  if (state.publishing.waiting) return;
  const append = buildNextBatch(state, state.publishing.durableUpTo);
  if (append === undefined) return;
  state.publishing.waiting = true;
  if (buggy(state, "stream-followed-when-sent")) {
    recordConsumerProgress(state, streamName, append.upTo, at, effects);
  }
  const bytes = append.records.reduce((sum, record) => sum + record.bytes, 0);
  const isHeld =
    buggy(state, "stream-waits-for-all-replicas") &&
    [...state.progress.values()].some(({ persisted }) => persisted <= append.after);
  if (!isHeld) effects.send(findShardServer(partition, derivedData.streams), append, bytes);
  const { streamRetryInterval } = state.setup.config;
  effects.setTimer("stream", streamRetryInterval, streamRetryInterval);
}

/** Builds a batch of the changes after `after`. Returns undefined if there are no new records. */
function buildNextBatch(state: ReplicaState, after: Lsn): StreamAppend | undefined {
  const { derived: derivedData, partition = "", config } = state.setup;
  const end = buggy(state, "stream-shows-uncommitted") ? state.log.last : state.committed;
  const upTo = Math.min(end, after + config.streamPublishBatchSize) as Lsn;
  const label = derivedData?.table.stream?.label;
  // An empty batch creates the shard.
  const createsShard = label !== undefined && upTo === after && !state.publishing?.hasShard;
  if (upTo <= after && !createsShard) return undefined;
  const view = derivedData?.table.stream?.view ?? "keys-only";
  const records: StreamRecord[] = [];
  const splits: ShardSplit[] = [];
  for (let lsn = after + 1; lsn <= upTo; lsn += 1) {
    const record = recordAt(state.log, lsn);
    if (record === undefined) continue;
    const { order: groupCommand } = record;
    if (groupCommand?.kind === "split") splits.push({ at: record.lsn, child: groupCommand.child });
    const change = toStreamRecord(record, view, buggy(state, "stream-shows-what-changed-nothing"));
    if (change !== undefined) records.push(change);
  }
  const table = derivedData?.table.name ?? "";
  const append = {
    kind: "stream-append",
    table,
    partition,
    after,
    upTo,
    records,
    splits,
    ...(label === undefined ? {} : { label }),
  } as const;
  // The log records where the stream starts if it was enabled after the table was created.
  const since = state.consumerPositions?.get(streamSince);
  return since === undefined ? append : { ...append, since };
}

export function onStreamAcknowledged(
  state: ReplicaState,
  { upTo }: StreamAck,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { publishing } = state;
  if (publishing === undefined || state.role !== "leader" || upTo < publishing.durableUpTo) return;
  publishing.durableUpTo = upTo;
  publishing.waiting = false;
  if (state.setup.derived?.table.stream?.label !== undefined) publishing.hasShard = true;
  effects.cancelTimer("stream");
  recordConsumerProgress(state, streamName, upTo, at, effects);
  publishToStream(state, at, effects);
}

/** The batch or its acknowledgment was lost, so resend it. */
export function onStreamTimer(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  if (state.publishing === undefined || state.role !== "leader") return;
  state.publishing.waiting = false;
  publishToStream(state, at, effects);
}
