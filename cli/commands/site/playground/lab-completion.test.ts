import { yamlLanguage } from "@codemirror/lang-yaml";
import test from "ava";
import {
  describeKey,
  type Schema,
  suggest,
} from "../../../../reports/browser/playground-schema.ts";
import { readScenarioSchema } from "../worker-bundle.ts";
import { listFileErrors } from "./lab-file.ts";

let schema: Schema | undefined;
const getSchema = () => (schema ??= readScenarioSchema() as Schema);

/** "|" marks the cursor. */
const suggestAt = (text: string) => suggest(getSchema(), text.replace("|", ""), text.indexOf("|"));

function pick(marked: string, label: string): string {
  const { from, to, suggestions } = suggestAt(marked);
  const picked = suggestions.find((each) => each.label === label);
  if (picked === undefined) throw new Error(`${label} is not suggested in:\n${marked}`);
  const text = marked.replace("|", "");
  return `${text.slice(0, from)}${picked.before}|${picked.after}${text.slice(to)}`;
}

for (const [text, labels, expected] of [
  ["|", "systems dynamodb", "systems: dynamodb|"],
  ["seed: 1\nwor|", "workload rate 3/s", "seed: 1\nworkload:\n  rate: 3/s|"],
  ["wor|k: {}", "workload", "workload|: {}"],
  ["workload: |", "rate", "workload: {rate: |}"],
  ["workload: {keys: 5, |}", "rate 40/s:2s,10/s", 'workload: {keys: 5, rate: "40/s:2s,10/s"|}'],
  ["systems: [dynamo, |]", "mongodb", "systems: [dynamo, mongodb|]"],
  ["systems: cassandra:QU|", "cassandra:QUORUM", "systems: cassandra:QUORUM|"],
  ["systems: [dynamo:|]", "dynamo:R1W1", "systems: [dynamo:R1W1|]"],
  ["systems:\n  - mongodb:w:|", "mongodb:w:1+local", "systems:\n  - mongodb:w:1+local|"],
  ["cases: [{system: postgres:|}]", "postgres:on", "cases: [{system: postgres:on|}]"],
  ["systems:\n  - |", "mongodb", "systems:\n  - mongodb|"],
  [
    "systems:\n  - system: a\n    |",
    "client timeout",
    "systems:\n  - system: a\n    client:\n      timeout: |",
  ],
  ["|", "faults at 5s", "faults:\n  - at: 5s|"],
  ["faults: |", "at", "faults: [{at: |}]"],
  ["faults: [|]", "at", "faults: [{at: |}]"],
  ["faults:\n  |\nseed: 1", "at", "faults:\n  - at: |\nseed: 1"],
  ["faults:\n  - {at: 1s}\n  |\nseed: 1", "at", "faults:\n  - {at: 1s}\n  - at: |\nseed: 1"],
  ["faults:\n  - at: 1s\n    |", "crash leader", "faults:\n  - at: 1s\n    crash: leader|"],
  ["cases: [{name: a, |}]", "workload keys", "cases: [{name: a, workload: {keys: |}}]"],
  ["tenants:\n  mine:\n    |", "from 1s", "tenants:\n  mine:\n    from: 1s|"],
  ["|", "expect metrics lost max", "expect:\n  metrics:\n    lost:\n      max: |"],
  ["|", "requireFaultEffects false", "requireFaultEffects: false|"],
] as const)
  test(`${JSON.stringify(text)} completes with ${labels}`, (t) => {
    t.is(labels.split(" ").reduce(pick, text), expected);
  });

const listLabels = (text: string) => suggestAt(text).suggestions.map(({ label }) => label);

test("a mapping is offered only the keys that it lacks and may have", (t) => {
  t.deepEqual(listLabels("faults: [{at: 1s, crash: leader, |}]"), ["for", "until", "disabled"]);
  t.is(listLabels("|")[0], "systems");
  t.false(listLabels("|\nseed: 1").includes("seed"));
  for (const text of ["# seed: |", 'question: "a: |"', "question: is it |", "constructor:\n  |"])
    t.deepEqual(listLabels(text), [], text);
});

test("each suggested system and level is valid [slow]", async (t) => {
  for (const label of listLabels("systems: |").filter((each) => each.includes(":")))
    t.deepEqual(await listFileErrors(`systems: [${label}]\nduration: 1s`), [], label);
});

test("a key is described by the schema of its place", (t) => {
  const describe = (text: string) =>
    describeKey(getSchema(), text, yamlLanguage.parser.parse(text).resolveInner(text.length - 4));
  t.regex(describe("faults: [{at: 1s, crash: leader}]")!.description, /loses power/);
  t.like(describe("settings: {leaderLease: 1s}"), { key: "leaderLease" });
  t.is(describe("unknown: value"), undefined);
});

test("each error of the editor's text has its position", async (t) => {
  const list = async (text: string) =>
    (await listFileErrors(text)).map(({ line, column, reason }) => `${line}:${column} ${reason}`);
  t.deepEqual(await list("systems: dynamo\nduration: 2s"), []);
  t.regex((await list("systems: dynamo\nduraton: 2s\nseed: x")).join("\n"), /^2:1 .*\n3:7 .*$/);
  t.regex((await list("systems: dynamo\nduration:2s")).join(), /^2:1 a space is missing/);
  t.regex((await list("systems: dynamo\nduration: 31min")).join(), /^2:11 .* at most 30min/);
  t.regex((await list("")).join(), /^1:1 /);
});
