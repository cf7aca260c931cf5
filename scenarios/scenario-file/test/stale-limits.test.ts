import test from "ava";
import { qualifyCheck } from "../../../properties/outcome/standing-text.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../scenario-file.ts";

async function checkLimit(systems: string, workload: string, limit: string) {
  const text = `systems: [${systems}]
table: { indexes: [{ name: by-email, partitionKey: email }] }
workload: { rate: 30, keys: 10, ${workload} }
duration: 2s
expect: { metrics: { ${limit} } }`;
  const [result] = simulate(await parseScenario(text)).cases;
  const row = result!.properties.find(({ kind }) => kind === "figure")!;
  return { ...row, standing: qualifyCheck(row, result!) };
}

const queries = "index: by-email, attributes: { email: 3 }";

test("a limit on a stale share is unknown if no read observed a write", async (t) => {
  const limits = [
    ["requests: get", "staleReads: { max: 0 }"],
    ["requests: get", "staleEventualReadShare: { max: 5% }"],
    [`requests: query, ${queries}`, "staleQueries: { max: 0 }"],
    [`requests: query, ${queries}`, "indexQueriesMissingItems: { max: 0 }"],
  ] as const;
  for (const [workload, limit] of limits) {
    const { verdict, reason } = await checkLimit("dynamodb:eventual", workload, limit);
    t.is(verdict, "unknown", limit);
    t.regex(reason, /completed no write/);
  }
});

test("stale reads are evidence, although they returned no item", async (t) => {
  const workload =
    "requests: put, index: by-email, attributes: { email: 1G }, readBack: { after: 0ms }";
  const limit = "indexQueriesMissingItems: { max: 100% }";
  t.like(await checkLimit("dynamodb", workload, limit), { verdict: "holds" });
});

test("a limit has the standing of the reads that it counts [slow]", async (t) => {
  const mixed = `reads: strong, requests: { put: 1, get: 1, query: 1 }, ${queries}`;
  const gets = await checkLimit("dynamodb", mixed, "staleReads: { max: 0 }");
  t.like(gets, { verdict: "holds", standing: undefined });
  const index = await checkLimit("dynamodb", mixed, "indexQueriesMissingItems: { max: 90% }");
  t.regex(index.standing!, /^met, but not guaranteed, because/);
  const weak = await checkLimit("dynamodb:eventual", "writes: 0.5", "staleReads: { max: 0 }");
  t.regex(weak.standing!, /^none seen, but not guaranteed, because/);
  const sql = await checkLimit("postgres:on", mixed, "indexQueriesMissingItems: { max: 0 }");
  t.like(sql, { verdict: "holds", standing: undefined });
});
