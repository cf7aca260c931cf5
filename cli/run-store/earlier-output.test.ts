import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

const small = "systems: [dynamo]\nworkload: { rate: 2/s, keys: 1 }\nduration: 1s\n";

function createFolder(t: ExecutionContext) {
  const cli = createTestCli(t);
  const path = (name: string) => join(cli.directory, name);
  const write = (name: string, text: string) => {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), text);
  };
  write("small.yaml", small);
  return {
    cli,
    write,
    has: (name: string) => existsSync(path(name)),
    read: (name: string) => readFileSync(path(name), "utf8"),
    type: (line: string, out = "o", user = cli) =>
      user.type(...line.split(" "), "--jobs", "1", "--out", out),
    list: (folder = "o") =>
      readdirSync(path(folder), { recursive: true, withFileTypes: true })
        .filter((each) => each.isFile())
        .map((each) => relative(path(folder), join(each.parentPath, each.name)))
        .sort(),
  };
}

const run = "run all-well --seed 1";
const overview = "run all-well two-cases --seed 1";
const sweep = "sweep all-well --seeds 1..1";
const comparison = "compare small.yaml --systems dynamo --seeds 1..2";
const matrix = "run small.yaml --faults each --max-events 100";

for (const [first, second, ...kept] of [
  [run, `${run} --report-only`],
  [run, overview],
  [run, sweep],
  [run, "run --claims F3"],
  [overview, run],
  [overview, "run two-cases all-well --seed 1"],
  [overview, "compare small.yaml --systems dynamo --seed 1"],
  [comparison, sweep],
  [comparison, run],
  [sweep, run, "results.jsonl"],
  [matrix, sweep],
  ["site all-well two-cases", "site all-well"],
] as const) {
  test(`${second} leaves no page or summary of ${first}`, async (t) => {
    const { type, write, list, read } = createFolder(t);
    const own = ["mine.html", join("cells", "mine.yaml"), join("1-all-well", "notes.txt")];
    for (const name of own) write(join("o", name), "mine");
    for (const [line, out] of [[first], [second], [second, "fresh"]]) {
      const { code, err } = await type(line!, out);
      t.true(code < 3, err);
    }
    t.deepEqual(list(), [...list("fresh"), ...own, ...kept].sort());
    for (const name of own) t.is(read(join("o", name)), "mine");
  });
}

for (const [line, invalid] of [
  [overview, `${overview} --max-throttled 1%`],
  [overview, "run crashes all-well --seed 1"],
  [sweep, "run crashes --seeds 1..2"],
  [sweep, `${sweep} --set unknown=1`],
  [comparison, `${comparison} --rate 900000/s --duration 1h`],
] as const) {
  test(`${invalid} has no result, so the output of ${line} stays`, async (t) => {
    const { type, list } = createFolder(t);
    await type(line);
    const before = list();
    t.true((await type(invalid)).code > 2);
    t.deepEqual(
      list().filter((name) => name !== "journal.jsonl"),
      before,
    );
  });
}

test("an overview that fails after its first run leaves only that run", async (t) => {
  const { type, list } = createFolder(t);
  await type(overview);
  t.true((await type("run all-well crashes --seed 1")).code > 2);
  t.deepEqual([...new Set(list().map(dirname))], ["1-all-well"]);
});

test("claims that end early leave no earlier run of their scenarios", async (t) => {
  const { type, has } = createFolder(t);
  await type("run all-well --seed 1", "o/crashes");
  t.true((await type("run --claims T1")).code > 2);
  t.false(has("o/crashes/report.html"));
});

test("a sweep's journal never has a run beside the earlier results", async (t) => {
  const { cli, type, list, has, read } = createFolder(t);
  await type(sweep);
  let files: readonly string[] | undefined;
  const now = () => {
    if (has("o/journal.jsonl") && read("o/journal.jsonl").split("\n").length > 2) files ??= list();
    return new Date(0);
  };
  await type("sweep two-cases --seeds 1..2", "o", cli.with({ now }));
  t.deepEqual(files, ["journal.jsonl", "sweep.lock"]);
});

test("a run into a folder of an overview removes the overview", async (t) => {
  const { type, has } = createFolder(t);
  await type(overview);
  await type(run, "o/other");
  t.true(has("o/overview.html"));
  await type("run goes-wrong --seed 1 --no-shrink", "o/1-all-well");
  t.false(has("o/overview.html"));
});

test("a cell that is the input of a sweep stays", async (t) => {
  const { type, has } = createFolder(t);
  await type(matrix);
  const cell = "o/cells/1-no-fault.yaml";
  t.true((await type(`sweep ${cell} --seeds 1..1 --max-events 100`)).code < 3);
  t.true(has(cell));
});

test("a shrunk scenario stays, but the next sweep's page does not link to it", async (t) => {
  const { type, list, read } = createFolder(t);
  const line = `${sweep} --bug ack-before-quorum`;
  await type(line);
  const shrunk = list().find((name) => name.startsWith("all-well-1-"))!;
  t.true(read("o/sweep.html").includes(shrunk));
  await type(`${line} --no-shrink`);
  t.true(list().includes(shrunk));
  t.false(read("o/sweep.html").includes(shrunk));
});

test("a merge into a sweep's folder removes that sweep's page and summaries", async (t) => {
  const { cli, type, list } = createFolder(t);
  await type(sweep);
  await type("sweep two-cases --seeds 1..1", "shard");
  await cli.type("merge", "shard/results.jsonl", "--out", "o/results.jsonl");
  t.deepEqual(list(), ["results.jsonl"]);
});
