import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { caseAliases } from "./case-aliases.ts";
import { convertLabLink } from "./lab-links.ts";
import { migrateRunFile } from "./run-files.ts";
import { createCaseMigration, migrateCheckName, migrateScenarioName } from "./stored-names.ts";

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
const oldNames = /put whatever came|put if it is|WaitServedOrNot|committed-never-regresses/;

function createCli(t: ExecutionContext) {
  const { type, directory } = createTestCli(t).with({ scenarios });
  cpSync(new URL("../test/released/0.9.0", import.meta.url), directory, { recursive: true });
  const path = (name: string) => join(directory, name);
  return { path, type: (line: string, ...words: string[]) => type(...line.split(" "), ...words) };
}

test("the name of a scenario is converted, and that of a file is not", (t) => {
  for (const [version, stored, standard] of [
    ["0.3.0", "minority-cut", "network-partition"],
    ["0.3.0", "minority-cut@dynamodb", "network-partition@dynamodb"],
    ["0.2.0", "write-quorum@dynamodb", "write-quorum@dynamodb-partition"],
    ["0.9.0", "minority-cut.yaml", "minority-cut.yaml"],
  ] as const)
    t.is(migrateScenarioName({ version }, stored), standard);
});

test("the metric and the other case of a relative limit are converted", (t) => {
  t.is(
    migrateCheckName("billing", 'writeOk at least 2 times that of "1x"'),
    'writeAttemptsServed at least 2 times that of "steady traffic"',
  );
  t.is(
    migrateCheckName("own.yaml", 'lost at most that of "writeOk"'),
    'lost at most that of "writeOk"',
  );
});

test("a limit on a name that is now rejected is converted in a run and in a link", async (t) => {
  const limit = (name: string) => `expect: {metrics: {${name}: {max: 1}}}`;
  const run = migrateRunFile({
    ...{ version: "0.9.0", scenario: "own.yaml", cases: [] },
    changes: { "expect.metrics.streamBacklog.max": "2" },
    inputs: { text: limit("streamBacklog") },
  });
  t.is(run.inputs.text, limit("streamBacklogAtEnd"));
  t.deepEqual(Object.keys(run.changes), ["expect.metrics.streamBacklogAtEnd.max"]);
  const file = `systems: [dynamodb]\ntable: {stream: new-image, function: batch=5}\n${limit("streamBacklogAge").replace("1", "1s")}`;
  const parse = (text: string) => parseScenario(text);
  const { text } = await convertLabLink(file, { v: "2" }, {}, parse);
  t.regex(text, /streamBacklogAgeAtEnd: \{ ?max: 1/);
});

test("the cases of this version are not converted", (t) => {
  const name = "dynamodb, 1x";
  t.is(createCaseMigration({ version: "0.10.0", scenario: "billing" })(name), name);
});

test("a relational case is named after its engine", (t) => {
  for (const [run, standard] of [
    [{ scenario: "own.yaml" }, "postgres, on"],
    [{ scenario: "fuzz:relational", inputs: { drawn: [["engine=mysql"]] } }, "mysql, on"],
    [{ scenario: "own.yaml", inputs: { text: "systems: [relational:on, mysql]" } }, "postgres, on"],
    [
      {
        scenario: "own.yaml",
        inputs: { text: "systems: relational\nsettings: { engine: mysql }" },
      },
      "mysql, on",
    ],
    [{ scenario: "own.yaml@mysql:on" }, "mysql, on"],
    [{ scenario: "own.yaml", changes: { engine: "mysql" } }, "mysql, on"],
    [{ scenario: "own.yaml", inputs: { text: "settings: { engine: mysql }" } }, "mysql, on"],
  ] as const)
    t.is(createCaseMigration({ version: "0.9.0", ...run })("relational, on"), standard);
});

// `replay --write-files` puts a history with the present names next to an old config.json.
test("no present name of a case is the old name of another", (t) => {
  for (const names of Object.values(caseAliases))
    for (const name of Object.values(names)) t.is(names[name] ?? name, name);
});

test("commands show and accept the present names of a stored run's cases [check]", async (t) => {
  const { type, path } = createCli(t);
  const name = "dynamodb, unconditional puts";
  const assertPresentNames = async () => {
    for (const output of [
      await type("check cases"),
      await type("export cases --to elle --case", name),
      await type("export cases --to shiviz --case", name),
    ]) {
      t.is(output.code, 0, output.err);
      t.true((output.out + output.err).includes(name));
      t.notRegex(output.out + output.err, oldNames);
    }
  };
  await assertPresentNames();
  const config = readFileSync(path("cases/config.json"), "utf8");
  writeFileSync(path("cases/config.json"), config.replace('"seed": 1', '"seed": 2'));
  const different = await type("replay cases");
  t.regex(different.out, /first differs at event \d+ of dynamodb, conditional puts/);
  t.notRegex(different.out, oldNames);
  t.regex((await type("trace cases --case", name)).out, /the events stored in trace\.bin/);
  writeFileSync(path("cases/config.json"), config);
  for (const file of ["history.jsonl", "trace.bin"]) rmSync(path(`cases/${file}`));
  t.is((await type("replay cases --write-files")).code, 0);
  await assertPresentNames();
});

test("a shrunk file is replayed under the present names [check]", async (t) => {
  const { type } = createCli(t);
  for (const [file, expected] of Object.entries({
    case: { case: "dynamodb, conditional puts" },
    check: { property: "log-order-is-linearizable" },
    limit: { property: "writeLatencyWithFailuresP99 at most 100ms" },
  })) {
    const { out } = await type(`replay ${file}-shrunk.json --json`);
    t.like(JSON.parse(out), { ...expected, identical: true });
  }
});

test("the summary and the page of merged shards have the present names [check]", async (t) => {
  const { type, path } = createCli(t);
  for (const [name, present] of [
    ["cases", /dynamodb, unconditional puts/],
    ["limit", /writeLatencyWithFailuresP99 at most 100ms/],
  ] as const) {
    const line = `merge ${name}-one.jsonl ${name}-two.jsonl --out ${name}-all/results.jsonl`;
    const summary = (await type(`${line} --json`)).out;
    t.regex(summary, present);
    await type(`stored ${name}-all`);
    const files = ["sweep.html", "runs.csv"].map((file) =>
      readFileSync(path(`${name}-all/${file}`), "utf8"),
    );
    for (const text of [summary, (await type(line)).out, ...files])
      t.is(oldNames.exec(text)?.[0], undefined);
  }
});

test("a merged study has the present name of its varied setting [check]", async (t) => {
  const { type, path } = createCli(t);
  for (const shard of ["study-one.jsonl", "study-two.jsonl"]) {
    const text = readFileSync(path(shard), "utf8");
    writeFileSync(path(shard), text.replaceAll("failureDetectionTimeout", "detection"));
  }
  const { out } = await type("merge study-one.jsonl study-two.jsonl");
  t.regex(out, /failureDetectionTimeout/);
  t.notRegex(out, /\bdetection\b/);
});
