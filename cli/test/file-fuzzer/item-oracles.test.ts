import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { itemOracles } from "./item-oracles.test-helper.ts";

for (const topology of [{}, { regions: ["us-east-1", "us-west-2", "eu-west-1"] }]) {
  test(`the item oracles pass across ${topology.regions ? "Regions" : "zones"}, and notice a falsified result [slow]`, async (t) => {
    const file = {
      systems: ["dynamodb", "cassandra", "mongodb", "postgresql"],
      topology,
      table: { indexes: [{ name: "by-state", partitionKey: "state" }] },
      workload: {
        rate: "20/s",
        keys: 20,
        requests: "get,query,put",
        index: "by-state",
        attributes: { state: 3 },
      },
      duration: "2s",
    };
    const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
    const cases = structuredClone(run.cases);
    Object.assign(cases[0]!.measures.bytesPerOperation!, { value: 50 });
    for (const item of cases[0]!.attempts.flatMap(({ page }) => page?.items ?? []))
      Object.assign(item, { key: "other" });
    for (const [name, oracle] of Object.entries(itemOracles)) {
      t.deepEqual([...oracle(run)], [], name);
      t.is([...oracle({ file, cases })].length, 1, name);
    }
  });
}
