/**
 * Coordinator logic shared by reads and writes: tracking the contacted nodes and choosing
 * substitutes. A call is one client request that this node coordinates. Its `contacted` lists the
 * contacted nodes, and a substitute `standsFor` the node that it replaces.
 */

import type { Address } from "../../kernel/role.ts";
import { between, type LocalTime } from "../../kernel/time.ts";
import type { Request } from "../../parts/requests/operation.ts";
import { markPeerFailed } from "./detection.ts";
import type { DynamoEffects, Read, Store } from "./messages.ts";
import { preferenceList } from "./preference-list.ts";
import type { ContactedNode, CoordinatedRequest, NodeState, Target } from "./state.ts";
import type { Versions } from "./versions.ts";

export interface CallParameters {
  readonly client: Address;
  readonly request: Request;
  readonly key: string;
  readonly targets: readonly Target[];
}

/**
 * Registers a request that this node coordinates and returns its call ID. For a write, `written`
 * holds the new version.
 */
export function beginCall(
  state: NodeState,
  { client, request, key, targets }: CallParameters,
  written: Versions | undefined,
  at: LocalTime,
): number {
  const call = ++state.calls;
  state.coordinated.set(call, {
    client,
    request: request.request,
    key,
    since: at,
    contacted: targets.map(
      ({ node, standsFor }): ContactedNode => ({ node, standsFor, status: "asked" }),
    ),
    written,
    found: [],
    isAnswered: false,
  });
  return call;
}

/** Sends the request to these nodes and sets a timeout. */
export function sendToTargets(
  state: NodeState,
  call: number,
  targets: readonly Target[],
  effects: DynamoEffects,
): void {
  const coordinated = state.coordinated.get(call)!;
  const bytes = coordinated.written?.[0]?.bytes ?? coordinated.key.length;
  for (const { node, standsFor: hintedFor } of targets)
    effects.send(node, createReplicaRequest(coordinated, call, hintedFor), bytes);
  const { peerTimeout: timeout } = state.setup.config;
  effects.setTimer(getCallTimerName(call), timeout, timeout);
}

const createReplicaRequest = (
  { key, written }: CoordinatedRequest,
  call: number,
  hintedFor: Address | undefined,
): Read | Store =>
  written === undefined
    ? { kind: "read", call, key }
    : { kind: "store", call, key, versions: written, standsFor: hintedFor };

export const getCallTimerName = (call: number): string => `call-${call}`;

/**
 * Records a node's response. Returns undefined if the request has finished, the node was not
 * contacted, or the response is a duplicate.
 */
export function recordReplicaResponse(
  state: NodeState,
  call: number,
  node: Address,
): CoordinatedRequest | undefined {
  const coordinated = state.coordinated.get(call);
  const contactedNode = coordinated?.contacted.find((each) => each.node === node);
  if (contactedNode === undefined || contactedNode.status === "answered") return undefined;
  contactedNode.status = "answered";
  return coordinated;
}

export function countResponses({ contacted }: CoordinatedRequest): number {
  let count = 0;
  for (const { status } of contacted) if (status === "answered") count += 1;
  return count;
}

export function hasPendingResponses({ contacted }: CoordinatedRequest): boolean {
  for (const { status } of contacted) if (status === "asked") return true;
  return false;
}

/**
 * Replaces unresponsive nodes with the next nodes in the preference list. If none is left, it
 * retries the same nodes, in case a message was lost. Returns false if the request has exceeded its
 * time limit.
 */
export function retryWithSubstitutes(
  state: NodeState,
  call: number,
  at: LocalTime,
  effects: DynamoEffects,
): boolean {
  const coordinated = state.coordinated.get(call)!;
  const silent = coordinated.contacted.filter(({ status }) => status === "asked");
  if (between(coordinated.since, at) >= state.setup.config.coordinatorTimeout) {
    for (const { node } of silent) markPeerFailed(state, node, effects);
    return false;
  }
  const nextTargets = silent.map(
    (each) => addSubstitute(state, coordinated, each, effects) ?? each,
  );
  sendToTargets(state, call, nextTargets, effects);
  return true;
}

/**
 * Replaces a peer whose connection has failed in the requests that wait for it. A request without
 * a substitute tries the peer again at its next timeout.
 */
export function replaceDisconnectedPeer(
  state: NodeState,
  peer: Address,
  effects: DynamoEffects,
): void {
  for (const [call, coordinated] of state.coordinated) {
    const { contacted, written, isAnswered } = coordinated;
    const findAwaited = (node: Address) =>
      contacted.find((each) => each.node === node && each.status === "asked");
    const awaited = findAwaited(peer);
    // A write is not sent before the coordinator's own disk has it.
    const isWaiting = written === undefined ? !isAnswered : findAwaited(state.self) === undefined;
    if (awaited === undefined || !isWaiting) continue;
    const substitute = addSubstitute(state, coordinated, awaited, effects);
    if (substitute !== undefined) sendToTargets(state, call, [substitute], effects);
  }
}

/**
 * Marks a node as failed, if the preference list has another one to contact instead. Otherwise a
 * single retransmission would make this node reject requests.
 */
function addSubstitute(
  state: NodeState,
  { key, contacted }: CoordinatedRequest,
  replaced: ContactedNode,
  effects: DynamoEffects,
): Target | undefined {
  if (!state.setup.config.sloppyQuorum) return undefined;
  const node = preferenceList(state, key).find(
    (candidate) =>
      !state.failed.has(candidate) && !contacted.some((each) => each.node === candidate),
  );
  if (node === undefined) return undefined;
  markPeerFailed(state, replaced.node, effects);
  replaced.status = "given-up";
  contacted.push({ node, standsFor: replaced.standsFor ?? replaced.node, status: "asked" });
  return contacted.at(-1);
}

/** Discards the request and cancels its timer. */
export function endCall(state: NodeState, call: number, effects: DynamoEffects): void {
  state.coordinated.delete(call);
  effects.cancelTimer(getCallTimerName(call));
}
