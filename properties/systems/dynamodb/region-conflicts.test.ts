import test from "ava";
import { simulate } from "../../../scenarios/engine/testing/simulate.ts";
import { buildScenario } from "../../../scenarios/scenario-file/build-scenario.ts";

/** On this seed, the first put repeats a preloaded value just after another Region wrote the item. */
function checkSurvival(bug?: string) {
  const scenario = buildScenario({
    systems: "dynamodb",
    table: { regions: ["us-east-1", "eu-west-1"] },
    topology: { roundTrip: "50ms" },
    workload: { rate: 20, writes: 1 },
    duration: "3s",
    seed: 2147483645,
  });
  const { verdict, cases } = simulate(scenario, bug === undefined ? {} : { bug });
  return { verdict, lost: cases[0]!.metrics.lost };
}

test("a put of an item's preloaded value is not replicated, so an earlier write can win [slow]", (t) => {
  t.deepEqual(checkSurvival(), { verdict: "holds", lost: 1 });
  t.is(checkSurvival("stamped-without-a-change").verdict, "broken");
});
