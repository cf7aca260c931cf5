/**
 * A stream server stores a copy of every shard in its Region and serves readers. It persists records
 * before it acknowledges them. AWS has not published its design. Here, a partition's log determines
 * its shards and sequence numbers, so each copy is a prefix of the same sequence, and any server
 * can take over the readers of another without an election. The server has its own machine, so
 * readers cannot slow down the partition.
 *
 * `state.shardsByPartition` holds each partition's shards. A partition's log is received up to position
 * `upTo`, durable up to `kept` and visible to readers up to `shown`.
 */

import type { Address, Role } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { describe } from "../describe.ts";
import type { DynamoMessage } from "../messages.ts";
import { setLongTailTimer } from "../random-delays.ts";
import { onTableSteps } from "./deleted-tables.ts";
import type { ShardCopy, StreamAppend } from "./messages.ts";
import { clonePartitionShards, packOldRecords } from "./packed-records.ts";
import {
  appendStreamBatch,
  createPartitionShards,
  getShardPosition,
  isShardDueForRollover,
  listPartitionShards,
  trimShards,
} from "./partition-shards.ts";
import type {
  StreamDiskRecord,
  StreamServerEffects,
  StreamServerSetup,
  StreamServerState,
} from "./server-state.ts";
import {
  comparePeers,
  fillGap,
  getReceivedPosition,
  onCopyRequest,
  onCopyTimer,
  onPeerPositions,
  requestCopy,
} from "./shard-copies.ts";
import { echoCallNumber, onGetIterator, onGetRecords } from "./shard-reads.ts";
import type { PartitionShards } from "./shards.ts";
import { sumRecordBytes } from "./stream-record.ts";

export const streamServer: Role<
  StreamServerState,
  DynamoMessage,
  StreamDiskRecord,
  StreamServerSetup
> = {
  name: "stream-server",
  periodicTimers: ["trim"],
  describe,

  start(_self, setup, { records, restarted }, at, effects) {
    const state: StreamServerState = {
      setup,
      shardsByPartition: new Map(),
      readers: new Map(),
      leaders: new Map(),
    };
    for (const record of records) {
      if (record.kind === "stream-checkpoint") {
        for (const partitionShards of record.shelves)
          state.shardsByPartition.set(
            partitionShards.partition,
            clonePartitionShards(partitionShards),
          );
        continue;
      }
      const recovered = getOrCreatePartitionShards(state, record);
      appendStreamBatch(recovered, record, at);
      recovered.kept = recovered.upTo;
      recovered.shown = recovered.upTo;
    }
    scheduleTrim(state, effects);
    if (restarted && setup.peers !== undefined) comparePeers(state, effects);
    return state;
  },

  handle(state, event, effects) {
    if (event.kind === "persisted") {
      if (event.record.kind === "stream-append") onBatchPersisted(state, event.record, effects);
    } else if (event.kind === "timer") onTimer(state, event.timer, event.at, effects);
    else if (event.kind === "message") {
      onMessage(state, event.from, event.message, event.at, effects);
    }
  },
};

function getOrCreatePartitionShards(
  { shardsByPartition }: StreamServerState,
  append: StreamAppend,
): PartitionShards {
  const known = shardsByPartition.get(append.partition);
  if (known !== undefined) return known;
  const created = createPartitionShards(append);
  shardsByPartition.set(append.partition, created);
  return created;
}

function onMessage(
  state: StreamServerState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  switch (message.kind) {
    case "stream-append":
      return onAppend(state, from, message, at, effects);
    case "table-steps":
      return onTableSteps(state, from, message, at, effects);
    case "copy-shard":
      return onCopyRequest(state, from, message, effects);
    case "shard-copy":
      return onCopy(state, from, message, at, effects);
    case "list-shard-positions": {
      const positions = [...state.shardsByPartition.values()].map(getShardPosition);
      return effects.send(from, { kind: "shard-positions", positions });
    }
    case "shard-positions":
      return onPeerPositions(state, from, message.positions, effects);
    case "list-shards": {
      const tablePartitions = [...state.shardsByPartition.values()].filter(
        ({ table }) => table === message.table,
      );
      const shards = tablePartitions.flatMap((partitionShards) =>
        listPartitionShards(partitionShards, message.call !== undefined),
      );
      const positions = state.setup.peers && { positions: tablePartitions.map(getShardPosition) };
      return effects.send(from, {
        kind: "shards",
        shards,
        ...positions,
        ...echoCallNumber(message),
      });
    }
    case "get-iterator":
      return onGetIterator(state, from, message, at, effects);
    case "get-records":
      return onGetRecords(state, from, message, at, effects);
    default:
      throw new RangeError(
        `a stream server received an unexpected "${message.kind}" message from ${from}`,
      );
  }
}

function onAppend(
  state: StreamServerState,
  from: Address,
  append: StreamAppend,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  const { partition, after, since, isFirst } = append;
  state.leaders.set(partition, from);
  // An earlier stream of the partition may precede position `since`, and only the peers have it.
  const isContiguous =
    after <= getReceivedPosition(state, partition) || (isFirst && after !== since);
  if (isContiguous || state.setup.peers === undefined)
    return storeBatch(state, append, at, effects);
  const known = state.shardsByPartition.get(partition);
  if (known && state.setup.config.bugs.includes("shard-takeover-skips-missed-records"))
    return storeBatch(state, { ...append, after: known.upTo }, at, effects);
  fillGap(state, append, after, append, effects);
}

function onCopy(
  state: StreamServerState,
  from: Address,
  { partition, batch }: ShardCopy,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  const gap = state.copying?.gaps.get(partition);
  if (gap === undefined) return;
  const before = getReceivedPosition(state, partition);
  if (batch !== undefined && batch.upTo > before) storeBatch(state, batch, at, effects);
  const position = getReceivedPosition(state, partition);
  // If a peer has nothing newer, no acknowledged record precedes the start of a new stream.
  if (position >= gap.end || (batch === undefined && gap.nextBatch?.isFirst)) {
    state.copying!.gaps.delete(partition);
    if (gap.nextBatch !== undefined) storeBatch(state, gap.nextBatch, at, effects);
  } else if (position > before) requestCopy(state, from, partition, effects);
}

/**
 * Accepts each position once. A duplicate batch is acknowledged again, and a batch that would leave
 * a gap is not appended.
 */
function storeBatch(
  state: StreamServerState,
  append: StreamAppend,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  const { partition, after, upTo, since = 0 } = append;
  // The first batch is persisted even if it is empty, so that its shard survives a restart.
  const isFirst = !state.shardsByPartition.has(partition);
  const partitionShards = getOrCreatePartitionShards(state, append);
  const acceptsDuplicates = state.setup.config.bugs.includes("stream-takes-batches-twice");
  const { upTo: receivedUpTo, kept: durableUpTo } = partitionShards;
  const leavesGap = after > Math.max(receivedUpTo, since);
  const isDuplicate = upTo <= receivedUpTo && !isFirst;
  if (leavesGap || (isDuplicate && !acceptsDuplicates)) {
    if (durableUpTo >= receivedUpTo) sendAck(state, partitionShards, effects);
    return;
  }
  const { config, peers } = state.setup;
  const isDue = isShardDueForRollover(partitionShards, at, config.streamShardLifetime);
  // An unreplicated server persists its own rollover, so that recovery recreates the same shard IDs.
  const batch: StreamAppend = isDue && peers === undefined ? { ...append, rolls: true } : append;
  if (batch.rolls) effects.mark("shard-rolled-over");
  const { from } = partitionShards.shards.at(-1)!;
  appendStreamBatch(partitionShards, batch, at, acceptsDuplicates);
  effects.persist(batch, sumRecordBytes(append.records));
  const leader = state.leaders.get(partition);
  if (isDue && leader !== undefined && partitionShards.shards.at(-1)!.from === from && !batch.rolls)
    effects.send(leader, { kind: "close-shard", partition, from });
}

function onBatchPersisted(
  state: StreamServerState,
  { partition, upTo }: StreamAppend,
  effects: StreamServerEffects,
): void {
  const partitionShards = state.shardsByPartition.get(partition);
  if (partitionShards === undefined) return;
  if (upTo > partitionShards.kept) partitionShards.kept = upTo;
  sendAck(state, partitionShards, effects);
  scheduleVisibility(state, partition, upTo, effects);
  const { packing } = state.setup;
  if (packing !== undefined && packOldRecords(partitionShards, packing))
    writeCheckpoint(state, effects);
}

/**
 * Writes a checkpoint that replaces the earlier disk records, so that records that have been packed
 * or trimmed in memory do not stay on disk.
 */
function writeCheckpoint(
  { shardsByPartition }: StreamServerState,
  effects: StreamServerEffects,
): void {
  effects.checkpoint({
    kind: "stream-checkpoint",
    shelves: [...shardsByPartition.values()].map(clonePartitionShards),
  });
}

function sendAck(
  { leaders }: StreamServerState,
  { partition, kept: durableUpTo }: PartitionShards,
  effects: StreamServerEffects,
): void {
  const leader = leaders.get(partition);
  if (leader !== undefined)
    effects.send(leader, { kind: "stream-kept", partition, upTo: durableUpTo });
}

/** Makes records visible after a random delay, which is long in 2% of cases. */
function scheduleVisibility(
  { setup }: StreamServerState,
  partition: string,
  upTo: Lsn,
  effects: StreamServerEffects,
): void {
  const { streamDelay: median, streamDelayP99: p99 } = setup.config;
  setLongTailTimer(effects, `show ${upTo} ${partition}`, {
    median,
    p99,
    isSlow: effects.pick(50) === 0,
  });
}

function onTimer(
  state: StreamServerState,
  timer: string,
  at: LocalTime,
  effects: StreamServerEffects,
): void {
  if (timer === "copy") return onCopyTimer(state, effects);
  if (timer === "trim") {
    const horizon = (at - state.setup.config.streamRetention) as LocalTime;
    for (const partitionShards of state.shardsByPartition.values())
      trimShards(partitionShards, horizon);
    if (state.setup.packing !== undefined) writeCheckpoint(state, effects);
    return scheduleTrim(state, effects);
  }
  // Any other timer is named "show <position> <partition>" and makes records visible.
  const [, upTo = "0", ...partition] = timer.split(" ");
  const partitionShards = state.shardsByPartition.get(partition.join(" "));
  if (partitionShards !== undefined && Number(upTo) > partitionShards.shown)
    partitionShards.shown = Number(upTo) as Lsn;
}

/** Trims 24 times per retention period. */
function scheduleTrim({ setup }: StreamServerState, effects: StreamServerEffects): void {
  const interval = Math.ceil(setup.config.streamRetention / 24) as Duration;
  effects.setTimer("trim", interval, interval);
}
