/**
 * Returns the file that `quorate new protocol` writes: a minimal but complete protocol, and a
 * scenario for it.
 */
export const protocolTemplate = (name: string): string => `import { pathToFileURL } from "node:url";
import {
  acknowledgedWritesSurvive,
  answer,
  conformanceOf,
  crash,
  emptyStore,
  holds,
  linearizable,
  openLoop,
  place,
  poisson,
  protocol,
  region,
  scenario,
  seconds,
  uniformKeys,
} from "quorate";

// The network may deliver a request twice. The second copy gets the first response.
const applyOnce = (state, request) => (state.responses[request.request] ??= answer(state, request));

// A role runs on a machine. It handles events, updates its state and requests effects, which are its
// only access to the network, the disk and timers. State, messages and records are plain data.
const store = {
  name: "store",

  // Rebuilds the state from the disk, at the first start and after every crash.
  start(_self, _setup, disk, _at, _effects) {
    const state = { ...emptyStore(), responses: {} };
    for (const { request } of disk.records) applyOnce(state, request);
    return state;
  },

  // Events: "message" (from, message), "persisted" (record), "timer" (timer).
  // Effects: send(to, message), persist(record), setTimer(name, min, max), cancelTimer(name).
  handle(state, event, effects) {
    if (event.kind === "message") {
      const request = event.message;
      const isWrite = ["put", "update", "delete"].includes(request.kind);
      if (isWrite) effects.persist({ client: event.from, request }, request.bytes);
      else effects.send(event.from, answer(state, request));
    } else if (event.kind === "persisted") {
      // Respond only once the write is durable. Until then, a crash could lose it.
      const { client, request } = event.record;
      effects.send(client, applyOnce(state, request));
    }
  },
};

// Places roles on machines, and sets the address that each zone's clients send requests to.
export const system = protocol({
  name: ${JSON.stringify(name)},
  deploy: ({ zones }) => ({
    machines: [{ name: "store", zone: zones[0].name }],
    placements: [place({ address: "store", machine: "store", role: store, setup: {} })],
    entry: Object.fromEntries(zones.map((zone) => [zone.name, "store"])),
  }),
});

// A scenario defines the topology, the workload, the faults and the properties that must hold.
export default scenario({
  name: ${JSON.stringify(name)},
  question: "Does the store keep its writes when its machine crashes?",
  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.5,
    keys: uniformKeys({ keys: 5 }),
  }),
  faults: [crash({ machine: "store", from: seconds(1), until: seconds(2) })],
  duration: seconds(3),
  cases: [{ system, expect: [holds(linearizable), holds(acknowledgedWritesSurvive)] }],
});

// \`node FILE\` runs the conformance tests that every protocol must pass.
if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) {
  for (const { verdict, name, reason } of conformanceOf(system)) {
    console.log(\`\${verdict}: \${name}: \${reason}\`);
  }
}
`;
