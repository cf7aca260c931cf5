/**
 * Files written by earlier versions must remain readable. The fixtures in `released/` came from those
 * versions and are never regenerated.
 */

import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import test, { type ExecutionContext } from "ava";
import { installedPackage } from "../scripts/paths.js";
import { createTestCli } from "./commands.test-helper.ts";
import { formatRunFile, parseRunFile } from "./run-store/run-file.ts";
import { createProject } from "./test/expectations/project.test-helper.ts";

/** Under .ci/run, this is the bundle of the packed package, which lacks the scenarios in `fixtures/`. */
function createCli(t: ExecutionContext) {
  const bundle =
    installedPackage && createRequire(import.meta.url)(`${installedPackage}/dist/bundles/main.cjs`);
  return createTestCli(t, bundle?.load("cli/program.ts").main).with({ scenarios });
}

const scenarios = installedPackage
  ? pathToFileURL(`${installedPackage}/dist/scenarios/catalog/`)
  : new URL("../scenarios/catalog/", import.meta.url);
const path = (name: string): string =>
  fileURLToPath(new URL(`test/released/${name}`, import.meta.url));

test("a run's config.json is read unchanged and can be rerun [check]", async (t) => {
  const { run, edited } = parseRunFile(readFileSync(path("config.json"), "utf8"), "config.json");
  t.false(edited);
  t.like(run, { scenario: "all-well", seed: 7, fingerprint: "6b84fe77b9c7617c" });
  const { code, out, err } = await createTestCli(t).type("replay", path("config.json"), "--json");
  t.is(code, 0, out + err);
  t.is(JSON.parse(out).recorded, run.fingerprint);
});

test("a shrunk scenario still fails [check]", async (t) => {
  const { code, out, err } = await createTestCli(t).type("replay", path("least.json"), "--quiet");
  t.is(code, 0, err);
  t.regex(out, /^reproduced — acknowledged-is-durable fails again/);
});

for (const [version, folder] of [
  ["0.1.0", "."],
  ["0.3.0", "0.3.0"],
  ["0.4.0", "0.4.0"],
  ["0.5.0", "0.5.0"],
  ["0.6.0", "0.6.0"],
  ["0.7.0", "0.7.0"],
  ["0.8.0", "0.8.0"],
]) {
  test(`the shards of a sweep of ${version} are merged, and each run is preserved byte for byte [check]`, async (t) => {
    const { type, directory } = createCli(t);
    const parts = [path(`${folder}/one.jsonl`), path(`${folder}/two.jsonl`)];
    const { code, err } = await type("merge", ...parts, "--out", "whole.jsonl");
    t.is(code, 0, err);
    const runs = (file: string) => readFileSync(file, "utf8").split("\n").slice(1, -1);
    t.deepEqual(runs(`${directory}/whole.jsonl`), parts.flatMap(runs));
  });

  test(`a history of ${version} can be checked and exported for other tools [check]`, async (t) => {
    const { type } = createCli(t);
    const checked = await type("check", path(`${folder}/run`), "--json");
    t.is(checked.code, 0, checked.err);
    for (const [format, first] of [
      ["jepsen-edn", /^\{:/],
      ["elle", /^\{:type :invoke/],
      ["porcupine", /^\{/],
      ["shiviz", /\{"/],
    ] as const) {
      const { code, out, err } = await type("export", path(`${folder}/run`), "--to", format);
      t.is(code, 0, err);
      t.regex(out, first);
      t.true(out.split("\n").length > 20, format);
    }
  });
}

for (const name of ["plain", "transactions", "ported"]) {
  test(`a run of 0.2.0 replays on the DynamoDB deployment of that version: ${name} [check]`, async (t) => {
    const { code, out, err } = await createCli(t)
      .with({
        directory: path("dynamodb-0.2.0"),
      })
      .type("replay", `${name}.json`, "--json");
    t.is(code, 0, out + err);
    t.true(JSON.parse(out).identical);
  });
}

for (const name of ["capacity", "table"]) {
  test(`a fuzz run that 0.2.0 shrank replays on the system that it drew: ${name} [check]`, async (t) => {
    const file = path(`fuzz-0.2.0/${name}.json`);
    const { code, out, err } = await createCli(t).type("replay", file, "--json");
    t.is(code, 0, out + err);
    t.true(JSON.parse(out).identical);
  });
}

test("a fuzz run of 0.2.0 that cannot be reproduced is attributed to the generator [check]", async (t) => {
  const { type, directory } = createCli(t);
  const cause = /generator of fuzz:dynamo(db)? has changed since quorate 0\.2\.0/;
  const whole = await type("replay", path("fuzz-0.2.0/run"));
  t.is(whole.code, 1);
  t.regex(whole.out, /recorded outcome +Available, but 18 reads returned conflicting versions/);
  t.regex(whole.out, /recorded verdict +holds — 61 writes acknowledged/);
  t.regex(whole.out, cause);
  const shrunk = JSON.parse(readFileSync(path("fuzz-0.2.0/table.json"), "utf8"));
  const replayWith = (changes: object) => {
    writeFileSync(`${directory}/edited.json`, JSON.stringify({ ...shrunk, changes }));
    return type("replay", "edited.json", "--quiet");
  };
  t.regex((await replayWith({})).out, cause);
  const rejected = await replayWith({ admission: "other" });
  t.is(rejected.code, 1);
  t.regex(rejected.out, /^not repeated — .* does not prove that the bug is fixed/);
  t.regex(rejected.out, cause);
});

test("an earlier run shows its recorded result if its scenario or a setting is gone [check]", async (t) => {
  const { type, directory } = createTestCli(t);
  cpSync(path("fuzz-0.2.0/run"), directory, { recursive: true });
  const file = `${directory}/config.json`;
  const { run } = parseRunFile(readFileSync(file, "utf8"), file);
  for (const change of [
    { scenario: "gone.yaml" },
    { scenario: "all-well", changes: { gone: "1" } },
  ]) {
    writeFileSync(file, formatRunFile({ ...run, ...change }));
    const { code, out } = await type("replay", ".", "--json");
    t.is(code, 1);
    t.like(JSON.parse(out), { identical: false, now: null, recordedResult: { verdict: "holds" } });
    t.regex(JSON.parse(out).sentence, /cannot repeat the run of quorate 0\.2\.0.*gone/);
  }
});

for (const name of [
  "run",
  "databases.json",
  "regions.json",
  "fuzz.json",
  "shrunk.json",
  "regions-shrunk.json",
]) {
  test(`a file of 0.3.0 replays identically: ${name} [check]`, async (t) => {
    const { code, out, err } = await createCli(t)
      .with({ directory: path("0.3.0") })
      .type("replay", name, "--json");
    t.is(code, 0, out + err);
    t.true(JSON.parse(out).identical, out);
  });
}

const commonFiles = ["run", "report.html.gz", "shrunk.json"];

for (const [version, names] of Object.entries({
  "0.4.0": [...commonFiles, "template.json"],
  "0.5.0": [...commonFiles, "fuzz.json", "gsi-backlog.json", "quiet-router.json"],
  // 0.6.0 skipped a demonstration's control runs for another workload, but not for another setting.
  "0.6.0": [...commonFiles, "fuzz.json", "other-workload.json", "other-setting.json"],
  "0.7.0": [
    ...commonFiles,
    "fuzz.json",
    "other-setting.json",
    "changed-copy.json",
    // 0.7.0 ended these runs at a deadline, which it moved or waived for some faults.
    "hidden-bug.json",
    "late-probe.json",
    "clock-back.json",
    "delayed-deadlines.json",
    // These presets have changed since.
    "java-retries.json",
    "java-pool.json",
    "ycsb-a.json",
    "ycsb-f.json",
  ],
  "0.8.0": [
    ...commonFiles,
    "fuzz.json",
    // In 0.8.0, these reads went to the primary.
    "standby-reads.json",
    "fresh-secondary.json",
    // 0.8.0 skipped this limit, and kept the file's delay under another profile.
    "replaced-setting.json",
    "lag-profile.json",
    // 0.8.0 did not draw again for these seeds, which have no random fault.
    "no-random-fault.json",
    "fuzz-without-fault.json",
    // 0.8.0 took the item size from the table, although the metrics count the requests.
    "counted-writes.json",
    // This run had --max-throttled and --max-cost, which did not count for the verdict.
    "missed-limits.json",
    // 0.8.0 ignored a template's mappings, ran one batch per poll, and shut out a third reader.
    "ignored-mappings.json",
    "slow-consumers.json",
  ],
}))
  for (const name of names) {
    test(`a file of ${version} replays identically in any directory: ${name} [check]`, async (t) => {
      const { type } = createCli(t);
      const { code, out, err } = await type("replay", path(`${version}/${name}`), "--json");
      t.is(code, 0, out + err);
      t.true(JSON.parse(out).identical, out);
      t.notRegex(out, /edited/);
    });
  }

test("a module of 0.8.0 replays without the changed keys that its cases ignored [slow]", async (t) => {
  const texts = ["spread.mjs", "spread.json"].map((name) => [
    name,
    readFileSync(path(`0.8.0/${name}`), "utf8"),
  ]);
  const { type } = createProject(t, Object.fromEntries(texts));
  const { code, out, text } = await type("replay spread.json --scenario spread.mjs --json");
  t.is(code, 0, text);
  t.true(JSON.parse(out).identical, out);
  const today = await type("run spread.mjs --seed 1");
  t.is(today.code, 254);
  t.regex(today.text, /the changed faults of leader-election would have no effect/);
});
