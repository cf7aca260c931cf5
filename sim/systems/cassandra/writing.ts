/** A write: sent to all replicas that are alive, answered once as many have it as its level asks for. */

import type { Delete, Put, RequestId } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime, toSeconds } from "../../kernel/time.ts";
import { keepHint } from "./hints.ts";
import { areMet, countAnswer, needMore, type WriteLevel } from "./levels.ts";
import type { CassandraEffects, Write, Written } from "./messages.ts";
import type { Ballot } from "./paxos/proposal.ts";
import { areEnough, dataCentreOf, heirsOf, needsHere, replicasOf } from "./placement.ts";
import { onRepaired } from "./reading.ts";
import { bytesOf, type Cell, itemValue, type Row } from "./rows.ts";
import { buggy, isDown, type NodeState, type WriteCall } from "./state.ts";
import { keep } from "./storage.ts";
import { nextStamp } from "./timestamps.ts";

interface Spread {
  readonly client: Address;
  readonly request: RequestId;
  readonly key: string;
  readonly level: WriteLevel;
  readonly row: Row;
  /** Of the lightweight transaction that this commits; absent: it is a plain write. */
  readonly ballot?: Ballot;
}

interface WriteAsked extends Omit<Spread, "request" | "row" | "ballot"> {
  readonly request: Put | Delete;
  readonly stamp: number | undefined;
}

/** False: too few replicas are alive, and nobody was asked. */
export function coordinateWrite(
  state: NodeState,
  { client, request, key, level, stamp }: WriteAsked,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const row = rowOf(state, request, stamp ?? nextStamp(state.clock, at), at);
  return spread(state, { client, request: request.request, key, level, row }, at, effects);
}

/** The same of what is to be written. */
export function spread(
  state: NodeState,
  { client, request, key, level, row, ballot }: Spread,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const now = replicasOf(state, key);
  const isAny = level === "ANY";
  const needs = needsHere(state, level);
  const heirs = state.ring === state.nextRing ? none : heirsOf(state, key);
  const replicas = heirs.length === 0 ? now : [...now, ...heirs];
  const alive: Address[] = [];
  for (const node of now) if (!isDown(state, node)) alive.push(node);
  if (!isAny && !areEnough(state, needs, alive)) return false;
  for (const node of heirs) if (!isDown(state, node)) alive.push(node);
  const countsHints = isAny || buggy(state, "hints-count-as-copies");
  const call = ++state.calls;
  let isKept = false;
  for (const to of replicas) {
    if (alive.length === replicas.length) break;
    if (alive.includes(to)) continue;
    const missed = { to, key, row, call: countsHints ? call : undefined };
    isKept = keepHint(state, missed, at, effects) || isKept;
  }
  if (alive.length === 0 && !isKept) return false;
  // As many more: whichever ring a read goes by, enough of its replicas have the write.
  for (const node of heirs) needMore(needs, dataCentreOf(state, node));
  if (buggy(state, "answer-one-short")) needs[0]!.count -= 1;
  state.writes.set(call, {
    client,
    request,
    key,
    since: at,
    needs,
    isAnswered: false,
    row,
    level,
    isAny,
    waiting: alive,
  });
  const bytes = key.length + bytesOf(row);
  const plain = { kind: "write", call, key, row } as const;
  const write = ballot === undefined ? plain : { ...plain, ballot };
  for (const node of replicas) {
    if (isDown(state, node)) continue;
    if (node !== state.self) effects.send(node, write, bytes);
    else if (keep(state, key, row, effects, { to: node, call }, ballot)) {
      onWritten(state, node, { kind: "written", call }, at, effects);
    }
  }
  watchWrites(state, at, effects);
  return true;
}

const none: readonly Address[] = [];

/** A write, whichever row it is of. */
export type Change = Pick<Put, "kind" | "value" | "bytes" | "attributes"> | Pick<Delete, "kind">;

/** What it leaves, under this timestamp. */
export function rowOf({ setup }: NodeState, request: Change, stamp: number, at: LocalTime): Row {
  if (request.kind === "delete") return { tombstone: { stamp, since: at }, cells: [] };
  const { value, bytes, attributes } = request;
  const { timeToLive } = setup.config;
  if (attributes === undefined && timeToLive === 0) {
    return { tombstone: undefined, cells: [{ column: "", value, stamp, bytes }] };
  }
  const life =
    timeToLive === 0 ? {} : { expiring: { ttl: toSeconds(timeToLive), at: at + timeToLive } };
  const item: Cell = { column: "", value, stamp, bytes, ...life };
  const others = Object.entries(attributes ?? {}).map(
    ([column, each]): Cell => ({ column, value: each, stamp, bytes: 0, ...life }),
  );
  const cells = [item, ...others].sort((one, other) => (one.column < other.column ? -1 : 1));
  return { tombstone: undefined, cells };
}

export function onWrite(
  state: NodeState,
  from: Address,
  { call, key, row, ballot }: Write,
  _at: LocalTime,
  effects: CassandraEffects,
): void {
  const isEarly = buggy(state, "acknowledged-before-the-disk");
  const tell = isEarly ? undefined : { to: from, call };
  if (keep(state, key, row, effects, tell, ballot) || isEarly) {
    effects.send(from, { kind: "written", call });
  }
}

/** A replica has a write, or what a read repaired. */
export function onWritten(
  state: NodeState,
  from: Address,
  { call }: Written,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const write = state.writes.get(call);
  if (write === undefined) return onRepaired(state, call, from, at, effects);
  const place = write.waiting.indexOf(from);
  if (place === -1) return;
  write.waiting.splice(place, 1);
  countAnswer(write.needs, dataCentreOf(state, from));
  if (!write.isAnswered && areMet(write.needs)) answer(write, effects);
  if (write.waiting.length === 0 && write.isAnswered) state.writes.delete(call);
}

/** A hint is on disk: for a write of level ANY that is enough. */
export function onHintKept(state: NodeState, call: number, effects: CassandraEffects): void {
  const write = state.writes.get(call);
  if (write === undefined) return;
  // At any other level it counts by mistake alone.
  if (!write.isAny) countAnswer(write.needs, dataCentreOf(state, state.self));
  if (!write.isAnswered && (write.isAny || areMet(write.needs))) answer(write, effects);
  if (write.waiting.length === 0) state.writes.delete(call);
}

function answer(write: WriteCall, effects: CassandraEffects): void {
  const { client, request, row, since } = write;
  write.isAnswered = true;
  effects.mark("write-acknowledged");
  effects.send(client, { kind: "done", request, value: itemValue(row, since) });
}

/** One timer for all: every write has the same time. */
function watchWrites(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  if (state.isWatchingWrites) return;
  const { writeTimeout } = state.setup.config;
  for (const { waiting, since, isAny } of state.writes.values()) {
    // Such a write is waiting only for its hint to be flushed.
    if (isAny && waiting.length === 0) continue;
    state.isWatchingWrites = true;
    const wait = Math.max(1, after(since, writeTimeout) - at) as Duration;
    return effects.setTimer("write-time-out", wait, wait);
  }
}

/** Whoever has not answered gets a hint. The client is told that nobody knows: the write may yet be seen. */
export function onWriteTimeOut(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const { writeTimeout } = state.setup.config;
  state.isWatchingWrites = false;
  for (const [call, write] of state.writes) {
    if (after(write.since, writeTimeout) > at) break;
    const { client, request, key, row, isAny, isAnswered, waiting } = write;
    const missed = { key, row, call: isAny ? call : undefined };
    const kept = waiting.filter((to) => keepHint(state, { to, ...missed }, at, effects));
    write.waiting = [];
    if (isAny && !isAnswered && kept.length > 0) continue;
    state.writes.delete(call);
    if (isAnswered) continue;
    effects.mark("write-timed-out");
    effects.send(client, { kind: "failed", request, reason: "write-timeout" });
  }
  watchWrites(state, at, effects);
}
