import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { loadWithCodeCache } from "./code-cache.ts";

function createModule(t: ExecutionContext) {
  const folder = fs.mkdtempSync(join(tmpdir(), "quorate-code-cache-"));
  t.teardown(() => fs.rmSync(folder, { recursive: true }));
  const file = join(folder, "main.cjs");
  fs.writeFileSync(file, "exports.answer = () => 41; // The last line has no line break.");
  const cacheFolder = join(folder, "code-cache");
  const load = (variant = "first") => loadWithCodeCache(file, { name: "run", variant });
  return {
    file,
    cacheFolder,
    load,
    findCacheFile: () => join(cacheFolder, fs.readdirSync(cacheFolder)[0]!),
    /** Loads and calls the module, and then saves the cache. */
    run(variant?: string): [answer: number, start: string] {
      const { exports, isWarm, saveCache } = load(variant);
      const answer = (exports as { answer(): number }).answer();
      saveCache();
      return [answer, isWarm ? "warm" : "cold"];
    },
  };
}

test("the second load uses the cache, and require returns the same copy", (t) => {
  const { file, cacheFolder, run, load } = createModule(t);
  t.deepEqual([run(), run()].flat(), [41, "cold", 41, "warm"]);
  t.is(fs.readdirSync(cacheFolder).length, 1);
  t.is(load().exports, createRequire(file)(file));
});

test("only the first run of each of the first 15 variants rewrites the cache", (t) => {
  const { run, findCacheFile } = createModule(t);
  const rewrites = (variant: string): boolean => {
    fs.utimesSync(findCacheFile(), 0, 0);
    run(variant);
    return fs.statSync(findCacheFile()).mtimeMs > 0;
  };
  run();
  t.deepEqual(["first", "second", "second", "first"].map(rewrites), [false, true, false, false]);
  t.is([..."abcdefghijklmnopqrst"].filter(rewrites).length, 13);
});

test("a change to the source that keeps its length replaces the cache", (t) => {
  const { file, run } = createModule(t);
  run();
  fs.writeFileSync(file, fs.readFileSync(file, "utf8").replace("41", "42"));
  t.deepEqual([run(), run()].flat(), [42, "cold", 42, "warm"]);
});

test("a damaged cache is replaced", (t) => {
  const { run, findCacheFile } = createModule(t);
  run();
  const intact = fs.readFileSync(findCacheFile());
  const truncated = [0, 3, 64, intact.length - 1].map((length) => intact.subarray(0, length));
  const flipped = [0, 5, 70, intact.length - 9].map((at) => intact.with(at, intact[at]! ^ 1));
  for (const damaged of [...truncated, ...flipped]) {
    fs.writeFileSync(findCacheFile(), damaged);
    t.deepEqual([run(), run()].flat(), [41, "cold", 41, "warm"]);
  }
});

test("a cache that other users can change is not loaded [needs linux]", (t) => {
  const { file, cacheFolder, run, load, findCacheFile } = createModule(t);
  run();
  for (const path of [cacheFolder, findCacheFile()]) {
    for (const mode of [0o775, 0o757]) {
      fs.chmodSync(path, mode);
      t.false(load().isWarm);
    }
    fs.chmodSync(path, 0o755);
    t.true(load().isWarm);
  }
  const cacheFile = findCacheFile();
  fs.renameSync(cacheFile, `${file}.moved`);
  fs.symlinkSync(`${file}.moved`, cacheFile);
  t.false(load().isWarm);
});

test("the module loads if the cache cannot be written", (t) => {
  const { cacheFolder, run } = createModule(t);
  // Permissions would not stop root.
  fs.writeFileSync(cacheFolder, "");
  t.deepEqual([run(), run()].flat(), [41, "cold", 41, "cold"]);
});

test("each set of V8 flags has its own cache, and a changed flag prevents saving [slow]", (t) => {
  const { file } = createModule(t);
  const loader = import.meta.resolve("./code-cache.ts");
  const isWarm = (flags: readonly string[], beforeSave = ""): string => {
    const script = `const { loadWithCodeCache } = await import("${loader}");
      const loaded = loadWithCodeCache(process.argv[1], { name: "run", variant: "" });
      ${beforeSave};
      loaded.saveCache();
      process.stdout.write(String(loaded.isWarm));`;
    const args = [...flags, "--input-type=module", "--eval", script, file];
    return execFileSync(process.execPath, args, { encoding: "utf8" });
  };
  const changeFlag = '(await import("node:v8")).setFlagsFromString("--heap-growing-percent=40")';
  const other = ["--no-flush-bytecode"];
  t.is(isWarm([], changeFlag), "false");
  t.false(fs.existsSync(join(file, "../code-cache")));
  t.deepEqual(
    [[], other, [], other].map((flags) => isWarm(flags)),
    ["false", "false", "true", "true"],
  );
});
