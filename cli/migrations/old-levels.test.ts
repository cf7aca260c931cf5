import { readFileSync } from "node:fs";
import test from "ava";
import { getSettingValues } from "../../properties/contracts/system-checks.ts";
import { editScenario } from "../../scenarios/engine/overrides/edit-scenario.ts";
import { scenario } from "../../scenarios/engine/scenario.ts";
import { simulateQuietly } from "../../scenarios/engine/testing/simulate.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { cassandra } from "../../scenarios/systems/cassandra.ts";
import { relational } from "../../scenarios/systems/relational.ts";
import { uniformKeys } from "../../sim/client/workload/keys.ts";
import { closedLoop } from "../../sim/client/workload/workload.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { region } from "../../sim/parts/replication/region.ts";
import { convertLabLink } from "./lab-links.ts";
import { listOldLevels, withOldDefaultsOfCode } from "./old-levels.ts";

const counter = "workload: { requests: read-then-put }";
const strong = { "workload.reads": "strong" };

for (const [name, text, expected] of [
  ["gets and puts", "systems: dynamodb", {}],
  ["a read-modify-write", `systems: [dynamodb, mongodb:w:1]\n${counter}`, strong],
  ["optimistic locking", "systems: dynamodb\nworkload: { requests: put-if-unchanged }", strong],
  ["gets beside it", "systems: dynamo\nworkload: { requests: { get: 1, add-to-set: 1 } }", {}],
  [
    "a stated level",
    "systems: dynamo\nworkload: { requests: read-then-conditional-put, reads: eventual }",
    {},
  ],
  ["a level of the system", `systems: cassandra:ONE\n${counter}`, { strongReadLevel: "ONE" }],
  [
    "a level of one system",
    `systems: [cassandra, mongodb:w:1+local]\n${counter}`,
    { ...strong, "systems.1.settings.strongReadLevel": "local" },
  ],
  [
    "one phase",
    "systems: dynamo\nphases: { a: { until: 1s }, b: { requests: read-then-put } }",
    { "phases.b.reads": "strong" },
  ],
  [
    "one case",
    `systems: dynamo\ncases: [{ name: a }, { name: b, ${counter} }]`,
    { "cases.1.workload.reads": "strong" },
  ],
] as const)
  test(`the old levels are written out for ${name}`, async (t) => {
    const file = await parseScenario(text);
    const changes = listOldLevels(file, { changes: {} });
    t.deepEqual(changes, expected);
    await editScenario(file, changes);
  });

test("a counter of 0.10.0 keeps its events on the models that have not changed [check]", async (t) => {
  const path = new URL("../test/released/0.10.0/counter.json", import.meta.url);
  const stored = JSON.parse(readFileSync(path, "utf8"));
  const file = await parseScenario(stored.inputs.text);
  const migrated = await editScenario(file, listOldLevels(file, { changes: {} }));
  const [mongodb, ...others] = simulateQuietly(migrated, { seed: stored.seed }).cases;
  t.is(mongodb!.system, "mongodb");
  t.deepEqual(
    others.map(({ fingerprint }) => fingerprint),
    stored.cases.slice(1).map(({ fingerprint }: { fingerprint: string }) => fingerprint),
  );
});

test("a link of 0.10.0 gets its old level, and a new one does not", async (t) => {
  const parse = async (text: string, changes = {}) =>
    editScenario(await parseScenario(text), changes);
  const convert = async (v: string) =>
    (await convertLabLink(`systems: dynamo\n${counter}\n`, { v }, {}, parse)).text;
  t.regex(await convert("3"), /reads: strong/);
  t.notRegex(await convert("4"), /reads/);
});

test("a scenario in code gets the old values that it omitted, and keeps those that it gave", (t) => {
  const systems = [
    cassandra(),
    cassandra({ writeConsistency: "LOCAL_ONE" }),
    relational(),
    relational().with({ synchronous_node_count: "0" }),
  ];
  const code = scenario({
    name: "mine",
    topology: { zones: ["a", "b", "c"].map((name) => ({ name, machines: 1 })), ...region },
    workload: closedLoop({ writes: 0.5, keys: uniformKeys({ keys: 1 }) }),
    duration: seconds(1),
    cases: systems.map((system, index) => ({ name: `${index}`, system, expect: [] })),
  });
  const { workload, cases } = withOldDefaultsOfCode(code, false);
  t.is(workload!.reads, "strong");
  t.like(
    cases.map(({ system }) => getSettingValues(system)),
    [
      { writeConsistency: "QUORUM" },
      { writeConsistency: "LOCAL_ONE" },
      { synchronousStandbys: "1", lockService: "shared" },
      { synchronousStandbys: "0", lockService: "shared" },
    ],
  );
  t.is(withOldDefaultsOfCode(code, true).cases[0]!.system, systems[0]!);
});
