/**
 * Models the Cassandra client drivers of one zone. It timestamps each write with that client's
 * clock and routes each request to a live node.
 */

import type { Request, RequestId } from "../../client/operation.ts";
import type { Address, Effects, Role } from "../../kernel/role.ts";
import { type LocalTime, ms } from "../../kernel/time.ts";
import {
  createDuplicateFilter,
  type DuplicateFilter,
  isDuplicate,
} from "../../parts/duplicate-filter.ts";
import { describe } from "./describe.ts";
import type { CassandraMessage } from "./messages.ts";
import type { Config } from "./settings.ts";
import { createTimestampClock, nextTimestamp, type TimestampClock } from "./timestamps.ts";

interface DriverSetup {
  /** The nodes in the local data center. */
  readonly nodes: readonly Address[];
  readonly config: Config;
}

interface DriverState {
  readonly setup: DriverSetup;
  alive: readonly Address[];
  /** The nodes that have responded since the last health check. */
  readonly heard: Set<Address>;
  /** Each client's timestamp clock, created on its first write. */
  readonly clocks: Map<Address, TimestampClock>;
  /** Recent timestamps by the ID of the first attempt. A full `stamps` replaces `olderStamps`. */
  stamps: Map<RequestId, number>;
  olderStamps: Map<RequestId, number>;
  /** Recent request IDs, used to ignore network duplicates. */
  readonly received: DuplicateFilter;
  /** The round-robin counter for choosing a node. */
  turn: number;
}

/**
 * The health check interval. We assume that a real driver notices a closed connection this quickly.
 */
const checkEvery = ms(500);

export const clientDriver: Role<DriverState, CassandraMessage, never, DriverSetup> = {
  name: "driver",
  describe,

  start(_self, setup, _disk, _at, effects) {
    pingNodes(setup, effects);
    return {
      setup,
      alive: setup.nodes,
      heard: new Set(),
      clocks: new Map(),
      stamps: new Map(),
      olderStamps: new Map(),
      received: createDuplicateFilter(),
      turn: 0,
    };
  },

  handle(state, event, effects) {
    if (event.kind === "timer") {
      state.alive = state.setup.nodes.filter((node) => state.heard.has(node));
      state.heard.clear();
      return pingNodes(state.setup, effects);
    }
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "pong") return void state.heard.add(from);
    if (message.kind === "closing") {
      state.alive = state.alive.filter((node) => node !== from);
      return void state.heard.delete(from);
    }
    if (!("request" in message && "key" in message)) return;
    const { alive, setup } = state;
    const isStamped = setup.config.timestamps === "client" && message.kind !== "get";
    const isFiltering = !setup.config.bugs.includes("no-duplicate-filter");
    if (isFiltering && isDuplicate(state.received, message.request, event.at))
      return effects.mark("copy-ignored");
    if (alive.length === 0) {
      const { request } = message;
      return effects.send(from, { kind: "rejected", request, reason: "no-host-available" });
    }
    state.turn += 1;
    const to = alive[state.turn % alive.length]!;
    const stamp = isStamped ? assignTimestamp(state, from, message, event.at, effects) : undefined;
    const bytes = "bytes" in message ? message.bytes : 0;
    effects.send(to, { kind: "ask", client: from, request: message, stamp }, bytes);
  },
};

/** A retry keeps the timestamp of the first attempt, so it cannot overwrite a later write. */
function assignTimestamp(
  state: DriverState,
  client: Address,
  { request, retryOf = request }: Pick<Request, "request" | "retryOf">,
  at: LocalTime,
  effects: Effects<CassandraMessage, never>,
): number {
  const { stamps, olderStamps } = state;
  const stamp =
    stamps.get(retryOf) ??
    olderStamps.get(retryOf) ??
    nextTimestamp(getClientClock(state, client, effects), at);
  stamps.set(retryOf, stamp);
  if (stamps.size >= maxStamps) [state.olderStamps, state.stamps] = [stamps, new Map()];
  return stamp;
}

/** Bounds the driver's memory. It exceeds the writes that a zone sends before one is retried. */
const maxStamps = 1 << 17;

function getClientClock(
  { clocks, setup }: DriverState,
  client: Address,
  effects: Effects<CassandraMessage, never>,
): TimestampClock {
  const existing = clocks.get(client);
  if (existing !== undefined) return existing;
  const clock = createTimestampClock(setup.config, effects);
  clocks.set(client, clock);
  return clock;
}

function pingNodes({ nodes }: DriverSetup, effects: Effects<CassandraMessage, never>): void {
  for (const node of nodes) effects.send(node, { kind: "ping" });
  effects.setTimer("check", checkEvery, checkEvery);
}
