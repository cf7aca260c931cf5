import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import { listSources, root } from "./paths.js";
import { listShards, openProgress } from "./test-shards.js";
import {
  estimateSeconds,
  findTier,
  sumSeconds,
  type TestResult,
  updateTimes,
} from "./test-tiers.js";

const row = (
  title: string,
  seconds = 1,
  outcome: TestResult["outcome"] = "passed",
  path = "a",
) => ({ path, title, seconds, outcome });

test("the tags in a title decide its tier", (t) => {
  for (const [title, tier] of [
    ["a", "quick"],
    ["a [needs linux]", "quick"],
    ["a [check]", "check"],
    ["a [needs git] [check]", "check"],
    ["a [slow]", "full"],
    ["a [needs git]", "full"],
  ] as const)
    t.is(findTier(title), tier, title);
});

test("a file without a row, or with an invalid one, still has a time", (t) => {
  const times = new Map([
    ["a", [1, 2, 4]],
    ["invalid", [Number.NaN]],
  ]);
  t.is(Math.floor(estimateSeconds(times, "a", "long")), 6);
  for (const path of ["new", "invalid"]) t.true(estimateSeconds(times, path, "all") > 0);
});

test("a recording lowers only the times that it measured completely, and drops deleted files", (t) => {
  const times = new Map(["a", "deleted", "not loaded"].map((path) => [path, [5, 5, 5]]));
  const results = [
    row("x", 1),
    row("x [slow]", 2),
    row("x [needs git]", 0, "skipped"),
    row("x [check]", 3, "passed", "new"),
  ];
  t.deepEqual(Object.fromEntries(updateTimes(times, results, ["a", "new", "not loaded"])), {
    a: [1, 0, 5],
    new: [0, 3, 0],
    "not loaded": [5, 5, 5],
  });
});

test("every test file has a name and a folder that the tiers include", (t) => {
  const sources = new Set(listSources().filter((path) => path.endsWith(".test.ts")));
  // The examples in docs/ and .ci/ are run by other tests.
  const paths = readdirSync(root, { withFileTypes: true })
    .filter(({ name }) => !/^(\.|dist|docs$|node_modules$)/.test(name))
    .flatMap((entry) =>
      entry.isDirectory()
        ? readdirSync(new URL(entry.name, root), { recursive: true }).map((path) =>
            `${entry.name}/${path}`.replaceAll("\\", "/"),
          )
        : entry.name,
    );
  t.deepEqual(
    paths.filter((path) => /\.(tests?|spec)\.[cm]?[jt]sx?$/.test(path) && !sources.has(path)),
    [],
  );
});

test("every file is in exactly one shard, which exceeds ten minutes by less than one file", async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 300 }), { size: "large" }), (times) => {
      const files = times.map((seconds, index) => ({ path: `${index}`, seconds }));
      const shards = listShards(files).map((shard) => shard.files);
      t.is(JSON.stringify(shards.flat()), JSON.stringify(files));
      t.true(shards.every((shard) => sumSeconds(shard) <= 1_500));
    }),
  );
});

function createWorkTree(t: ExecutionContext) {
  const folder = mkdtempSync(join(tmpdir(), "quorate-"));
  t.teardown(() => rmSync(folder, { recursive: true }));
  execFileSync("git", ["init", "--quiet", folder]);
  const edit = (path: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    appendFileSync(join(folder, path), "x");
  };
  const [a, b] = [
    row("x [slow]", 1, "passed", "sim/a.test.ts"),
    row("x [slow]", 1, "passed", "sim/b.test.ts"),
  ];
  for (const { path } of [a, b]) edit(path);
  const open = () => openProgress(folder, pathToFileURL(join(folder, ".git/progress.json")));
  const listPending = () => open().listPending([a, b]);
  return { a, b, folder, edit, open, listPending };
}

test("the full tier resumes after the files that passed, unless the source changed [needs git] [check]", (t) => {
  const { a, b, folder, edit, open, listPending } = createWorkTree(t);
  for (const outcome of ["skipped", "failed", "not run"] as const) {
    open().add([a, b, row("y [slow]", 0, outcome, b.path)]);
    t.deepEqual(listPending(), [b]);
  }

  for (const path of ["sim/a.ts", "sim/a.test-helper.ts", "docs/a.md", "docs/a.test.ts"]) {
    const running = open();
    edit(path);
    t.deepEqual(listPending(), [a, b]);
    running.add([b]);
    rmSync(join(folder, path));
    t.deepEqual(listPending(), [b]);
  }
});

test("an edited test or time leaves the passes of other files [needs git] [check]", (t) => {
  const { a, b, edit, open, listPending } = createWorkTree(t);
  const ofOtherTier = row("y", 0, "not run", b.path);
  const running = open();
  edit(a.path);
  running.add([a, b, ofOtherTier]);
  t.deepEqual(listPending(), [a]);
  open().add([a]);
  edit("scripts/test-times.tsv");
  t.deepEqual(listPending(), []);
  edit(a.path);
  t.deepEqual(listPending(), [a]);
});

test("a selection that runs nothing is rejected [check]", (t) => {
  for (const [args, message] of [
    [["full", "--list", "scenario/"], /did you mean scenarios\?/],
    [["full", "--list", "--shard=99"], /N from 1 to \d+/],
    [["full", "--list", "--match=x"], /unknown flag/],
    [["long", "cli/process/version.test.ts"], /the long tier has no test in/],
  ] as const) {
    const { status, stderr } = spawnSync(process.execPath, ["scripts/run-tests.js", ...args], {
      cwd: root,
      encoding: "utf8",
    });
    t.is(status, 254);
    t.regex(stderr, message);
  }
});

/** Lists the source lines whose tags would put a test in the full tier. */
const listFullTierLines = (paths: readonly string[]) =>
  paths
    .flatMap((path) => readFileSync(new URL(path, root), "utf8").split("\n"))
    .filter((line) => findTier(line) === "full");

test("every test that enforces a coding rule is in the check", (t) => {
  const guide = readFileSync(new URL("../CONTRIBUTING.md", import.meta.url), "utf8");
  const rules = /^## Coding rules$.*?^## /ms.exec(guide)![0];
  const paths = listSources().filter((path) => path.endsWith(".test.ts") && rules.includes(path));
  t.true(paths.includes("properties/checker-independence.test.ts"));
  t.deepEqual(listFullTierLines(paths), []);
});

test("every test that guards against false passes is in the check", (t) => {
  const paths = listSources().filter((path) => path.startsWith("cli/test/expectations/"));
  t.not(paths.length, 0);
  t.deepEqual(listFullTierLines(paths), []);
});
