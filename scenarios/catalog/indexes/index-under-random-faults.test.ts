import test from "ava";
import { runScenario } from "../../engine/run.ts";
import scenario from "../generated/index-under-random-faults.generated.ts";

test("the GSI accepts an outdated update on every seed of the control case [slow]", (t) => {
  const control = { ...scenario, cases: scenario.cases.slice(-1) };
  for (let seed = 1; seed <= 20; seed += 1) {
    const { result } = runScenario(control, {
      seed,
      mode: "fast",
      record: false,
    }).recording;
    t.is(result.verdict, "holds", `seed ${seed}`);
  }
});
