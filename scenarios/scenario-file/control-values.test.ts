import test from "ava";
import { parse } from "yaml";
import { writeControlValues } from "./control-values.ts";
import { parseScenarioFile } from "./scenario-file.ts";

const base = "systems: dynamodb\n# A comment\nworkload: { rate: 5/s }\nduration: 1s\n";
const ownRate = "cases: [{ name: a }, { name: b, workload: { rate: 7/s } }]";

for (const [title, keys, target, value, expected] of [
  ["a new setting", "", "leaderLease", "4s", { settings: { leaderLease: "4s" }, seed: 7 }],
  ["a client setting", "", "client.timeout", "4s", { client: { timeout: "4s" } }],
  [
    "a setting under its other name",
    "settings: { W: 1 }",
    "writeQuorum",
    "3",
    { settings: { W: 3, writeQuorum: undefined } },
  ],
  [
    "a setting that a case has",
    "cases: [{ name: a, settings: { W: 1 } }]",
    "writeQuorum",
    "3",
    { cases: [{ settings: { W: 3 } }] },
  ],
  [
    "a path that a case replaces",
    ownRate,
    "workload.rate",
    "9/s",
    { workload: { rate: "9/s" }, cases: [{ name: "a" }, { workload: { rate: "7/s" } }] },
  ],
  [
    "a path of a demonstration",
    `${ownRate}\ndemonstration: true`,
    "workload.rate",
    "9/s",
    { cases: [{ name: "a" }, { workload: { rate: "9/s" } }] },
  ],
  [
    "a value that an alias shares",
    "cases: [{ name: a, workload: &w { keys: 2 } }, { name: b, workload: *w }]",
    "cases.0.workload.keys",
    "3",
    { cases: [{ workload: { keys: 3 } }, { workload: { keys: 2 } }] },
  ],
] as const)
  test(`a file gets the value of a control for ${title}`, async (t) => {
    const text = `${base}${keys}\ncontrols: { it: { set: ${target}, values: [${value}] } }`;
    const { scenario } = await parseScenarioFile(text, {}, { it: value });
    const written = writeControlValues(text, scenario, { it: value }, 7);
    t.like(parse(written), expected);
    t.true(written.includes("# A comment"));
  });
