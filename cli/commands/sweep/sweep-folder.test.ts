/** What a sweep does to the folder that it writes into, and to what others have there. */

import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { desk } from "../../commands.test-helper.ts";
import { self } from "../../run-store/temp-paths.ts";
import { lockFolder } from "./folder-lock.ts";

const words = ["sweep", "all-well", "--seeds", "1..2", "--jobs", "1", "--quiet", "--out", "mine"];
const files = ["results.jsonl", "summary.json", "sweep.html", "timing.json"];

/** The id of a process that has ended. */
const ended = (): number => spawnSync(process.execPath, ["--version"]).pid;

for (const name of ["journal.jsonl", ...files]) {
  test(`somebody's own ${name} is neither replaced nor taken away`, async (t) => {
    const { type, directory } = desk(t);
    mkdirSync(join(directory, "mine"));
    writeFileSync(join(directory, "mine", name), "dear diary\n");
    const { code, err } = await type(...words);
    t.is(code, 254);
    t.regex(err, new RegExp(`^quorate: mine.*${name}.*: expected .+\n$`));
    t.deepEqual(readdirSync(join(directory, "mine")), [name]);
    t.is(readFileSync(join(directory, "mine", name), "utf8"), "dear diary\n");
  });
}

test("files of other names stay, and an earlier sweep is replaced", async (t) => {
  const { type, directory } = desk(t);
  mkdirSync(join(directory, "mine"));
  writeFileSync(join(directory, "mine", "notes.txt"), "dear diary\n");
  t.is((await type(...words)).code, 0);
  t.is((await type(...words)).code, 0);
  t.deepEqual(readdirSync(join(directory, "mine")), ["notes.txt", ...files]);
});

test("a folder has one sweep at a time", async (t) => {
  const { type, directory } = desk(t);
  mkdirSync(join(directory, "mine"));
  const lock = await lockFolder(join(directory, "mine"));
  if (!("release" in lock)) return t.fail("nobody else is there");
  const { code, err } = await type(...words);
  t.is(code, 254);
  t.is(
    err,
    `quorate: mine is in use by another sweep, process ${process.pid} on ${self.host}: expected another --out, or to wait for its end\n`,
  );
  lock.release();
  t.is((await type(...words)).code, 0);
  t.deepEqual(readdirSync(join(directory, "mine")), files);
});

for (const [who, lock] of [
  ["here", { tool: "quorate", host: self.host, pid: ended(), count: 7 }],
  ["on another machine", { tool: "quorate", host: "elsewhere", pid: 1, count: 7 }],
] as const) {
  test(`what a sweep that was killed ${who} left is cleared away`, async (t) => {
    const { type, directory } = desk(t);
    const mine = join(directory, "mine");
    mkdirSync(join(mine, `.quorate-${self.host}-${ended()}-0123456789ab`), { recursive: true });
    writeFileSync(join(mine, "sweep.lock"), JSON.stringify(lock));
    // It did not come to more than this.
    writeFileSync(join(mine, "journal.jsonl"), '{"tool":"quor');
    const { code, err } = await type(...words);
    t.is(code, 0, err);
    t.deepEqual(readdirSync(mine), files);
  });
}

test("a folder that is taken away meanwhile is made again for the results", async (t) => {
  let asked = 0;
  const made = desk(t);
  const mine = join(made.directory, "mine");
  const now = () => {
    asked += 1;
    if (asked === 4) rmSync(mine, { recursive: true });
    return new Date(0);
  };
  const { code, err } = await made.with({ now }).type(...words);
  t.is(code, 0, err);
  t.true(asked > 4);
  t.deepEqual(readdirSync(mine), files);
});

test("a file in the folder's place is refused in a sentence", async (t) => {
  const { type, directory } = desk(t);
  writeFileSync(join(directory, "mine"), "");
  const { code, err } = await type(...words);
  t.is(code, 254);
  t.regex(err, /^quorate: cannot write into mine: .+\n$/);
});

if (existsSync("/dev/full")) {
  test("a full disk is a sentence, and devices stay what they are", async (t) => {
    const { type } = desk(t);
    await type(...words);
    const { code, err } = await type("merge", "mine/results.jsonl", "--out", "/dev/full");
    t.is(code, 254);
    t.is(err, "quorate: cannot write /dev/full: the disk is full\n");
    t.is((await type("merge", "mine/results.jsonl", "--out", "/dev/null")).code, 0);
  });
}
