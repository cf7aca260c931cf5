import test from "ava";
import { describeCaseOutcome } from "../../../properties/outcome/case-outcome.ts";
import { listFindingRows } from "../../../properties/outcome/finding-rows.ts";
import { runScenario } from "../../engine/run.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const addIndex = "{ at: 2s, add-index: { name: by-day, partitionKey: day, wcu: 50 } }";
const regions = "regions: [us-east-1, us-west-2, us-east-2]";

for (const [
  title,
  { table = "", requests = "put: 1, query: 1", items = 200, fault = "" },
] of Object.entries<Record<string, string | number>>({
  queries: {},
  "scans of several partitions": { table: "partitions: 4", requests: "scan: 1" },
  "queries of idle, empty partitions": { table: "partitions: 4", requests: "query: 1", items: 0 },
  "queries of a global table": { table: regions },
  "queries with multi-Region strong consistency": { table: `${regions}, consistency: strong` },
  "queries after a router's crash": { fault: "{ at: 10s, crash: router-a-1, for: 200ms }" },
})) {
  test(`${title} fail until a new GSI is active [slow]`, async (t) => {
    const scenario = await parseScenario(`
systems: [dynamodb]
table: { wcu: 100, rcu: 3000, ${table} }
workload: { rate: 20/s, requests: { ${requests} }, index: by-day, keys: 200, items: ${items} }
faults: [${addIndex}, ${fault}]
duration: 15s`);
    const options = { seed: 1, mode: "fast", record: true } as const;
    const { result, operations } = runScenario(scenario, options).recording.cases[0]!;
    const activeAt = (2 + result.measures.indexBackfillTime!.value) * 1e6;
    const reads = operations.filter(({ kind }) => kind === "query" || kind === "scan");
    // The margin allows for the delay of the reports, and for Regions that finish earlier.
    const early = reads.filter(({ invoked }) => invoked < activeAt - 1e6);
    const late = reads.filter(({ invoked }) => invoked > activeAt + 2e5);
    t.deepEqual([...new Set(early.map(({ error }) => error))], ["index-not-active"]);
    t.true(late.filter(({ outcome }) => outcome === "ok").length > 20);
    t.false(late.some(({ error }) => error === "index-not-active"));
    t.is(result.verdict, "holds");
  });
}

async function backfill(stored: string, steps: string, more = "", workload = "itemBytes: 1000") {
  const { result } = await runFile(`systems: [dynamodb]
table: { wcu: 100, rcu: 100, stored: ${stored} }
workload: { rate: 5/s, keys: 20, ${workload} }
faults: [${steps}]
duration: 15s
${more}`);
  return result.cases[0]!;
}

const slowRate = "settings: { backfillRate: 50 }";

test("a backfill takes one write for each stored item, also across a failover", async (t) => {
  for (const [seconds, steps, workload] of [
    [4, addIndex, "itemBytes: 1000"],
    [8, addIndex, "itemBytes: 500, writes: 0%"],
    [8, `${addIndex}, { at: 4s, crash: leader, for: 3s }`, "itemBytes: 500"],
    [1, addIndex.replace("wcu", "projection: keys-only, wcu"), "itemBytes: 4000"],
  ] as const) {
    const { verdict, measures } = await backfill("200KB", steps, slowRate, workload);
    t.is(verdict, "holds");
    t.is(Math.round(measures.indexBackfillTime!.value), seconds);
  }
});

test("an unfinished backfill is neither a pass nor a broken guarantee", async (t) => {
  const result = await backfill("100GB", addIndex);
  t.deepEqual([result.verdict, describeCaseOutcome(result).tone], ["holds", "unknown"]);
  t.is(Math.round(result.facts!.lags![0]!.backfill!.storedDataTime! / 3_600e6), 2, "hours");
  const limit = "expect: { metrics: { indexBackfillTime: { max: 1h } } }";
  t.is((await backfill("100GB", addIndex, limit)).verdict, "unknown");
});

const compareCapacities = (file: string, high: number) =>
  parseScenario(`systems: [dynamodb]
${file}
cases:
  - { name: low, faults: [${addIndex.replace("50", "10")}] }
  - { name: high, faults: [${addIndex.replace("50", String(high))}] }`);

test("a GSI's write capacity does not change the time of its backfill [slow]", async (t) => {
  const file = `table: { wcu: 100, rcu: 100, stored: 10GB }
workload: { rate: 5/s, keys: 20, itemBytes: 1000 }
duration: 6s`;
  const scenario = await compareCapacities(file, 10_000);
  const { cases } = simulate(scenario, { seed: 1 });
  const times = cases.map(({ facts }) => facts!.lags![0]!.backfill!.storedDataTime!);
  t.deepEqual(
    times.map((time) => Math.round(time / 60e6)),
    [89, 89],
  );
  t.regex(listFindingRows(cases[0]!).join(), /at an assumed rate \(backfillRate\)/);
});

test("a backfill alone does not throttle a GSI [slow]", async (t) => {
  const file = `table: { wcu: 100, rcu: 100 }
workload: { rate: 5/s, requests: put, keys: 400, items: 400, itemBytes: 500, attributes: { day: 100 } }
duration: 20s`;
  const { cases } = simulate(await compareCapacities(file, 1_000), { seed: 1 });
  for (const { verdict, facts, measures } of cases) {
    t.is(verdict, "holds");
    t.is(facts!.throttling, undefined);
    t.true(facts!.lags![0]!.max < 1e6);
    t.true(measures.indexBackfillTime!.value < 1);
  }
});
