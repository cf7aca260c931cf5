import test from "ava";
import anyMachineMayDie from "../../../scenarios/catalog/failover/storage-node-failures.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";

test("a version that a crash kept from its coordinator's disk leaves its name to another one [long]", (t) => {
  // Its coordinator crashes while it writes the version, and counts on from the last one on its disk.
  const { result } = runScenario(anyMachineMayDie, {
    seed: 354,
    changes: {},
    mode: "fast",
    record: false,
  }).recording;
  t.is(result.verdict, "holds", result.sentence);
});
