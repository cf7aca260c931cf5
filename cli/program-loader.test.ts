import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import test from "ava";
import { findCacheKey, loadBundledProgram, loadBundledWorker } from "./program-loader.ts";

test("a command line selects its command's cache", (t) => {
  const findName = (...args: string[]): string => findCacheKey(args).name;
  t.is(findName("fuzz", "dynamodb"), "fuzz");
  t.is(findName("help", "run"), "help");
  t.is(findName("../mine.mjs"), "run");
  t.is(findName("--version"), "list");
  t.is(findName(), "list");
  const key = findCacheKey(["run", "leader-crash", "--seed", "7"]);
  t.deepEqual(findCacheKey(["run", "leader-crash", "--seed", "123"]), key);
  t.notDeepEqual(findCacheKey(["run", "leader-crash", "--seed", "7", "--no-report"]), key);
});

test("the CLI prefers its command's bundle, and a worker saves its cache after a task", async (t) => {
  const path = mkdtempSync(join(tmpdir(), "quorate-bundles-"));
  t.teardown(() => rmSync(path, { recursive: true }));
  const folder = pathToFileURL(`${path}/`);
  const load = (name: string) => loadBundledProgram({ name, variant: "" }, folder);
  t.is(load("run"), undefined);
  for (const name of ["main", "serve"]) {
    const code = `exports.load = (source) => ({ main: "${name}", default: () => source });`;
    writeFileSync(join(path, `${name}.cjs`), code);
  }
  t.is<unknown, string>(load("serve")?.main, "serve");
  t.is<unknown, string>(load("run")?.main, "main");
  t.is(await loadBundledWorker(folder)({} as never), "cli/worker.ts");
  t.regex(readdirSync(join(path, "code-cache")).join(), /^run\.\w+$/);
});
