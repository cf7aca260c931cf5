import { readdirSync, readFileSync } from "node:fs";
import { Ajv } from "ajv";
import test from "ava";
import { parse } from "yaml";
import { scenarioFiles } from "../baselines/scenario-names.test-helper.ts";
import { runScenario } from "../engine/run.ts";
import { parseScenario } from "../inputs/scenario-file/scenario-file.ts";
import { table as aliases } from "./generated/tables/case-aliases.generated.ts";

const names = readdirSync(new URL("./", import.meta.url), { recursive: true, encoding: "utf8" })
  .flatMap((path) => /[/\\]([\w-]+)\.yaml$/.exec(path)?.[1] ?? [])
  .sort();

const load = (name: string) => import(scenarioFiles.get(name)!.href);

test("at least 70 scenarios are files, including those of the README", (t) => {
  t.true(names.length >= 70);
  for (const name of ["leader-crash", "leader-zone-outage", "network-partition", "hot-partition"])
    t.true(names.includes(name), name);
});

test("every copy is valid for the published schema, and every alias has its case", async (t) => {
  const schema = JSON.parse(readFileSync("docs/scenario.schema.json", "utf8"));
  const validate = new Ajv({
    allowUnionTypes: true,
    strictTypes: false,
    inlineRefs: false,
  }).compile(schema);
  for (const name of names)
    t.true(validate(parse((await load(name)).text)), `${name}: ${JSON.stringify(validate.errors)}`);
  for (const [name, byLabel] of Object.entries(aliases)) {
    const labels = Object.values((await load(name)).default.lead.labels);
    for (const label of Object.keys(byLabel)) t.true(labels.includes(label), `${name}: ${label}`);
  }
});

test("a case has its standard name in the file and its released name in results", async (t) => {
  const { text, default: scenario } = await load("gray-failure-of-a-leader");
  t.is(parse(text).cases[1].name, "without pre-vote");
  t.is(scenario.cases[1].name, "asking off");
  t.is(scenario.lead.labels["asking off"], "without pre-vote");
});

test("what the file gives all cases stays on the scenario, where a program can replace it", async (t) => {
  const { default: scenario } = await load("mongodb-arbiter");
  t.like(scenario, { duration: 28e6, faults: [{ machine: "storage-b-1" }], file: undefined });
  t.deepEqual(Object.keys(scenario.cases[0]).sort(), ["expect", "name", "system"]);
});

for (const name of names) {
  test.serial(`a copy of ${name} holds, with the original's fingerprint`, async (t) => {
    const notes: string[] = [];
    const copy = await parseScenario((await load(name)).text, { onNote: (it) => notes.push(it) });
    const options = { seed: 1, changes: {}, mode: "fast", record: false } as const;
    const { verdict, fingerprint, sentence } = runScenario(copy, options).recording.result;
    const golden = readFileSync(`scenarios/golden/${name}.txt`, "utf8");
    t.is(`seed 1  ${verdict}  ${fingerprint}`, golden.split("\n")[0]!, sentence);
    t.deepEqual(
      notes.filter((note) => /has no effect/.test(note)),
      [],
    );
  });
}
