import test from "ava";
import type { Operation } from "../../../sim/client/history.ts";
import { runEachSystem } from "../run-file.test-helper.ts";

const findMaxLatency = (attempts: readonly Operation[]): number =>
  Math.max(...attempts.map(({ invoked, completed }) => completed! - invoked));

for (const [systems, keys] of [
  [
    "postgres:on, mysql:on, mongodb, cassandra:QUORUM, dynamo",
    "topology: { regions: [east, west, north] }",
  ],
  ["dynamodb, dynamodb-partition", "topology: { roundTrip: 40ms }"],
  ["dynamodb", "table: { regions: [east, west, north], consistency: strong, wcu: 200 }"],
  [
    "mongodb",
    "settings: { shards: 2 }\ntopology: { zones: { a: 2, b: 2, c: 2 }, roundTrip: 100ms }",
  ],
  ["mongodb", "topology: { regions: { a: { arbiter: true }, b: 2, c: { priority: 2 } } }"],
  ["postgres:on", "settings: { synchronous_mode: true }\ntopology: { regions: [a, b], leader: b }"],
  ["postgres:on, mongodb", "faults: [{ at: 0s, slow-link: 20ms, for: 3s }]"],
]) {
  test(`no request fails or waits for startup on ${systems} with ${keys} [check]`, async (t) => {
    const workload = "workload: { rate: 100/s, keys: 1M, items: 0, reads: strong }\nduration: 3s";
    for (const { name, failures, attempts } of await runEachSystem(
      `systems: [${systems}]\n${workload}\n${keys}`,
    )) {
      t.deepEqual(failures, [], name);
      t.deepEqual(
        attempts.flatMap(({ error }) => error ?? []),
        [],
        name,
      );
      const steady = findMaxLatency(attempts.filter(({ invoked }) => invoked > 1e6));
      t.true(findMaxLatency(attempts) < 1.1 * steady, name);
    }
  });
}

for (const [table, lag] of [
  ["wcu: 100, stream: true", "streamLagP99"],
  ["regions: [east, west]", "replicationLagP99"],
] as const) {
  test(`the first writes do not set ${lag}`, async (t) => {
    const [run] = await runEachSystem(`systems: dynamodb
table: { ${table} }
workload: { rate: 20/s, keys: 50, writes: 100% }`);
    t.deepEqual(run!.failures, []);
    // A consumer that had to discover its shard would need more than a second.
    t.true(run!.metric(lag) < 1000, `${run!.metric(lag)} ms`);
  });
}

test("a crash at time 0 hits a leader that is already elected", async (t) => {
  const runs = await runEachSystem(`systems: [dynamodb, dynamodb-partition, mongodb, postgres]
workload: { rate: 2/s }
faults: [{ at: 0s, crash: leader }]
duration: 45s`);
  for (const { name, failures, metric } of runs) {
    t.deepEqual(failures, [], name);
    t.is(metric("failovers"), 1, name);
  }
});
