import test from "ava";
import { fuzzScenario } from "../../engine/fuzz/fuzz-scenario.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { fuzzGenerators } from "../registry/fuzz-generators.ts";

for (const [subject, seed, check] of [
  ["a candidate", 9300431, "progress-during-faults"],
  ["a replica that lost its disk", 9300514, "groups-recover"],
  ["a request router", 9300852, "recovers-after-healing"],
] as const) {
  test(`${subject} does not wait for a replica that has left its group [slow]`, (t) => {
    const scenario = fuzzScenario("dynamodb", fuzzGenerators.get("dynamodb")!);
    const { verdict, cases } = simulate(scenario, { seed });
    t.is(verdict, "holds");
    t.like(
      cases[0]!.properties.find(({ name }) => name === check),
      { verdict: "holds" },
    );
  });
}
