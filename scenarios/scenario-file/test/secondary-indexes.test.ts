import test from "ava";
import { runEachSystem } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const createFile = (systems: string, write: string) => `systems: [${systems}]
table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 60/s, keys: 30, items: 0, attributes: { state: 3 }, requests: { ${write}: 2, query: 1 }, index: by-state }
duration: 5s`;

for (const [systems, write] of [
  ["dynamodb, cassandra:ONE, mongodb, postgres", "put"],
  ["dynamodb, mongodb, postgres", "add-one"],
] as const) {
  test(`an index query returns a third of the 30 items that ${write} creates [slow]`, async (t) => {
    for (const { name, failures, metric } of await runEachSystem(createFile(systems, write))) {
      t.deepEqual(failures, [], name);
      const items = metric("itemsPerQuery");
      t.true(items > 7 && items < 11, `${name}: ${items}`);
    }
  });
}

test("Dynamo is left out of a file that queries an index", async (t) => {
  const { omitted } = await parseScenario(createFile("dynamo, mongodb", "put"));
  t.deepEqual(omitted, [
    { name: "dynamo", reason: "its model has no indexes", hasExpectations: false },
  ]);
});
