/**
 * Opens every file in `test/released`. Earlier versions wrote these files, and they are never
 * regenerated. A new file is tested according to its kind, and one of an unknown kind fails.
 */

import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import test, { type ExecutionContext } from "ava";
import { describeOutcome, renderComparison, renderReport } from "../api/index.ts";
import { consumer } from "../scenarios/engine/testing/consumer.test-helper.ts";
import { installedPackage } from "../scripts/paths.js";
import { type CommandOutput, createTestCli } from "./commands.test-helper.ts";
import { readText } from "./files/text-file.ts";
import type { RunFile } from "./formats/run-types.ts";
import { memoryIo } from "./memory-io.test-helper.ts";
import { isWrittenBefore } from "./migrations/releases.ts";
import { parseRunFile } from "./run-store/run-file.ts";
import { readInputFile } from "./run-store/store.ts";

/** The files of this and later versions replay as identical. Raise it when a model changes. */
const sameModelSince = "0.11.0";

const root = fileURLToPath(new URL("test/released/", import.meta.url));
const names = readdirSync(root, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll("\\", "/"))
  .sort();

const read = (name: string): string =>
  name.includes(".html")
    ? readInputFile(memoryIo({ directory: root, scenarios }), name).text
    : readText(join(root, name));

const scenarios = installedPackage
  ? pathToFileURL(`${installedPackage}/dist/scenarios/catalog/`)
  : new URL("../scenarios/catalog/", import.meta.url);

function findKind(name: string) {
  if (/\/results\.json(\.gz)?$/.test(name)) return "result";
  if (/\/comparison\.json\.gz$/.test(name)) return "comparison";
  if (/\/(history\.jsonl|trace\.bin)$/.test(name)) return "events";
  if (/\.jsonl(\.gz)?$/.test(name)) return /"is":"journal"/.test(read(name)) ? "journal" : "shard";
  if (!/\.(json|html\.gz)$/.test(name)) return "input";
  const { tool, is } = JSON.parse(read(name));
  return tool === undefined ? "input" : is === "scenario" ? "shrunk" : "run";
}

const kinds = new Map(names.map((name) => [name, findKind(name)]));
const list = (kind: ReturnType<typeof findKind>) =>
  names.filter((name) => kinds.get(name) === kind);
const listBeside = (name: string) => names.filter((each) => dirname(each) === dirname(name));

/**
 * Creates a CLI in a copy of the file's folder. Under .ci/run it is the bundle of the packed package,
 * except for the files that need the scenarios in `test/fixtures`.
 */
function openFolder(t: ExecutionContext, name: string, stored: Partial<RunFile> = {}) {
  const { scenario = "", inputs, workload } = stored;
  const bundle =
    installedPackage && createRequire(import.meta.url)(`${installedPackage}/dist/bundles/main.cjs`);
  const cli =
    scenario === "all-well"
      ? createTestCli(t)
      : createTestCli(t, bundle?.load("cli/program.ts").main).with({ scenarios });
  const isCode = scenario.endsWith(".mjs");
  const { directory } = isCode ? consumer(t) : cli;
  for (const each of listBeside(name)) cpSync(join(root, each), join(directory, basename(each)));
  const { type } = cli.with({ directory });
  const flags = [
    ...(isCode || (scenario.endsWith(".yaml") && !inputs?.text) ? ["--scenario", scenario] : []),
    ...(workload?.sha256 && !inputs?.log ? ["--workload", workload.from] : []),
  ];
  const rerun = (command: string, ...words: string[]) =>
    type(command, basename(name), ...flags, ...words);
  return { directory, type, rerun };
}

const describe = ({ out, err }: CommandOutput): string => err + out.slice(-1_000);
const advice = (version: string) =>
  new RegExp(`Use version ${version} to repeat the run: .* does not prove that a bug is fixed`);

function assertOneNote(t: ExecutionContext, { err }: CommandOutput, version: string): void {
  const notes = err.match(/quorate \S+ \(commit [0-9a-f]{7,}[^)]*\)/g) ?? [];
  t.is(notes.length, 1, err);
  t.true(notes[0]?.startsWith(`quorate ${version} `), err);
}

for (const name of list("run")) {
  const stored = JSON.parse(read(name));
  const { version, scenario } = stored;
  const hasSameModel = !isWrittenBefore(stored, sameModelSince);
  const events = stored.cases.reduce((sum: number, each: typeof stored) => sum + each.events, 0);
  const isCheap = events < 6_000 && !/^fuzz:dynamodb$|\.mjs$/.test(scenario);
  const isFolder = basename(name) === "config.json";

  test(`a stored run is read as unedited: ${name}`, (t) => {
    const { run, edited } = parseRunFile(read(name), name);
    t.false(edited);
    t.like(run, { version, seed: stored.seed, fingerprint: stored.fingerprint });
    t.true(parseRunFile(read(name).replace(/"seed": ?/, "$&1"), name).edited);
  });

  test(`a stored run is replayed: ${name} ${hasSameModel || isCheap ? "[check]" : "[slow]"}`, async (t) => {
    const replay = await openFolder(t, name, stored).rerun("replay", "--json");
    t.true(replay.code <= 1, describe(replay));
    assertOneNote(t, replay, version);
    const outcome = JSON.parse(replay.out);
    t.like(outcome, { recorded: stored.fingerprint, identical: replay.code === 0 });
    t.notRegex(replay.out, /edited|configuration hash/);
    if (hasSameModel)
      t.like(outcome, {
        identical: true,
        now: stored.fingerprint,
        remarks: outcome.remarks.filter((each: string) => !/the case/.test(each)),
      });
    if (!outcome.identical) t.regex(outcome.sentence, advice(version));
  });

  test(`only events that were never stored are refused: ${name} ${isCheap && isFolder ? "[check]" : "[slow]"}`, async (t) => {
    const { directory, rerun } = openFolder(t, name, stored);
    const { identical: isIdentical, now } = JSON.parse((await rerun("replay", "--json")).out);
    const hasTrace = isFolder && existsSync(join(directory, "trace.bin"));
    for (const [output, isAvailable] of [
      [await rerun("trace", "--until", "100ms"), isIdentical || hasTrace],
      [await rerun("film"), isIdentical],
    ] as const) {
      t.is(output.code, isAvailable ? 0 : 254, describe(output));
      assertOneNote(t, output, version);
      if (!isIdentical) t.regex(output.err, advice(version));
    }
    if (stored.workload !== undefined) return;
    const shrink = await rerun("shrink", "--quiet");
    t.true(now === null ? shrink.code === 254 : shrink.code <= 2, describe(shrink));
    assertOneNote(t, shrink, version);
    if (shrink.code === 0 || now === null) t.regex(shrink.out + shrink.err, advice(version));
  });
}

for (const name of list("shrunk")) {
  const stored = JSON.parse(read(name));
  const { version, scenario, breaks, timeline, operations } = stored;

  test(`a shrunk file fails again, or shows the recorded failure: ${name} [check]`, async (t) => {
    const { type, rerun } = openFolder(t, name, stored);
    const { reproduced, identical } = JSON.parse((await rerun("replay", "--json")).out);
    if (!isWrittenBefore(stored, sameModelSince)) t.true(identical);
    if (!scenario.startsWith("fuzz:")) t.is(reproduced, name !== "0.8.0/w3-shrunk.json");
    for (const output of [await rerun("replay"), await rerun("trace")]) {
      t.is(output.code, reproduced ? 0 : 1, describe(output));
      assertOneNote(t, output, version);
      if (reproduced) continue;
      for (const line of [...(timeline ?? [operations[0].says]), breaks.reason])
        t.true(output.out.includes(line), line);
      t.regex(output.out, advice(version));
      t.notRegex(output.out, /no longer fails/);
    }
    for (const command of ["film", "shrink"])
      t.regex((await type(command, basename(name))).err, /quorate replay/);
  });

  test(`run fails with a shrunk file that fails again, and stores that run: ${name} [check]`, async (t) => {
    const { type, rerun } = openFolder(t, name, stored);
    const { reproduced, now } = JSON.parse((await rerun("replay", "--json")).out);
    const run = await rerun("run", "--json", "--out", "out");
    assertOneNote(t, run, version);
    if (now === null) return void t.regex(run.err, advice(version));
    if (reproduced) t.is(run.code, 1, describe(run));
    t.is(JSON.parse(run.out).cases[0].fingerprint, now);
    const code = scenario.endsWith(".mjs") ? ["--scenario", scenario] : [];
    t.regex((await type("replay", "out", "--quiet", ...code)).out, /^identical/);
  });
}

for (const name of list("events")) {
  const formats = name.endsWith(".bin")
    ? { shiviz: /\{"/ }
    : { "jepsen-edn": /^\{:/, elle: /^\{:type :invoke/, porcupine: /^\{/ };

  test(`stored events are checked and exported: ${name} [check]`, async (t) => {
    const { type } = openFolder(t, name);
    const checked = await type("check", ".", "--json");
    t.is(checked.code, 0, checked.err);
    for (const [format, first] of Object.entries(formats)) {
      const { code, out, err } = await type("export", ".", "--to", format);
      t.is(code, 0, err);
      t.regex(out, first);
      t.true(out.split("\n").length > 20, format);
    }
  });
}

const listRuns = (text: string): string[] => text.trimEnd().split("\n").slice(1);

for (const name of list("shard")) {
  test(`a shard is merged with its recorded verdict, metrics and runs: ${name} [check]`, async (t) => {
    const { type, directory } = openFolder(t, name);
    const parts = [
      name,
      name.replace(/(one|two)(?=\.jsonl)/, (it) => (it === "one" ? "two" : "one")),
    ];
    const lines = parts.flatMap((part) => listRuns(read(part)));
    const runs = lines.map((line) => JSON.parse(line));
    const files = parts.map((part) => basename(part));
    const merged = await type("merge", ...files, "--out", "whole/results.jsonl", "--json");
    const isBroken = runs.some(({ verdict }) => verdict === "broken");
    t.is(merged.code, isBroken ? 1 : 0, merged.err);
    const summary = JSON.parse(merged.out);
    t.like(summary, { verdict: isBroken ? "broken" : "holds", runs: runs.length });
    const recorded = runs
      .flatMap(({ samples = [] }) => samples)
      .map(({ metrics }) => metrics.requests.value);
    const shown = (summary.points ?? []).map(({ metrics }: typeof summary) => metrics.requests.max);
    t.is(Math.max(...shown), Math.max(...recorded));
    const whole = readFileSync(join(directory, "whole/results.jsonl"), "utf8");
    t.deepEqual(listRuns(whole).sort(), lines.sort());
    t.like(await type("stored", "whole"), { code: 0, out: "open whole/sweep.html\n" });
  });
}

for (const name of list("result")) {
  test(`a result opens with its recorded verdict and metrics: ${name} [check]`, async (t) => {
    const result = JSON.parse(read(name));
    t.is(describeOutcome(result).tone, result.outcome.tone);
    const page = renderReport({ result, cases: [] });
    t.true(page.includes(result.fingerprint));
  });
}

for (const name of list("comparison")) {
  test(`a comparison opens with its systems: ${name} [check]`, (t) => {
    const comparison = JSON.parse(read(name));
    const page = renderComparison(comparison, "npx quorate compare");
    t.true(page.includes(comparison.systems[0].name));
  });
}

test("every other file is an input of a stored run, or a journal that another test resumes", (t) => {
  for (const name of list("input")) {
    const users = listBeside(name).filter((each) => each !== name && /\.(jsonl?|mjs)$/.test(each));
    t.true(
      users.some((each) => read(each).includes(basename(name))),
      name,
    );
  }
  t.deepEqual(list("journal"), ["0.5.0/journal.jsonl"]);
});

test("`stored` lists every run, with the recorded verdict of one that has results [check]", async (t) => {
  const { type, directory } = createTestCli(t);
  const runs = list("run");
  for (const [index, name] of runs.entries()) {
    const folder = join(directory, "store", `${index}`);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "config.json"), read(name));
    if (name === "fuzz-0.2.0/run/config.json")
      cpSync(join(root, dirname(name), "results.json"), join(folder, "results.json"));
  }
  t.like(await type("stored"), { code: 0, out: `${runs.length} runs\nopen store/index.html\n` });
  const page = readFileSync(join(directory, "store/index.html"), "utf8");
  t.notRegex(page, /config\.json is invalid/);
  t.regex(page, /Available, but 18 reads returned conflicting versions/);
});

test("a failure that 0.9.0 fixed is not reproduced [check]", async (t) => {
  const { type, rerun } = openFolder(t, "0.8.0/w3-shrunk.json");
  const { code, out, err } = await rerun("replay", "--quiet");
  t.is(code, 1);
  t.regex(out, /^not reproduced — /);
  t.regex(err, /^quorate: note: quorate 0\.8\.0 \(commit 72f637f12\) wrote this file; .*\n$/);
  t.like(await type("run", "w3.yaml", "--seed", "1", "--no-report"), { code: 0 });
});

test("a run that differs shows its recorded result, and writes no files [check]", async (t) => {
  const { directory, rerun } = openFolder(t, "fuzz-0.2.0/run/config.json");
  const { code, out, err } = await rerun("replay", "--write-files");
  t.is(code, 1);
  t.regex(out, /recorded outcome +Available, but 18 reads returned conflicting versions/);
  t.regex(out, /recorded verdict +holds — 61 writes acknowledged/);
  t.regex(out, /\ndifferent — .* Use version 0\.2\.0 to repeat the run/);
  t.regex(err, /\(commit eeed9ff7\).*\nno files were written, because the run differs\n$/);
  t.deepEqual(readdirSync(directory).sort(), ["config.json", "results.json"]);
});
