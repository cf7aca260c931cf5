import { readdirSync, readFileSync } from "node:fs";
import { Ajv } from "ajv";
import test from "ava";
import { parse } from "yaml";
import type { Case, Scenario } from "../engine/scenario.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";
import { scenarioFiles } from "../test/baselines/scenario-names.test-helper.ts";

const names = readdirSync(new URL("./", import.meta.url), { recursive: true, encoding: "utf8" })
  .flatMap((path) => /[/\\]([\w-]+)\.yaml$/.exec(path)?.[1] ?? [])
  .sort();

const load = (name: string) => import(scenarioFiles.get(name)!.href);

test("at least 70 scenarios are files, including those of the README", (t) => {
  t.true(names.length >= 70);
  for (const name of ["leader-crash", "leader-zone-outage", "network-partition", "hot-partition"])
    t.true(names.includes(name), name);
});

test("every copy is valid for the published schema [slow]", async (t) => {
  const schema = JSON.parse(readFileSync("docs/scenario.schema.json", "utf8"));
  const validate = new Ajv({
    allowUnionTypes: true,
    strictTypes: false,
    inlineRefs: false,
  }).compile(schema);
  for (const name of names)
    t.true(validate(parse((await load(name)).text)), `${name}: ${JSON.stringify(validate.errors)}`);
});

test("a case has the same name in the file and in results", async (t) => {
  const { text, default: scenario } = await load("gray-failure-of-a-leader");
  t.is(parse(text).cases[1].name, "without pre-vote");
  t.is(scenario.cases[1].name, "without pre-vote");
});

test("what the file gives all cases stays on the scenario, where a program can replace it", async (t) => {
  const { default: scenario } = await load("mongodb-arbiter");
  t.like(scenario, { duration: 28e6, faults: [{ machine: "storage-b-1" }] });
  t.deepEqual(Object.keys(scenario.cases[0]).sort(), [
    "deploymentKeys",
    "expect",
    "name",
    "system",
  ]);
});

/** Everything but names, origins and presentation. Functions count by their position. */
function describeCompiled({ cases, compared, ...scenario }: Scenario) {
  const { name, topic, claims, figures, lead, answer, source, seeds, file, ...shared } = scenario;
  const describeCase = ({ name, system, expect, ...setup }: Case) => ({
    ...setup,
    system: [system.name, system.settings],
    expect: expect.map(({ property, origin, ...each }) => ({
      ...each,
      statement: property.statement,
    })),
  });
  const all = [...cases, ...(compared ? [compared] : [])].map(describeCase);
  return JSON.parse(JSON.stringify({ ...shared, all, hash: file!.hash, seeds: file!.hasSeeds }));
}

// Every command starts from the compiled scenario, so equal scenarios give equal results.
for (const name of names) {
  test.serial(`${name} and its copy compile equally, and use all their keys`, async (t) => {
    const { text, default: named } = await load(name);
    const notes: string[] = [];
    const copy = await parseScenario(text, { onNote: (it) => notes.push(it) });
    t.deepEqual(describeCompiled(copy), describeCompiled(named));
    t.deepEqual(
      notes.filter((note) => /no effect/.test(note)),
      [],
    );
  });
}
