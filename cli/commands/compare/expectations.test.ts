import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function compareFile(t: ExecutionContext, text: string, flags: string) {
  const cli = createTestCli(t);
  writeFileSync(join(cli.directory, "f.yaml"), `workload: { rate: 5/s }\nduration: 3s\n${text}`);
  const { code, out, err } = await cli.type(
    ...`compare f.yaml --no-report --jobs 1 ${flags}`.split(" "),
  );
  return { code, text: `${out}${err}`.replace(/\s+/g, " ") };
}

const tooSlow = "systems: [mongodb]\nexpect: { metrics: { writeLatencyP50: { max: 1us } } }";

for (const flags of [
  "--seed 1",
  "--seed 1 --rate 5/s",
  "--seed 1 --faults random",
  "--seed 1 --systems postgres:on",
  "--seeds 1..2",
  "--seed 1 --pacelc",
]) {
  test(`an unmet expectation fails a comparison with ${flags} [check]`, async (t) => {
    const { code, text } = await compareFile(t, tooSlow, flags);
    t.regex(text, /does not meet the expectation "write p50 at most 1us"/);
    t.notRegex(text, /own guarantees/);
    t.regex(text, /verdict: broken — /);
    t.is(code, 1);
    const { verdict, sentence } = JSON.parse(
      (await compareFile(t, tooSlow, `${flags} --json`)).text,
    );
    t.is(verdict, "broken");
    t.true(text.includes(`verdict: broken — ${sentence} `));
  });
}

test("an expectation that a system cannot evaluate is unknown", async (t) => {
  const file = "systems: [mongodb]\nexpect: { metrics: { failovers: { max: 0 } } }";
  const met = await compareFile(t, file, "--seed 1");
  t.regex(met.text, /mongodb: meets the expectation/);
  t.is(met.code, 0);
  const { code, text } = await compareFile(t, file, "--seed 1 --systems dynamo");
  t.regex(text, /could not confirm .* does not apply to dynamo/);
  t.is(code, 2);
  const seeds = await compareFile(t, file, "--seeds 2 --systems dynamo");
  t.regex(seeds.text, /verdict: unknown — dynamo could not confirm "failovers" on seed 1\./);
});

test("--systems selects the file's entry with that level, and its expectations", async (t) => {
  const file = `systems:
  - postgres:local
  - { system: "postgres:on", expect: { metrics: { writeLatencyP50: { max: 1us } } } }`;
  t.is((await compareFile(t, file, "--seed 1 --systems postgres:local")).code, 0);
  t.is((await compareFile(t, file, "--seed 1 --systems postgres:on")).code, 1);
});

test("a failed comparison has a row per expectation, and its verdict names the first failure", async (t) => {
  const file = `systems: [dynamodb, cassandra:ONE]
faults: [{ at: 1s, crash: leader, for: 100ms }]
expect: { metrics: { writeLatencyP50: { max: 1us }, requests: { min: 1 } } }`;
  const { text } = await compareFile(t, file, "--seed 1");
  t.regex(
    text,
    /result dynamodb ✖ write p50 at most 0.001 ms .*? failed requests at least 1 \d+ met cassandra:ONE ✖ /,
  );
  t.regex(
    text,
    /verdict: broken — dynamodb does not meet the expectation "write p50 at most 1us": measured/,
  );
  t.notRegex(text, /note \S+ (meets|does not meet)/);
  t.regex(
    text,
    /the leader crashed\..* note cassandra:ONE: has no leader, so storage-\S+ stands for it/,
  );
  t.notRegex(text, /dynamodb[^:]*: has no leader/);
});
