/**
 * The write path. The coordinator persists the version, sends it to the other N - 1 replicas, and
 * responds after W acknowledgments. A `call` is the number of one coordinated request.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import {
  mergeClocks,
  updateClockEntry,
  type VectorClock,
} from "../../parts/replication/vector-clock.ts";
import type { Delete, Put } from "../../parts/requests/operation.ts";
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
import { getLocalVersions } from "./storage.ts";
import { allocateVersionId } from "./version-ids.ts";
import { formatContext, parseContext, type Version } from "./versions.ts";

/** The targets always include this node. */
export interface WriteParameters extends CallParameters {
  readonly request: Put | Delete;
}

export function coordinateWrite(
  state: NodeState,
  parameters: WriteParameters,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  const { request, key, targets } = parameters;
  const { self } = state;
  const { maxVectorClockEntries } = state.setup.config;
  const clock = getClientClock(state, key, request);
  const { node, count } = allocateVersionId(state, key, clock);
  const version: Version = {
    node,
    count,
    clock: updateClockEntry(clock, { node, count, at }, maxVectorClockEntries),
    value: request.kind === "put" ? request.value : undefined,
    bytes: request.kind === "put" ? request.bytes : key.length,
    at,
  };
  const call = beginCall(state, parameters, [version], at);
  const ownTarget = targets.find(({ node }) => node === self);
  if (ownTarget?.standsFor !== undefined) effects.mark("hint-kept");
  // Once the record is on disk, this node sends itself the acknowledgment.
  const ack = { to: self, message: { kind: "stored", call } } as const;
  // Persist the version even if it has already lost to a later timestamp, so that a restart does
  // not reuse its counter.
  effects.persist(
    { kind: "keep", key, versions: [version], standsFor: ownTarget?.standsFor, tell: ack },
    version.bytes,
  );
}

/**
 * Returns the vector clock from the client's context. The new version descends from everything that
 * it covers.
 */
function getClientClock(state: NodeState, key: string, { context }: Put | Delete): VectorClock {
  if (hasDynamoBug(state, "context-ignored")) return [];
  const { clock } = parseContext(context);
  if (!hasDynamoBug(state, "context-widened")) return clock;
  return mergeClocks([clock, ...getLocalVersions(state, key).map((version) => version.clock)]);
}

/**
 * Handles an acknowledgment. The coordinator's own disk is always first, and only then is the
 * version sent to the other replicas.
 */
export function onStored(
  state: NodeState,
  call: number,
  from: Address,
  effects: DynamoEffects,
): void {
  const coordinated = recordReplicaResponse(state, call, from);
  if (coordinated === undefined) return;
  if (from === state.self) {
    const others = coordinated.contacted.filter(({ node }) => node !== from);
    if (others.length > 0) sendToTargets(state, call, others, effects);
  }
  const { writeQuorumSize, replicationFactor } = state.setup.config;
  const quorum = hasDynamoBug(state, "write-waits-for-all-replicas")
    ? replicationFactor
    : writeQuorumSize;
  const requiredAcks = hasDynamoBug(state, "answer-before-the-copies") ? 1 : quorum;
  if (!coordinated.isAnswered && countResponses(coordinated) >= requiredAcks)
    respondToClient(state, coordinated, effects);
  if (!hasPendingResponses(coordinated)) endCall(state, call, effects);
}

function respondToClient(
  state: NodeState,
  coordinated: CoordinatedRequest,
  effects: DynamoEffects,
): void {
  const { client, request, written = [] } = coordinated;
  coordinated.isAnswered = true;
  effects.mark("write-acknowledged");
  const context = formatContext(written);
  sendResponse(
    state,
    client,
    { kind: "done", request, value: written[0]?.value, context },
    effects,
  );
}

/**
 * Retries with substitutes for unresponsive nodes. A write that exceeds its time limit may still
 * take effect.
 */
export function onWriteTimeout(
  state: NodeState,
  call: number,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  if (retryWithSubstitutes(state, call, at, effects)) return;
  const { client, request, isAnswered } = state.coordinated.get(call)!;
  if (!isAnswered)
    sendResponse(state, client, { kind: "failed", request, reason: "no-answer" }, effects);
  endCall(state, call, effects);
}
