import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function runCommand(
  t: ExecutionContext,
  command: string,
  keys: string,
  system = "cassandra",
) {
  const cli = createTestCli(t);
  const file = `systems: [${system}]\nworkload: { rate: 10/s, keys: 2, reads: strong }\nduration: 1s\n${keys}`;
  for (const name of ["f.yaml", "g.yaml"]) writeFileSync(join(cli.directory, name), file);
  const [name, ...flags] = command.split(" ");
  const { code, out, err } = await cli.type(name!, "f.yaml", ...flags);
  t.is(code, 0, out + err);
  const readPage = (page: string) => {
    const paths = readdirSync(cli.directory, { recursive: true, encoding: "utf8" });
    return readFileSync(join(cli.directory, paths.find((each) => each.endsWith(page))!), "utf8");
  };
  return { text: `${out}${err}`.replace(/\s+/g, " "), readPage };
}

const withCases = (first: string, second: string) =>
  `cases: [{ name: one, ${first} }, { name: two, ${second} }]`;

const levels = withCases(
  "settings: { eventualReadLevel: ONE }",
  "settings: { eventualReadLevel: TWO }",
);
const warning = /changing eventualReadLevel had no effect: this case ran exactly like \S+one/;
const anyWarning = /changing .* had no effect/;
const run = "run --seed 1 --no-report";

for (const [command, page] of [
  ["run --seed 1 --out out", "report.html"],
  ["run g.yaml --seed 1 --out out --jobs 1", "overview.html"],
  ["sweep --seeds 1..2 --jobs 1 --out out", "sweep.html"],
  ["compare --seed 1 --jobs 1 --out out", "report.html"],
  ["compare --seeds 1..2 --jobs 1 --out out", "report.html"],
] as const) {
  test(`${command} names the key in which identical cases differ [check]`, async (t) => {
    const { text, readPage } = await runCommand(t, command, levels);
    t.regex(text, warning);
    t.true(warning.test(readPage(page)));
  });
}

test("a study names the values whose runs were identical, and no other [slow]", async (t) => {
  const command = "run --seeds 1..2 --jobs 1 --vary eventualReadLevel=ONE,TWO";
  const { text } = await runCommand(t, command, "");
  t.notRegex((await runCommand(t, `${command} --reads eventual`, "")).text, anyWarning);
  t.regex(
    text,
    /changing eventualReadLevel had no effect: the runs with ONE and TWO were identical on both seeds/,
  );
});

test("a key outside the settings is named too, but not one that only repeats a default", async (t) => {
  const cases = (second: string) => withCases("workload: { writes: 100% }", second);
  const { text } = await runCommand(t, run, cases("workload: { writes: 100%, reads: eventual }"));
  t.regex(text, /two: changing workload.reads had no effect/);
  const same = await runCommand(t, run, cases("workload: { writes: 1 }, duration: 1000ms"));
  t.notRegex(same.text, anyWarning);
});

test("a key that a flag has replaced is not named", async (t) => {
  const cases = withCases(
    "workload: { rate: 5/s }",
    "workload: { rate: 7/s }, settings: { eventualReadLevel: TWO }",
  );
  t.regex((await runCommand(t, `${run} --rate 9/s`, cases)).text, warning);
});

for (const [difference, command, keys, system] of [
  ["names and expectations", run, withCases("", "expect: { holds: all-served }")],
  ["an effective key", run, withCases("", "settings: { writeConcern: 'w:1' }"), "mongodb"],
  ["a price", run, withCases("table: { pitr: off }", "table: { pitr: on }"), "dynamodb"],
  ["a varied price", "run --seeds 1..1 --jobs 1 --vary table.pitr=off,on", "", "dynamodb"],
  [
    "a varied expectation",
    "run --seeds 1..1 --jobs 1 --vary expect.maxOutage=1s,2s",
    "expect: { maxOutage: 1s }",
  ],
] as const) {
  test(`runs that differ only in ${difference} get no warning`, async (t) => {
    t.notRegex((await runCommand(t, command, keys, system)).text, anyWarning);
  });
}

test("an unchanged built-in scenario has no warning, and its table marks what its notes mark [slow]", async (t) => {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { type } = createTestCli(t).with({ scenarios });
  const command = "run dns-outage-of-2025 --seed 3 --no-report".split(" ");
  const { out } = await type(...command);
  t.notRegex(out, /warning/);
  t.deepEqual(out.match(/(?<=^✖ ).+?(?= {2})/gm), ["as in 2025", "cleanup keeps the active plan"]);
  const changed = await type(...command, "--set", "client.timeout=2s");
  t.regex(changed.out.replace(/\s+/g, " "), /changing cleanupPolicy had no effect/);
});
