/**
 * Client request handling. Any node accepts a request and forwards it if another node should
 * coordinate it.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Request, RequestId, Response } from "../../parts/requests/operation.ts";
import { markPeerFailed } from "./detection.ts";
import type { DynamoEffects, Forward } from "./messages.ts";
import { getCurrentTargets } from "./preference-list.ts";
import { coordinateRead } from "./read-path.ts";
import { createTooFewReplicasError, sendResponse } from "./responses.ts";
import type { NodeState, Target } from "./state.ts";
import { parseFastestNode } from "./versions.ts";
import { coordinateWrite } from "./write-path.ts";

/**
 * The forwarding limit. More hops than this mean that the nodes disagree about which of them have
 * failed.
 */
const maxHops = 2;

export function onRequest(
  state: NodeState,
  { client, request, hops, mayBeTaken }: Omit<Forward, "kind">,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  const respond = (response: Response): void => sendResponse(state, client, response, effects);
  if (!isSupported(request))
    return respond({ kind: "rejected", request: request.request, reason: "unsupported" });
  const { setup, self } = state;
  const { config } = setup;
  const key = getStorageKey(request);
  const targets = getCurrentTargets(state, key);
  const needed = request.kind === "get" ? config.readQuorumSize : config.writeQuorumSize;
  if (targets.length < needed) {
    // Report an unknown outcome instead of a rejection if the write may be stored elsewhere. The
    // node that forwarded it may have timed out on this node and sent it to another.
    const mayBeStored = mayBeTaken || (hops > 0 && request.kind !== "get");
    if (!mayBeStored) return respond(createTooFewReplicasError(request, setup.usesDatagrams));
    return respond({ kind: "failed", request: request.request, reason: "no-answer" });
  }
  const isTarget = targets.some(({ node }) => node === self);
  const mayRead = request.kind === "get" && config.anyNodeCoordinatesReads;
  if (!isTarget && !mayRead && hops < maxHops) {
    const to = chooseCoordinator(request, targets);
    const forward: Forward = { kind: "forward", client, request, hops: hops + 1 };
    return forwardRequest(state, mayBeTaken ? { ...forward, mayBeTaken } : forward, to, effects);
  }
  if (request.kind === "get") {
    return coordinateRead(state, { client, request, key, targets }, at, effects);
  }
  // A coordinator that is not a target adds itself as a substitute. It must always store the
  // version itself first, so that it never reuses the version's ID.
  const selfTarget = { node: self, standsFor: targets[0]?.standsFor ?? targets[0]?.node };
  const writeTargets = isTarget ? targets : [...targets, selfTarget];
  coordinateWrite(state, { client, request, key, targets: writeTargets }, at, effects);
}

/**
 * Dynamo is a key-value store, with no conditions, counters, sort keys, queries or transactions.
 */
const isSupported = (request: Request): request is SupportedRequest =>
  request.sort === undefined &&
  (request.kind === "get" ||
    ((request.kind === "put" || request.kind === "delete") && request.condition === undefined));

type SupportedRequest = Extract<Request, { readonly kind: "get" | "put" | "delete" }>;

export const getStorageKey = ({ table, key }: Pick<Request, "table" | "key">): string =>
  table === undefined ? key : `${table}/${key}`;

/**
 * Chooses the node that responded fastest to the preceding read if it is still a target, and
 * otherwise the first target.
 */
function chooseCoordinator(request: SupportedRequest, targets: readonly Target[]): Address {
  const context = request.kind === "get" ? undefined : request.context;
  const fastest = context === undefined ? undefined : parseFastestNode(context);
  return (targets.find(({ node }) => node === fastest) ?? targets[0]!).node;
}

function forwardRequest(
  state: NodeState,
  forward: Forward,
  to: Address,
  effects: DynamoEffects,
): void {
  const { client, request, hops } = forward;
  const { peerTimeout } = state.setup.config;
  state.passedOn.set(request.request, { client, request, hops, to });
  effects.send(to, forward, "bytes" in request ? request.bytes : 0);
  effects.setTimer(`passed-${request.request}`, peerTimeout, peerTimeout);
}

export function onForwardAck(state: NodeState, request: RequestId, effects: DynamoEffects): void {
  if (state.passedOn.delete(request)) effects.cancelTimer(`passed-${request}`);
}

/**
 * Handles a forwarded request that was not acknowledged, by marking its target failed and routing
 * it again.
 */
export function onForwardTimeout(
  state: NodeState,
  request: RequestId,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  const forwarded = state.passedOn.get(request);
  if (forwarded === undefined) return;
  state.passedOn.delete(request);
  markPeerFailed(state, forwarded.to, effects);
  onRequest(state, { ...forwarded, hops: forwarded.hops - 1, mayBeTaken: true }, at, effects);
}
