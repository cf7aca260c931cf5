/**
 * A machine of Dynamo: coordinates requests, keeps copies, watches its peers. All machines play this one
 * role (SOSP '07, §2.3: symmetry). Read this first, then `requests.ts`.
 */

import type { RequestId } from "../../client/operation.ts";
import type { Address, Role } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { createDuplicateFilter, isDuplicate } from "../../parts/duplicate-filter.ts";
import { clockName } from "../../parts/vector-clock.ts";
import { compareWithOne, onCompare, onLeaves, onRepair } from "./anti-entropy.ts";
import { describe } from "./describe.ts";
import { noteSign, probe } from "./detection.ts";
import { handOff, onHandedOff, onHandOff } from "./hand-off.ts";
import { gossip, join, onGossip } from "./membership.ts";
import type { DynamoEffects, DynamoMessage, DynamoRecord, Forward } from "./messages.ts";
import { recallVersions } from "./naming.ts";
import { onFound, onSilentRead } from "./reading.ts";
import { onNotTaken, onRequest, onTaken } from "./requests.ts";
import { buggy, type NodeSetup, type NodeState } from "./state.ts";
import { carryOut, heldOf, keep } from "./storage.ts";
import { onSilentWrite, onStored } from "./writing.ts";

export const node: Role<NodeState, DynamoMessage, DynamoRecord, NodeSetup> = {
  name: "node",
  describe,

  start(self, setup, { records, restarted }, at, effects) {
    const state: NodeState = {
      self,
      setup,
      joined: "",
      name: clockName(self),
      count: 0,
      keys: new Map(),
      hints: new Map(),
      trees: new Map(),
      failed: new Set(),
      calls: Math.max(0, at),
      received: createDuplicateFilter(),
      coordinated: new Map(),
      passedOn: new Map(),
    };
    for (const record of records) {
      if (isForgotten(state, record)) continue;
      carryOut(state, record);
    }
    if (restarted && records.length === 0) {
      // What it counted before is gone: under its old name its versions would look like old ones.
      state.name = buggy(state, "old-name-after-a-wipe") ? self : `${self}@${at}`;
      effects.persist({ kind: "name", name: state.name });
    }
    if (!buggy(state, "count-starts-again")) recallVersions(state, records);
    awaitHandOff(state, effects);
    awaitComparing(state, effects);
    awaitGossip(state, effects);
    if (!setup.members.includes(self)) {
      const wait = Math.max(0, setup.config.joinAfter - at) as Duration;
      effects.setTimer("join", wait, wait);
    }
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    if (event.kind === "message") onMessage(state, event.from, event.message, at, effects);
    else if (event.kind === "timer") onTimer(state, event.timer, at, effects);
    else if (event.kind === "persisted") onPersisted(state, event.record, effects);
  },
};

const isForgotten = (state: NodeState, record: DynamoRecord): boolean =>
  record.kind === "keep" &&
  record.standsFor !== undefined &&
  buggy(state, "hints-forgotten-in-a-crash");

function onMessage(
  state: NodeState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  noteSign(state, from, effects);
  switch (message.kind) {
    case "forward":
      // Load balancers do not wait for it.
      if (message.hops > 0) {
        effects.send(from, { kind: "taken", request: message.request.request });
      }
      if (isDuplicateRequest(state, message, at)) return effects.mark("copy-ignored");
      return onRequest(state, message, at, effects);
    case "taken":
      return onTaken(state, message.request, effects);
    case "store": {
      const { call, key, versions, standsFor } = message;
      if (standsFor !== undefined) effects.mark("hint-kept");
      const tell = { to: from, message: { kind: "stored", call } } as const;
      if (buggy(state, "stored-before-the-disk")) {
        effects.send(from, tell.message);
        return keep(state, key, versions, effects, standsFor);
      }
      return keep(state, key, versions, effects, standsFor, tell);
    }
    case "stored":
      return onStored(state, message.call, from, effects);
    case "read": {
      const { call, key } = message;
      return effects.send(from, { kind: "found", call, versions: heldOf(state, key) });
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

/** A request that is deliberately forwarded again is not a network duplicate. */
function isDuplicateRequest(
  { received }: NodeState,
  { request: { request }, hops, mayBeTaken }: Forward,
  at: LocalTime,
): boolean {
  return !mayBeTaken && isDuplicate(received, hops === 0 ? request : `${request} ${hops}`, at);
}

function onTimer(state: NodeState, timer: string, at: LocalTime, effects: DynamoEffects): void {
  if (timer === "probe") return probe(state, effects);
  if (timer === "join") return join(state, effects);
  if (timer === "gossip") {
    gossip(state, effects);
    return awaitGossip(state, effects);
  }
  if (timer === "hand-off") {
    handOff(state, effects);
    return awaitHandOff(state, effects);
  }
  if (timer === "compare") {
    compareWithOne(state, effects);
    return awaitComparing(state, effects);
  }
  const number = Number(timer.slice(timer.indexOf("-") + 1));
  if (timer.startsWith("passed-")) return onNotTaken(state, number as RequestId, at, effects);
  const isWrite = state.coordinated.get(number)?.written !== undefined;
  return (isWrite ? onSilentWrite : onSilentRead)(state, number, at, effects);
}

/** What is on disk may be seen, and whoever waits for it is told. */
function onPersisted(state: NodeState, record: DynamoRecord, effects: DynamoEffects): void {
  carryOut(state, record);
  if (record.kind !== "keep" || record.tell === undefined) return;
  const { to, message } = record.tell;
  // A machine may also hand a hint off to itself, and must confirm that too.
  if (to === state.self && message.kind === "stored") onStored(state, message.call, to, effects);
  else effects.send(to, message);
}

function awaitHandOff({ setup }: NodeState, effects: DynamoEffects): void {
  const { handOffEvery } = setup.config;
  effects.setTimer("hand-off", handOffEvery, handOffEvery);
}

function awaitComparing({ setup }: NodeState, effects: DynamoEffects): void {
  const { antiEntropy, compareEvery } = setup.config;
  if (antiEntropy) effects.setTimer("compare", compareEvery, compareEvery);
}

function awaitGossip({ setup }: NodeState, effects: DynamoEffects): void {
  const { gossipEvery } = setup.config;
  effects.setTimer("gossip", gossipEvery, gossipEvery);
}
