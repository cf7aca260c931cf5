import test from "ava";
import { planMatrix } from "./matrix-plan.ts";

test("each column has only the keys and settings of its own system", async (t) => {
  const text = `systems: [dynamodb, mongodb, cassandra]
table: { wcu: 50, indexes: [{ partitionKey: state }] }
topology: { routers: 2, replicationFactor: 2 }
workload: { items: 0 }`;
  const request = { faults: "each", changes: { leaderLease: "3s" }, vary: {} } as const;
  const { cells } = await planMatrix({ name: "a.yaml", text, tables: [] }, request);
  const [dynamodb, mongodb, cassandra] = cells.filter(({ parts }) => parts.length === 0);
  t.regex(dynamodb!.text, /wcu: 50.*routers: 2.*leaderLease: 3s/s);
  t.notRegex(mongodb!.text, /wcu|routers|leaderLease/);
  t.regex(cassandra!.text, /indexes.*replicationFactor: 2/s);
  t.true(cells.some(({ role }) => role?.includes("GSI leader")));
});
