import test from "ava";
import { createScorecard } from "../../../reports/comparison/scorecard.ts";
import { compare } from "../../../scenarios/comparison/compare.ts";
import { loadContenders } from "../../../scenarios/comparison/contenders.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";

test("the end of a short network partition shows which database gives up availability [slow]", async (t) => {
  const scenario = await parseScenario(`systems: [dynamodb]
workload: { rate: 100/s, writes: 50%, reads: strong, keys: 10 }
faults: [{ at: 1s, isolate: leader-zone, for: 3s }]
duration: 6s`);
  const contenders = await loadContenders(scenario, ["dynamodb", "cassandra:ONE"]);
  const comparison = compare(scenario, contenders, { seed: 1 });
  const [dynamodb, cassandra] = comparison.systems.map(({ figures }) => figures);
  // The old leader serves reads until its 2 s lease ends, which is before the last quarter.
  t.true(dynamodb!.readAvailabilityMinority!.value > 0.5);
  t.is(dynamodb!.readAvailabilityMinoritySteadyState!.value, 0);
  t.is(dynamodb!.writeAvailabilityMajoritySteadyState!.value, 1);
  t.true(cassandra!.readAvailabilityMinoritySteadyState!.value > 0.5);
  t.like(createScorecard(comparison).rows, [
    { name: "dynamodb (CP)" },
    { name: "cassandra:ONE (AP)" },
  ]);
});
