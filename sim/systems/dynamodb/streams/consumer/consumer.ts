/**
 * A stream consumer discovers shards, reads each one independently with parents before children,
 * and applies batches to its state (Lambda developer guide, with DynamoDB). One worker reads all
 * shards, so a client library's lease table is not modeled.
 *
 * This file dispatches events to their handlers and is the best place to start reading. A customer's
 * consumer continues in `event-source.ts`, and a global table's replicator in `replicator-batches.ts`.
 */

import type { Address, Role } from "../../../../kernel/role.ts";
import type { LocalTime } from "../../../../kernel/time.ts";
import { describe } from "../../describe.ts";
import {
  createReplicatorState,
  isReplicateTimer,
  onReplicated,
  onReplicateTimer,
} from "../../global-tables/replicator.ts";
import { checkPartner, onPartnerProgress } from "../../global-tables/standby-replicator.ts";
import type { DynamoMessage } from "../../messages.ts";
import { isResponse } from "../../request-path/requests.ts";
import type { ShardInfo } from "../messages.ts";
import { formatShardId, isRootShard } from "../shard-placement.ts";
import { onEventSourceTimer } from "./event-source.ts";
import { onIterator, onReadRejected, onRecords, pollShards } from "./polling.ts";
import { onBatchReplicated, onWorkDone } from "./replicator-batches.ts";
import {
  type ConsumerEffects,
  type ConsumerRecord,
  type ConsumerSetup,
  type ConsumerState,
  createShardReader,
  isEventSource,
} from "./state.ts";
import { chooseReadServers, recordListing } from "./takeover.ts";

export const streamConsumer: Role<ConsumerState, DynamoMessage, ConsumerRecord, ConsumerSetup> = {
  name: "stream-consumer",
  periodicTimers: ["poll", "sync"],
  describe,
  // A replicator that is back must not wait for the backoff of its standby's old connection.
  poolsConnections: (_setup, _self, { kind }) => kind === "consumer-progress",

  start(self, setup, { records, restarted }, at, effects) {
    const checkpoint = records[records.length - 1];
    const state: ConsumerState = {
      self,
      setup,
      readers: new Map(),
      totals: checkpoint?.totals ?? { items: 0, sum: 0 },
      archived: checkpoint?.archived ?? 0,
      skipped: checkpoint?.aside ?? [],
      replicating: createReplicatorState(at),
    };
    if (checkpoint?.ahead)
      state.settled = new Map(checkpoint.ahead.map(([id, done]) => [id, new Set(done)]));
    if (setup.spec.kind === "copy") {
      const items = records.flatMap(({ copied = [] }) => copied);
      state.copy = { items: new Map(items.map((item) => [item.key, item])), unwritten: [] };
    }
    // A shard is finished once it is closed and fully processed.
    for (const [id, checkpointed, isFinished] of checkpoint?.shards ?? []) {
      state.readers.set(id, {
        ...createShardReader(id, undefined),
        checkpoint: checkpointed,
        isFinished,
      });
    }
    for (const { partition, after } of restarted ? [] : (setup.openShards ?? [])) {
      const shard = formatShardId(partition, after);
      const iterator = { shard, after, issued: at };
      state.readers.set(shard, { ...createShardReader(shard, undefined), iterator });
    }
    if (checkpoint !== undefined) effects.mark("consumer-resumed");
    syncShards(state, effects);
    pollShards(state, at, effects);
    return state;
  },

  handle(state, event, effects) {
    if (event.kind === "timer") onTimer(state, event.timer, event.at, effects);
    else if (event.kind === "message")
      onMessage(state, event.from, event.message, event.at, effects);
  },
};

function onTimer(
  state: ConsumerState,
  timer: string,
  at: LocalTime,
  effects: ConsumerEffects,
): void {
  if (timer === "sync") return syncShards(state, effects);
  if (timer === "poll") return pollShards(state, at, effects);
  if (isReplicateTimer(timer)) return onReplicateTimer(state, timer, effects);
  if (isEventSource(state.setup)) return onEventSourceTimer(state, timer, at, effects);
  onWorkDone(state, timer, effects);
}

function onMessage(
  state: ConsumerState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: ConsumerEffects,
): void {
  if (isResponse(message)) {
    return onBatchReplicated(state, onReplicated(state, message, effects), effects);
  }
  switch (message.kind) {
    case "shards":
      if (message.positions !== undefined) recordListing(state, from, message.positions);
      return onShards(state, message.shards);
    case "consumer-progress":
      return onPartnerProgress(state, from, message, effects);
    case "iterator-given":
      return onIterator(state, message);
    case "stream-records":
      return onRecords(state, message, at, effects);
    case "stream-refused":
      return onReadRejected(state, message, effects);
    default:
      throw new RangeError(`a stream consumer received an unexpected "${message.kind}" message`);
  }
}

/** Requests the current list of shards. */
function syncShards(state: ConsumerState, effects: ConsumerEffects): void {
  const { spec, servers, config } = state.setup;
  checkPartner(state, effects);
  chooseReadServers(state, effects);
  for (const server of servers) effects.send(server, { kind: "list-shards", table: spec.table });
  effects.setTimer("sync", config.shardSyncInterval, config.shardSyncInterval);
}

/**
 * Registers new shards. A shard that has a parent is not started until the parent's ID is known,
 * unless the injected "no-lineage" bug is on.
 */
function onShards(state: ConsumerState, shards: readonly ShardInfo[]): void {
  for (const { id, parent, isFirst = isRootShard(id) } of shards) {
    const known = state.readers.get(id);
    if (known?.parent !== undefined) continue;
    if (parent === undefined && !isFirst && state.setup.spec.bug !== "no-lineage") continue;
    if (known === undefined) state.readers.set(id, createShardReader(id, parent));
    else if (parent !== undefined) state.readers.set(id, { ...known, parent });
  }
}
