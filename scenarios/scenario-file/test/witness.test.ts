import test from "ava";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../scenario-file.ts";

test("a table with a witness and initial items stays linearizable through a Region outage [slow]", async (t) => {
  const scenario = await parseScenario(`
systems: [dynamodb]
table: { wcu: 200, regions: [us-east-1, us-west-2, us-east-2], consistency: strong, witness: us-east-2 }
workload: { rate: 40/s, keys: 20, reads: strong }
faults: [{ at: 2s, outage: us-east-1, for: 5s }]
duration: 10s`);
  const run = (seed: number, changes = {}) =>
    runScenario(scenario, { seed, settings: changes, mode: "fast", record: false }).recording.result
      .verdict;
  const seeds = Array.from({ length: 10 }, (_, index) => index + 1);
  for (const seed of seeds) t.is(run(seed), "holds", `seed ${seed}`);
  t.true(seeds.some((seed) => run(seed, { bug: "witness-reports-stale-position" }) === "broken"));
});

test("a relational witness is no standby, and must be in a zone with a server", async (t) => {
  const parse = (settings: string) =>
    parseScenario(`systems: [postgres]\nsettings: { synchronousStandbys: 2, ${settings} }`);
  await t.notThrowsAsync(parse(""));
  await t.throwsAsync(parse("witnessZones: c"), { message: /synchronousStandbys/ });
  await t.throwsAsync(parse("witnessZones: d"), { message: /"d" for setting witnessZones/ });
});
