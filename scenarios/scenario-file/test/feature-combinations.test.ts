import test from "ava";
import { runEachSystem } from "../run-file.test-helper.ts";

test("GSI back pressure also holds back the writes of other Regions [slow]", async (t) => {
  const [run] = await runEachSystem(`
systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1], wcu: 200, indexes: [{ partitionKey: state, wcu: 5 }] }
settings: { gsiMinQueueSize: 20 }
workload: { rate: 30/s, requests: put, keys: 1000, items: 0 }
duration: 6s`);
  t.deepEqual(run!.failures, []);
  t.true(run!.metric("throttledByGsi") > 0);
});
