import test from "ava";
import { runFile } from "../run-file.test-helper.ts";

/** The reads need 120 RCU in all. */
async function measureServed(table: string, more = "", writes = "0%") {
  const { result } = await runFile(`systems: [dynamodb]
table: { regions: [us-east-1, us-east-2, us-west-2], consistency: strong, start: new, ${table} }
workload: { rate: 240/s, writes: ${writes}, keys: 1000 }
duration: 10s
${more}`);
  const { verdict, measures } = result.cases[0]!;
  return { verdict, served: measures.requestsServed!.value };
}

test("each Region of a strongly consistent table has its own read capacity [slow]", async (t) => {
  const { verdict, served } = await measureServed("rcu: 60, wcu: 10..20");
  t.is(verdict, "holds");
  t.true(served > 0.99);
});

for (const [name, table, more, writes] of [
  ["a Region cannot use another's read capacity", "rcu: 60, wcu: 10, allRegions: false"],
  ["each Region throttles reads above its capacity", "rcu: 20, wcu: 10"],
  ["a write consumes capacity in every Region", "rcu: 60, wcu: 120", "", "100%"],
]) {
  test(`${name} [slow]`, async (t) => {
    const { verdict, served } = await measureServed(table!, more, writes);
    t.is(verdict, "holds");
    t.true(served > 0.4 && served < 0.85, String(served));
  });
}
