import test from "ava";
import anyMachineMayDie from "../../../../scenarios/catalog/generated/storage-node-failures.generated.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";

test("a version name may be reused if the coordinator crashed before flushing the version [slow]", (t) => {
  // The coordinator crashes while writing the version, and resumes counting from the last version
  // on its disk.
  const { result } = runScenario(anyMachineMayDie, {
    seed: 354,
    mode: "fast",
    record: false,
  }).recording;
  t.is(result.verdict, "holds", result.sentence);
});
