/**
 * The read path. The coordinator requests the row from one replica and digests from as many more as
 * the consistency level requires. On a digest mismatch, it requests full rows and repairs stale
 * replicas before responding to the client.
 *
 * `call` is the coordinator's ID of a read, and `requiredResponses` counts the responses that its current stage
 * still requires.
 */

import type { Address } from "../../kernel/role.ts";
import { after, between, type Duration, type LocalTime } from "../../kernel/time.ts";
import { noteReadEnded, noteReadSent, sortReplicas } from "./dynamic-snitch.ts";
import { addSample, getSlowReadThreshold, noteLatency } from "./latencies.ts";
import { countResponse, hasAllResponses, type RequiredResponses } from "./levels.ts";
import type { CassandraEffects, Read, ReadResponse } from "./messages.ts";
import {
  canSatisfyLevel,
  getDataCenter,
  getReplicas,
  getRequiredResponses,
  isInDataCenter,
} from "./placement.ts";
import {
  computeDigest,
  computeRowBytes,
  emptyRow,
  itemValue,
  mergeRows,
  type Row,
} from "./rows.ts";
import { hasCassandraBug, isDown, type NodeState, type ReadCall } from "./state.ts";
import { readLocalRow, storeRow } from "./storage.ts";

type ReadParameters = Pick<ReadCall, "client" | "request" | "key" | "level">;

/** Starts a read. Returns false, without contacting any replica, if too few are alive. */
export function coordinateRead(
  state: NodeState,
  { client, request, key, level }: ReadParameters,
  at: LocalTime,
  effects: CassandraEffects,
): boolean {
  const replicas = getReplicas(state, key);
  const call = ++state.calls;
  const requiredResponses = getRequiredResponses(state, level);
  const contacted = selectLiveReplicas(state, requiredResponses, sortReplicas(state, replicas));
  if (!canSatisfyLevel(state, requiredResponses, contacted)) {
    addSample(state, 0);
    return false;
  }
  const read: ReadCall = {
    call,
    client,
    request,
    key,
    level,
    since: at,
    stage: "digests",
    requiredResponses,
    contacted,
    found: [],
    merged: undefined,
    // Speculative retry is impossible if all replicas have been contacted.
    slowAt: contacted.length === replicas.length ? undefined : getSlowTime(state, level, contacted),
  };
  state.reads.set(call, read);
  for (let index = 0; index < contacted.length; index += 1) {
    sendRead(state, read, contacted[index]!, index > 0, at, effects);
  }
  // The local replica alone may already have completed the read.
  if (!state.reads.has(call)) return true;
  watchForSlowRead(state, read, at, effects);
  watchReads(state, at, effects);
  return true;
}

/** Cassandra never sends a speculative read at EACH_QUORUM (CASSANDRA-11980). */
const getSlowTime = (
  state: NodeState,
  level: ReadCall["level"] | undefined,
  replicas: readonly Address[],
) =>
  level === "EACH_QUORUM" ? undefined : after(state.now, getSlowReadThreshold(state, replicas));

/** Selects the first live nodes that satisfy the required responses. */
export function selectLiveReplicas(
  state: NodeState,
  requiredResponses: readonly RequiredResponses[],
  nodes: readonly Address[],
): readonly Address[] {
  const chosen: Address[] = [];
  for (const { dataCentre, count } of requiredResponses) {
    let remaining = count;
    for (const node of nodes) {
      if (remaining === 0) break;
      if (isDown(state, node) || !isInDataCenter(state, node, dataCentre)) continue;
      chosen.push(node);
      remaining -= 1;
    }
  }
  return chosen;
}

function sendRead(
  state: NodeState,
  { call, key }: ReadCall,
  node: Address,
  isDigest: boolean,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const request: Read = { kind: "read", call, key, isDigest, createdAt: state.now };
  if (node === state.self)
    return onFound(state, node, createReadResponse(state, request, at), at, effects);
  noteReadSent(state, node, call);
  effects.send(node, request, key.length);
}

function createReadResponse(
  state: NodeState,
  { call, key, isDigest }: Read,
  at: LocalTime,
): ReadResponse {
  const row = readLocalRow(state, key, at);
  return { kind: "found", call, digest: computeDigest(row), row: isDigest ? undefined : row };
}

const digestBytes = 16;

export function onRead(
  state: NodeState,
  from: Address,
  request: Read,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const response = createReadResponse(state, request, at);
  effects.send(
    from,
    response,
    response.row === undefined ? digestBytes : computeRowBytes(response.row),
  );
}

export function onFound(
  state: NodeState,
  from: Address,
  { call, digest, row }: ReadResponse,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  noteReadEnded(state, from, call);
  const read = state.reads.get(call);
  if (read === undefined || read.stage === "repair") return;
  const { found: responses, requiredResponses, stage } = read;
  // A digest can arrive late, after full rows have been requested.
  if (stage === "rows" && row === undefined) return;
  if (responses.some((response) => response.from === from)) return;
  responses.push({ from, digest, row });
  countResponse(requiredResponses, getDataCenter(state, from));
  if (!hasAllResponses(requiredResponses)) return;
  if (stage === "rows") return reconcile(state, read, at, effects);
  const fullResponse = responses.find((response) => response.row !== undefined);
  if (fullResponse?.row === undefined) return;
  const digestsMatch = responses.every((response) => response.digest === fullResponse.digest);
  if (digestsMatch || hasCassandraBug(state, "digests-not-compared")) {
    return respondToClient(state, read, fullResponse.row, at, effects);
  }
  effects.mark("digests-differ");
  read.contacted = responses.map((each) => each.from);
  read.found = [];
  beginStage(state, read, "rows", at, effects);
  for (const node of read.contacted) sendRead(state, read, node, false, at, effects);
}

function beginStage(
  state: NodeState,
  read: ReadCall,
  stage: ReadCall["stage"],
  at: LocalTime,
  effects: CassandraEffects,
): void {
  read.stage = stage;
  read.requiredResponses = getRequiredResponses(state, read.level);
  // The write of a read repair follows additional_write_policy, which ignores the level.
  read.slowAt = getSlowTime(state, stage === "repair" ? undefined : read.level, read.contacted);
  watchForSlowRead(state, read, at, effects);
}

/** Merges the rows from all contacted replicas and repairs the stale ones. */
function reconcile(
  state: NodeState,
  read: ReadCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const mergedRow = read.found.reduce((row, each) => mergeRows(row, each.row!), emptyRow);
  if (state.setup.config.readRepair === "NONE")
    return respondToClient(state, read, mergedRow, at, effects);
  beginStage(state, read, "repair", at, effects);
  read.merged = mergedRow;
  const staleReplicas: Address[] = [];
  for (const { from, row } of read.found) {
    if (computeDigest(mergeRows(row!, mergedRow)) !== computeDigest(row!)) staleReplicas.push(from);
    else countResponse(read.requiredResponses, getDataCenter(state, from));
  }
  if (staleReplicas.length > 0) effects.mark("read-repair");
  for (const node of staleReplicas) sendReadRepair(state, read, mergedRow, node, at, effects);
  const isDone =
    hasAllResponses(read.requiredResponses) || hasCassandraBug(state, "repair-not-awaited");
  if (isDone && state.reads.has(read.call)) respondToClient(state, read, mergedRow, at, effects);
}

function sendReadRepair(
  state: NodeState,
  { call, key }: ReadCall,
  row: Row,
  node: Address,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (node !== state.self) {
    const write = { kind: "write", call, key, row, createdAt: state.now } as const;
    return effects.send(node, write, key.length + computeRowBytes(row));
  }
  const isAlreadyStored = storeRow(state, key, row, effects, { to: node, call });
  if (isAlreadyStored) onRepaired(state, call, node, at, effects);
}

/** Handles a replica's acknowledgment of a read repair. */
export function onRepaired(
  state: NodeState,
  call: number,
  from: Address,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const read = state.reads.get(call);
  if (read?.merged === undefined) return;
  countResponse(read.requiredResponses, getDataCenter(state, from));
  if (hasAllResponses(read.requiredResponses))
    respondToClient(state, read, read.merged, at, effects);
}

function respondToClient(
  state: NodeState,
  { call, client, request, since, contacted }: ReadCall,
  row: Row,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  state.reads.delete(call);
  noteLatency(state, between(since, at), contacted);
  effects.send(client, { kind: "done", request, value: itemValue(row, at) }, computeRowBytes(row));
}

function watchForSlowRead(
  state: NodeState,
  read: ReadCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  if (!state.setup.config.speculativeRetry) return;
  state.speculativeCalls.add(read.call);
  scheduleSpeculativeRetry(state, at, effects);
}

/** Sets a single timer for the earliest speculative retry among the reads in progress. */
function scheduleSpeculativeRetry(
  state: NodeState,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  let earliest = Number.POSITIVE_INFINITY;
  for (const call of state.speculativeCalls) {
    const retryAt = state.reads.get(call)?.slowAt;
    if (retryAt === undefined) state.speculativeCalls.delete(call);
    else if (retryAt < earliest) earliest = retryAt;
  }
  const { speculativeRetryAt: timerDeadline } = state;
  if (earliest >= timerDeadline) return;
  state.speculativeRetryAt = earliest;
  const wait = Math.max(1, earliest - at) as Duration;
  effects.setTimer("slow-reads", wait, wait);
}

/**
 * Speculative retry: for each read that has exceeded the p99 latency, sends the read or repair to
 * one more live replica.
 */
export function onSlowReads(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  state.speculativeRetryAt = Number.POSITIVE_INFINITY;
  for (const call of [...state.speculativeCalls].sort((one, other) => one - other)) {
    const read = state.reads.get(call);
    if (read?.slowAt === undefined || read.slowAt > at) continue;
    read.slowAt = undefined;
    retrySpeculatively(state, read, at, effects);
  }
  scheduleSpeculativeRetry(state, at, effects);
}

function retrySpeculatively(
  state: NodeState,
  read: ReadCall,
  at: LocalTime,
  effects: CassandraEffects,
): void {
  const { key, contacted, requiredResponses, stage, found } = read;
  const spare = sortReplicas(state, getReplicas(state, key)).find(
    (node) =>
      !contacted.includes(node) &&
      !isDown(state, node) &&
      requiredResponses.some(
        ({ dataCentre, count }) => count > 0 && isInDataCenter(state, node, dataCentre),
      ),
  );
  if (spare === undefined) return;
  effects.mark("speculative-retry");
  read.contacted = [...contacted, spare];
  if (stage === "repair") return sendReadRepair(state, read, read.merged!, spare, at, effects);
  const isDigest = stage === "digests" && found.some(({ row }) => row !== undefined);
  sendRead(state, read, spare, isDigest, at, effects);
}

/** Sets one timer, for the oldest read, because all reads have the same timeout. */
function watchReads(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  if (state.isWatchingReads) return;
  const [oldest] = state.reads.values();
  if (oldest === undefined) return;
  state.isWatchingReads = true;
  const wait = Math.max(1, after(oldest.since, state.setup.config.readTimeout) - at) as Duration;
  effects.setTimer("read-time-out", wait, wait);
}

export function onReadTimeOut(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  const { readTimeout } = state.setup.config;
  state.isWatchingReads = false;
  for (const [call, { client, request, since }] of state.reads) {
    if (after(since, readTimeout) > at) break;
    state.reads.delete(call);
    addSample(state, readTimeout);
    effects.mark("read-timed-out");
    effects.send(client, { kind: "failed", request, reason: "read-timeout" });
  }
  watchReads(state, at, effects);
}
