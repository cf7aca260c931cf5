import test from "ava";
import {
  type Address,
  holds,
  place,
  protocol,
  type Role,
  type Scenario,
} from "../../../api/index.ts";
import { defineHistoryCheck } from "../../../properties/contracts/property.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { reordering } from "../../../sim/faults/reordering.ts";
import { zoneOutage } from "../../../sim/faults/zone-outage.ts";
import { uniform } from "../../../sim/kernel/random/distribution.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, ms, seconds, us } from "../../../sim/kernel/time.ts";
import { fuzzGenerators } from "../../systems/registry/fuzz-generators.ts";
import { fuzzScenario } from "../fuzz/fuzz-scenario.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { toSimulationOptions } from "../runner/prepare/simulation-options.ts";
import { resolveScenario } from "../scenario.ts";
import { abd } from "./abd.test-helper.ts";
import { pinDraws } from "./pin-draws.ts";
import type { Script } from "./script.ts";
import { recordScript } from "./script-recorder.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { createTrials } from "./trial.ts";

const options = { seed: 1, changes: {} };
const [server, peer, sender] = ["server", "peer", "client-a-1"] as [Address, Address, Address];

/** Makes every kind of draw for each request, and sends heartbeats in the background. */
const role: Role<object, { kind: string; request?: number; value?: number }, number, object> = {
  name: "server",
  start(self, _setup, _disk, _at, effects) {
    if (self === server) effects.setTimer("heartbeat", ms(50), ms(150));
    return {};
  },
  handle(_state, event, effects) {
    if (event.kind === "message") {
      if (event.message.request !== undefined) effects.persist(event.message.request);
    } else if (event.kind === "persisted") effects.fetch(event.record);
    else if (event.kind === "fetched") effects.setTimer(`${event.ticket}`, ms(1), ms(5));
    else if (event.timer === "heartbeat") {
      effects.send(peer, { kind: "heartbeat", value: effects.pick(1_000) });
      effects.setTimer("heartbeat", ms(50), ms(150));
    } else
      effects.send(sender, {
        kind: "done",
        request: Number(event.timer),
        value: effects.pick(1_000),
      });
  },
};

const diskTime = uniform({ min: us(100), max: ms(2) });
const system = protocol({
  name: "every-draw",
  deploy: () => ({
    machines: [server, peer].map((name) => ({ name, zone: "a", flush: diskTime, read: diskTime })),
    placements: [server, peer].map((address) =>
      place({ address, machine: address, role, setup: {} }),
    ),
    entry: { a: server },
  }),
});

const everyDraw: Scenario = {
  ...abd,
  client: { timeout: ms(50) },
  cases: [{ system, expect: [] }],
};

/** Each request, with its retries, is finished before the next one starts. */
const gap = seconds(3);
const throughout = { from: ms(0), until: seconds(24) };
const plain: Script = {
  zones: [{ name: "a", machines: 2, clients: 1 }],
  tenants: [],
  operations: Array.from({ length: 8 }, (_, index) => ({
    zone: "a",
    seat: 1,
    at: index * gap + 1,
    call: { kind: "put", key: "key", condition: undefined, bytes: 10 },
  })),
  faults: [
    packetLoss({ share: 0.9, from: ms(0), until: seconds(1) }),
    packetLoss({ share: 0.3, ...throughout }),
    duplication({ share: 0.3, ...throughout }),
    reordering({ share: 0.3, delay: ms(3), ...throughout }),
  ],
  length: throughout.until,
  settle: ms(0),
};

function pin(scenario: Scenario, script: Script): Script {
  const fails = holds(
    defineHistoryCheck({
      name: "fails",
      statement: "Always fails.",
      source: "a test",
      check: () => ({ verdict: "broken", checked: 1, reason: "" }),
    }),
  );
  const chosen = { ...scenario.cases[0]!, expect: [fails] };
  return pinDraws(
    script,
    options.seed,
    createTrials({ ...options, scenario, chosen, property: "fails" }, 1),
  )!.script;
}

/** Every message of the workload phase, as an observer sees it. */
function observe(scenario: Scenario, script?: Script): { sentAt: number; text: string }[] {
  const run = script ? scriptedScenario(scenario, scenario.cases[0]!, script, "") : scenario;
  const { assembled } = prepare(run, options)[0]!;
  const messages: { sentAt: number; text: string }[] = [];
  createSimulation({
    seed: options.seed,
    ...toSimulationOptions(assembled),
    mode: "fast",
    observers: [
      {
        onMessage({ sentAt, now, to, fate, message }) {
          const content = JSON.stringify(message, ["kind", "request", "value"]);
          messages.push({ sentAt, text: `${now} ${to} ${fate} ${content}` });
        },
      },
    ],
  }).runUntil(at(us(assembled.phases.loadEnds - 1)));
  return messages;
}

test("removing a request changes no delay, timer, choice, fault decision, retry or ID of the others [slow]", (t) => {
  const pinned = pin(everyDraw, plain);
  const kinds = new Set(pinned.draws!.pinned.map(({ kind }) => kind));
  t.deepEqual([...kinds].sort(), ["choice", "disk", "fault", "message", "timer"]);
  t.true(
    pinned.operations.slice(1).some(({ ids }) => ids!.length > 1),
    "some are retried",
  );
  const compare = (script: Script, index: number): [unknown, unknown] => [
    observe(everyDraw, { ...script, operations: script.operations.toSpliced(index, 1) }),
    observe(everyDraw, script).filter(
      ({ sentAt, text }) => text.includes("heartbeat") || Math.floor(sentAt / gap) !== index,
    ),
  ];
  for (const index of plain.operations.keys()) t.deepEqual(...compare(pinned, index));
  t.notDeepEqual(...compare(plain, 0), "sequential streams do shift");
});

test("removing a fault changes nothing after its own effects have ended", (t) => {
  const later = (script: Script) =>
    observe(everyDraw, script).filter(({ sentAt }) => sentAt >= gap);
  const healthier = (script: Script): Script => ({ ...script, faults: script.faults.slice(1) });
  const pinned = pin(everyDraw, plain);
  t.notDeepEqual(observe(everyDraw, healthier(pinned)), observe(everyDraw, pinned));
  t.deepEqual(later(healthier(pinned)), later(pinned));
  t.notDeepEqual(later(healthier(plain)), later(plain), "sequential streams do shift");
});

test("draws that are not pinned are stable too, and depend on the seed", (t) => {
  const { operations, faults } = pin(everyDraw, plain);
  const later = (seed: number, removed: number): number[] =>
    observe(everyDraw, {
      ...plain,
      operations: operations.slice(removed),
      faults: faults.slice(removed),
      draws: { seed, pinned: [] },
    })
      .map(({ sentAt }) => sentAt)
      .filter((sentAt) => sentAt >= gap);
  t.deepEqual(later(1, 1), later(1, 0));
  t.notDeepEqual(later(2, 0), later(1, 0));
});

function record(scenario: Scenario): Script {
  const { assembled } = prepare(scenario, options)[0]!;
  return pin(
    scenario,
    recordScript(
      assembled,
      options.seed,
      scenario.topology.zones,
      assembled.phases.loadEnds,
      ms(0),
    ),
  );
}

test("a client that restarts does not send its earlier requests again", (t) => {
  const outage = {
    ...abd,
    duration: seconds(1),
    faults: [zoneOutage({ zone: "a", from: ms(300), until: ms(500) })],
  };
  t.deepEqual(observe(outage, record(outage)), observe(outage));
});

for (const [name, generator] of fuzzGenerators) {
  test(`a pinned script of ${name} repeats every message of the original run [slow]`, (t) => {
    const scenario = resolveScenario(fuzzScenario(name, generator), options);
    const [original, repeated] = [observe(scenario), observe(scenario, record(scenario))];
    const first = original.findIndex(({ text }, index) => text !== repeated[index]?.text);
    t.deepEqual(repeated[first], original[first]);
    t.true(original.length > 100);
  });
}
