/**
 * The leader's side of a stream. It sends committed changes to every stream server, in log order
 * and one batch at a time, and continues when a majority has the batch on disk. A server accepts
 * each position only once, so a new leader can safely resend records.
 *
 * Public sources say only that each partition has a shard. In this model, the servers are separate
 * machines so that readers do not load the group, and batches are read from the log so that no
 * second buffer is needed while they are down.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { type Lsn, recordAt } from "../../../parts/replication/replicated-log.ts";
import { streamName, streamSince, streamSplit } from "../derived.ts";
import type { ReplicaEffects } from "../messages.ts";
import { getConsumerPosition } from "../replication-group/consumer-positions.ts";
import { recordConsumerProgress } from "../replication-group/consumer-progress.ts";
import { logGroupCommand } from "../replication-group/group-commands.ts";
import { buggy, type PublisherState, type ReplicaState } from "../replication-group/state.ts";
import type { CloseShard, ShardSplit, StreamAck, StreamAppend, StreamRecord } from "./messages.ts";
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
  if (!isHeld) for (const server of derivedData.streams) effects.send(server, append, bytes);
  const { streamRetryInterval } = state.setup.config;
  effects.setTimer("stream", streamRetryInterval, streamRetryInterval);
}

/** Builds a batch of the changes after a position. Returns undefined if there are no new records. */
function buildNextBatch(state: ReplicaState, position: Lsn): StreamAppend | undefined {
  const { derived: derivedData, partition = "", config } = state.setup;
  // The log records where the stream starts if it was enabled after the table was created.
  const since = state.consumerPositions?.get(streamSince);
  const start = Math.max(since ?? 0, state.consumerPositions?.get(streamSplit) ?? 0);
  const after = Math.max(position, start) as Lsn;
  const end = buggy(state, "stream-shows-uncommitted") ? state.log.last : state.committed;
  const upTo = Math.min(end, after + config.streamPublishBatchSize) as Lsn;
  const label = derivedData?.table.stream?.label;
  // An empty batch creates the shard.
  const createsShard = label !== undefined && upTo === after && !state.publishing?.hasShard;
  if (upTo <= after && !createsShard) return undefined;
  const view = derivedData?.table.stream?.view ?? "keys-only";
  const records: StreamRecord[] = [];
  const splits: ShardSplit[] = [];
  let rollovers: Lsn[] | undefined;
  for (let lsn = after + 1; lsn <= upTo; lsn += 1) {
    const record = recordAt(state.log, lsn);
    if (record === undefined) continue;
    const { order: groupCommand } = record;
    if (groupCommand?.kind === "split") splits.push({ at: record.lsn, child: groupCommand.child });
    if (groupCommand?.kind === "rollover") rollovers = [...(rollovers ?? []), record.lsn];
    const change = toStreamRecord(record, view, buggy(state, "stream-shows-what-changed-nothing"));
    if (change !== undefined) records.push(change);
  }
  const table = derivedData?.table.name ?? "";
  return {
    kind: "stream-append",
    table,
    partition,
    after,
    upTo,
    records,
    splits,
    ...(label !== undefined && { label }),
    ...(since !== undefined && { since }),
    ...(rollovers && { rollovers }),
    ...(after === start && { isFirst: true }),
  };
}

export function onStreamAcknowledged(
  state: ReplicaState,
  ack: StreamAck,
  at: LocalTime,
  effects: ReplicaEffects,
  from: Address,
): void {
  const { publishing } = state;
  if (publishing === undefined || state.role !== "leader") return;
  const upTo = countAcknowledgment(state, publishing, from, ack.upTo);
  if (upTo === undefined || upTo < publishing.durableUpTo) return;
  publishing.durableUpTo = upTo;
  publishing.waiting = false;
  if (state.setup.derived?.table.stream?.label !== undefined) publishing.hasShard = true;
  effects.cancelTimer("stream");
  recordConsumerProgress(state, streamName, upTo, at, effects);
  publishToStream(state, at, effects);
}

/** Returns the position that a majority has on disk, if this acknowledgment completes a batch. */
function countAcknowledgment(
  { setup }: ReplicaState,
  publishing: PublisherState,
  from: Address,
  upTo: Lsn,
): Lsn | undefined {
  const { streams, table } = setup.derived!;
  publishing.acknowledged ??= streams.map(() => -1);
  publishing.acknowledged[streams.indexOf(from)] = upTo;
  const awaitsShard = table.stream?.label !== undefined && !publishing.hasShard;
  const required = publishing.durableUpTo + (awaitsShard ? 0 : 1);
  const positions = publishing.acknowledged.filter((position) => position >= required);
  if (2 * positions.length <= streams.length) return undefined;
  return positions.sort((one, other) => other - one)[streams.length >> 1] as Lsn;
}

/** Logs a rollover, so that every server closes the shard at the same position. */
export function onCloseShard(
  state: ReplicaState,
  { from }: CloseShard,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { publishing } = state;
  if (publishing === undefined || state.role !== "leader") return;
  // Every server makes the request, until the rollover reaches it.
  if (from < (publishing.rolledOverAt ?? 0)) return;
  effects.mark("shard-rolled-over");
  publishing.rolledOverAt = logGroupCommand(state, { kind: "rollover" }, at, effects);
}

/** The batch or its acknowledgment was lost, so resend it. */
export function onStreamTimer(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  if (state.publishing === undefined || state.role !== "leader") return;
  state.publishing.waiting = false;
  publishToStream(state, at, effects);
}
