/** The command line of 0.10.0 wrote the fixtures, from files that use both spellings of a Region. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import test, { type ExecutionContext } from "ava";
import type { Comparison } from "../../properties/results/comparison.ts";
import type { RunRecording, RunResult } from "../../properties/results/run-result.ts";
import { runFile } from "../../scenarios/scenario-file/run-file.test-helper.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { readResults } from "../commands/sweep/results-file.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { convertLabLink } from "./lab-links.ts";
import { createInputMigration, createResultMigration } from "./region-names.ts";
import { migrateComparison } from "./results/comparison.ts";
import { migrateRecording, migrateResult } from "./results/run.ts";
import { migrateRunFile } from "./run-files.ts";

const read = (name: string) =>
  gunzipSync(readFileSync(new URL(`${name}.gz`, import.meta.url))).toString();

function copyFixture(t: ExecutionContext, name: string) {
  const { type, directory } = createTestCli(t);
  const path = join(directory, name);
  writeFileSync(path, read(`fixtures/${name}`));
  return { type, path };
}

const oldName = /us_(east|west)_\d\./;
const lag = "us-west-2.replicationLagMax";

test("an old result has the metrics and limits of a new run of its file [slow]", async (t) => {
  const stored: RunResult = JSON.parse(read("results/fixtures/result-0.10.0-regions.json"));
  const result = migrateResult(stored);
  t.notRegex(JSON.stringify(result), oldName);
  const { inputs } = migrateRunFile(JSON.parse(read("fixtures/config-0.10.0-regions.json")));
  const listNames = ({ figures, cases }: RunResult) => [
    figures,
    cases.map(({ measures }) => Object.keys(measures).filter((key) => key.includes("."))),
    cases.map(({ properties }) => properties.flatMap((it) => (it.compared ? it.name : []))),
  ];
  t.deepEqual(listNames(result), listNames((await runFile(inputs.text)).result));
  t.deepEqual(
    result.cases[0]!.measures[lag],
    stored.cases[0]!.measures["us_west_2.replicationLagMax"],
  );
  t.is(migrateResult(result), result);
});

test("an old recording and an old comparison are converted, and a new result is not", (t) => {
  const result: RunResult = JSON.parse(read("results/fixtures/result-0.10.0-regions.json"));
  const cases = result.cases.map((each) => ({ result: each }));
  const recording = migrateRecording({ result, cases } as unknown as RunRecording);
  t.true(lag in recording.cases[0]!.result.measures);
  t.is(recording.cases[0]!.result, recording.result.cases[0]!);
  const comparison = migrateComparison({
    version: "0.10.0",
    systems: cases,
  } as unknown as Comparison);
  t.notRegex(JSON.stringify(comparison), oldName);
  const current = { ...result, version: "0.11.0" };
  t.is(migrateResult(current), current);
});

test("an old sweep has the real names [slow]", async (t) => {
  const { type, path } = copyFixture(t, "sweep-0.10.0-regions.jsonl");
  const results = readResults(path, "the sweep");
  t.notRegex(JSON.stringify(results), oldName);
  t.true(results.lines.every(({ samples }) => lag in samples![0]!.metrics));
  t.regex((await type("merge", path)).out, /us-east-1: requests served .* met on 2 of 2 seeds/);
});

test("an old run and an old shrunk file are repeated [slow]", async (t) => {
  for (const [name, expected] of [
    ["config-0.10.0-regions.json", /^identical/m],
    ["shrunk-0.10.0-regions.json", /^(identical|reproduced)/m],
  ] as const) {
    const { type, path } = copyFixture(t, name);
    t.regex((await type("replay", path)).out, expected);
  }
});

test("an old link opens", async (t) => {
  const { inputs } = JSON.parse(read("fixtures/config-0.10.0-regions.json"));
  const given = { metrics: "[us_west_2.writesNotReplicated]" };
  const parse = (text: string) => parseScenario(text);
  const { text, values } = await convertLabLink(inputs.text, { v: "3" }, given, parse);
  await t.notThrowsAsync(parse(text));
  t.deepEqual(values, { metrics: "[us-west-2.writesNotReplicated]" });
});

test("a file's own names keep their underscores", (t) => {
  for (const [declaration, stored, expected = stored] of [
    ["regions: [far_west-2, east]", "far_west_2.requests", "far_west-2.requests"],
    ["table: { file: a.json } # in eu_west_1", "eu_west_1.requests", "eu-west-1.requests"],
    ["regions: [us_east_1, us_west_2]", "us_west_2.replicationLagMax"],
    ["tenants: { batch_job: {} }", "batch_job.requests"],
    ["tenants: { us_west_2: { clients: { us-west-2: 1 } } }", "us_west_2.requests"],
    ["tenants: { us_west_2: { clients: { us-west-2: 1 } } }", "us_west_2.replicationLagMax", lag],
    ["regions: [us-west-2, east]", "us_west_2.json"],
  ]) {
    const text = `${declaration}\nmetrics: [${stored}]`;
    t.is(createInputMigration(text)(text), `${declaration}\nmetrics: [${expected}]`);
  }
});

test("a result names its Regions and its tenants", (t) => {
  const facts = { lags: [{ kind: "region", name: "west-2" }], tenants: ["eu_west_1"] };
  t.deepEqual(
    createResultMigration([{ facts } as never])([
      "west_2.served",
      "eu_west_1.served",
      "a_b.served",
    ]),
    ["west-2.served", "eu_west_1.served", "a_b.served"],
  );
});
