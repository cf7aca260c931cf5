/**
 * A Dynamo node, which coordinates requests, stores replicas and monitors its peers. Every node
 * runs this role (SOSP '07, §2.3: symmetry). Start reading here, then `requests.ts`.
 *
 * A "keep" disk record stores versions of a key. Its `standsFor` is set if they are a hint for that
 * other node, and its `tell` is the message to send once the record is durable.
 */

import type { Address, Role } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { createDuplicateFilter, isDuplicate } from "../../parts/collections/duplicate-filter.ts";
import { internNodeName } from "../../parts/replication/vector-clock.ts";
import type { RequestId } from "../../parts/requests/operation.ts";
import { chargeRequests } from "../../parts/settings/machine-settings.ts";
import { onCompare, onLeaves, onRepair, startAntiEntropy } from "./anti-entropy.ts";
import { replaceDisconnectedPeer } from "./coordination.ts";
import { describe } from "./describe.ts";
import { markPeerAlive, markPeerFailed, probeFailedPeers } from "./detection.ts";
import { gossip, joinRing, onGossip } from "./membership.ts";
import type {
  DynamoEffects,
  DynamoMessage,
  DynamoRecord,
  Forward,
  HandOff,
  HandOffAck,
} from "./messages.ts";
import { onFound, onReadTimeout } from "./read-path.ts";
import { onForwardAck, onForwardTimeout, onRequest } from "./requests.ts";
import { expireResponses, resendResponses } from "./responses.ts";
import { hasDynamoBug, type NodeSetup, type NodeState } from "./state.ts";
import { applyRecord, getLocalVersions, removeHint, storeVersions } from "./storage.ts";
import { restoreVersionCounter } from "./version-ids.ts";
import { sumVersionBytes } from "./versions.ts";
import { onStored, onWriteTimeout } from "./write-path.ts";

export const node: Role<NodeState, DynamoMessage, DynamoRecord, NodeSetup> = {
  name: "node",
  periodicTimers: ["hand-off", "compare", "gossip"],
  describe,
  serviceTime: chargeRequests("forward", "store", "read"),
  poolsConnections: true,

  start(self, setup, { records, restarted }, at, effects) {
    const state: NodeState = {
      self,
      setup,
      joined: "", // The nodes that have joined the ring since the start.
      name: internNodeName(self),
      count: 0, // This node's counter in vector clocks.
      keys: new Map(),
      hints: new Map(),
      trees: new Map(),
      failed: new Set(),
      calls: Math.max(0, at), // The last ID of a coordinated request, which is named a "call".
      received: createDuplicateFilter(),
      responses: { recent: [], older: [], rotatedAt: at },
      coordinated: new Map(),
      passedOn: new Map(), // Forwarded requests that await their acknowledgment, "taken".
    };
    for (const record of records) {
      if (isSkippedByBug(state, record)) continue;
      applyRecord(state, record);
    }
    if (restarted && records.length === 0) {
      // The disk was lost, and the version counter with it, so take a new vector clock name. Under
      // the old name, new versions would look like ancestors.
      state.name = hasDynamoBug(state, "old-name-after-a-wipe") ? self : `${self}@${at}`;
      effects.persist({ kind: "name", name: state.name });
    }
    if (!hasDynamoBug(state, "count-starts-again")) restoreVersionCounter(state, records);
    const { hintDeliveryInterval, antiEntropy, antiEntropyInterval, gossipInterval } = setup.config;
    scheduleTimer("hand-off", hintDeliveryInterval, effects);
    if (antiEntropy) scheduleTimer("compare", antiEntropyInterval, effects);
    scheduleTimer("gossip", gossipInterval, effects);
    if (!setup.members.includes(self)) {
      const joinTime = setup.joinTimes?.[self] ?? setup.config.joinAfter;
      scheduleTimer("join", Math.max(0, joinTime - at) as Duration, effects);
    }
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    expireResponses(state, at);
    if (event.kind === "message") onMessage(state, event.from, event.message, at, effects);
    else if (event.kind === "timer") onTimer(state, event.timer, at, effects);
    else if (event.kind === "persisted") onPersisted(state, event.record, effects);
  },

  onDisconnect(state, { peer, reason, at }, effects) {
    if (reason === "reset") resendResponses(state, peer, effects);
    if (!state.setup.machines.includes(peer)) return;
    // The reset of an idle connection fails no request.
    if (reason !== "reset") markPeerFailed(state, peer, effects);
    replaceDisconnectedPeer(state, peer, effects);
    for (const [request, { to }] of [...state.passedOn]) {
      if (to !== peer) continue;
      effects.cancelTimer(`passed-${request}`);
      onForwardTimeout(state, request, at, effects);
    }
  },
};

const isSkippedByBug = (state: NodeState, record: DynamoRecord): boolean =>
  record.kind === "keep" &&
  record.standsFor !== undefined &&
  hasDynamoBug(state, "hints-forgotten-in-a-crash");

function onMessage(
  state: NodeState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  markPeerAlive(state, from, effects);
  switch (message.kind) {
    case "forward":
      // Acknowledge only a request from another node. A request with no hops comes from a load
      // balancer, which does not expect an acknowledgment.
      if (message.hops > 0) {
        effects.send(from, { kind: "taken", request: message.request.request });
      }
      if (isDuplicateRequest(state, message, at)) return effects.mark("copy-ignored");
      return onRequest(state, message, at, effects);
    case "taken":
      return onForwardAck(state, message.request, effects);
    case "store": {
      const { call, key, versions, standsFor: hintedFor } = message;
      if (hintedFor !== undefined) effects.mark("hint-kept");
      const ack = { to: from, message: { kind: "stored", call } } as const;
      if (hasDynamoBug(state, "stored-before-the-disk")) {
        effects.send(from, ack.message);
        return storeVersions(state, key, versions, effects, hintedFor);
      }
      return storeVersions(state, key, versions, effects, hintedFor, ack);
    }
    case "stored":
      return onStored(state, message.call, from, effects);
    case "read": {
      const { call, key } = message;
      const versions = getLocalVersions(state, key);
      const payloadBytes = sumVersionBytes(versions);
      return effects.send(from, { kind: "found", call, versions, payloadBytes });
    }
    case "found":
      return onFound(state, message.call, from, message.versions, effects);
    case "repair":
      return onRepair(state, message.items, effects);
    case "hand-off":
      return onHandOff(state, from, message, effects);
    case "handed-off":
      return onHandedOff(from, message, effects);
    case "compare":
      return onCompare(state, from, message, effects);
    case "leaves":
      return onLeaves(state, from, message, effects);
    case "gossip":
      return onGossip(state, from, message.joined, effects);
    case "ping":
      return effects.send(from, { kind: "pong" });
  }
}

/**
 * True if the request is a network duplicate. A request that was deliberately forwarded again after
 * a timeout (`mayBeTaken`) is not one.
 */
function isDuplicateRequest(
  { received }: NodeState,
  { request: { request }, hops, mayBeTaken }: Forward,
  at: LocalTime,
): boolean {
  return !mayBeTaken && isDuplicate(received, hops === 0 ? request : `${request} ${hops}`, at);
}

function onTimer(state: NodeState, timer: string, at: LocalTime, effects: DynamoEffects): void {
  if (timer === "probe") return probeFailedPeers(state, effects);
  if (timer === "join") return joinRing(state, effects);
  if (timer === "gossip") {
    gossip(state, effects);
    return scheduleTimer(timer, state.setup.config.gossipInterval, effects);
  }
  if (timer === "hand-off") {
    handOff(state, effects);
    return scheduleTimer(timer, state.setup.config.hintDeliveryInterval, effects);
  }
  if (timer === "compare") {
    startAntiEntropy(state, effects);
    return scheduleTimer(timer, state.setup.config.antiEntropyInterval, effects);
  }
  // The other timers are "passed-<request ID>" for forwarding and "call-<call ID>" for
  // coordination.
  const id = Number(timer.slice(timer.indexOf("-") + 1));
  if (timer.startsWith("passed-")) return onForwardTimeout(state, id as RequestId, at, effects);
  const isWrite = state.coordinated.get(id)?.written !== undefined;
  return (isWrite ? onWriteTimeout : onReadTimeout)(state, id, at, effects);
}

/** Applies a durable record to memory and notifies any node that is waiting for it. */
function onPersisted(state: NodeState, record: DynamoRecord, effects: DynamoEffects): void {
  applyRecord(state, record);
  if (record.kind !== "keep" || record.tell === undefined) return;
  const { to, message } = record.tell;
  // The coordinator handles its own store acknowledgment directly. Every other message is sent,
  // including the acknowledgment of a hint that the node handed off to itself.
  if (to === state.self && message.kind === "stored") onStored(state, message.call, to, effects);
  else effects.send(to, message);
}

const scheduleTimer = (timer: string, wait: Duration, effects: DynamoEffects): void =>
  effects.setTimer(timer, wait, wait);

/**
 * Hinted handoff: delivers the replicas stored for unavailable nodes once those nodes respond again
 * (SOSP '07, §4.6).
 */
function handOff(state: NodeState, effects: DynamoEffects): void {
  for (const [to, hintsByKey] of state.hints) {
    if (state.failed.has(to)) continue;
    for (const [key, versions] of hintsByKey) {
      const bytes = sumVersionBytes(versions);
      effects.send(to, { kind: "hand-off", key, versions }, bytes);
      if (hasDynamoBug(state, "hint-forgotten-when-sent")) removeHint(state, to, key, versions);
    }
  }
}

function onHandOff(
  state: NodeState,
  from: Address,
  { key, versions }: HandOff,
  effects: DynamoEffects,
): void {
  effects.mark("hand-off");
  const message = { kind: "handed-off", key, versions } as const;
  storeVersions(state, key, versions, effects, undefined, { to: from, message });
}

function onHandedOff(to: Address, { key, versions }: HandOffAck, effects: DynamoEffects) {
  effects.persist({ kind: "delivered", to, key, versions }, key.length);
}
