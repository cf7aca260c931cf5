import test from "ava";
import arbiter from "../scenarios/catalog/failover/mongodb-arbiter.ts";
import { runScenario } from "../scenarios/engine/run.ts";

test("what a disk had finished as its machine crashed counts once that is back [long]", (t) => {
  // A secondary crashes with a write in its journal that it has told nobody of; the primary gives that one more copy.
  const { result } = runScenario(arbiter, {
    seed: 103,
    changes: {},
    mode: "fast",
    record: false,
  }).recording;
  t.is(result.verdict, "holds", result.sentence);
});
