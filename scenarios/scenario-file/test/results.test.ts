/** Checks that the results of a scenario file mean what they say. */

import test from "ava";
import { getSettingValues } from "../../../properties/contracts/system-checks.ts";
import { describeEvents } from "../../../reports/comparison/column-text.ts";
import { formatSystemMetric } from "../../../reports/comparison/metric-text.ts";
import { compare } from "../../comparison/compare.ts";
import { loadContenders } from "../../comparison/contenders.ts";
import { portScenario } from "../../comparison/port-scenario.ts";
import { planTradeOffs } from "../../comparison/trade-offs.ts";
import { performPlan, runScenario } from "../../engine/run.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { parseScenario } from "../scenario-file.ts";

const run = async (text: string) =>
  runScenario(await parseScenario(text), { seed: 1, mode: "fast", record: false }).recording.result;

const countFailovers = async (more: string) =>
  (await run(`systems: [dynamodb, mongodb, postgres]\nworkload: {rate: 2/s}\n${more}`)).cases.map(
    ({ measures }) => measures.failovers?.value,
  );

test("the first election is not a failover", async (t) => {
  t.deepEqual(await countFailovers("duration: 3s"), [0, 0, 0]);
});

test("a crash of the leader is one failover", async (t) => {
  t.deepEqual(await countFailovers("duration: 50s\nfaults: [{at: 3s, crash: leader}]"), [1, 1, 1]);
});

const tooFewNodes = "systems: cassandra:ALL\ntopology: {replicationFactor: 5}\nduration: 1s";

test("a run that serves nothing is unknown and names the error, unless that is expected", async (t) => {
  const unexpected = await run(tooFewNodes);
  t.is(unexpected.verdict, "unknown");
  t.regex(unexpected.sentence, /most often they failed \(unavailable\)/);
  const expected = await run(`${tooFewNodes}\nexpect: {metrics: {requestsServed: {max: 0%}}}`);
  t.is(expected.verdict, "holds");
  t.regex(expected.cases[0]!.sentence, /100 % of requests failed/);
});

test("a comparison gives the reason for an unknown, and counts for a small sample", async (t) => {
  const file = await parseScenario("systems: mysql\nworkload: {rate: 10/s}\nduration: 1s");
  const comparison = compare(file, await loadContenders(file, undefined), { seed: 1 });
  t.deepEqual(
    comparison.systems.map(({ name }) => name),
    ["mysql"],
  );
  const column = comparison.systems[0]!;
  const { count } = comparison.requests;
  t.is(formatSystemMetric(column, "availability"), `${count} of ${count}`);
  const linearizable = { verdict: "unknown", reason: "it gave up", operations: [] } as const;
  const notes = describeEvents({ ...column, linearizable }, comparison);
  t.true(notes.includes('"linearizable" is unknown: it gave up'));
});

test("the partition run of PACELC keeps a low rate [slow]", async (t) => {
  const file = await parseScenario("systems: dynamodb\nworkload: {rate: 10/s}\nduration: 3s");
  const contenders = await loadContenders(file, undefined);
  const { requestsInCut = 0, cut } = performPlan(planTradeOffs(file, contenders, { seed: 1 }));
  const rate = requestsInCut / ((cut.until + cut.from) / 1e6);
  t.true(rate > 8.5 && rate < 11.5, `${rate} per second`);
});

test("a system that the file does not list gets its topology", async (t) => {
  const file = await parseScenario(`systems: mysql
settings: {ttl: 40}
topology: {dataCenters: {east: 1, west: 1, south: 1}, roundTrip: 20ms, leader: west}`);
  const port = async (name: string) => (await portScenario(file, name)).cases[0]!;
  const cassandra = await port("cassandra");
  t.is(getSettingValues(cassandra.system).dataCenterReplication, "east:1,west:1,south:1");
  t.true(cassandra.modified!.dropped.some(({ name }) => name === "the file's settings"));
  t.is(getSettingValues((await port("mongodb")).system).firstLeader, "west");
  t.not(getSettingValues((await port("postgres")).system).engine, "mysql");
});

test("native values are accepted", async (t) => {
  const read = async (system: string, setting: string) =>
    getSettingValues(
      (await parseScenario(`systems: ${system}\nsettings: {${setting}}`)).cases[0]!.system,
    );
  t.is((await read("cassandra", "speculative_retry: 99PERCENTILE")).speculativeRetry, "on");
  t.is((await read("cassandra", "speculative_retry: NEVER")).speculativeRetry, "off");
  await t.throwsAsync(read("cassandra", "speculative_retry: 50ms"), { message: /not modeled/ });
  t.deepEqual(await read("mongodb", "catchUpTimeoutMillis: -1"), await read("mongodb", ""));
});

test("errors suggest no other number, and no unrelated setting", async (t) => {
  await t.throwsAsync(parseScenario("systems: mongodb:w:9"), { message: /"w:9": expected one of/ });
  await t.throwsAsync(parseScenario("systems: cassandra\nsettings: {endpoint_snitch: x}"), {
    message: /it is not modeled; docs\/generated\/settings.md/,
  });
});

test("items that share a partition key are distinct in DynamoDB", async (t) => {
  const scenario = await parseScenario(
    "{systems: [dynamodb], workload: {rate: 20/s, requests: add-one, keys: 3, sortKeys: 3}, duration: 1s}",
  );
  const options = { seed: 1, mode: "fast", record: false } as const;
  const { verdict, cases } = runScenario(scenario, options).recording.result;
  t.is(verdict, "holds");
  t.like(cases[0]!.facts!.writes, { losses: [], appliedTwice: 0 });
});

test("a single replication group rejects sort keys, which it would ignore", async (t) => {
  const sorted = await parseScenario("{systems: [dynamodb], workload: {sortKeys: 3}}");
  const cases = [{ system: dynamodb(), expect: [] }];
  const options = { seed: 1, mode: "fast", record: false } as const;
  t.throws(() => runScenario({ ...sorted, cases }, options), {
    message: /no table with a sort key/,
  });
});

test("a MongoDB voter does not depose the distant primary that it has just elected", async (t) => {
  const file = await parseScenario(`systems: [mongodb:majority]
topology: {dataCenters: [us-east-1, us-west-2, eu-west-1], roundTrip: 80ms}
workload: {rate: 20/s, keys: 5}
faults: [{at: 10s, isolate: us-east-1, for: 20s}]
duration: 40s`);
  const { result } = runScenario(file, {
    seed: 3,
    mode: "fast",
    record: false,
  }).recording;
  t.is(result.cases[0]!.measures.failovers?.value, 1);
});
