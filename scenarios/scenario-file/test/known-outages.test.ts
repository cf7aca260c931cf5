/**
 * Limits on outages of a known length T, at 3 to 100 requests per second. T is the longest time
 * without a served write of one zone or to one key, in the same file at 120 writes per second.
 */

import test from "ava";
import * as fc from "fast-check";
import { recordHistory } from "../../../properties/recorders/history-recorder.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, seconds } from "../../../sim/kernel/time.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { prepare } from "../../engine/runner/prepare/prepare.ts";
import { toSimulationOptions } from "../../engine/runner/prepare/simulation-options.ts";
import { runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const strictQuorum = { settings: { sloppyQuorum: false } };
const deployments = {
  dynamodb: [
    ["dynamodb", {}, { crash: "followers" }],
    ["dynamodb", { table: {} }, { pause: "followers" }],
    ["dynamodb", {}, { crash: "routers" }],
    ["dynamodb", {}, { partition: ["clients-b", "load-balancers"] }],
    ["dynamodb", { settings: { leaderLease: "6s" } }, { kill: "leader" }],
  ],
  dynamo: [
    ["dynamo", strictQuorum, { crash: ["storage-a", "storage-b"] }],
    ["dynamo", strictQuorum, { pause: ["storage-b", "storage-c"] }],
    ["dynamo", {}, { crash: "load-balancers" }],
  ],
  cassandra: [
    ["cassandra:ALL", {}, { kill: "storage-b" }],
    ["cassandra:QUORUM", { topology: { replicationFactor: 2 } }, { crash: "storage-c" }],
    [
      "cassandra:ALL",
      { topology: { zones: { a: { nodes: 3 }, b: { nodes: 3 }, c: { nodes: 3 } } } },
      { pause: "storage-a-1" },
    ],
    [
      "cassandra:LOCAL_QUORUM",
      { topology: { regions: ["east", "west"] } },
      { kill: "storage-east-1" },
    ],
  ],
  mongodb: [
    ["mongodb", {}, { crash: "leader" }],
    ["mongodb", {}, { pause: "followers" }],
    ["mongodb", {}, { kill: "followers" }],
  ],
  postgres: [
    ["postgres:on", {}, { crash: "leader" }],
    ["postgres:on", {}, { pause: "leader" }],
    ["postgres:on", {}, { kill: "followers" }],
  ],
} as const;

const duration = 40;

async function measureTruth(file: object, seed: number) {
  const workload = { rate: "120/s", writes: 1, keys: "uniform:20" };
  const scenario = await parseScenario(JSON.stringify({ ...file, workload }));
  const options = toSimulationOptions(prepare(scenario, { seed, changes: {} })[0]!.assembled);
  const { observer, history } = recordHistory();
  createSimulation({ ...options, seed, mode: "fast", observers: [observer] }).runUntil(
    at(seconds(duration)),
  );
  const served = history().operations.filter((it) => it.phase === "load" && it.outcome === "ok");
  const zones = groupBy(served, ({ process }) => process.replace(/-\d+$/, ""));
  const gaps = [...zones.values(), ...groupBy(served, ({ key }) => key).values()].flatMap((own) =>
    own
      .map(({ completed }) => completed! / 1e3)
      .sort((one, other) => one - other)
      .map((time, index, all) => ({
        length: (all[index + 1] ?? duration * 1e3) - time,
        isUnfinished: index === all.length - 1,
      })),
  );
  return gaps.reduce((one, other) => (other.length > one.length ? other : one));
}

const choices = fc.record({
  at: fc.integer({ min: 2, max: 6 }),
  length: fc.option(fc.integer({ min: 5, max: 16 }), { freq: 6, nil: undefined }),
  rate: fc.constantFrom(3, 5, 10, 20, 40, 100),
  writes: fc.constantFrom(0.5, 1),
  client: fc.constantFrom(undefined, { timeout: "500ms" }, { timeout: "5s" }, { attempts: 1 }),
});

test("limits on 200 known outages rarely pass T/2, fail 2T or are unknown [slow]", async (t) => {
  const draws = await fc.sample(fc.noBias(choices), { seed: 69, numRuns: 200 });
  const runs: { text: string; isUnfinished: boolean; verdicts: string[] }[] = [];
  for (const [seed, { at, length, rate, writes, client }] of draws.entries()) {
    const all = Object.values(deployments)[seed % 5]!;
    const [systems, keys, fault] = all[Math.floor(seed / 5) % all.length]!;
    const faults = [{ at: `${at}s`, ...fault, for: length && `${length}s` }];
    const file = { systems, ...keys, client, faults, duration: `${duration}s` };
    const truth = await measureTruth(file, seed);
    const limits = [0.5, 2].map((factor) => ({ max: `${Math.round(factor * truth.length)}ms` }));
    const workload = { rate: `${rate}/s`, writes, keys: "uniform:1000" };
    const text = JSON.stringify({
      ...file,
      workload,
      expect: { metrics: { longestOutage: limits } },
    });
    // Patroni restarts a killed standby in its next loop, which can be soon.
    t.true(truth.length > 1_000, text);
    const { properties } = (await runFile(text, { seed })).result.cases[0]!;
    const checks = properties.filter(({ metric }) => metric === "longestOutage");
    t.is(checks.length, 2);
    const verdicts = checks.map(({ verdict }) => verdict);
    runs.push({ ...truth, verdicts, text: `${text}, seed ${seed}: ${checks[1]!.reason}` });
  }
  const finished = runs.filter(({ isUnfinished }) => !isUnfinished);
  const unfinished = runs.filter(({ isUnfinished }) => isUnfinished);
  t.true(unfinished.length >= 20);
  for (const [name, all, limit, verdict, max] of [
    ["unfinished outages pass", unfinished, 1, "holds", 0],
    ["pass T/2", runs, 0, "holds", 2],
    ["fail 2T", finished, 1, "broken", 2],
    ["finished outages are unknown at 2T", finished, 1, "unknown", finished.length / 10],
  ] as const) {
    const found = all.filter(({ verdicts }) => verdicts[limit] === verdict);
    t.log(`${found.length} of ${all.length} ${name}`, ...found.map(({ text }) => `\n${text}`));
    t.true(found.length <= max, name);
  }
});
