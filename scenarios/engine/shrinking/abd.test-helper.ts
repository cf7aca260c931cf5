/** A majority register (Attiya, Bar-Noy and Dolev, 1995) with a bug: reads do not write back. */

import {
  type Address,
  holds,
  linearizable,
  openLoop,
  place,
  poisson,
  protocol,
  type Role,
  region,
  type Scenario,
  seconds,
  uniformKeys,
} from "../../../api/index.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";

interface Version {
  readonly counter: number;
  readonly writer: string;
  readonly value?: Value | undefined;
}

type ClientRequest = { kind: "get" | "put"; request: number; key: string; value?: Value };
type Store = { kind: "store"; id: string; key: string; version: Version };
type Reply = { kind: "found" | "stored"; id: string; version: Version };
type Message =
  | ClientRequest
  | Store
  | Reply
  | { kind: "query"; id: string; key: string }
  | { kind: "done"; request: number; value: Value | undefined };

interface Round {
  readonly client: Address;
  readonly request: ClientRequest;
  readonly replied: Set<Address>;
  awaits: Reply["kind"] | undefined;
  version: Version;
}

interface NodeState {
  readonly nodes: readonly Address[];
  readonly items: Map<string, Version>;
  readonly rounds: Map<string, Round>;
}

const initial: Version = { counter: 0, writer: "" };

const newer = (one: Version, other: Version = initial): Version =>
  one.counter > other.counter || (one.counter === other.counter && one.writer > other.writer)
    ? one
    : other;

function store({ items }: NodeState, { key, version }: Store): void {
  items.set(key, newer(version, items.get(key)));
}

type Send = (to: Address, message: Message) => void;

function onReply(
  { rounds, nodes }: NodeState,
  from: Address,
  { id, kind, version }: Reply,
  send: Send,
): void {
  const round = rounds.get(id);
  if (round?.awaits !== kind || round.replied.has(from)) return;
  round.version = newer(version, round.version);
  if (round.replied.add(from).size < 2) return;
  const { request, key, value } = round.request;
  if (kind === "stored" || round.request.kind === "get") {
    round.awaits = undefined;
    send(round.client, { kind: "done", request, value: round.version.value });
    return;
  }
  round.version = { counter: round.version.counter + 1, writer: id, value };
  round.awaits = "stored";
  round.replied.clear();
  for (const to of nodes) send(to, { kind: "store", id, key, version: round.version });
}

const node: Role<NodeState, Message, Store & { to: Address }, Pick<NodeState, "nodes">> = {
  name: "node",
  start(_self, { nodes }, disk) {
    const state: NodeState = { nodes, items: new Map(), rounds: new Map() };
    for (const record of disk.records) store(state, record);
    return state;
  },
  handle(state, event, effects) {
    if (event.kind === "persisted") {
      const { to, id, version } = event.record;
      store(state, event.record);
      effects.send(to, { kind: "stored", id, version });
    }
    if (event.kind !== "message") return;
    const { from, message } = event;
    switch (message.kind) {
      case "query":
        return effects.send(from, {
          kind: "found",
          id: message.id,
          version: state.items.get(message.key) ?? initial,
        });
      case "store":
        return effects.persist({ ...message, to: from });
      case "found":
      case "stored":
        return onReply(state, from, message, (to, next) => effects.send(to, next));
      case "get":
      case "put": {
        const id = `${from}/${message.request}`;
        if (state.rounds.has(id)) return;
        state.rounds.set(id, {
          client: from,
          request: message,
          replied: new Set(),
          awaits: "found",
          version: initial,
        });
        for (const to of state.nodes) effects.send(to, { kind: "query", id, key: message.key });
      }
    }
  },
};

const zones = ["a", "b", "c"];
const nodes = zones.map((zone) => `node-${zone}` as Address);

const system = protocol({
  name: "abd",
  deploy: () => ({
    machines: zones.map((zone, index) => ({ name: nodes[index]!, zone })),
    placements: nodes.map((address) =>
      place({ address, machine: address, role: node, setup: { nodes } }),
    ),
    entry: Object.fromEntries(zones.map((zone, index) => [zone, nodes[index]!])),
  }),
});

export const abd: Scenario = {
  name: "abd",
  question: "Must a read write back?",
  source: "a test",
  claims: [],
  seeds: { first: 1, count: 1 },
  topology: { zones: zones.map((name) => ({ name, machines: 1, clients: 2 })), ...region },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.3,
    keys: uniformKeys({ keys: 2 }),
  }),
  faults: [],
  duration: seconds(8),
  cases: [{ system, expect: [holds(linearizable)] }],
};
