// A quorum register (ABD). It is linearizable only if reads write back their result: --set writeBack=on.
import {
  holds,
  linearizable,
  onOff,
  openLoop,
  place,
  poisson,
  protocol,
  region,
  scenario,
  seconds,
  uniformKeys,
} from "quorate";

const empty = { version: 0, writer: "" };
const newest = (a = empty, b = empty) =>
  b.version > a.version || (b.version === a.version && b.writer > a.writer) ? b : a;

const replica = {
  name: "replica",
  start(_self, setup, disk) {
    const items = {};
    for (const { key, item } of disk.records) items[key] = newest(items[key], item);
    return { ...setup, items, calls: {} };
  },
  handle(state, event, effects) {
    if (event.kind === "message") onMessage(state, event, effects);
    if (event.kind !== "persisted") return;
    const { from, id, key, item } = event.record;
    state.items[key] = newest(state.items[key], item);
    effects.send(from, { kind: "stored", id });
  },
};

function onMessage(state, { from, message }, effects) {
  const { kind, id, key, request } = message;
  if (kind === "read") return effects.send(from, { kind: "found", id, item: state.items[key] });
  if (kind === "store") return effects.persist({ ...message, from });
  if (kind === "found" || kind === "stored") return onReply(state, from, message, effects);
  if (kind !== "get" && kind !== "put")
    return effects.send(from, { kind: "rejected", request, reason: "unsupported" });
  if (request in state.calls) return;
  state.calls[request] = { ...message, client: from, awaits: "found", replies: {} };
  for (const peer of state.peers) effects.send(peer, { kind: "read", id: request, key });
}

function onReply({ calls, peers, writeBack }, from, { kind, id, item }, effects) {
  const call = calls[id];
  if (call?.awaits !== kind) return;
  call.replies[from] = true;
  call.item = newest(call.item, item);
  if (Object.keys(call.replies).length <= peers.length / 2) return;
  if (kind === "stored" || (call.kind === "get" && !writeBack)) {
    calls[id] = { awaits: "nothing" };
    return effects.send(call.client, { kind: "done", request: id, value: call.item.value });
  }
  if (call.kind === "put")
    call.item = { version: call.item.version + 1, writer: `${id}`, value: call.value };
  call.awaits = "stored";
  call.replies = {};
  for (const peer of peers)
    effects.send(peer, { kind: "store", id, key: call.key, item: call.item });
}

const system = protocol({
  name: "quorum-register",
  settings: { writeBack: onOff({ default: false, meaning: "Reads write back.", source: "ABD" }) },
  deploy({ zones }, { writeBack }) {
    const machines = zones.map(({ name }) => ({ name: `node-${name}`, zone: name }));
    const peers = machines.map(({ name }) => name);
    return {
      machines,
      placements: peers.map((name) =>
        place({ address: name, machine: name, role: replica, setup: { peers, writeBack } }),
      ),
      entry: Object.fromEntries(machines.map(({ name, zone }) => [zone, name])),
    };
  },
});

export default scenario({
  name: "quorum-register",
  question: "Must a quorum read write back?",
  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.3,
    keys: uniformKeys({ keys: 2 }),
  }),
  faults: [],
  duration: seconds(3),
  cases: [{ system, expect: [holds(linearizable)] }],
});
