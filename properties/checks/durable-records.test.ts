import test from "ava";
import arbiter from "../../scenarios/catalog/generated/mongodb-arbiter.generated.ts";
import { runScenario } from "../../scenarios/engine/run.ts";

test("a write that the disk finished during a crash counts as durable after the restart [slow]", (t) => {
  // A secondary crashes with a journaled write that it has not acknowledged. The primary then sends
  // that write again.
  const { result } = runScenario(arbiter, {
    seed: 103,
    mode: "fast",
    record: false,
  }).recording;
  t.is(result.verdict, "holds", result.sentence);
});
