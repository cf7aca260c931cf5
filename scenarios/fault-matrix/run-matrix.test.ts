import test from "ava";
import { upgradeCellRun } from "../../cli/migrations/matrix-runs.ts";
import { summarizeMatrix } from "../../properties/fault-matrix/matrix.ts";
import { describeOutages } from "../../properties/outcome/fact-text.ts";
import { runScenario } from "../engine/run.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { planMatrix } from "./matrix-plan.ts";
import { runCell } from "./run-matrix.ts";

const runFile = async (text: string) =>
  runScenario(await parseScenario(text), { seed: 1, mode: "fast", record: false }).recording.result;

async function runRow(text: string, row: string) {
  const request = { faults: "each", changes: {}, vary: {} } as const;
  const plan = await planMatrix({ name: "a.yaml", text, tables: [] }, request);
  const cell = plan.cells.findLast((each) => each.row.startsWith(row))!;
  const run = { cell, seed: 1, ...(await runCell(cell, [], { seed: 1 })).outcome };
  return { run, ...summarizeMatrix(plan, [run]).cells[0]! };
}

const lockedRows = (keys: string) => `systems: [postgres:on]
topology: { zones: { a: 1, b: 1 } }
settings: { lockTimeout: 100ms }
workload: { ${keys}, requests: interactive-transaction, keys: 4, items: 4, transactions: { writes: add-one } }
expect: { survives: [link] }`;

test("aborted transactions do not show a recovery [slow]", async (t) => {
  const cell = await runRow(lockedRows("rate: 3/s, isolation: repeatable-read"), "broken link");
  t.not(cell.verdict, "holds");
  t.regex(cell.reason!, /^recovers before the repair: /);
});

test("a cell tells lost updates from lost writes [slow]", async (t) => {
  t.regex((await runRow(lockedRows("rate: 5/s"), "no fault")).summary, /7 updates lost/);
});

test("an outage until the repair fails the cell, its replay and its result from 0.5.0 [slow]", async (t) => {
  const file =
    "systems: [cassandra:ALL]\nsettings: { clockError: 0s }\nexpect: { survives: crash }";
  const { verdict, fingerprint, text, run } = await runRow(file, "crash");
  t.is(verdict, "broken");
  t.like(await runFile(text), { verdict, fingerprint });
  const stored = { cell: run.cell, seed: 1, verdict: "holds", impact: run.impact } as const;
  t.like(upgradeCellRun(stored), { verdict, reason: "unavailable until the fault ends" });
});

test("a cell shows the outage of its own run [slow]", async (t) => {
  const file = `systems: [dynamodb]
table: { partitionKey: id, indexes: [{ name: by-status, partitionKey: status }] }
workload: { rate: 15/s, requests: { put: 5, get: 3, query: 2 }, index: by-status, attributes: { status: 200 }, keys: 300 }
expect: { survives: [outage, partition], maxOutage: 10s }`;
  for (const row of ["crash of storage-b-1", "outage of zone c"]) {
    const { text, summary, facts, verdict } = await runRow(file, row);
    const replayed = (await runFile(text)).cases[0]!.facts!;
    t.deepEqual(facts, replayed);
    t.true(summary.startsWith(describeOutages(replayed)!), summary);
    t.is(verdict, "holds");
  }
});

test("a fault without any effect is survived, also in the replay [slow]", async (t) => {
  const { verdict, facts, text } = await runRow(
    "systems: [dynamodb-partition]\nexpect: { survives: link }",
    "broken link between storage-b and storage-c",
  );
  t.is(facts!.ineffectiveFaults, 1);
  t.deepEqual([verdict, (await runFile(text)).verdict], ["holds", "holds"]);
  t.is((await runFile(text.replace("requireFaultEffects: false", ""))).verdict, "unknown");
});

const twoSites = "topology: { dataCenters: { east: 1, west: 1 }, roundTrip: 20ms }";

for (const [subject, verdict, file, row] of [
  ["a read outage", "broken", "systems: [cassandra:QUORUM+ALL]", "crash"],
  [
    "continuous throttling",
    "broken",
    "systems: [dynamodb]\ntable: { wcu: 5, rcu: 100, start: new }",
    "outage of zone c",
  ],
  ["one of two sites cut off", "holds", `systems: [postgres:local]\n${twoSites}`, "network"],
  ["both sites down", "broken", `systems: [mongodb:majority]\n${twoSites}`, "network"],
  [
    "every client stopped",
    "unknown",
    "systems: [dynamodb]\ntopology: { regions: [us-east-1] }",
    "outage of us-east-1",
  ],
] as const)
  test(`the verdict of survives with ${subject} is "${verdict}" [slow]`, async (t) => {
    const cell = await runRow(`${file}\nexpect: { survives: [crash, outage, partition] }`, row);
    t.is(cell.verdict, verdict, cell.summary);
    if (verdict !== "holds") t.regex(cell.reason!, /^recovers before the repair: /);
  });

test("recovers-before-repair examines each fault of a timeline [slow]", async (t) => {
  const { cases } = await runFile(`systems: [dynamodb-partition]
workload: { rate: 30/s }
faults: [{ at: 1s, crash: storage-a, for: 9s }, { at: 12s, crash: [storage-b, storage-c], for: 9s }]
duration: 25s
expect: { holds: recovers-before-repair }`);
  const check = cases[0]!.properties.find(({ name }) => name === "recovers-before-repair");
  t.like(check, { verdict: "broken", at: 21e6 });
});

test("the default workload gives evidence of consistency, and a cell has its run's CAP label", async (t) => {
  const file = `systems: [dynamodb-partition]
workload: { reads: strong }
expect: { survives: partition, holds: [linearizable, no-stale-reads] }`;
  t.like(await runRow(file, "network partition"), { verdict: "holds", cap: { text: "CP" } });
});
