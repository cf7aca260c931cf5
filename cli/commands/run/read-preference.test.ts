import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function runCommand(t: ExecutionContext, command: string, keys = "") {
  const cli = createTestCli(t);
  const file = `systems: [mongodb]\nworkload: { rate: 20/s, keys: 2 }\nduration: 2s\n${keys}`;
  writeFileSync(join(cli.directory, "f.yaml"), file);
  const [name, ...flags] = command.split(" ");
  const { code, out, err } = await cli.type(name!, "f.yaml", ...flags);
  t.is(code, 0, err);
  return `${out}${err}`.replace(/\s+/g, " ");
}

const lagging = "settings: { readPreference: secondary, maxApplyDelay: 300ms }";
const usesLocal = /with readPreference=secondary, reads use the default read concern local/;
const hasNoEffect = /readPreference=secondary has no effect/;

for (const command of [
  "run --seed 1 --no-report",
  "run --seeds 1..2 --vary readPreference=primary,secondary --jobs 1",
  "sweep --seeds 1..2 --jobs 1",
  "compare --seed 1 --no-report --jobs 1",
  "compare --seeds 1..2 --no-report --jobs 1",
]) {
  test(`${command} says how a read preference affects the read level [check]`, async (t) => {
    const keys = command.includes("--vary") ? "" : lagging;
    t.regex(await runCommand(t, command, keys), usesLocal);
    t.regex(await runCommand(t, `${command} --reads strong`, keys), hasNoEffect);
  });
}

test("a read preference changes only its own column of a comparison [slow]", async (t) => {
  const command = "compare --seed 1 --no-report --jobs 1 --json --systems mongodb,dynamodb";
  const { mongodb, dynamodb } = JSON.parse(await runCommand(t, command, lagging)).systems;
  t.regex(mongodb.setup.readWarnings[0], usesLocal);
  t.deepEqual([mongodb.linearizable, dynamodb.linearizable], ["broken", "holds"]);
});

test("cases with different read levels under a preference are not merged", async (t) => {
  const cases = "cases: [{ name: default }, { name: chosen, workload: { reads: strong } }]";
  const text = await runCommand(
    t,
    "run --seed 1 --no-report --set readPreference=secondary",
    cases,
  );
  t.regex(text, usesLocal);
  t.regex(text, hasNoEffect);
});
