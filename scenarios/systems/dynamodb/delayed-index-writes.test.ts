import test from "ava";
import { fuzzScenario } from "../../engine/fuzz/fuzz-scenario.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { buildScenario } from "../../scenario-file/build-scenario.ts";
import { fuzzGenerators } from "../registry/fuzz-generators.ts";

function run(fault: object) {
  const scenario = buildScenario({
    systems: "dynamodb",
    settings: { gsiTombstonePurgeInterval: "1s" },
    table: { indexes: [{ partitionKey: "state" }] },
    workload: {
      rate: "10/s",
      requests: "put",
      keys: 3,
      items: 0,
      attributes: { state: { values: 1_000 } },
    },
    faults: [{ at: "1s", for: "6s", ...fault }],
    duration: "8s",
  });
  return simulate(scenario, { seed: 1 });
}

test("a write that waited in a paused router does not bring a purged entry back [slow]", (t) => {
  t.is(run({ pause: "router-a" }).verdict, "holds");
});

test("a GSI keeps up with a table leader whose clock is behind [slow]", (t) => {
  const { verdict, cases } = run({ "clock-offset": "leader", by: "-1min" });
  t.is(verdict, "holds");
  t.true(cases[0]!.metrics.indexLagMax! < 2e6);
});

test("the retries of a deposed leader do not bring a purged entry back [slow]", (t) => {
  const scenario = fuzzScenario("dynamodb", fuzzGenerators.get("dynamodb")!);
  t.is(simulate(scenario, { seed: 9200828 }).verdict, "holds");
});

test("an idle leader, whose own lease is old, completes a backfill", (t) => {
  const scenario = buildScenario({
    systems: "dynamodb",
    settings: { gsiTombstonePurgeInterval: "1s" },
    table: { partitionKey: "pk" },
    workload: { rate: "1/s", writes: 1, keys: "hot:0.99:40" },
    faults: [{ at: "6s", "add-index": { name: "added", partitionKey: "state" } }],
    duration: "10s",
  });
  const { verdict, cases } = simulate(scenario, { seed: 1 });
  t.is(verdict, "holds");
  t.true(cases[0]!.metrics.indexBackfillTime! < 2e6);
});
