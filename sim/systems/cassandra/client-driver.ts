/**
 * The drivers inside the clients of a zone: they stamp writes, each by its client's clock, and pass every
 * request to one of the nodes that answer them.
 */

import type { Address, Effects, Role } from "../../kernel/role.ts";
import { ms } from "../../kernel/time.ts";
import {
  createDuplicateFilter,
  type DuplicateFilter,
  isDuplicate,
} from "../../parts/duplicate-filter.ts";
import { describe } from "./describe.ts";
import type { CassandraMessage } from "./messages.ts";
import type { Config } from "./settings.ts";
import { nextStamp, type StampingClock, stampingClock } from "./timestamps.ts";

interface DriverSetup {
  /** Those of its own data centre. */
  readonly nodes: readonly Address[];
  readonly config: Config;
}

interface DriverState {
  readonly setup: DriverSetup;
  alive: readonly Address[];
  /** Since the last check. */
  readonly heard: Set<Address>;
  /** By client, once it has written. */
  readonly clocks: Map<Address, StampingClock>;
  readonly received: DuplicateFilter;
  turn: number;
}

/** Assumption: a closed connection is noticed as soon. */
const checkEvery = ms(500);

export const clientDriver: Role<DriverState, CassandraMessage, never, DriverSetup> = {
  name: "driver",
  describe,

  start(_self, setup, _disk, _at, effects) {
    check(setup, effects);
    return {
      setup,
      alive: setup.nodes,
      heard: new Set(),
      clocks: new Map(),
      received: createDuplicateFilter(),
      turn: 0,
    };
  },

  handle(state, event, effects) {
    if (event.kind === "timer") {
      state.alive = state.setup.nodes.filter((node) => state.heard.has(node));
      state.heard.clear();
      return check(state.setup, effects);
    }
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "pong") return void state.heard.add(from);
    if (!("request" in message && "key" in message)) return;
    const { alive, setup } = state;
    const isFiltering = !setup.config.bugs.includes("no-duplicate-filter");
    if (isFiltering && isDuplicate(state.received, message.request, event.at))
      return effects.mark("copy-ignored");
    if (alive.length === 0) {
      const { request } = message;
      return effects.send(from, { kind: "rejected", request, reason: "no-host-available" });
    }
    state.turn += 1;
    const to = alive[state.turn % alive.length]!;
    const isStamped = setup.config.timestamps === "client" && message.kind !== "get";
    const stamp = isStamped ? nextStamp(clockOf(state, from, effects), event.at) : undefined;
    const bytes = "bytes" in message ? message.bytes : 0;
    effects.send(to, { kind: "ask", client: from, request: message, stamp }, bytes);
  },
};

function clockOf(
  { clocks, setup }: DriverState,
  client: Address,
  effects: Effects<CassandraMessage, never>,
): StampingClock {
  const known = clocks.get(client);
  if (known !== undefined) return known;
  const clock = stampingClock(setup.config, effects);
  clocks.set(client, clock);
  return clock;
}

function check({ nodes }: DriverSetup, effects: Effects<CassandraMessage, never>): void {
  for (const node of nodes) effects.send(node, { kind: "ping" });
  effects.setTimer("check", checkEvery, checkEvery);
}
