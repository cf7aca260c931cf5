import test from "ava";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import { readKeys } from "../../inputs/workload/option-values.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import type { Scenario } from "../scenario.ts";
import { applyWorkloadOverrides } from "./workload-overrides.ts";

test("--keys keeps the name of a file's hot key", async (t) => {
  const file = await parseScenario(
    "systems: [dynamo]\nworkload: {keys: hot:0.9:30, hotKey: today}",
  );
  const override = (scenario: Scenario, keys: string) => {
    const { cases, workload } = applyWorkloadOverrides(scenario, { keys: readKeys(keys)! });
    return ((cases[0]!.workload ?? workload) as DrawnWorkload).keys;
  };
  t.like(override(file, "hot:0.5:10"), { share: 0.5, of: ["today"] });
  t.deepEqual(override(file, "10"), readKeys("10"));
  const own = { ...(file.workload as DrawnWorkload), keys: readKeys("hot:0.5:10")! };
  const withOwnKeys = applyWorkloadOverrides({ ...file, workload: own }, { writes: 0.2 });
  t.like(withOwnKeys.workload, { keys: { of: ["hot-key"] } });
});
