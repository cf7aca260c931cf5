/** Tests how a sweep treats its output folder and other files in it. */

import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { lockFolder } from "../../files/folder-lock.ts";
import { currentProcess } from "../../files/temp-paths.ts";

const words = ["sweep", "all-well", "--seeds", "1..2", "--jobs", "1", "--quiet", "--out", "mine"];
const files = ["results.jsonl", "runs.csv", "summary.json", "sweep.html", "timing.json"];
const record = ".quorate-sweep.json";

/** Returns the ID of a process that has exited. */
const exitedProcessId = (): number => spawnSync(process.execPath, ["--version"]).pid;

// A user's runs.csv is kept with a warning, which sweep-study.test.ts covers.
for (const name of [
  "journal.jsonl",
  "sweep.lock",
  ...files.filter((each) => each !== "runs.csv"),
]) {
  test(`a user's own ${name} is neither replaced nor deleted`, async (t) => {
    const { type, directory } = createTestCli(t);
    mkdirSync(join(directory, "mine"));
    writeFileSync(join(directory, "mine", name), "dear diary\n");
    const { code, err } = await type(...words);
    t.is(code, 254);
    t.regex(err, new RegExp(`^quorate: mine.*${name}.*: expected .+\n$`));
    t.deepEqual(readdirSync(join(directory, "mine")), [name]);
    t.is(readFileSync(join(directory, "mine", name), "utf8"), "dear diary\n");
  });
}

test("unrelated files are kept, and an earlier sweep is replaced [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  mkdirSync(join(directory, "mine"));
  writeFileSync(join(directory, "mine", "notes.txt"), "dear diary\n");
  t.is((await type(...words)).code, 0);
  t.is((await type(...words)).code, 0);
  t.deepEqual(readdirSync(join(directory, "mine")), [record, "notes.txt", ...files]);
});

test("only one sweep can use a folder at a time [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  mkdirSync(join(directory, "mine"));
  const lock = lockFolder(join(directory, "mine"), "sweep.lock");
  if (!("release" in lock)) return t.fail("the new folder is already locked");
  const { code, err } = await type(...words);
  t.is(code, 254);
  t.is(
    err,
    `quorate: mine is in use by another sweep (process ${process.pid} on ${currentProcess.host}): wait for it to finish, or choose another --out\n`,
  );
  lock.release();
  t.is((await type(...words)).code, 0);
  t.deepEqual(readdirSync(join(directory, "mine")), [record, ...files]);
});

for (const [who, lock] of [
  ["here", { tool: "quorate", host: currentProcess.host, pid: exitedProcessId(), count: 7 }],
  ["on another machine", { tool: "quorate", host: "elsewhere", pid: 1, count: 7 }],
] as const) {
  test(`the leftovers of a sweep that was killed ${who} are removed [slow]`, async (t) => {
    const { type, directory } = createTestCli(t);
    const mine = join(directory, "mine");
    mkdirSync(join(mine, `.quorate-${currentProcess.host}-${exitedProcessId()}-0123456789ab`), {
      recursive: true,
    });
    writeFileSync(join(mine, "sweep.lock"), JSON.stringify(lock));
    // The killed sweep wrote only this much.
    writeFileSync(join(mine, "journal.jsonl"), '{"tool":"quor');
    const { code, err } = await type(...words);
    t.is(code, 0, err);
    t.deepEqual(readdirSync(mine), [record, ...files]);
  });
}

test("a folder that is deleted during the sweep is recreated for the results", async (t) => {
  let asked = 0;
  const made = createTestCli(t);
  const mine = join(made.directory, "mine");
  const now = () => {
    asked += 1;
    if (asked === 4) rmSync(mine, { recursive: true });
    return new Date(0);
  };
  const { code, err } = await made.with({ now }).type(...words);
  t.is(code, 0, err);
  t.true(asked > 4);
  t.deepEqual(readdirSync(mine), [record, ...files]);
});

test("a file at the folder's path is rejected with one sentence", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "mine"), "");
  const { code, err } = await type(...words);
  t.is(code, 254);
  t.regex(err, /^quorate: cannot write to mine: .+\n$/);
});

test("a full disk is reported in one sentence, and device files are not replaced [needs linux]", async (t) => {
  const { type } = createTestCli(t);
  await type(...words);
  const { code, err } = await type("merge", "mine/results.jsonl", "--out", "/dev/full");
  t.is(code, 254);
  t.is(err, "quorate: cannot write /dev/full: the disk is full\n");
  t.is((await type("merge", "mine/results.jsonl", "--out", "/dev/null")).code, 0);
});
