/** A file's metrics and outcome show every stale, missing or lost result, and no others. */

import test from "ava";
import { describeCaseOutcome } from "../../../properties/outcome/case-outcome.ts";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "./scenario-file.ts";

async function run(system: string, text: string, seed = 1) {
  const file = await parseScenario(`systems: ["${system}"]\n${text}`);
  const options = { seed, changes: {}, mode: "fast", record: false } as const;
  const result = runScenario(file, options).recording.result.cases[0]!;
  const metric = (name: string) => result.measures[name]!.value;
  return { ...result, metric, outcome: describeCaseOutcome(result) };
}

const twoRegions = "table: { wcu: 200, regions: [us-east-1, us-west-2] }";

test("a read that misses another Region's write counts as stale [long]", async (t) => {
  const { verdict, metric, outcome } = await run(
    "dynamodb",
    `${twoRegions}
workload: { rate: 20/s, keys: 3, writes: 50% }
expect: { metrics: { staleShare: { max: 2% } } }`,
  );
  t.is(verdict, "broken");
  t.deepEqual([metric("staleShare"), metric("staleReads")], [15 / 102, 15 / 102]);
  t.regex(outcome.consistency!.text, /^14.7.% of eventual reads stale/);
  t.is(outcome.consistency!.detail, "Regions replicate asynchronously");
});

test("strong reads can be stale across Regions [long]", async (t) => {
  const workload = "workload: { rate: 20/s, keys: 3, writes: 50%, reads: strong }";
  const { metric, facts } = await run("dynamodb", `${twoRegions}\n${workload}`);
  t.true(metric("staleReads") > 0.05);
  t.like(facts!.staleness, { share: metric("staleReads"), reads: "all", includesStrong: true });
});

test("a read that does not find an expired row is not stale", async (t) => {
  const { metric } = await run(
    "cassandra:ALL",
    `settings: { clockError: 0ms, timeToLive: 1s }
workload: { rate: 20/s, keys: 20 }
duration: 5s`,
  );
  t.is(metric("staleReads"), 0);
});
