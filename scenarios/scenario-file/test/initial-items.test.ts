import test from "ava";
import { runEachSystem } from "../run-file.test-helper.ts";

const withConditions = "dynamodb, dynamodb-partition, cassandra:QUORUM, mongodb, postgres, mysql";

const createFile = (systems: string, workload: string, rest = "duration: 2s") =>
  `systems: [${systems}]\nworkload: { rate: 5/s, keys: 40, ${workload} }\n${rest}`;

const resyncAndFailover = `faults:
  - { at: 1s, wipe: storage-b-1, for: 1s }
  - { at: 15s, crash: storage-a-1 }
duration: 55s`;

for (const [situation, systems, rest] of [
  ["without faults", `dynamo, ${withConditions}`, undefined],
  ["after a resync and a failover", `dynamo, ${withConditions}`, resyncAndFailover],
  [
    "on their shards",
    "mongodb",
    "settings: { shards: 2 }\ntopology: { zones: { a: 2, b: 2, c: 2 } }",
  ],
  ["next to an arbiter", "mongodb", "topology: { zones: { a: { arbiter: true }, b: 1, c: 1 } }"],
  ["with fewer nodes than replicas", "cassandra:ONE", "topology: { zones: [a, b] }"],
  [
    "after a node joins",
    "cassandra:ONE, dynamo",
    "settings: { joiningNodes: 1 }\ntopology: { zones: { a: 2, b: 2, c: 2 } }",
  ],
] as const) {
  test(`reads find the initial items ${situation} [check]`, async (t) => {
    const file = createFile(systems, "items: 40, requests: get", rest);
    for (const { name, failures, attempts } of await runEachSystem(file)) {
      t.deepEqual(failures, [], name);
      t.is(attempts.at(-1)!.outcome, "ok", name);
      const values = attempts.filter(({ outcome }) => outcome === "ok").map(({ result }) => result);
      t.deepEqual([...new Set(values)], [0], name);
    }
  });
}

test("no initial item is inserted again, and failed conditions alone pass", async (t) => {
  const file = createFile(withConditions, "items: 40, requests: put-if-absent");
  for (const { name, failures, attempts, metric } of await runEachSystem(file)) {
    t.deepEqual(failures, [], name);
    t.is(metric("acknowledged"), 0, name);
    t.is(attempts.at(-1)!.error, "condition-failed", name);
  }
});

test("a table's default items are in its index", async (t) => {
  const file = createFile(
    "dynamodb, cassandra:ONE, mongodb, postgres",
    "requests: query, index: by-state, attributes: { state: 1 }",
    "table: { indexes: [{ partitionKey: state }] }\nduration: 2s",
  );
  for (const { name, failures, metric } of await runEachSystem(file)) {
    t.deepEqual(failures, [], name);
    t.is(metric("itemsPerQuery"), 40, name);
  }
});

for (const [systems, requests, check] of [
  [withConditions, "get, add-one", "no-lost-updates"],
  ["mongodb, postgres, mysql", "transact-get, transact-add-one", "transactions-serializable"],
  [
    "dynamodb-partition:strong, mongodb:majority+linearizable, postgres:on",
    "get, scan, put-if-unchanged, delete",
    "linearizable",
  ],
] as const) {
  test(`${check} knows the initial items`, async (t) => {
    const rest = `duration: 8s\nexpect: { holds: ${check} }`;
    const file = createFile(systems, `items: 30, requests: [${requests}]`, rest);
    for (const { name, failures } of await runEachSystem(file)) t.deepEqual(failures, [], name);
  });
}

test("as many increments are lost from an initial counter as from a new one [slow]", async (t) => {
  const countLost = async (items: number) => {
    const [run] = await runEachSystem(`systems: postgres:local
workload: { rate: 5/s, keys: 1, items: ${items}, requests: add-one }
faults: [{ at: 2s, isolate: a, for: 45s }]
duration: 50s`);
    return run!.metric("lost");
  };
  const lost = await countLost(1);
  t.true(lost > 1);
  t.is(lost, await countLost(0));
});
