/** The file that `quorate new protocol` writes: a whole protocol, as small as it can be, and a scenario. */
export const protocolStart = (name: string): string => `import { pathToFileURL } from "node:url";
import {
  acknowledgedWritesSurvive,
  answer,
  conformanceOf,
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
import { crash } from "quorate/sim/faults/crash";

// The network may deliver a request twice. The second copy gets the first response.
const applyOnce = (state, request) => (state.responses[request.request] ??= answer(state, request));

// A role is what runs on a machine. It is told events, changes its state, and asks for effects: nothing
// else reaches the network, the disk or a clock. State, messages and records are plain data.
const store = {
  name: "store",

  // At the first start and after every crash: the state from what the disk kept.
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
      // Only now: a crash could still have taken the write back.
      const { client, request } = event.record;
      effects.send(client, applyOnce(state, request));
    }
  },
};

// Which role runs where, and whom the clients of each zone ask.
export const system = protocol({
  name: ${JSON.stringify(name)},
  deploy: ({ zones }) => ({
    machines: [{ name: "store", zone: zones[0].name }],
    placements: [place({ address: "store", machine: "store", role: store, setup: {} })],
    entry: Object.fromEntries(zones.map((zone) => [zone.name, "store"])),
  }),
});

// Machines in zones, a load, what goes wrong, and what must hold all the same.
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

// \`node FILE\` asks of the protocol what is asked of every one.
if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) {
  for (const { verdict, name, reason } of conformanceOf(system)) {
    console.log(\`\${verdict}: \${name}: \${reason}\`);
  }
}
`;
