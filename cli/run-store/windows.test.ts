/** Imitates the file rules of Windows. `scripts/platforms.test.ts` runs the package under Wine. */

import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";
import { toPortableArguments } from "../process/portable-arguments.ts";

/** @param isOpen whether another program has the file, or a file in the folder, open */
function imitateWindows(t: ExecutionContext, isOpen: (path: string) => boolean = () => false) {
  const { renameSync, symlinkSync } = fs;
  const { platform } = process;
  const { wait } = Atomics;
  const deny = (syscall: string, path: unknown, dest: unknown) => {
    throw Object.assign(new Error("EPERM"), { code: "EPERM", syscall, path, dest });
  };
  const install = (name: string, functions: object, sleep: unknown) => {
    Object.defineProperty(process, "platform", { value: name });
    Object.assign(fs, functions);
    Object.assign(Atomics, { wait: sleep });
    syncBuiltinESMExports();
  };
  const imitations = {
    renameSync: (from: string, to: string) =>
      isOpen(from) || fs.statSync(to, { throwIfNoEntry: false })?.isDirectory()
        ? deny("rename", from, to)
        : renameSync(from, to),
    symlinkSync: (target: string, path: string, type: string) =>
      type === "junction" ? symlinkSync(target, path) : deny("symlink", target, path),
  };
  install("win32", imitations, () => "timed-out");
  t.teardown(() => install(platform, { renameSync, symlinkSync }, wait));
}

function createCli(t: ExecutionContext) {
  const { directory, type } = createTestCli(t);
  return {
    run: (seed: number, ...flags: string[]) =>
      type("run", "all-well", "--seed", `${seed}`, ...flags),
    type,
    readSeed: (folder: string) =>
      /"seed": ?(\d+)/.exec(fs.readFileSync(join(directory, folder, "config.json"), "utf8"))![1],
    list: (folder: string) => fs.readdirSync(join(directory, folder)).sort(),
  };
}

test.serial("latest follows the runs without a privilege [needs linux] [slow]", async (t) => {
  const { run, readSeed } = createCli(t);
  imitateWindows(t);
  for (const seed of [1, 2]) t.is((await run(seed)).err, "");
  t.is(readSeed("store/all-well/latest"), "2");
});

test.serial("an open file is named, and both runs stay whole [needs linux]", async (t) => {
  const { run, type, readSeed, list } = createCli(t);
  await run(1, "--out", "o");
  const before = list("o");
  imitateWindows(t, (path) => path.endsWith("/o/results.json"));
  const { code, err } = await run(2, "--out", "o");
  t.is(code, 254);
  t.regex(err, /o\/results.json: another program may have it open.* are in o\/new-output$/m);
  t.deepEqual(list("o"), [...before, "new-output"].sort());
  t.deepEqual(["o", "o/new-output"].map(readSeed), ["1", "2"]);
  for (const folder of ["o", "o/new-output"]) t.is((await type("replay", folder)).code, 0);
});

test.serial("a rename waits for a file that is open only briefly [needs linux]", async (t) => {
  const { run, readSeed } = createCli(t);
  await run(1, "--out", "o");
  let attempts = 0;
  imitateWindows(t, (path) => path.endsWith("/o/results.json") && (attempts += 1) < 10);
  t.is((await run(2, "--out", "o")).code, 0);
  t.is(readSeed("o"), "2");
});

test.serial("a new run is stored although one of its files stays open [needs linux]", async (t) => {
  const { run, readSeed, type } = createCli(t);
  imitateWindows(
    t,
    (path) =>
      /-[0-9a-f]{12}(\/results.json)?$/.test(path) &&
      fs.existsSync(path.endsWith(".json") ? path : join(path, "results.json")),
  );
  t.is((await run(1, "--out", "o")).code, 0);
  t.is(readSeed("o"), "1");
  t.is((await type("replay", "o")).code, 0);
});

test("only the paths of existing files lose their backslashes", (t) => {
  const file = "docs\\example\\tables.yaml";
  const portable = "docs/example/tables.yaml";
  const kept = ["--parameter", "Pattern=a\\b", "--", "cmd", file];
  t.deepEqual(
    toPortableArguments([`fuzz:${file}@dynamo`, `--table=${file}#Orders`, ...kept], "\\"),
    [`fuzz:${portable}@dynamo`, `--table=${portable}#Orders`, ...kept],
  );
});
