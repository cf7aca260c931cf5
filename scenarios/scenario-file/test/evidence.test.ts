/** A run passes only with evidence, and is decided whenever it has that evidence. */

import test from "ava";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../scenario-file.ts";

async function run(text: string, seed = 1) {
  const options = { seed, mode: "fast", record: false } as const;
  const result = runScenario(await parseScenario(text), options).recording.result.cases[0]!;
  const findCheck = (name: string) => result.properties.find((each) => each.name === name)!;
  return { ...result, findCheck };
}

test("reads that never meet a written key confirm no consistency", async (t) => {
  const { findCheck, facts } = await run(`systems: [cassandra:ONE]
workload: { rate: 20/s, writes: 50%, keys: 1000000 }
faults: [{ at: 2s, partition: [a, [b, c]], for: 30s }]
duration: 35s
expect: { holds: [linearizable, no-stale-reads] }`);
  for (const check of ["linearizable", "no-stale-reads"].map(findCheck)) {
    t.like(check, { verdict: "unknown", checked: 0 });
    t.regex(check.reason, /use fewer keys/);
  }
  t.is(facts!.staleness, undefined);
});

test("a workload without reads or without writes is unknown only if it expects consistency", async (t) => {
  for (const system of ["cassandra:ONE", "dynamodb"])
    for (const [writes, reason] of [
      ["100%", /completed no .*read or/],
      ["0%", /add writes/],
    ] as const) {
      const file = `systems: [${system}]\nworkload: { rate: 20/s, writes: ${writes} }\nduration: 1s`;
      t.is((await run(file)).verdict, "holds");
      const { verdict, findCheck } = await run(`${file}\nexpect: { holds: [linearizable] }`);
      t.is(verdict, "unknown");
      t.regex(findCheck("linearizable").reason, reason);
    }
});

test("overlapping quorums are fresh although writes overlap [slow]", async (t) => {
  for (const file of [
    "systems: dynamo:R3W3\nworkload: { rate: 30/s, keys: 2 }",
    `systems: dynamo:R5W5
topology: { zones: { a: 3, b: 3, c: 3 }, replicationFactor: 9 }
workload: { rate: 100/s, keys: 3 }`,
  ])
    t.is(
      (await run(`${file}\nduration: 10s\nexpect: { holds: no-stale-reads }`, 2)).verdict,
      "holds",
    );
});

test("a run waits for a throttled GSI that is catching up, and reports a lag [slow]", async (t) => {
  const { verdict, findCheck, facts } = await run(`systems: [dynamodb]
table: { wcu: 100, indexes: [{ name: by-state, partitionKey: state, wcu: 1 }] }
workload: { rate: 20/s, writes: 100%, itemBytes: 20KB, keys: 100, attributes: { state: 3 } }
duration: 10s`);
  t.deepEqual([verdict, findCheck("indexes-converge").verdict], ["holds", "holds"]);
  t.true(facts!.incidents!.some(({ kind }) => kind === "lag"));
});

test("writes survive the outage of a data center only if the other one received them", async (t) => {
  const check = async (faults: string) =>
    (
      await run(`systems: [cassandra:LOCAL_QUORUM]
topology: { dataCenters: { east: { nodes: 3 }, west: { nodes: 3 } }, roundTrip: 40ms }
workload: { rate: 16/s, writes: 50%, keys: 2 }
faults: [${faults}]
duration: 12s
expect: { holds: acknowledged-writes-survive }`)
    ).verdict;
  const outage = "{ at: 3s, outage: east, for: 5s }";
  t.is(await check(outage), "holds");
  t.is(await check(`{ at: 1s, partition: [east, west], for: 4s }, ${outage}`), "unknown");
});

test("a quiet router keeps serving while its admission server is down [slow]", async (t) => {
  const file = `systems: [ dynamodb ]
table: { partitionKey: id, regions: [ us-east-1, eu-west-1 ], wcu: 100, rcu: 100 }
topology: { placement: fixed }
workload: { keys: 100, rate: 12/s, writes: 70% }
faults: [ { at: 3s, crash: admission-eu-west-1-b, until: 24s } ]
duration: 31s`;
  t.falsy((await run(file)).facts!.incidents?.some(({ kind }) => kind === "throttling"));
});
