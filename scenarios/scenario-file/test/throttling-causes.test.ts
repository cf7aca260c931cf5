import test from "ava";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../scenario-file.ts";

async function listLimits(text: string, seed = 1) {
  const { recording } = runScenario(await parseScenario(text), {
    seed,
    mode: "fast",
    record: false,
  });
  return recording.result.cases[0]!.facts!.throttling!.map(
    ({ access, limit }) => `${access} ${limit}`,
  ).sort();
}

test("a Region outage does not make 4 RCU reach a limit of 12,000 [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { partitionKey: id, maxWcu: 5, regions: [us-east-1, us-west-2, us-east-2], consistency: strong }
workload: { rate: 20/s, keys: 50, requests: { put-if-absent: 1, get: 1 } }
faults:
  - { at: 4s, isolate: follower, for: 12s }
  - { at: 20s, outage: us-west-2, for: 5s }
  - { at: 28s, outage: us-east-2 }
  - { at: 40s, heal: all }
duration: 48s`;
  t.deepEqual(await listLimits(file, 195), ["write maximum"]);
});

test("throttling without admission control is not attributed to ample capacity [slow]", async (t) => {
  for (const batch of ["", ", batch: 5"]) {
    const file = `systems: dynamodb
table: { wcu: 900, start: in-service, indexes: [{ partitionKey: state }] }
settings: { admissionFallback: refuse }
workload: { rate: 20/s, writes: 1, keys: 50${batch} }
faults: [{ at: 1s, crash: admission-a }, { at: 1s, crash: admission-b }, { at: 1s, crash: admission-c }]
duration: 12s`;
    t.deepEqual([...new Set(await listLimits(file))], ["write fallback"]);
  }
});
