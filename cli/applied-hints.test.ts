/** Applying a hint must remove the error that gave it. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import { parse } from "yaml";
import { isObject, type JsonObject } from "../scenarios/inputs/parsing.ts";
import { findScenario } from "./catalog/catalog.ts";
import { createTestCli } from "./commands.test-helper.ts";
import { commands } from "./commands.ts";
import { memoryIo } from "./memory-io.test-helper.ts";
import { checkChanges } from "./options/settings.ts";
import { UsageError } from "./process/usage-error.ts";

const scenarios = new URL("../scenarios/catalog/", import.meta.url);

/** Loads a scenario as `run` does, and returns the usage error or an empty string. */
async function findError(name: string, changes = {}, text?: string): Promise<string> {
  try {
    checkChanges(await findScenario({ scenarios }, name, { changes, text }), changes);
    return "";
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

const findFileError = (text: string, changes = {}) =>
  findError("f.yaml", changes, `systems: dynamo\n${text}`);

const findHint = (message: string) => /did you mean (.*?)\?/.exec(message)?.[1];

test("a hint for a file shows nested keys, and a hint for a path shows dots", async (t) => {
  for (const key of ["availability", "metrics.availability", "metrcs.availabilty"]) {
    const hint = findHint(await findFileError(`expect: { ${key}: { min: 99% } }`))!;
    t.is(hint, "metrics: { availability: … }", key);
    t.is(await findFileError(`expect: { ${hint.replace("…", "{ min: 99% }")} }`), "");
  }
  t.is(findHint(await findFileError("client.timeout: 2s")), "client: { timeout: … }");
  const changes = { "expect.availability.min": "99%" };
  t.is(findHint(await findFileError("", changes)), "metrics.availability");
});

test("a hint says when the file already has the key", async (t) => {
  t.regex(
    await findFileError("workload: { keys: 5 }\nworkload.rate: 5/s"),
    /did you mean workload: \{ rate: … \}\? Add it to the existing workload\.$/,
  );
  t.regex(
    await findFileError("workload: { keys: 5, keyz: 6 }"),
    /did you mean keys\? The file already has keys, so keep only one of them\.$/,
  );
});

test("a hint names the scenario's own path, also inside its cases [slow]", async (t) => {
  for (const [name, path, value, hint] of [
    ["hot-partition-throttling", "itemBytes", "2KB", "workload.itemBytes"],
    ["leader-election", "faults.0.for", "2s", "cases.0.faults.0.for"],
    ["leader-election", "fault.0.for", "2s", "cases.0.faults.0.for"],
  ] as const) {
    t.is(findHint(await findError(name, { [path]: value })), hint);
    t.is(await findError(name, { [hint]: value }), "");
  }
  const text = "cases: [{ name: a }, { name: b, faults: [{ at: 1s, crash: storage-a }] }]";
  t.is(findHint(await findFileError(text, { "faults.0.at": "2s" })), "cases.1.faults.0.at");
});

test("a hint names a table's path only if the scenario has such a table", async (t) => {
  for (const [name, text, hint] of [
    ["f.yaml", "systems: dynamodb", "table.wcu"],
    ["f.yaml", "systems: [dynamodb, mongodb]", "table.wcu"],
    ["f.yaml", "systems: mongodb"],
    ["f.yaml", "systems: dynamodb-partition", "nodeCpuTimePerWcu"],
    ["my-table", undefined, "table.wcu"],
  ])
    t.is(findHint(await findError(name!, { wcu: "9" }, text)), hint, text);
});

test("in a scenario that is written in code, a hint names the path of an option [slow]", async (t) => {
  const { type } = createTestCli(t);
  const run = (...flags: string[]) => type("run", "all-well", "--no-report", ...flags);
  t.is(findHint((await run("--set", "rate=5/s")).err), "workload.rate");
  t.is((await run("--set", "workload.rate=5/s")).code, 0);
  t.is((await run("--vary", "workload.rate=5/s,6/s", "--seed", "1")).code, 0);
  t.notRegex((await run("--set", "wcu=5")).err, /--wcu|table\.wcu/);
});

test("--vary shows the same hint as --set", async (t) => {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "f.yaml"), "systems: dynamo\nworkload: { keys: 1 }");
  const { code, err } = await type("run", "f.yaml", "--vary", "shards=2,4,8");
  t.is(code, 254);
  t.is(findHint(err), "workload.shards");
});

/** Returns the word with a letter left out, one doubled, and two swapped. */
async function misspell(word: string, seed: number): Promise<readonly string[]> {
  const [at = 0] = await fc.sample(fc.nat(Math.max(0, word.length - 2)), { seed, numRuns: 1 });
  const [start, letter, next] = [word.slice(0, at), word.charAt(at), word.charAt(at + 1)];
  const end = word.slice(at + 2);
  return [next, letter + letter + next, next + letter]
    .map((middle) => start + middle + end)
    .filter((each) => each !== word && each !== "");
}

/** Most misspellings get a hint, so a test cannot pass because there were none to apply. */
const assertMostHaveHints = (t: ExecutionContext, hints: readonly (string | undefined)[]) =>
  t.true(hints.filter(Boolean).length > hints.length / 2);

const file = parse(`
systems: dynamo
workload: { rate: 5/s, keys: 3, writes: 50% }
client: { timeout: 2s }
expect: { metrics: { availability: { min: 1% } } }
cases:
  - { name: a, duration: 2s, workload: { shards: 2 }, settings: { R: 1 } }
  - { name: b, duration: 3s, faults: [{ at: 1s, crash: storage-a, for: 1s }] }`);

function listValues(value: unknown, path: readonly string[] = []): [string[], unknown][] {
  return Object.entries(typeof value === "object" ? value! : {}).flatMap(([key, child]) => [
    [[...path, key], child] as [string[], unknown],
    ...listValues(child, [...path, key]),
  ]);
}

/** Returns the file's text with the key at the path replaced by other keys. */
function replaceKey(path: readonly string[], replacement: JsonObject): string {
  const copy = structuredClone(file);
  const parent = path.slice(0, -1).reduce((node, step) => node[step], copy);
  delete parent[path.at(-1)!];
  Object.assign(parent, replacement);
  return JSON.stringify(copy);
}

test("the hint for a misspelled, dotted or misplaced key removes its error [slow]", async (t) => {
  t.is(await findError("f.yaml", {}, JSON.stringify(file)), "");
  const hints = [];
  for (const [seed, [path, value]] of listValues(file).entries()) {
    const key = path.at(-1)!;
    if (/^\d/.test(key)) continue;
    const children = Object.entries(isObject(value) ? value : {});
    for (const [wrong, given] of [
      ...(await misspell(key, seed)).map((each) => [each, value] as const),
      ...children.map(([name, child]) => [`${key}.${name}`, child] as const),
      ...children,
    ]) {
      const errors = await findError("f.yaml", {}, replaceKey(path, { [wrong]: given }));
      const hint = findHint(errors.split("\n").find((line) => line.includes(`"${wrong}"`)) ?? "");
      hints.push(hint);
      if (hint === undefined) continue;
      const entry = (hint.includes(":") ? hint : `${hint}: …`).replace("…", JSON.stringify(given));
      const after = await findError("f.yaml", {}, replaceKey(path, parse(entry)));
      for (const name of [wrong, ...hint.match(/\w+/g)!])
        t.notRegex(after, new RegExp(`unknown [a-z ]+ "${name}"`), `${wrong}, then ${hint}`);
    }
  }
  assertMostHaveHints(t, hints);
});

test("the hints for a misspelled or shortened path lead to a valid one [slow]", async (t) => {
  const text = JSON.stringify(file);
  const hints = [];
  for (const [seed, [path, value]] of listValues(file).entries()) {
    if (typeof value === "object" || path.at(-1) === "name") continue;
    const [root = "", ...rest] = path[0] === "cases" ? path.slice(2) : path;
    const roots = [root, ...(await misspell(root, seed))].map((each) => [each, ...rest].join("."));
    for (const wrong of [...roots, path.at(-1)!, ...(await misspell(path.at(-1)!, seed))]) {
      const error = await findError("f.yaml", { [wrong]: `${value}` }, text);
      const hint = findHint(error);
      if (error !== "") hints.push(hint);
      if (hint === undefined) continue;
      const after = await findError("f.yaml", { [hint]: `${value}` }, text);
      t.not(after, error);
      t.notRegex(after, /did you mean|unknown (key|setting)/, `${wrong}, then ${hint}`);
    }
  }
  assertMostHaveHints(t, hints);
});

test("the hint for a misspelled flag removes its error [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  const hints = [];
  // These commands would start a process or a connection if they ignored the last flag.
  for (const { name, load } of commands.filter((each) => !/^(serve|test|work)$/.test(each.name))) {
    const { options } = (await load())(memoryIo({ directory }), () => {});
    for (const [seed, { long }] of options.entries()) {
      // The last flag is unknown too, so that no command runs.
      const findFlagError = async (flag: string) => (await type(name, flag, "1", "--qqqq")).err;
      const typos = await misspell(long!.slice(2), seed);
      const wrong = `--${typos[seed % typos.length]}`;
      const hint = findHint(await findFlagError(wrong));
      hints.push(hint);
      if (hint) t.notRegex(await findFlagError(hint), /unknown option "(?!--qqqq)/, wrong);
    }
  }
  assertMostHaveHints(t, hints);
});
