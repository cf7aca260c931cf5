/**
 * Logged batches: multi-row writes that all take effect eventually. Two other nodes store the batch
 * until its writes complete, and replay it if the coordinator fails. Readers can see a partial
 * batch in the meantime (`BatchlogManager`).
 *
 * `call` is the coordinator's ID of a batch, and its `parts` are the IDs of its unfinished writes.
 */

import type { Address } from "../../kernel/role.ts";
import { after, between, type Duration, type LocalTime, seconds } from "../../kernel/time.ts";
import type { Done, Failed, RequestId, TransactWrite } from "../../parts/requests/operation.ts";
import { flushHints } from "./hints.ts";
import type { WriteLevel } from "./levels.ts";
import type { CassandraEffects } from "./messages.ts";
import { canSatisfyLevel, getReplicas, getRequiredResponses } from "./placement.ts";
import { itemValue, type KeyedRow } from "./rows.ts";
import { type BatchCall, isDown, type NodeState } from "./state.ts";
import { nextTimestamp } from "./timestamps.ts";
import type { BatchLogged, ForgetBatch, LogBatch } from "./write-messages.ts";
import { type Change, createRow, replicateWrite } from "./write-path.ts";

/** How often a node looks for unfinished batches. */
const replayEvery = seconds(10);
/** The assumed size of one write in a message. */
const bytesPerWrite = 64;

interface Batch extends TransactWrite {
  readonly actions: readonly Extract<TransactWrite["actions"][number], Change>[];
}

interface BatchRequest {
  readonly client: Address;
  readonly request: Batch;
  readonly level: WriteLevel;
  readonly stamp: number | undefined;
}

/** A multi-partition logged batch cannot contain conditions or counter updates. */
export const isBatch = (request: TransactWrite): request is Batch =>
  request.actions.every(
    ({ kind, condition, sort }) =>
      (kind === "put" || kind === "delete") && condition === undefined && sort === undefined,
  );

/**
 * Returns false, without writing anything, if a row has too few live replicas or no node can log
 * the batch.
 */
export function coordinateBatch(
  state: NodeState,
  { client, request, level, stamp }: BatchRequest,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const batchTimestamp = stamp ?? nextTimestamp(state.clock, at);
  const writes = request.actions.map((action): KeyedRow => {
    const key = action.table === undefined ? action.key : `${action.table}/${action.key}`;
    return { key, row: createRow(state, action, batchTimestamp, at) };
  });
  const isWritable = ({ key }: KeyedRow): boolean => {
    const alive = getReplicas(state, key).filter((node) => !isDown(state, node));
    return level === "ANY" || canSatisfyLevel(state, getRequiredResponses(state, level), alive);
  };
  const logNodes = chooseBatchLogNodes(state, level, effects);
  if (logNodes.length === 0 || !writes.every(isWritable)) return false;
  const call = ++state.calls;
  const batchFields = { client, request: request.request, level, since: at };
  state.batches.set(call, { ...batchFields, writes, log: logNodes, waiting: logNodes, parts: [] });
  const message = { kind: "log-batch", call, writes, createdAt: state.now } as const;
  for (const node of logNodes) effects.send(node, message, bytesPerWrite * writes.length);
  watchBatches(state, at, effects);
  return true;
}

export function onLogBatch(
  _state: NodeState,
  from: Address,
  { call, writes }: LogBatch,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  effects.persist({ kind: "logged", from, call, writes, at }, bytesPerWrite * writes.length);
}

/** Starts the writes once the batch is durable on all batch log nodes. */
export function onBatchLogged(
  state: NodeState,
  from: Address,
  { call }: BatchLogged,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const batch = state.batches.get(call);
  if (batch === undefined || !batch.waiting.includes(from)) return;
  batch.waiting = batch.waiting.filter((node) => node !== from);
  if (batch.waiting.length === 0) writeAll(state, call, batch, at, effects);
}

function writeAll(
  state: NodeState,
  call: number,
  batch: BatchCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { writes, level } = batch;
  // The IDs are negative so that they cannot collide with client request IDs.
  batch.parts = writes.map(() => -++state.calls as RequestId);
  for (const [index, { key, row }] of writes.entries()) {
    const request = batch.parts[index]!;
    const write = { client: state.self, request, key, level, row };
    const isSent = replicateWrite(state, write, at, effects);
    // Replicas were marked down after the batch was logged. The batch log will replay it.
    if (!isSent) return failBatch(state, call, batch, effects);
  }
}

/**
 * Handles the completion or timeout of one of a batch's writes. Returns true if the response
 * belonged to a batch.
 */
export function onPartWritten(
  state: NodeState,
  { kind, request }: Done | Failed,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  for (const [call, batch] of state.batches) {
    if (!batch.parts.includes(request)) continue;
    if (kind === "failed") failBatch(state, call, batch, effects);
    else {
      batch.parts = batch.parts.filter((part) => part !== request);
      if (batch.parts.length === 0) finishBatch(state, call, batch, at, effects);
    }
    return true;
  }
  return false;
}

function finishBatch(
  state: NodeState,
  call: number,
  { client, request, writes, log: logNodes, replays: replayedBatch }: BatchCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  state.batches.delete(call);
  if (replayedBatch !== undefined) {
    // The hints replace the batch, so they must survive a crash (BatchlogManager).
    flushHints(state, effects);
    return effects.persist({ kind: "unlogged", batch: replayedBatch, at });
  }
  for (const node of logNodes)
    effects.send(node, { kind: "forget-batch", call, createdAt: state.now });
  const parts = writes.map(({ row }) => ({ value: itemValue(row, at) }));
  effects.send(client, { kind: "done", request, value: undefined, parts });
}

/** Fails the request. The batch log nodes will still replay the batch. */
function failBatch(
  state: NodeState,
  call: number,
  { client, request, replays }: BatchCall,
  effects: CassandraEffects,
): void {
  state.batches.delete(call);
  if (replays !== undefined) return;
  effects.mark("batch-timed-out");
  effects.send(client, { kind: "failed", request, reason: "write-timeout" });
}

export const onForgetBatch = (
  _state: NodeState,
  from: Address,
  { call }: ForgetBatch,
  at: LocalTime,
  effects: CassandraEffects,
): void => effects.persist({ kind: "unlogged", batch: `${from} ${call}`, at });

/** Sets the timeout timer of this node's own batches and the replay timer of its batch log. */
export function watchBatches(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  if (state.batches.size > 0 && !state.isWatchingBatches) {
    state.isWatchingBatches = true;
    let deadline: number = after(at, state.setup.config.writeTimeout);
    for (const batch of state.batches.values())
      deadline = Math.min(deadline, computeDeadline(state, batch));
    const wait = Math.max(1, deadline - at) as Duration;
    effects.setTimer("batch-time-out", wait, wait);
  }
  if (state.batchLog.size === 0 || state.isReplaying) return;
  state.isReplaying = true;
  // Replays run at fixed intervals from the node's start time. After quick restarts, `started` can
  // be ahead of the clock.
  const uptime = Math.max(0, at - state.started) + (state.uptime ?? 0);
  const wait = (replayEvery - (uptime % replayEvery)) as Duration;
  effects.setTimer("replay-batches", wait, wait);
}

/** Returns the batch's deadline. Logging a batch and applying it each get one write timeout. */
const computeDeadline = ({ setup }: NodeState, { since, waiting }: BatchCall): number =>
  since + (waiting.length > 0 ? 1 : 2) * setup.config.writeTimeout;

export function onBatchTimeOut(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.isWatchingBatches = false;
  for (const [call, batch] of state.batches) {
    if (computeDeadline(state, batch) <= at) failBatch(state, call, batch, effects);
  }
  watchBatches(state, at, effects);
}

/**
 * Replays logged batches that are older than twice the write timeout. Batches older than
 * `gc_grace_seconds` are dropped.
 */
export function replayBatches(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.isReplaying = false;
  const { writeTimeout, gcGrace } = state.setup.config;
  for (const [batch, { writes, at: since }] of state.batchLog) {
    const age = between(since, at);
    if (age < 2 * writeTimeout) continue;
    if (age > gcGrace) {
      effects.mark("batch-dropped");
      effects.persist({ kind: "unlogged", batch, at });
      continue;
    }
    effects.mark("batch-replayed");
    const call: BatchCall = {
      client: state.self,
      request: 0 as RequestId,
      level: "ANY",
      since: at,
      writes,
      log: [],
      waiting: [],
      parts: [],
      replays: batch,
    };
    state.batches.set(++state.calls, call);
    writeAll(state, state.calls, call, at, effects);
  }
  watchBatches(state, at, effects);
}

/**
 * Chooses the nodes that store a logged batch: two live nodes in the local data center, on other
 * racks if possible (`ReplicaPlans`). An empty result means that the batch cannot be logged. At
 * level ANY, or in a data center of one node, the coordinator logs it itself.
 */
function chooseBatchLogNodes(
  state: NodeState,
  level: WriteLevel,
  effects: CassandraEffects,
): readonly Address[] {
  const { self, setup, ring } = state;
  const { places } = setup.cluster;
  const location = places[self]!;
  const peers = (ring.split(" ") as Address[]).filter(
    (node) => node !== self && places[node]!.dataCentre === location.dataCentre,
  );
  const others = peers.filter((node) => !isDown(state, node));
  if (others.length === 0) return level === "ANY" || peers.length === 0 ? [self] : [];
  if (others.length <= 2) return others;
  const onOtherRacks = others.filter((node) => places[node]!.rack !== location.rack);
  const candidates = onOtherRacks.length >= 2 ? onOtherRacks : others;
  const firstNode = candidates[effects.pick(candidates.length)]!;
  const remaining = candidates.filter((node) => node !== firstNode);
  const onAnotherRack = remaining.filter((node) => places[node]!.rack !== places[firstNode]!.rack);
  const secondCandidates = onAnotherRack.length > 0 ? onAnotherRack : remaining;
  return [firstNode, secondCandidates[effects.pick(secondCandidates.length)]!];
}
