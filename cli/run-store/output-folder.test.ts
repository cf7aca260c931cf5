import { createHash } from "node:crypto";
import { renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createFolder, lines } from "./output-folder.test-helper.ts";

const omitBackups = (names: readonly string[]) => names.filter((name) => !name.endsWith(".bak"));
const { run, overview, sweep, study, matrix, comparison, comparisonOfSeeds, claims, site } = lines;
const reportOnly = `${run} --report-only`;

for (const [first, second, example] of [
  [run, reportOnly, "history.jsonl"],
  [overview, "run two-cases all-well --seed 1", "1-all-well/report.html"],
  [overview, `${overview} --report-only`, "2-two-cases/trace.bin"],
  [comparisonOfSeeds, comparison, "runs.csv"],
  ["site all-well two-cases", site, "two-cases.html"],
] as const) {
  test(`${second} removes the rest of ${first}, and names each file [slow]`, async (t) => {
    const { type, write, list, read } = createFolder(t);
    const own = ["mine.html", join("cells", "mine.yaml"), join("1-all-well", "notes.txt")];
    for (const name of own) write(join("o", name), "mine");
    await type(first);
    const before = list();
    const { code, err } = await type(second);
    t.true(code < 3, err);
    await type(second, "fresh");
    t.deepEqual(list(), [...list("fresh"), ...own].sort());
    for (const name of own) t.is(read(join("o", name)), "mine");
    const named = [...err.matchAll(/^quorate: note: removed .* from o: (.*)$/gm)];
    const removed = before.filter((name) => !list().includes(name));
    t.deepEqual(named.flatMap(([, names]) => names!.split(", ")).sort(), removed);
    t.true(removed.includes(example));
  });

  test(`without a record, ${second} overwrites ${first} and removes nothing [slow]`, async (t) => {
    const { type, list, readAll, removeRecords } = createFolder(t);
    await type(first);
    removeRecords();
    const before = list();
    const { code, err } = await type(second);
    t.true(code < 3, err);
    await type(second, "fresh");
    t.deepEqual(omitBackups(list()), [...new Set([...before, ...list("fresh")])].sort());
    t.like(readAll(), readAll("fresh"));
  });
}

for (const line of [sweep, matrix, `${sweep} --bug ack-before-quorum`]) {
  test(`without a record, ${line} can be repeated [slow]`, async (t) => {
    const { type, list, removeRecords } = createFolder(t);
    const { code } = await type(line);
    const before = list();
    removeRecords();
    t.like(await type(line), { code });
    t.deepEqual(omitBackups(list()), before);
  });
}

for (const [first, second] of [
  [run, sweep],
  [study, run],
  [run, overview],
  [overview, run],
  [run, claims],
  [overview, comparison],
  [matrix, run],
] as const) {
  test(`${second} leaves the files of ${first} unchanged [slow]`, async (t) => {
    const { type, readAll } = createFolder(t);
    await type(first);
    const before = readAll();
    const { code, err } = await type(second);
    t.true(code < 3, err);
    t.like(readAll(), before);
  });
}

for (const [first, second] of [
  [matrix, sweep],
  [run, comparison],
  [comparisonOfSeeds, run],
  [comparisonOfSeeds, sweep],
  [sweep, comparisonOfSeeds],
] as const) {
  test(`${second} overwrites the same names of ${first}, and removes nothing [slow]`, async (t) => {
    const { type, list, readAll } = createFolder(t);
    await type(first);
    const before = list();
    const { code, err } = await type(second);
    t.true(code < 3, err);
    t.regex(err, /note: overwrote files of an earlier \w+ in o\n/);
    await type(second, "fresh");
    t.deepEqual(list(), [...new Set([...before, ...list("fresh")])].sort());
    // These two have the elapsed time and the folder's name.
    const { "timing.json": _, "sweep.html": __, ...fresh } = readAll("fresh");
    t.like(readAll(), fresh);
    t.true((await type(first)).code < 3);
  });
}

test("an overview leaves dated runs, and the user's files in them [slow]", async (t) => {
  const { type, write, readAll } = createFolder(t);
  await type(reportOnly, "o/20261231-all-well");
  write("o/20261231-all-well/history.txt", "my notes");
  const before = readAll();
  await type(overview);
  await type("run two-cases all-well --seed 1");
  t.like(readAll(), before);
});

test("output that was redirected over a run's file is kept [slow]", async (t) => {
  const { type, write, read } = createFolder(t);
  await type(run);
  write("o/results.json", "");
  const { out } = await type(`${sweep} --json`);
  t.is(read("o/results.json"), "");
  write("o/results.json", out);
  t.is((await type(run)).code, 0);
  t.is(read("o/results.json.1.bak"), out);
});

for (const [line, name] of [
  [run, "history.txt"],
  ["run crash.yaml --seed 1 --baseline", "report.html"],
  [overview, "overview.html"],
  [overview, "2-two-cases/results.json"],
  [claims, "all-well/config.json"],
  [sweep, "summary.json"],
  [matrix, "cells/1-no-fault.yaml"],
  [comparisonOfSeeds, "runs.csv"],
  [site, "index.html"],
  [site, "docs/tutorial.html"],
] as const) {
  test(`${line} backs up an edited ${name}, and rejects the user's before any work [slow]`, async (t) => {
    const { type, write, read, readAll } = createFolder(t);
    const { code } = await type(line);
    const text = read(`o/${name}`);
    write(`o/${name}`, `${text}\n`);
    const repeated = await type(line);
    t.is(repeated.code, code);
    t.true(repeated.err.includes(`is kept as o/${name}.1.bak`));
    t.deepEqual([read(`o/${name}`), read(`o/${name}.1.bak`)], [text, `${text}\n`]);
    write(`other/${name}`, "mine");
    const rejected = await type(line, "other");
    t.like(rejected, { code: 254, out: "" });
    t.true(rejected.err.includes(`${name.replace(/.*\//, "")}, which was not written by a`));
    t.deepEqual(readAll("other"), { [name]: "mine" });
  });
}

test("a handwritten file beside a run without a record is rejected", async (t) => {
  const { type, write, removeRecords } = createFolder(t);
  await type(reportOnly);
  removeRecords();
  write("o/history.txt", "my notes");
  t.is((await type(run)).code, 254);
  t.is((await type(reportOnly)).code, 0);
});

test("an edited file becomes a backup when its command no longer writes it", async (t) => {
  const { type, has, write, read } = createFolder(t);
  await type(run);
  const edited = `${read("o/history.txt")}# my note\n`;
  write("o/history.txt", edited);
  t.is((await type(reportOnly)).code, 0);
  t.false(has("o/history.txt"));
  t.is(read("o/history.txt.1.bak"), edited);
});

test("a file that is saved during a sweep is kept, and the sweep can resume", async (t) => {
  const { cli, type, write, read, has } = createFolder(t);
  const now = () => {
    if (has("o/journal.jsonl")) write("o/summary.json", "mine");
    return new Date(0);
  };
  t.is((await type(sweep, "o", cli.with({ now }))).code, 254);
  t.is(read("o/summary.json"), "mine");
  t.is(read("o/journal.jsonl").split("\n").length, 3);
});

for (const [line, invalid] of [
  [overview, `${overview} --max-throttled 1%`],
  [overview, "run crashes all-well --seed 1"],
  [sweep, "run crashes --seeds 1..2"],
  [sweep, `${sweep} --set unknown=1`],
  [comparisonOfSeeds, `${comparisonOfSeeds} --rate 900000/s --duration 1h`],
  [site, "site two-cases crashes"],
] as const) {
  test(`${invalid} has no result, so the output of ${line} stays [slow]`, async (t) => {
    const { type, readAll } = createFolder(t);
    await type(line);
    const before = readAll();
    t.true((await type(invalid)).code > 2);
    t.deepEqual(readAll(), before);
  });
}

test("a copy of a site's page stays [slow]", async (t) => {
  const { type, write, read, has } = createFolder(t);
  await type(site);
  write("o/my-lecture.html", read("o/all-well.html"));
  await type("site two-cases");
  t.deepEqual([has("o/all-well.html"), has("o/my-lecture.html")], [false, true]);
});

test("an overview that fails after its first run keeps the rest, and says that the page is old [slow]", async (t) => {
  const { type, list } = createFolder(t);
  await type(overview);
  const before = list();
  const { code, err } = await type("run all-well crashes --seed 2");
  t.true(code > 2);
  t.deepEqual(list(), before);
  t.regex(err, /note: o\/overview\.html links to the replaced run in o\/1-all-well, so/);
});

test("claims that end early keep the earlier runs of their scenarios", async (t) => {
  const { type, readAll } = createFolder(t);
  await type(run, "o/crashes");
  const before = readAll();
  t.true((await type("run --claims T1")).code > 2);
  t.like(readAll(), before);
});

test("the earlier results are whole while a sweep has runs in its journal [slow]", async (t) => {
  const { cli, type, readAll, has, read } = createFolder(t);
  await type(sweep);
  const before = readAll();
  let during: object | undefined;
  const now = () => {
    if (has("o/journal.jsonl") && read("o/journal.jsonl").split("\n").length > 2)
      during ??= readAll();
    return new Date(0);
  };
  await type("sweep two-cases --seeds 1..2", "o", cli.with({ now }));
  t.deepEqual(during, before);
});

test("an interrupted sweep replaces a finished one only after it is resumed [slow]", async (t) => {
  const { cli, type, readAll, read } = createFolder(t);
  await type(sweep);
  const before = readAll();
  const line = "sweep two-cases --seeds 1..5";
  const { code, out, err } = await type(line, "o", cli.with({ askedToEnd: async () => {} }));
  t.is(code, 2);
  t.deepEqual(readAll(), before);
  t.regex(err, /note: o keeps the results of an earlier, finished sweep/);
  t.notRegex(out, /sweep\.html/);
  await type(line);
  t.is(read("o/results.jsonl").split("\n").length, 7);
});

test("a run into a folder of an overview keeps the overview, with a note [slow]", async (t) => {
  const { type, list, has } = createFolder(t);
  await type(overview);
  t.is((await type(run, "o/other")).err, "");
  const before = list();
  const { err } = await type(run, "o/1-all-well");
  t.regex(err, /note: o\/overview\.html links to the replaced run in o\/1-all-well, so/);
  t.deepEqual(list(), before);
  // The run has the same bytes as the overview's, but is now a result of its own.
  await type("run two-cases all-well --seed 1");
  t.deepEqual([has("o/1-all-well/report.html"), has("o/2-two-cases")], [true, false]);
});

test("a history that an earlier run left is not taken for that of the new run [slow]", async (t) => {
  const { cli, type, read, removeRecords } = createFolder(t);
  await type("run two-cases --seed 1");
  removeRecords();
  t.regex((await type(reportOnly)).err, /note: o still has history\.jsonl, .* of an earlier run/);
  const { code, err } = await cli.type("check", "o");
  t.is(code, 254);
  t.regex(err, /does not belong to the latest result.*replay o --write-files/);
  t.is((await cli.type("check", "o/history.jsonl")).code, 0);
  await cli.type("replay", "o", "--write-files");
  await type(run, "fresh");
  t.is(read("o/history.jsonl"), read("fresh/history.jsonl"));
  t.is((await cli.type("check", "o")).code, 0);
});

test("the files of replay --write-files and of stored are not taken for edits [slow]", async (t) => {
  const { cli, type, list } = createFolder(t);
  await type(`${overview} --report-only`);
  await type(sweep);
  const before = list();
  await cli.type("replay", "o/1-all-well", "--write-files");
  await cli.type("stored", "o");
  t.true(list().includes("1-all-well/history.jsonl"));
  for (const line of [`${overview} --report-only`, sweep]) t.is((await type(line)).code, 0);
  t.deepEqual(list(), before);
});

test("a record cannot remove a file outside the folder [slow]", async (t) => {
  const { type, write, path, has } = createFolder(t);
  await type(overview);
  renameSync(path("o/2-two-cases"), path("archive"));
  symlinkSync(path("archive"), path("o/2-two-cases"), "junction");
  await type("run two-cases all-well --seed 1");
  t.true(has("archive/report.html"));
  write("mine.txt", "mine");
  const files = [
    { name: "../mine.txt", sha256: createHash("sha256").update("mine").digest("hex") },
  ];
  write("o/.quorate-run.json", JSON.stringify({ tool: "quorate", is: "files", files }));
  t.is((await type(run)).code, 0);
  t.true(has("mine.txt"));
});

test("a cell that is the input of a matrix stays [slow]", async (t) => {
  const { type, list } = createFolder(t);
  await type(matrix);
  const before = list();
  const { code, err } = await type(matrix.replace("small.yaml", "o/cells/1-no-fault.yaml"));
  t.true(code < 3, err);
  t.true(before.every((name) => list().includes(name)));
});

test("a shrunk scenario stays, but the next sweep's page does not link to it [slow]", async (t) => {
  const { type, list, read } = createFolder(t);
  const line = `${sweep} --bug ack-before-quorum`;
  await type(line);
  const shrunk = list().find((name) => name.startsWith("all-well-1-"))!;
  t.true(read("o/sweep.html").includes(shrunk));
  await type(`${line} --no-shrink`);
  t.true(list().includes(shrunk));
  t.false(read("o/sweep.html").includes(shrunk));
});

test("an edited shrunk scenario gets a backup, and the user's file keeps its name [slow]", async (t) => {
  const { type, list, read, write, removeRecords } = createFolder(t);
  const line = `${sweep} --bug ack-before-quorum`;
  await type(line);
  const shrunk = `o/${list().find((name) => name.startsWith("all-well-1-"))}`;
  const text = read(shrunk);
  write(shrunk, `${text}\n`);
  await type(line);
  t.deepEqual([read(`${shrunk}.1.bak`), read(shrunk)], [`${text}\n`, text]);
  removeRecords();
  write(shrunk, "mine");
  await type(line);
  t.deepEqual([read(shrunk), read(shrunk.replace(".json", "-2.json"))], ["mine", text]);
});

test("a merge into a sweep's folder replaces only its file, and names the old summaries [slow]", async (t) => {
  const { cli, type, list, read } = createFolder(t);
  await type(sweep, "s/o");
  await type("sweep goes-wrong --seeds 1..1 --no-shrink", "shard");
  const before = list("s/o");
  const { err } = await cli.type("merge", "shard/results.jsonl", "--out", "s/o/results.jsonl");
  t.regex(err, /note: s\/o still has sweep\.html, .*summary\.json.* of the earlier results/);
  t.deepEqual(list("s/o"), before);
  await cli.type("stored", "s");
  t.true(
    read("s/index.html").includes(JSON.parse(read("shard/summary.json")).sentence.slice(0, 12)),
  );
  t.is((await type(sweep, "s/o")).code, 0);
});
