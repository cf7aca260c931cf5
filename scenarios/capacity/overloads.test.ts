import test from "ava";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { healthy, overloaded } from "./deployments.test-helper.ts";

const run = async (description: object) =>
  simulate(await parseScenario(JSON.stringify(description)), { seed: 1 });

const listUnknown = ({ properties }: CaseResult) =>
  properties.filter(({ verdict, kind }) => kind === "figure" && verdict === "unknown");

for (const [name, description] of Object.entries(healthy))
  test(`no overload: ${name} [slow]`, async (t) => {
    const { verdict, cases } = await run(description);
    t.is(verdict, "holds");
    t.is(cases[0]!.facts!.overloads, undefined);
  });

const { "slow function with single records": drained, ...others } = overloaded;

test("no duration is promised for a backlog that the end of a run works off [slow]", async (t) => {
  t.regex((await run(drained)).sentence, /is unknown: .* sustains 2\. A longer run may break it/);
  const { metrics } = (await run({ ...drained, duration: "20s" })).cases[0]!;
  t.is(metrics!.streamBacklogAtEnd, 0);
  // About 160 records take 80 s, of which the workload covers 20 s.
  t.true(metrics!.streamLagMax! > 50e6);
});

for (const [name, description] of Object.entries(others))
  test(`the printed duration breaks the limit: ${name}${name === "puts that follow throttled reads" ? "" : " [slow]"}`, async (t) => {
    const { verdict, sentence, cases } = await run(description);
    t.is(verdict, "unknown");
    const [, duration] = /cannot last: .* A duration of (\S+) would break it/.exec(sentence) ?? [];
    t.truthy(duration, sentence);
    const longer = await run({ ...description, duration });
    const failed = longer.cases[0]!.properties.filter((check) => check.verdict === "broken");
    t.deepEqual(
      failed.map((check) => check.name),
      [listUnknown(cases[0]!)[0]!.name],
    );
  });

const smallIndex = { wcu: 100, indexes: [{ name: "by-day", partitionKey: "day", wcu: 10 }] };
const runWrites = (table: object, workload: object, rest = {}) =>
  run({
    systems: "dynamodb",
    table,
    workload: { rate: 30, writes: 1, keys: "1G", items: 0, ...workload },
    duration: "1s",
    ...rest,
  });

test("only a limit that the steady state can break is unknown", async (t) => {
  const { cases } = await runWrites(
    smallIndex,
    { rate: 24, writes: 0.5 },
    {
      expect: {
        metrics: {
          // One write in six fails, and a full queue of 1,000 entries takes 100 s.
          requestsServed: { min: "80%" },
          writesServed: { min: "95%" },
          indexLagMax: { max: "5min" },
          indexLagP50: { max: "20s" },
          throttled: { min: 0 },
          readsThrottledPerSecond: { max: 0 },
          readLatencyP50: { max: "1s" },
          writeLatencyP50: { max: "1s" },
        },
      },
    },
  );
  t.deepEqual(
    listUnknown(cases[0]!).map(({ metric, reason }) => [metric, /A duration of/.test(reason)]),
    [
      ["writesServed", true],
      ["indexLagP50", true],
      ["writeLatencyP50", false],
    ],
  );
});

test("the reads of readBack hide no overload, and count toward its share", async (t) => {
  const { cases } = await runWrites(smallIndex, { readBack: { after: "50ms" } });
  // Of 30 writes and 10 reads per second, 20 writes fail.
  t.like(cases[0]!.facts!.overloads, [{ demand: 30, supply: 10, throttledShare: 0.5 }]);
});

test("a GSI without back pressure lags, but throttles nothing", async (t) => {
  const metrics = { requestsThrottled: { max: 0 }, indexLagMax: { max: "5min" } };
  const rest = { settings: { gsiBackPressure: false }, expect: { metrics } };
  const [result] = (await runWrites(smallIndex, {}, rest)).cases as [CaseResult];
  t.deepEqual(result.facts.overloads, [
    { kind: "gsi", resource: "GSI by-day", unit: "WCU", demand: 30, supply: 10 },
  ]);
  t.deepEqual(
    listUnknown(result).map(({ metric }) => metric),
    ["indexLagMax"],
  );
});

test("queries of a growing table overload its read capacity", async (t) => {
  const workload = { writes: undefined, requests: "put=1,query=1", keys: 3, sortKeys: "time" };
  const { cases } = await runWrites({ sortKey: "at", wcu: 100, rcu: 100 }, workload);
  t.like(cases[0]!.facts!.overloads, [{ unit: "RCU", supply: 100 }]);
});

test("only the slow one of two consumers is named", async (t) => {
  const consumers = [
    { name: "audit", kind: "archive" },
    { name: "mail", kind: "archive", function: "batch=1" },
  ];
  const settings = { consumerProcessingTime: "250ms" };
  const { cases } = await runWrites({ wcu: 100, stream: true, consumers }, {}, { settings });
  t.deepEqual(
    cases[0]!.facts!.overloads!.map(({ resource, demand, supply }) => [resource, demand, supply]),
    [["the stream consumer mail", 30, 4]],
  );
});
