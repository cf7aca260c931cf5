import test from "ava";
import { runScenario } from "../../../engine/run.ts";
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
  test(`${title} fail until a new GSI is active`, async (t) => {
    const scenario = await parseScenario(`
systems: [dynamodb]
table: { wcu: 100, rcu: 3000, ${table} }
workload: { rate: 20/s, requests: { ${requests} }, index: by-day, keys: 200, items: ${items} }
faults: [${addIndex}, ${fault}]
duration: 15s`);
    const options = { seed: 1, changes: {}, mode: "fast", record: true } as const;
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
