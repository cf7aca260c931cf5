/** Tests docs/example/topics.ava.ts. `.ci/package` also runs it in AVA, against the packed package. */

import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { transformSync } from "esbuild";
import { parse } from "yaml";
import { consumer } from "../scenarios/engine/testing/consumer.test-helper.ts";
import { createTestCli } from "./commands.test-helper.ts";

const read = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8");
const suite = read("docs/example/topics.ava.ts");

test("each topic has a true and a false property, each within 15 lines with its scenarios", (t) => {
  const topics = suite.split(/^\/\/ .*\n\n/m).slice(1);
  t.is(topics.length, 5);
  for (const topic of topics) {
    const [scenarios = "", passing = "", failing = ""] = topic.trim().split("\n\n");
    t.regex(passing, /^testProp\(/m);
    t.regex(failing, /^testProp.failing\(/m);
    for (const property of [passing, failing])
      t.true(`${scenarios}\n${property}`.split("\n").length <= 15, property);
  }
});

test("the guide opens with the start of the suite", (t) => {
  const [, excerpt = "none"] = /```\w+\n(.*?)```/s.exec(read("docs/property-testing.md")) ?? [];
  t.true(suite.startsWith(excerpt));
});

/** Replaces `testProp` with a function that prints the message of each false property. */
const printFailures = `import fc from "fast-check";
import assert from "node:assert/strict";
const testProp = () => {};
testProp.failing = (_, arbitraries, body) => {
  const property = fc.property(...arbitraries, (each) => body({ is: assert.equal }, each));
  assert.throws(() => fc.assert(property), ({ message }) => !console.log(message));
};`;

const toProgram = (source: string): string =>
  transformSync(source.replace(/^import .*\/ava";/, printFailures), { loader: "ts" }).code;

test("each false property shrinks to at most two faults, in a file on which run fails", async (t) => {
  const { directory, run } = consumer(t);
  writeFileSync(join(directory, "suite.js"), toProgram(suite));
  const { status, printed } = run("suite.js");
  t.is(status, 0, printed);
  const files = printed.match(/^# Save as .*?^seed: \d+\n/gms) ?? [];
  t.is(files.length, 5);
  t.true(read("docs/property-testing.md").includes(files[0]!));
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
    "docs/example/generated.test.js",
    "docs/example/library.js",
  ];
  for (const text of [suite, ...paths.map(read)])
    t.notRegex(text, /metrics\.\w+ [<>]|verdict !== "broken"/);
});

test("an outage that never ends fails the taught property, and its file fails under run", async (t) => {
  const { directory, run } = consumer(t);
  const property = `const faults = [{ at: "20s", crash: ["storage-a", "storage-b"] }];
const fixed = { systems: "dynamodb", duration: "22s", faults, expect: fourSeconds };
testProp.failing("", [scenarios(fixed, fc.constant({}))], holds);`;
  const start = suite.split("const oneSecond")[0]!;
  writeFileSync(join(directory, "suite.js"), toProgram(start + property));
  const { printed } = run("suite.js");
  const cli = createTestCli(t);
  const [file = ""] = /^# Save as .*?^seed: \d+\n/ms.exec(printed) ?? [];
  writeFileSync(join(cli.directory, "scenario.yaml"), file);
  t.is((await cli.type("run", "scenario.yaml", "--no-report")).code, 2, printed);
});

test("a copy of the example finds Quorate around it, and never on the npm registry", (t) => {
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

test("the README's property passes, and fails with a bound of 1 s", (t) => {
  const [, code = ""] = /```js\n(\/\/ failover.test.mjs.*?)```/s.exec(read("README.md")) ?? [];
  const { directory, run } = consumer(t);
  const runCode = (text: string) => {
    writeFileSync(
      join(directory, "failover.js"),
      text.replace("numRuns: 10", "numRuns: 2, seed: 1, endOnFailure: true"),
    );
    return run("failover.js");
  };
  t.regex(runCode(code).printed, /# pass 1\n/);
  t.regex(runCode(code.replace('"4s"', '"1s"')).printed, /# Save as scenario.yaml/);
});
