/**
 * The write path. A write is sent to all live replicas and acknowledged once its consistency level
 * is met. `requiredResponses` counts the acknowledgments still required, and `call` is the ID that matches them
 * to the write. A pending replica is a node that will own the key once a ring change completes.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime, toSeconds } from "../../kernel/time.ts";
import type { Delete, Put, RequestId } from "../../parts/requests/operation.ts";
import { storeHint } from "./hints.ts";
import { countResponse, hasAllResponses, requireExtraResponse, type WriteLevel } from "./levels.ts";
import type { CassandraEffects, Write, WriteAck } from "./messages.ts";
import type { Ballot } from "./paxos/proposal.ts";
import {
  canSatisfyLevel,
  getDataCenter,
  getReplicas,
  getRequiredResponses,
  listPendingReplicas,
} from "./placement.ts";
import { onRepaired } from "./read-path.ts";
import { type Cell, computeRowBytes, itemValue, type Row } from "./rows.ts";
import { hasCassandraBug, isDown, type NodeState, type WriteCall } from "./state.ts";
import { storeRow } from "./storage.ts";
import { nextTimestamp } from "./timestamps.ts";

interface RowWrite {
  readonly client: Address;
  readonly request: RequestId;
  readonly key: string;
  readonly level: WriteLevel;
  readonly row: Row;
  /**
   * The ballot of the lightweight transaction that this write commits. Omitted for a plain write.
   */
  readonly ballot?: Ballot;
}

interface WriteParameters extends Omit<RowWrite, "request" | "row" | "ballot"> {
  readonly request: Put | Delete;
  readonly stamp: number | undefined;
}

/**
 * Timestamps a client's write and sends it to the replicas. Returns false, without contacting any
 * replica, if too few are alive.
 */
export function coordinateWrite(
  state: NodeState,
  { client, request, key, level, stamp }: WriteParameters,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const row = createRow(state, request, stamp ?? nextTimestamp(state.clock, at), at);
  return replicateWrite(state, { client, request: request.request, key, level, row }, at, effects);
}

/**
 * Sends a row to its replicas and stores hints for those that are down. Returns false if too few
 * are alive.
 */
export function replicateWrite(
  state: NodeState,
  { client, request, key, level, row, ballot }: RowWrite,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const currentReplicas = getReplicas(state, key);
  const isAny = level === "ANY";
  const requiredResponses = getRequiredResponses(state, level);
  const pendingReplicas =
    state.ring === state.nextRing ? noReplicas : listPendingReplicas(state, key);
  const replicas =
    pendingReplicas.length === 0 ? currentReplicas : [...currentReplicas, ...pendingReplicas];
  const alive: Address[] = [];
  for (const node of currentReplicas) if (!isDown(state, node)) alive.push(node);
  if (!isAny && !canSatisfyLevel(state, requiredResponses, alive)) return false;
  for (const node of pendingReplicas) if (!isDown(state, node)) alive.push(node);
  const call = ++state.calls;
  const isHinted =
    alive.length < replicas.length &&
    hintDownReplicas(state, replicas, { key, level, row }, call, at, effects);
  if (alive.length === 0 && !isHinted) return false;
  // Require one more acknowledgment per pending replica, so that reads see the write under either
  // ring.
  for (const node of pendingReplicas)
    requireExtraResponse(requiredResponses, getDataCenter(state, node));
  if (hasCassandraBug(state, "answer-one-short")) requiredResponses[0]!.count -= 1;
  state.writes.set(call, {
    client,
    request,
    key,
    since: at,
    requiredResponses,
    isAnswered: false,
    row,
    level,
    isAny,
    waiting: alive,
  });
  const bytes = key.length + computeRowBytes(row);
  const plainWrite = { kind: "write", call, key, row, createdAt: state.now } as const;
  const write = ballot === undefined ? plainWrite : { ...plainWrite, ballot };
  for (const node of replicas) {
    if (isDown(state, node)) continue;
    if (node !== state.self) effects.send(node, write, bytes);
    else if (storeRow(state, key, row, effects, { to: node, call }, ballot)) {
      onWritten(state, node, { kind: "written", call }, at, effects);
    }
  }
  watchWrites(state, at, effects);
  return true;
}

/** Returns true if at least one hint was stored. */
function hintDownReplicas(
  state: NodeState,
  replicas: readonly Address[],
  { key, level, row }: Pick<RowWrite, "key" | "level" | "row">,
  call: number,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const countsHints = level === "ANY" || hasCassandraBug(state, "hints-count-as-copies");
  const hintFields = { key, row, call: countsHints ? call : undefined };
  const down = replicas.filter((node) => isDown(state, node));
  return down.filter((to) => storeHint(state, { to, ...hintFields }, at, effects)).length > 0;
}

const noReplicas: readonly Address[] = [];

/** A put or delete, without its key. */
export type Change = Pick<Put, "kind" | "value" | "bytes" | "attributes"> | Pick<Delete, "kind">;

/** Returns the row that a write produces with this timestamp. */
export function createRow(
  { setup }: Pick<NodeState, "setup">,
  request: Change,
  stamp: number,
  at: LocalTime,
): Row {
  if (request.kind === "delete") return { tombstone: { stamp, since: at }, cells: [] };
  // The item's own value is stored in the column named "", and each attribute has its own column.
  const { value, bytes, attributes } = request;
  const { timeToLive } = setup.config;
  if (attributes === undefined && timeToLive === 0) {
    return { tombstone: undefined, cells: [{ column: "", value, stamp, bytes }] };
  }
  const expiry =
    timeToLive === 0 ? {} : { expiring: { ttl: toSeconds(timeToLive), at: at + timeToLive } };
  const item: Cell = { column: "", value, stamp, bytes, ...expiry };
  const attributeCells = Object.entries(attributes ?? {}).map(
    ([column, each]): Cell => ({ column, value: each, stamp, bytes: 0, ...expiry }),
  );
  const cells = [item, ...attributeCells].sort((one, other) =>
    one.column < other.column ? -1 : 1,
  );
  return { tombstone: undefined, cells };
}

export function onWrite(
  state: NodeState,
  from: Address,
  { call, key, row, ballot }: Write,
  _at: LocalTime,
  effects: CassandraEffects,
): void {
  const acknowledgesEarly = hasCassandraBug(state, "acknowledged-before-the-disk");
  const ackTarget = acknowledgesEarly ? undefined : { to: from, call };
  if (storeRow(state, key, row, effects, ackTarget, ballot) || acknowledgesEarly) {
    effects.send(from, { kind: "written", call });
  }
}

/** Handles a replica's acknowledgment of a write or read repair. */
export function onWritten(
  state: NodeState,
  from: Address,
  { call }: WriteAck,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const write = state.writes.get(call);
  if (write === undefined) return onRepaired(state, call, from, at, effects);
  const index = write.waiting.indexOf(from);
  if (index === -1) return;
  write.waiting.splice(index, 1);
  countResponse(write.requiredResponses, getDataCenter(state, from));
  if (!write.isAnswered && hasAllResponses(write.requiredResponses))
    respondToClient(write, effects);
  if (write.waiting.length === 0 && write.isAnswered) state.writes.delete(call);
}

/** Handles a stored hint, which is enough to acknowledge a write at level ANY. */
export function onHintKept(state: NodeState, call: number, effects: CassandraEffects): void {
  const write = state.writes.get(call);
  if (write === undefined) return;
  // At other levels, a hint counts only because of an injected bug.
  if (!write.isAny) countResponse(write.requiredResponses, getDataCenter(state, state.self));
  if (!write.isAnswered && (write.isAny || hasAllResponses(write.requiredResponses)))
    respondToClient(write, effects);
  if (write.waiting.length === 0) state.writes.delete(call);
}

function respondToClient(write: WriteCall, effects: CassandraEffects): void {
  const { client, request, row, since } = write;
  write.isAnswered = true;
  effects.mark("write-acknowledged");
  effects.send(client, { kind: "done", request, value: itemValue(row, since) });
}

/** Sets one timer, for the oldest write, because all writes have the same timeout. */
function watchWrites(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  if (state.isWatchingWrites) return;
  const { writeTimeout } = state.setup.config;
  for (const { waiting, since, isAny } of state.writes.values()) {
    // Skip a write at level ANY that has timed out and waits only for its hint to be flushed.
    if (isAny && waiting.length === 0 && after(since, writeTimeout) <= at) continue;
    state.isWatchingWrites = true;
    const wait = Math.max(1, after(since, writeTimeout) - at) as Duration;
    return effects.setTimer("write-time-out", wait, wait);
  }
}

/**
 * Stores hints for the replicas that did not respond, and reports a timeout to the client. The
 * write may still take effect.
 */
export function onWriteTimeOut(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const { writeTimeout } = state.setup.config;
  state.isWatchingWrites = false;
  for (const [call, write] of state.writes) {
    if (after(write.since, writeTimeout) > at) break;
    const { client, request, key, row, isAny, isAnswered, waiting } = write;
    const hintFields = { key, row, call: isAny ? call : undefined };
    const hintedReplicas = waiting.filter((to) =>
      storeHint(state, { to, ...hintFields }, at, effects),
    );
    write.waiting = [];
    if (isAny && !isAnswered && hintedReplicas.length > 0) continue;
    state.writes.delete(call);
    if (isAnswered) continue;
    effects.mark("write-timed-out");
    effects.send(client, { kind: "failed", request, reason: "write-timeout" });
  }
  watchWrites(state, at, effects);
}
