/**
 * Changes every key of a scenario file, in each way that a user can give it. The run or its
 * expectations must change, or the output must name the key.
 */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { buildScenario, everySeedHolds, type Scenario } from "../../../api/index.ts";
import { parseTable } from "../../../api/tools.ts";
import { scenarioFileSchema } from "../../../scenarios/scenario-file/schema/schema.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { baseFile, samples, withoutEffect } from "./key-samples.test-helper.ts";

// biome-ignore lint/suspicious/noExplicitAny: the tests read JSON of many shapes.
type Data = Record<string, any>;

/** `run` identifies what was simulated and checked. `text` has the errors and warnings. */
type Outcome = { readonly run: string; readonly text: string };

function applyPaths(file: Data, values: Data): Data {
  const copy = structuredClone(file);
  for (const [path, value] of Object.entries(values)) {
    const [key, nested] = path.split(".") as [string, string?];
    copy[key] = nested ? { ...copy[key], [nested]: value } : value;
  }
  return JSON.parse(JSON.stringify(copy));
}

const identify = (cases: readonly Data[]) =>
  JSON.stringify(
    cases.map(({ fingerprint, virtualTime, measures, properties }) => [
      [fingerprint, virtualTime, measures],
      properties.map(({ name, verdict }: Data) => [name, verdict]),
    ]),
  );

const table = JSON.stringify({
  TableName: "orders",
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 },
});

async function runCommand(t: ExecutionContext, file: Data, ...flags: string[]): Promise<Outcome> {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "table.json"), table);
  writeFileSync(join(directory, "f.json"), JSON.stringify(file));
  const { code, out, err } = await type("run", "f.json", "--json", "--jobs", "1", ...flags);
  t.not(code, 255, err);
  if (code === 254) return { run: "refused", text: err };
  const { cases, seeds, study } = JSON.parse(out);
  const warnings = cases?.flatMap((each: Data) => each.warnings ?? []);
  return {
    run: cases ? identify(cases) : JSON.stringify([seeds, study]),
    text: `${err}${warnings}`,
  };
}

function runInCode(build: () => Scenario): Outcome {
  const { warn } = console;
  let text = "";
  console.warn = (line) => (text += line);
  try {
    const results = everySeedHolds(build(), { shrinkBudget: 0 });
    return { run: results.map(({ cases }) => identify(cases)).join(), text };
  } catch (error) {
    const { message, name, result } = error as Error & Data;
    if (/Range|Input/.test(name)) return { run: "refused", text: message };
    return { run: result ? identify(result.cases) : message, text };
  } finally {
    console.warn = warn;
  }
}

const toFlag = (name: string) => `--${name.replace(/[A-Z]/g, (it) => `-${it.toLowerCase()}`)}`;
const toText = (value: unknown) => (typeof value === "string" ? value : JSON.stringify(value));

const build = (file: Data) =>
  buildScenario(file as never, { readTable: () => parseTable(table).described });

/** The fields of a built scenario that describe it, or that a test of `cases` or `file` covers. */
const isRunField = (key: string) => !/^(cases|file|source|lead|answer|question|figures)$/.test(key);

/** Returns the ways in which the changed key was ignored. */
async function listIgnoringWays(t: ExecutionContext, path: string, help: string) {
  const [value, needs = {}] = samples[path]!;
  const before = applyPaths(baseFile, needs);
  const after = applyPaths(before, { [path]: value });
  const [root, name = root] = path.split(".") as [string, string?];
  const ignored: string[] = [];
  const compare = (way: string, base: Outcome, changed: Outcome, names = [name]) => {
    const isNamed = names.some((it) => changed.text.includes(it) && changed.text !== base.text);
    if (!isNamed && [base.run, "refused"].includes(changed.run)) ignored.push(way);
  };

  const [base, inFile] = [await runCommand(t, before), await runCommand(t, after)];
  // An invalid sample would be named in its error, and so pass.
  for (const { run, text } of [base, inFile]) t.not(run, "refused", `${path}: ${text}`);
  compare("file", base, inFile);
  const setting = root === "settings" ? name : path;
  compare("--set", base, await runCommand(t, before, "--set", `${setting}=${toText(value)}`));
  const flag = toFlag(name);
  if (
    ["table", "workload", "duration", "seed", "seeds"].includes(root) &&
    help.includes(`  ${flag} `)
  ) {
    const words = typeof value === "boolean" ? [flag] : [flag, toText(value)];
    if (value !== false) compare(flag, base, await runCommand(t, before, ...words), [name, flag]);
  }

  const inCode = runInCode(() => build(before));
  compare(
    "description",
    inCode,
    runInCode(() => build(after)),
  );
  const asInFile = { [root]: after[root] };
  compare(
    "spread",
    inCode,
    runInCode(() => ({ ...build(before), ...asInFile })),
    [root],
  );

  const canHaveCases = !after.cases && root !== "systems";
  for (const keys of canHaveCases ? [{}, { cases: [{ name: "only" }] }] : []) {
    const [one, other] = [before, after].map((file): Data => build({ ...file, ...keys }));
    const fields = Object.keys(other!).filter(
      (key) => isRunField(key) && JSON.stringify(other![key]) !== JSON.stringify(one![key]),
    );
    if (fields.length === 0) continue;
    const changes = Object.fromEntries(fields.map((key) => [key, other![key]]));
    const way = `spread of ${fields.join(" and ")}${"cases" in keys ? " with cases" : ""}`;
    const run = (spread: Data) => runInCode(() => ({ ...one, ...spread }) as Scenario);
    compare(way, run({}), run(changes), fields);
  }
  return ignored;
}

const sections = ["table", "topology", "workload", "ending", "randomFaults"];

test("every key of a scenario file has a sample", (t) => {
  const paths = Object.entries<Data>(scenarioFileSchema.properties).flatMap(([key, schema]) => {
    if (key === "settings" || key === "client")
      return Object.keys(samples).filter((path) => path.startsWith(`${key}.`));
    const { properties } = schema.anyOf?.find((each: Data) => each.properties) ?? schema;
    return sections.includes(key) ? Object.keys(properties).map((it) => `${key}.${it}`) : key;
  });
  t.deepEqual(Object.keys(samples), paths);
});

for (const path of Object.keys(samples)) {
  const reason = withoutEffect[path];
  test(`${path} ${reason ? `has no effect, because ${reason}` : "is used or named"} [check]`, async (t) => {
    const { out: help } = await createTestCli(t).type("run", "--help-all");
    const ways = await listIgnoringWays(t, path, help);
    if (reason) t.true(ways.includes("file"), "remove the key from withoutEffect");
    else t.deepEqual(ways, []);
  });
}
