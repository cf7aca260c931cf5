import test from "ava";
import { defineFinalCheck } from "../../../properties/contracts/property.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { holds } from "../../engine/expectation.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import { fleet } from "../dynamodb.ts";

const hasStepCount = defineFinalCheck({
  name: "has-step-count",
  statement: "The wiped node knows how many steps preceded its disk.",
  source: "test",
  check(world) {
    const { state } = world.instancesOf(storageNode).find((it) => it.address === "storage-a-1")!;
    const verdict = state.stepsBeforeDisk === undefined ? "broken" : "holds";
    return { verdict, checked: 1, reason: `the count is ${state.stepsBeforeDisk}` };
  },
});

test("a wiped node records its step count", async (t) => {
  const file = await parseScenario(`systems: [dynamodb]
workload: { rate: 2/s, keys: 1 }
duration: 3s
faults: [{ at: 1s, wipe: storage-a-1, for: 1s }]`);
  const capacity = { mode: "provisioned", read: 100, write: 100 } as const;
  const system = fleet({ tables: [{ name: "table", capacity }], changingTables: true });
  const result = simulate({
    ...file,
    cases: [{ name: "a", system, expect: [holds(hasStepCount)] }],
  });
  t.like(
    result.cases[0]!.properties.find(({ name }) => name === hasStepCount.name),
    { verdict: "holds" },
  );
});
