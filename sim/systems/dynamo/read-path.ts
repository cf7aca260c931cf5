/**
 * The read path. The coordinator contacts N nodes, responds after R have replied, and repairs stale
 * replicas. A coordinated request lists the contacted nodes in `contacted` and their responses in
 * `found`.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Value } from "../../parts/requests/condition.ts";
import type { Get } from "../../parts/requests/operation.ts";
import type { CallParameters } from "./coordination.ts";
import {
  beginCall,
  countResponses,
  endCall,
  hasPendingResponses,
  recordReplicaResponse,
  retryWithSubstitutes,
  sendToTargets,
} from "./coordination.ts";
import type { DynamoEffects } from "./messages.ts";
import { sendResponse } from "./responses.ts";
import { type CoordinatedRequest, hasDynamoBug, type NodeState } from "./state.ts";
import { getLocalVersions, storeVersions } from "./storage.ts";
import {
  areSameVersions,
  formatContext,
  mergeVersions,
  sumVersionBytes,
  type Versions,
} from "./versions.ts";

export interface ReadParameters extends CallParameters {
  readonly request: Get;
}

export function coordinateRead(
  state: NodeState,
  parameters: ReadParameters,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  const call = beginCall(state, parameters, undefined, at);
  const { key, targets } = parameters;
  const remoteTargets = targets.filter(({ node }) => node !== state.self);
  sendToTargets(state, call, remoteTargets, effects);
  if (remoteTargets.length < targets.length) {
    onFound(state, call, state.self, getLocalVersions(state, key), effects);
  }
}

export function onFound(
  state: NodeState,
  call: number,
  from: Address,
  versions: Versions,
  effects: DynamoEffects,
): void {
  const coordinated = recordReplicaResponse(state, call, from);
  if (coordinated === undefined) return;
  coordinated.found.push({ from, versions });
  const { readQuorumSize } = state.setup.config;
  const needed = hasDynamoBug(state, "one-answer-is-enough") ? 1 : readQuorumSize;
  if (!coordinated.isAnswered && countResponses(coordinated) >= needed) {
    respondToClient(state, coordinated, effects);
  }
  if (!hasPendingResponses(coordinated)) finishRead(state, call, effects);
}

function respondToClient(
  state: NodeState,
  coordinated: CoordinatedRequest,
  effects: DynamoEffects,
): void {
  const { client, request, found } = coordinated;
  coordinated.isAnswered = true;
  const versions = mergeResponses(state, coordinated);
  const context = formatContext(versions, found[0]?.from);
  const values = listDistinctValues(versions);
  const payloadBytes = sumVersionBytes(versions);
  if (values.length < 2) {
    return sendResponse(
      state,
      client,
      { kind: "done", request, value: values[0], context, payloadBytes },
      effects,
    );
  }
  effects.mark("siblings-read");
  const response = {
    kind: "done",
    request,
    value: undefined,
    siblings: values,
    context,
    payloadBytes,
  } as const;
  sendResponse(state, client, response, effects);
}

function mergeResponses({ setup }: NodeState, { found }: CoordinatedRequest): Versions {
  let newest: Versions = found[0]?.versions ?? [];
  for (const { versions } of found) {
    if (!areSameVersions(newest, versions)) newest = mergeVersions(newest, versions, setup.config);
  }
  return newest;
}

/** Returns the distinct values. A delete has no value, and a retried write counts once. */
function listDistinctValues(versions: Versions): readonly Value[] {
  const values: Value[] = [];
  for (const { value } of versions) {
    if (value !== undefined && !values.includes(value)) values.push(value);
  }
  return values;
}

/**
 * Ends the read and sends read repairs to the home replicas that were stale. Substitutes are not
 * repaired.
 */
function finishRead(state: NodeState, call: number, effects: DynamoEffects): void {
  const coordinated = state.coordinated.get(call)!;
  const { key, found, contacted } = coordinated;
  endCall(state, call, effects);
  if (!state.setup.config.readRepair) return;
  const versions = mergeResponses(state, coordinated);
  for (const { from, versions: replicaVersions } of found) {
    const isHome = contacted.some(
      ({ node, standsFor: hintedFor }) => node === from && hintedFor === undefined,
    );
    if (!isHome || areSameVersions(replicaVersions, versions)) continue;
    effects.mark("read-repair");
    if (from === state.self) storeVersions(state, key, versions, effects);
    else
      effects.send(from, {
        kind: "repair",
        items: [{ key, versions }],
        payloadBytes: sumVersionBytes(versions),
      });
  }
}

/**
 * Handles a read timeout. Once the client has its response, unresponsive nodes are no longer
 * awaited.
 */
export function onReadTimeout(
  state: NodeState,
  call: number,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  const { client, request, isAnswered } = state.coordinated.get(call)!;
  if (!isAnswered && retryWithSubstitutes(state, call, at, effects)) return;
  if (!isAnswered)
    sendResponse(state, client, { kind: "failed", request, reason: "no-answer" }, effects);
  finishRead(state, call, effects);
}
