import test from "ava";
import { simulate } from "../engine/testing/simulate.ts";
import { runEachSystem } from "./run-file.test-helper.ts";
import { parseScenario } from "./scenario-file.ts";

for (const [systems, keys, expected] of [
  [
    "dynamodb, mongodb, postgres",
    "table: { indexes: [{ partitionKey: state }], projection: keys-only, indexCoverage: 50% }",
    "projection and indexCoverage have no effect on mongodb and postgres",
  ],
  [
    "cassandra",
    "table: { ttl: until, indexes: [{ partitionKey: state, coverage: 50% }] }",
    "ttl and coverage have no effect on cassandra",
  ],
  [
    "dynamo, mongodb",
    "table: { indexes: [{ partitionKey: state }] }",
    "indexes has no effect on dynamo",
  ],
  [
    "dynamodb",
    "table: { start: new }",
    "start has no effect on dynamodb: the table starts in on-demand mode",
  ],
  [
    "cassandra, mongodb",
    "topology: { replicationFactor: 2 }",
    "replicationFactor has no effect on mongodb",
  ],
  ["cassandra, mongodb", "topology: { leader: b }", "leader has no effect on cassandra"],
] as const) {
  test(`a note says that ${expected}`, async (t) => {
    const notes: string[] = [];
    const onNote = (note: string) => notes.push(note.replace(/^\S+ /, ""));
    await parseScenario(`systems: [${systems}]\nworkload: { keys: 5 }\n${keys}`, { onNote });
    t.deepEqual(notes, [expected]);
  });
}

test("a note says that a function has no effect without writes", async (t) => {
  const listNotes = async (requests: string) => {
    const notes: string[] = [];
    const file = `systems: dynamodb\ntable: { function: parallel=4 }\nworkload: { requests: ${requests} }`;
    await parseScenario(file, { onNote: (note) => notes.push(note) });
    return notes.join();
  };
  t.regex(await listNotes("get"), /function has no effect on dynamodb: no item changes/);
  t.is(await listNotes("put"), "");
});

test("no expectation passes with a key that no system or case models", async (t) => {
  const decide = async (keys: string) => {
    const file = `workload: { rate: 10/s }\nduration: 1s\nexpect: { holds: all-served }\n${keys}`;
    return simulate(await parseScenario(file)).verdict;
  };
  t.is(await decide("systems: dynamodb\ntable: { wcu: 100 }\ntopology: { leader: b }"), "unknown");
  t.is(await decide("systems: [cassandra, mongodb]\ntopology: { leader: b }"), "holds");
  const cases = "cases: [{ name: one, system: mongodb }, { name: two, system: dynamodb }]";
  t.is(await decide(`table: { ttl: until }\n${cases}`), "holds");
  t.is(await decide("systems: dynamodb\ntable: { start: new }"), "holds", "it cannot matter");
});

test("a database without parallel scans does not read the table once for each segment", async (t) => {
  const countScans = async (segments: number) => {
    const workload = `{ rate: 5/s, requests: scan, segments: ${segments} }`;
    const [run] = await runEachSystem(`systems: mongodb\nworkload: ${workload}\nduration: 1s`);
    return run!.attempts.length;
  };
  t.is(await countScans(4), await countScans(1));
});
