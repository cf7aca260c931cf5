import test from "ava";
import { examineCase } from "../../../properties/outcome/case-outcome.ts";
import { listFindingRows } from "../../../properties/outcome/finding-rows.ts";
import { formatProblem } from "../../../properties/outcome/findings.ts";
import { describeCaseOutcome, formatHeadline } from "../../../properties/outcome/outcome.ts";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { runEachSystem, runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const others = ["dynamo", "cassandra:QUORUM", "mongodb:majority", "postgres:on"];

const run = async (text: string) => (await runFile(text, { seed: 2 })).result.cases[0]!;
const getHeadline = (result: CaseResult) => formatHeadline(describeCaseOutcome(result));
const describeProblems = (result: CaseResult) =>
  examineCase(result).problems.map(formatProblem).join("; ");
const getVerdict = ({ properties }: CaseResult, check: string) =>
  properties.find(({ name }) => name === check)?.verdict;
const describeSaturation = (resource: string) =>
  new RegExp(
    `the ${resource} of storage-\\S+ was saturated \\(failovers caused by overload are not modeled\\)`,
  );

for (const system of others) {
  test(`${system} queues a million writes per second with the default machine [slow]`, async (t) => {
    const result = await run(`systems: [${system}]
workload: { rate: 1000000/s, writes: 100%, keys: 1G, itemBytes: 200B }
duration: 10ms`);
    t.is(result.verdict, "holds");
    // 10,000 writes of 50 µs each need 500 ms.
    t.true(result.facts!.busiestResource!.saturated!.until > 450_000);
    t.is(describeCaseOutcome(result).tone, "degraded");
    t.regex(describeProblems(result), describeSaturation("CPU"));
  });

  test(`the default machine does not delay a light load on ${system}`, async (t) => {
    const file = `systems: [${system}]\nworkload: { rate: 100/s }\nduration: 1s`;
    const result = await run(file);
    const unlimited = await run(
      `${file}\nsettings: { nodeCpuTimePerRequest: 0s, diskBandwidth: unlimited }`,
    );
    t.is(result.fingerprint, unlimited.fingerprint);
    t.is(result.facts!.busiestResource, undefined);
  });
}

for (const system of ["dynamodb", ...others]) {
  test(`${system} recovers from a saturated CPU or disk, and more cores avoid the first [slow]`, async (t) => {
    const runWith = (settings: string) =>
      run(`systems: [${system}]
settings: { ${settings} }
workload: { rate: 200/s, writes: 100%, keys: 20, itemBytes: 1KB }
duration: 3s`);
    const limits = { CPU: "nodeCpuTimePerRequest: 20ms", disk: "diskBandwidth: 40KB/s" };
    for (const [resource, settings] of Object.entries(limits)) {
      const result = await runWith(settings);
      t.is(result.verdict, "holds", result.sentence);
      t.is(getVerdict(result, "recovers-after-healing"), "holds");
      t.regex(describeProblems(result), describeSaturation(resource));
    }
    t.is((await runWith(`${limits.CPU}, nodeCores: 32`)).facts!.busiestResource, undefined);
  });

  test(`the replica lag of ${system} is the time for which a replica was paused`, async (t) => {
    const file = `systems: [${system}]
topology: { zones: { a: 1, b: 1, c: 1 } }
workload: { rate: 100/s, writes: 100%, keys: 20, items: 20 }
duration: 2s`;
    const target = /^(dynamo$|cassandra)/.test(system) ? "storage-c-1" : "follower";
    const healthy = await run(file);
    const paused = await run(`${file}\nfaults: [{ at: 500ms, pause: ${target}, for: 800ms }]`);
    t.true(healthy.measures.replicaLagP50!.value > 0);
    t.true(healthy.measures.replicaLagMax!.value < 50);
    const { value } = paused.measures.replicaLagMax!;
    // Dynamo stops sending to the node, which gets the writes only with the next hinted handoff.
    t.true(value > 750 && (system === "dynamo" || value < 900), `${value} ms`);
  });
}

test("an overloaded DynamoDB node drains before the final reads [slow]", async (t) => {
  const result = await run(`systems: [dynamodb]
settings: { nodeCpuTimePerWcu: 10ms }
workload: { rate: 150/s, writes: 100%, keys: 1000 }
duration: 15s`);
  t.is(result.verdict, "holds");
  t.is(getVerdict(result, "recovers-after-healing"), "holds");
  t.is(describeCaseOutcome(result).tone, "degraded");
  t.regex(describeProblems(result), describeSaturation("CPU"));
});

test("standbys that are all far behind are an outcome", async (t) => {
  const result = await run(`systems: [postgres]
settings: { synchronous_mode: off }
workload: { rate: 10/s, writes: 100%, itemBytes: 100KB }
faults: [{ at: 5s, partition: [leader, followers] }]
duration: 2min`);
  t.regex(getHeadline(result), /^Available, but every replica fell 115\ss behind/);
  t.regex(new Map(listFindingRows(result)).get("replica lag")!, /max at least 115\ss/);
});

test("replica lag grows once the writes exceed the bandwidth of slow disks [slow]", async (t) => {
  const runAt = (rate: number) =>
    run(`systems: [postgres:local]
settings: { synchronous_mode: off, standbyReads: on }
tenants:
  writer: { rate: ${rate}/s, writes: 100%, keys: 20, itemBytes: 100KB }
  reader: { rate: 20/s, writes: 0%, keys: 20, reads: eventual }
faults: [{ at: 0s, slow-disk: followers, factor: 100 }]
duration: 8s`);
  const [light, heavy, extreme] = await Promise.all([runAt(20), runAt(100), runAt(1_500)]);
  for (const metric of ["stalenessP50", "replicaLagP50"]) {
    t.true(light.measures[metric]!.value < 100);
    t.true(heavy.measures[metric]!.value > 1_000);
    t.true(extreme.measures[metric]!.value > heavy.measures[metric]!.value);
  }
  t.regex(getHeadline(heavy), describeSaturation("disk"));
});

for (const [load, requests] of [
  [0.5, 5_000],
  [0.9, 60_000],
] as const) {
  test(`the mean wait at ${100 * load}% load matches M/D/1 within 15% [slow]`, async (t) => {
    const [service, rate] = [20_000, 50 * load];
    const measureLatency = async (time: number, count: number) => {
      const [result] = await runEachSystem(`systems: [postgres]
settings: { nodeCpuTimePerRequest: ${time}us, includedBacklog: 0s }
workload: { rate: ${rate}/s, writes: 0%, keys: 1000 }
duration: ${Math.round(count / rate)}s`);
      const { attempts } = result!;
      return (
        attempts.reduce((sum, each) => sum + each.completed! - each.invoked, 0) / attempts.length
      );
    };
    const wait =
      (await measureLatency(service, requests)) - (await measureLatency(0, 500)) - service;
    const expected = (service * load) / (2 * (1 - load));
    t.log(`${Math.round(wait)} µs, expected ${Math.round(expected)} µs`);
    t.true(Math.abs(wait / expected - 1) < 0.15);
  });
}

test("a disk bandwidth needs a unit and must be positive", async (t) => {
  for (const value of ["100", "100MB", "0MB/s", "1.2.3MB/s"]) {
    await t.throwsAsync(
      parseScenario(`systems: [mongodb]\nsettings: { diskBandwidth: ${value} }`),
      {
        message: /a bandwidth such as 125MB\/s/,
      },
    );
  }
});

test("a MongoDB secondary lags while its disk falls behind", async (t) => {
  const { measures } = await run(`systems: [mongodb:w:1]
settings: { diskBandwidth: 2MB/s }
workload: { rate: 5/s, writes: 100%, itemBytes: 10KB }
faults: [{ at: 1s, slow-disk: follower, factor: 100, for: 10s }]
duration: 15s`);
  t.true(measures.replicaLagMax!.value > 4_000);
});
