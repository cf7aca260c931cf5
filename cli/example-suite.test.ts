/** Tests docs/example/topics.ava.ts. `.ci/package` also runs it in AVA, against the packed package. */

import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { transformSync } from "esbuild";
import { parse } from "yaml";
import { consumer } from "../scenarios/engine/testing/consumer.test-helper.ts";
import { buildScenario } from "../scenarios/scenario-file/build-scenario.ts";
import { createTestCli } from "./commands.test-helper.ts";

const read = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8");
const suite = read("docs/example/topics.ava.ts");

/** Replaces AVA with a runner that prints the message of each false property. */
const printFailures = `import assert from "node:assert/strict";
const t = { log: console.log };
t.throws = (work, { instanceOf }) => {
  let thrown;
  assert.throws(work, (error) => (thrown = error) instanceof instanceOf);
  return thrown;
};
const test = (title, body, ...values) => title.startsWith("false: ") && body(t, ...values);
test.macro = (body) => body;`;

const toProgram = (source: string): string =>
  transformSync(source.replace('import test from "ava";', printFailures), { loader: "ts" }).code;

const findExample = (text: string): string =>
  (read("docs/property-testing.md") + read("docs/library.md"))
    .split(/```\w*\n/)
    .find((block) => block.includes(text))!;

test("the guide shows the failure of its first property [slow]", (t) => {
  const { directory, run } = consumer(t);
  writeFileSync(join(directory, "first.js"), findExample("after pauses").replace('"12s"', '"1s"'));
  const printed = run("first.js").printed.replaceAll(/^ {4}/gm, "");
  t.true(printed.includes(findExample("# Save as")), printed);
});

test("each false property shrinks to at most two faults, in a file on which run fails [slow]", async (t) => {
  const { directory, run } = consumer(t);
  writeFileSync(join(directory, "suite.js"), toProgram(suite));
  const { status, printed } = run("suite.js");
  t.is(status, 0, printed);
  const files = printed.match(/^# Save as .*?^seed: \d+\n/gms) ?? [];
  t.is(files.length, 6);
  const cli = createTestCli(t);
  for (const file of files) {
    const { faults = [], seed } = parse(file);
    t.true(faults.length <= 2, file);
    writeFileSync(join(cli.directory, "scenario.yaml"), file);
    const { code, out } = await cli.type("run", "scenario.yaml", "--json", "--no-report");
    t.is(code, 1, file);
    t.like(JSON.parse(out), { verdict: "broken", seed });
  }
});

test("the guides teach no property that passes on a metric's value or an unknown verdict", (t) => {
  const paths = [
    "README.md",
    "docs/property-testing.md",
    "docs/quick-reference.md",
    "docs/library.md",
    "docs/example/generated.test.js",
    "docs/example/library.js",
  ];
  for (const text of [suite, ...paths.map(read)])
    t.notRegex(text, /metrics\.\w+ [<>]|verdict !== "broken"/);
});

test("the recipe for fc.property fails on an unknown run, and shrinks a broken one to a broken one [slow]", async (t) => {
  const { directory, run } = consumer(t);
  const cli = createTestCli(t);
  for (const [text, replacement, code] of [
    [/at: "1s".*`/, 'at: "7s", crash: ["storage-a", "storage-b"]', 2],
    ['"5s"', '"500ms"', 1],
  ] as const) {
    writeFileSync(
      join(directory, "recipe.js"),
      findExample("fc.assert(").replace(text, replacement),
    );
    const printed = run("recipe.js").printed.replaceAll(/^ {4}/gm, "");
    const [file = ""] = /^# Save as .*?^seed: \d+\n/ms.exec(printed) ?? [];
    writeFileSync(join(cli.directory, "scenario.yaml"), file);
    t.is((await cli.type("run", "scenario.yaml", "--no-report")).code, code, printed);
  }
});

test("a copy of the example finds Quorate around it, and never on the npm registry [slow]", (t) => {
  t.notRegex(read("docs/example/package.json"), /"quorate"/);
  const findFrom = (parent: string) => {
    const cwd = join(parent, "docs/example");
    mkdirSync(cwd, { recursive: true });
    for (const name of ["package.json", "find-quorate.js"])
      cpSync(new URL(`../docs/example/${name}`, import.meta.url), join(cwd, name));
    return spawnSync(process.execPath, ["find-quorate.js"], { cwd, encoding: "utf8" });
  };
  t.is(findFrom(consumer(t).directory).status, 0);
  const { directory } = createTestCli(t);
  const alone = findFrom(directory);
  t.is(alone.status, 1);
  t.regex(alone.stderr, /npm install \/path\/to\/quorate/);
  writeFileSync(join(directory, "package.json"), read("package.json"));
  t.is(findFrom(directory).status, 0);
  t.is(realpathSync(join(directory, "docs/example/node_modules/quorate")), realpathSync(directory));
});

test("--seed overrides the seed of a file", async (t) => {
  const { directory, type } = createTestCli(t);
  const file = "systems: dynamodb-partition\nduration: 200ms\nseed: 7";
  writeFileSync(join(directory, "scenario.yaml"), file);
  const getSeed = async (...flags: readonly string[]) =>
    JSON.parse((await type("run", "scenario.yaml", "--json", "--no-report", ...flags)).out).seed;
  t.deepEqual([await getSeed(), await getSeed("--seed", "8")], [7, 8]);
});

test("the README's property passes, and fails with a bound of 1 s [slow]", (t) => {
  const [, code = ""] = /```js\n(\/\/ failover.test.mjs.*?)```/s.exec(read("README.md")) ?? [];
  const { directory, run } = consumer(t);
  const runCode = (text: string) => {
    writeFileSync(join(directory, "failover.js"), text.replace("runs: 100", "runs: 2"));
    return run("failover.js");
  };
  t.regex(runCode(code).printed, /# pass 1\n/);
  const { printed } = runCode(code.replace('"4s"', '"1s"'));
  t.regex(printed, /# Save as scenario.yaml/);
  const [, shown = ""] = /```text\n(outage .*?)\n```/s.exec(read("README.md")) ?? [];
  t.true(shown.length > 0);
  for (const part of shown.split("\n…\n")) t.true(printed.includes(part), printed);
});

test("every example in the quick reference's table of keys is valid", (t) => {
  const rows = [...read("docs/quick-reference.md").matchAll(/^\| `(\w+)` \| `(.*?)` \|/gm)];
  t.is(rows.length, 8);
  const table = { indexes: [{ name: "by-state", partitionKey: "state" }] };
  for (const [, key = "", examples = ""] of rows)
    for (const value of examples.split("`, `").map((text) => parse(text))) {
      const keys = {
        ...(key !== "systems" && { table }),
        [key]: key === "faults" ? [value] : value,
      };
      t.notThrows(() => buildScenario({ systems: "dynamodb", ...keys }));
    }
});
