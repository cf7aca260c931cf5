/** Limits that a run's requests cannot decide, and the reasons that they give. */

import test from "ava";
import { withPlainSpaces } from "../../engine/runner/evaluate/answer.ts";
import { runFile } from "../run-file.test-helper.ts";

async function run(...lines: readonly string[]) {
  const { verdict, properties, facts } = (await runFile(lines.join("\n"))).result.cases[0]!;
  const unknown = properties.filter((each) => each.verdict === "unknown");
  return { verdict, facts: facts!, reasons: unknown.map((each) => withPlainSpaces(each.reason!)) };
}

const stopZones = (system: string, zones: readonly string[], outage: string, served: string) =>
  run(
    `systems: [${system}]`,
    zones[0] === "us-east-1" ? "topology: {regions: [us-east-1]}" : "",
    system === "cassandra" ? "settings: {gossipSettleRounds: 0}" : "",
    "workload: {rate: 20/s}",
    `faults: [${zones.map((zone) => `{at: 3s, outage: ${zone}, for: 20s}`)}]`,
    "duration: 35s",
    `expect: {maxOutage: ${outage}, metrics: {requestsServed: {min: ${served}}}}`,
  );

for (const [system, zones, served] of [
  ["dynamodb", ["us-east-1"], "99%"],
  ["cassandra", ["a", "b", "c"], "80%"],
] as const)
  test(`time in which no client of ${system} ran counts against its limits`, async (t) => {
    const { verdict, reasons } = await stopZones(system, zones, "10s", served);
    t.is(verdict, "unknown");
    t.regex(reasons.join(), /to 2\d\.\d s, but a fault stopped all clients/);
    t.regex(reasons.join(), /but no client ran for part of the workload/);
    t.is((await stopZones(system, zones, "30s", "30%")).verdict, "holds");
  });

test("the clients of other zones decide the limits while one zone is down", async (t) => {
  t.is((await stopZones("dynamodb", ["a"], "10s", "90%")).verdict, "holds");
});

test("one slow write does not break a limit on outages", async (t) => {
  const { verdict, facts } = await run(
    "systems: [dynamo]",
    "workload: {rate: 10/s}",
    "faults: [{at: 3s, crash: storage-a, for: 10s}]",
    "duration: 16s",
    "expect: {maxOutage: 750ms}",
  );
  t.deepEqual([verdict, facts.outage, facts.localOutage], ["unknown", undefined, undefined]);
});

test("an outage without an upper bound names the clients that showed no recovery", async (t) => {
  const { reasons } = await run(
    "systems: cassandra",
    "workload: {rate: 10/s}",
    "faults: [{at: 1s, crash: leader, for: 1s}]",
    "duration: 3s",
    "expect: {maxOutage: 5s}",
  );
  t.regex(reasons.join(), /ms, but the clients in zone a had a failed request at 2\.33 s, and no/);
});

for (const [system, metric, end, replacement] of [
  ["dynamodb", "writeLatencyP99", ", for: 5s", "writeLatencyWithFailuresP99"],
  ["cassandra", "readLatencyP95", ", for: 5s", "readLatencyWithFailuresP99"],
  ["cassandra", "writeLatencyDuringFaultsP99", ", for: 5s", "writeLatencyWithFailuresP99"],
  ["mongodb", "writeLatencyMax", "", "writeAttemptLatencyMax"],
])
  test(`an undecided limit on ${metric} names a metric that is decided`, async (t) => {
    const limit = (name?: string) =>
      run(
        `systems: ${system}`,
        "workload: {rate: 20/s}",
        system === "dynamodb" ? "client: {attempts: 1}" : "",
        `faults: [{at: 1s, isolate: c${end}}]`,
        "duration: 8s",
        `expect: {metrics: {${name}: {max: 60s}}}`,
      );
    t.regex((await limit(metric)).reasons.join(), new RegExp(`limit ${replacement} and`));
    t.is((await limit(replacement)).verdict, "holds");
  });

test("loose outage limits hold in ordinary files with one fault [slow]", async (t) => {
  const faults = [
    "crash: leader",
    "kill: follower",
    "pause: leader",
    "isolate: a",
    "outage: b",
    "packet-loss: 10%",
  ];
  const unmet: string[] = [];
  let seed = 0;
  for (const system of ["dynamodb", "dynamo", "cassandra:QUORUM", "mongodb", "postgres"])
    for (const fault of faults) {
      seed += 1;
      const file = `{systems: "${system}", workload: {rate: ${[10, 20, 40, 15][seed % 4]}/s}, faults: [{at: 3s, ${fault}, for: 5s}], duration: 25s, expect: {maxOutage: 60s}}`;
      const { verdict } = (await runFile(file, { seed })).result;
      t.not(verdict, "broken", file);
      if (verdict !== "holds") unmet.push(file);
    }
  t.true(unmet.length <= 1, unmet.join("\n"));
});
