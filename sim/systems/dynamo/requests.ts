/** A client's request: any machine takes it, and passes it on if another one should coordinate it. */

import type { RejectReason, Request, RequestId } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { noteSilence } from "./detection.ts";
import type { DynamoEffects, Forward } from "./messages.ts";
import { targetsFor } from "./preference-list.ts";
import { coordinateRead } from "./reading.ts";
import type { NodeState, Target } from "./state.ts";
import { fastestOf } from "./versions.ts";
import { coordinateWrite } from "./writing.ts";

/** Whoever has passed a request on this often no longer agrees on who has failed. */
const mostHops = 2;

export function onRequest(
  state: NodeState,
  { client, request, hops, mayBeTaken }: Omit<Forward, "kind">,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  const refuse = (reason: RejectReason): void =>
    effects.send(client, { kind: "rejected", request: request.request, reason });
  if (!isSupported(request)) return refuse("unsupported");
  const { setup, self } = state;
  const { config } = setup;
  const key = keyOf(request);
  const targets = targetsFor(state, key);
  const needed = request.kind === "get" ? config.reads : config.writes;
  if (targets.length < needed) {
    // The machine that forwarded a write may have given up on this one and sent it elsewhere.
    const mayBeStored = mayBeTaken || (hops > 0 && request.kind !== "get");
    if (!mayBeStored) return refuse("too-few-replicas");
    return effects.send(client, { kind: "failed", request: request.request, reason: "no-answer" });
  }
  const isMine = targets.some(({ node }) => node === self);
  const mayRead = request.kind === "get" && config.anyNodeReads;
  if (!isMine && !mayRead && hops < mostHops) {
    const to = coordinatorOf(request, targets);
    const forward: Forward = { kind: "forward", client, request, hops: hops + 1 };
    return passOn(state, mayBeTaken ? { ...forward, mayBeTaken } : forward, to, effects);
  }
  if (request.kind === "get") {
    return coordinateRead(state, { client, request, key, targets }, at, effects);
  }
  // Its own copy comes first: from that it tells its next version from this one, whatever happens.
  const extra = { node: self, standsFor: targets[0]?.standsFor ?? targets[0]?.node };
  const all = isMine ? targets : [...targets, extra];
  coordinateWrite(state, { client, request, key, targets: all }, at, effects);
}

/** Dynamo knows keys and values: no conditions, counters, sort keys, queries or transactions. */
const isSupported = (request: Request): request is Supported =>
  request.sort === undefined &&
  (request.kind === "get" ||
    ((request.kind === "put" || request.kind === "delete") && request.condition === undefined));

export type Supported = Extract<Request, { readonly kind: "get" | "put" | "delete" }>;

const keyOf = ({ table, key }: Request): string => (table === undefined ? key : `${table}/${key}`);

/** The machine that answered the read before fastest, if it still may; else the first one. */
function coordinatorOf(request: Supported, targets: readonly Target[]): Address {
  const context = request.kind === "get" ? undefined : request.context;
  const fastest = context === undefined ? undefined : fastestOf(context);
  return (targets.find(({ node }) => node === fastest) ?? targets[0]!).node;
}

function passOn(state: NodeState, forward: Forward, to: Address, effects: DynamoEffects): void {
  const { client, request, hops } = forward;
  const { patience } = state.setup.config;
  state.passedOn.set(request.request, { client, request, hops, to });
  effects.send(to, forward, "bytes" in request ? request.bytes : 0);
  effects.setTimer(`passed-${request.request}`, patience, patience);
}

export function onTaken(state: NodeState, request: RequestId, effects: DynamoEffects): void {
  if (state.passedOn.delete(request)) effects.cancelTimer(`passed-${request}`);
}

/** Nobody took it: somebody else will. */
export function onNotTaken(
  state: NodeState,
  request: RequestId,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  const passed = state.passedOn.get(request);
  if (passed === undefined) return;
  state.passedOn.delete(request);
  noteSilence(state, passed.to, effects);
  onRequest(state, { ...passed, hops: passed.hops - 1, mayBeTaken: true }, at, effects);
}
