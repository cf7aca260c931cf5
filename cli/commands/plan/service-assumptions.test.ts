import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

/** The table of AWS's lab on back pressure. */
const smallGsi = {
  TableName: "access-log",
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  ProvisionedThroughput: { ReadCapacityUnits: 1_000, WriteCapacityUnits: 1_000 },
  GlobalSecondaryIndexes: [
    {
      IndexName: "by-host",
      KeySchema: [{ AttributeName: "host", KeyType: "HASH" }],
      Projection: { ProjectionType: "KEYS_ONLY" },
      ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 },
    },
  ],
};

async function plan(t: ExecutionContext, line: string) {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { type, directory } = createTestCli(t).with({ scenarios });
  writeFileSync(join(directory, "small-gsi.json"), JSON.stringify(smallGsi));
  const flags = `--no-report --writes 1 --item-bytes 500B ${line}`;
  const { code, out, err } = await type("plan", ...flags.split(" "));
  t.is(err, "");
  const text = out.replaceAll("\u00a0", " ");
  return { code, text, headline: text.split("\n")[0]! };
}

for (const [subject, line, setting, before, after] of [
  [
    "a GSI's queue",
    "--table small-gsi.json --rate 330/s --keys latest --duration 60s",
    "gsiMinQueueSize=30000",
    "No",
    "Yes",
  ],
  [
    "the time of a split",
    "--keys 1 --sort-keys random --rate 0..1500/s --duration 1h --seed 1",
    "minSplitDuration=10min",
    "Yes",
    "No",
  ],
  [
    "a partition's burst",
    "--keys 1 --rate 100/s:30s,1900/s:1s,repeat --duration 10min",
    "partitionBurstDuration=100ms",
    "Yes",
    "No",
  ],
] as const) {
  test(`the answer says that ${subject} decides it, and the exit code ignores that [check]`, async (t) => {
    const limited = `${line} --max-throttled 0.1%`;
    const { code, headline } = await plan(t, limited);
    t.true(headline.startsWith(`answer: ${before}.`), headline);
    t.true(headline.includes(`(--set ${setting}), the answer is ${after.toLowerCase()}`), headline);
    t.is(code, before === "Yes" ? 0 : 1);
    const opposite = await plan(t, `${limited} --set ${setting}`);
    t.true(opposite.headline.startsWith(`answer: ${after}.`), opposite.headline);
  });
}

test("a setting that the user chose has no opposite, even under its old name", async (t) => {
  for (const line of [
    "--table small-gsi.json --rate 330/s --keys latest --duration 60s --set gsiMinQueueSize=1000",
    "--keys 1 --rate 100/s:30s,1900/s:1s,repeat --duration 10min --set partitionBurstDuration=1s",
  ])
    t.notRegex((await plan(t, line)).headline, /--set/);
});

for (const [line, answer] of [
  ["--rate 50/s --duration 10min", "Yes"],
  ["--rate 2000/s --keys 100000 --duration 10min", "Yes"],
  ["--rate 100/s:30s,700/s:1s,repeat --keys 1 --duration 10min", "Yes"],
  ["--rate 3000/s --keys 1 --duration 10min", "No"],
  ["--rate 500/s --wcu 50 --duration 10min", "No"],
  ["--table small-gsi.json --rate 330/s --keys latest --duration 1h", "No"],
] as const) {
  test(`a clear ${answer} mentions no unpublished value: ${line}`, async (t) => {
    const { text, headline } = await plan(t, line);
    t.true(headline.startsWith(`answer: ${answer}.`), headline);
    t.notRegex(text, /queue holds|every split|saves almost/);
  });
}
