/**
 * Logged batches: writes of several rows that all take effect, sooner or later. Two other nodes keep the batch until its
 * writes are done; if the coordinator is gone by then, they write it themselves. Others may see a part of it meanwhile
 * (`BatchlogManager`).
 */

import type { Done, Failed, RequestId, TransactWrite } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import { after, between, type Duration, type LocalTime, seconds } from "../../kernel/time.ts";
import type { WriteLevel } from "./levels.ts";
import type { CassandraEffects } from "./messages.ts";
import { areEnough, needsHere, replicasOf } from "./placement.ts";
import { itemValue, type KeyedRow } from "./rows.ts";
import { type BatchCall, isDown, type NodeState } from "./state.ts";
import { nextStamp } from "./timestamps.ts";
import type { BatchLogged, ForgetBatch, LogBatch } from "./write-messages.ts";
import { type Change, rowOf, spread } from "./writing.ts";

/** How often a node looks for batches that nobody has finished. */
const replayEvery = seconds(10);

interface Batch extends TransactWrite {
  readonly actions: readonly Extract<TransactWrite["actions"][number], Change>[];
}

interface BatchAsked {
  readonly client: Address;
  readonly request: Batch;
  readonly level: WriteLevel;
  readonly stamp: number | undefined;
}

/** Conditions hold for rows of one partition only, and counters are in no logged batch. */
export const isBatch = (request: TransactWrite): request is Batch =>
  request.actions.every(
    ({ kind, condition, sort }) =>
      (kind === "put" || kind === "delete") && condition === undefined && sort === undefined,
  );

/** False: too few replicas of a row are alive, or nobody who could keep the batch. Nothing was written. */
export function coordinateBatch(
  state: NodeState,
  { client, request, level, stamp }: BatchAsked,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const stampOfAll = stamp ?? nextStamp(state.clock, at);
  const writes = request.actions.map((action): KeyedRow => {
    const key = action.table === undefined ? action.key : `${action.table}/${action.key}`;
    return { key, row: rowOf(state, action, stampOfAll, at) };
  });
  const isWritable = ({ key }: KeyedRow): boolean => {
    const alive = replicasOf(state, key).filter((node) => !isDown(state, node));
    return level === "ANY" || areEnough(state, needsHere(state, level), alive);
  };
  const log = batchLogNodes(state, level, effects);
  if (log.length === 0 || !writes.every(isWritable)) return false;
  const call = ++state.calls;
  const asked = { client, request: request.request, level, since: at };
  state.batches.set(call, { ...asked, writes, log, waiting: log, parts: [] });
  for (const node of log)
    effects.send(node, { kind: "log-batch", call, writes }, 64 * writes.length);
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
  effects.persist({ kind: "logged", from, call, writes, at }, 64 * writes.length);
}

/** Once all that keep it have it on disk, its writes begin. */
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
  // Below 0, so that no client's request has the same.
  batch.parts = writes.map(() => -++state.calls as RequestId);
  for (const [index, { key, row }] of writes.entries()) {
    const request = batch.parts[index]!;
    const isSent = spread(state, { client: state.self, request, key, level, row }, at, effects);
    // Replicas were marked down after the batch was logged. The batch log will replay it.
    if (!isSent) return fail(state, call, batch, effects);
  }
}

/** One of its writes is done, or has timed out. True: the answer was for a batch. */
export function onPartWritten(
  state: NodeState,
  { kind, request }: Done | Failed,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  for (const [call, batch] of state.batches) {
    if (!batch.parts.includes(request)) continue;
    if (kind === "failed") fail(state, call, batch, effects);
    else {
      batch.parts = batch.parts.filter((part) => part !== request);
      if (batch.parts.length === 0) finish(state, call, batch, at, effects);
    }
    return true;
  }
  return false;
}

function finish(
  state: NodeState,
  call: number,
  { client, request, writes, log, replays }: BatchCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  state.batches.delete(call);
  if (replays !== undefined) return effects.persist({ kind: "unlogged", batch: replays });
  for (const node of log) effects.send(node, { kind: "forget-batch", call });
  const parts = writes.map(({ row }) => ({ value: itemValue(row, at) }));
  effects.send(client, { kind: "done", request, value: undefined, parts });
}

/** Whoever keeps it will write it. */
function fail(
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
  _at: LocalTime,
  effects: CassandraEffects,
): void => effects.persist({ kind: "unlogged", batch: `${from} ${call}` });

/** One timer for what this node coordinates, one for what it keeps. */
export function watchBatches(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  if (state.batches.size > 0 && !state.isWatchingBatches) {
    state.isWatchingBatches = true;
    let ends: number = after(at, state.setup.config.writeTimeout);
    for (const batch of state.batches.values())
      ends = Math.min(ends, computeDeadline(state, batch));
    const wait = Math.max(1, ends - at) as Duration;
    effects.setTimer("batch-time-out", wait, wait);
  }
  if (state.batchLog.size === 0 || state.isReplaying) return;
  state.isReplaying = true;
  // After quick restarts, `started` is ahead of the clock.
  const wait = (replayEvery - (Math.max(0, at - state.started) % replayEvery)) as Duration;
  effects.setTimer("replay-batches", wait, wait);
}

/** Logging a batch and applying it each get one write timeout. */
const computeDeadline = ({ setup }: NodeState, { since, waiting }: BatchCall): number =>
  since + (waiting.length > 0 ? 1 : 2) * setup.config.writeTimeout;

export function onBatchTimeOut(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.isWatchingBatches = false;
  for (const [call, batch] of state.batches) {
    if (computeDeadline(state, batch) <= at) fail(state, call, batch, effects);
  }
  watchBatches(state, at, effects);
}

/** Its coordinator has had twice the time that it takes. What is older than deletes are remembered is dropped. */
export function replayBatches(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.isReplaying = false;
  const { writeTimeout, gcGrace } = state.setup.config;
  for (const [batch, { writes, at: since }] of state.batchLog) {
    const age = between(since, at);
    if (age < 2 * writeTimeout) continue;
    if (age > gcGrace) {
      effects.mark("batch-dropped");
      effects.persist({ kind: "unlogged", batch });
      continue;
    }
    effects.mark("batch-replayed");
    const own = { client: state.self, request: 0 as RequestId, level: "ANY", since: at } as const;
    const call: BatchCall = { ...own, writes, log: [], waiting: [], parts: [], replays: batch };
    state.batches.set(++state.calls, call);
    writeAll(state, state.calls, call, at, effects);
  }
  watchBatches(state, at, effects);
}

/** Who keeps a logged batch: two live nodes of this data centre, of other racks if there are any (`ReplicaPlans`). */

/** None: the batch cannot be logged. At ANY the coordinator does it itself then. */
export function batchLogNodes(
  state: NodeState,
  level: WriteLevel,
  effects: CassandraEffects,
): readonly Address[] {
  const { self, setup, ring } = state;
  const { places } = setup.cluster;
  const here = places[self]!;
  const others = (ring.split(" ") as Address[]).filter(
    (node) => node !== self && places[node]!.dataCentre === here.dataCentre && !isDown(state, node),
  );
  if (others.length === 0) return level === "ANY" ? [self] : [];
  if (others.length <= 2) return others;
  const elsewhere = others.filter((node) => places[node]!.rack !== here.rack);
  const candidates = elsewhere.length >= 2 ? elsewhere : others;
  const first = candidates[effects.pick(candidates.length)]!;
  const rest = candidates.filter((node) => node !== first);
  const apart = rest.filter((node) => places[node]!.rack !== places[first]!.rack);
  const seconds = apart.length > 0 ? apart : rest;
  return [first, seconds[effects.pick(seconds.length)]!];
}
