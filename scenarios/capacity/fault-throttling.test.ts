import test from "ava";
import { runFile } from "../scenario-file/run-file.test-helper.ts";

// Without the network partition, none of these scans is throttled.
const file = `systems: [dynamodb]
table:
  indexes:
    - { name: by-state, partitionKey: state, sortKey: total, projection: keys-only, warmWcu: 6000 }
    - { name: second, partitionKey: shop, warmWcu: 6000 }
  wcu: 10..200
  rcu: 10..200:50%
topology: { placement: fixed }
client: { timeout: 5s }
workload: { keys: "hot:0.9:30", rate: 3/s, requests: { scan: 2 }, items: 100, attributes: { state: "zipf:0.99:10" }, index: by-state, segments: 3 }
faults: [{ at: 3s, partition: [b, [a, c]], until: 24s }]
duration: 31s`;

test("throttling that a fault caused does not fail the capacity, with or without a report [slow]", async (t) => {
  for (const record of [false, true]) {
    const { result } = await runFile(file, { seed: 8530113, record });
    const { facts } = result.cases[0]!;
    t.true(facts.incidents!.some(({ kind }) => kind === "throttling"));
    t.is(facts.failsCapacity, undefined, `record: ${record}`);
  }
});
