import test from "ava";
import arbiter from "../scenarios/an-arbiter-in-place-of-a-copy.ts";
import { runScenario } from "../scenarios/run.ts";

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
