/** A run passes only with evidence, and is decided whenever it has that evidence. */

import test from "ava";
import { runScenario } from "../../../engine/run.ts";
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

test("overlapping quorums are fresh although writes overlap", async (t) => {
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
