import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

test("the outcome precedes all tables, and is the same in the JSON and the report", async (t) => {
  const { type, directory } = createTestCli(t);
  const { out } = await type("run", "all-well", "--seed", "1", "--out", "run");
  const read = (name: string): string => readFileSync(join(directory, "run", name), "utf8");
  const { outcome } = JSON.parse(read("results.json"));
  const line = `outcome: ● ${outcome.label}\n`;
  t.true(out.split("\n\n")[1]!.startsWith(line));
  t.true(out.includes(`${line}verdict: holds — `));
  t.true(read("report.html").includes(`<title>${outcome.label} – all-well`));
  const json = await type("run", "all-well", "--seed", "1", "--json", "--no-report");
  t.deepEqual(JSON.parse(json.out).outcome, outcome);
});

test("a run that stops at the event limit does not read as good", async (t) => {
  const { type } = createTestCli(t);
  const { out } = await type("run", "all-well", "--seed", "1", "--max-events", "200", "--quiet");
  t.regex(out, /^outcome: \? Run stopped early, result unknown\n/);
  t.regex(out, /\nverdict: unknown — The run stopped early, so its result is unknown: /);
});

for (const [command, headline] of [
  ["github-outage-of-2018 --main-only", /^outcome: ✖ \d{3} writes lost$/m],
  ["mongodb-rollback --main-only", /^outcome: ✖ \d{3} writes lost$/m],
  ["dynamo-resurrected-key --main-only", /^outcome: ✖ 20 deletes undone$/m],
  ["dynamo-shopping-cart --main-only", /^outcome: ✖ \d+ removed items came back$/m],
  ["global-table --main-only", /^outcome: ✖ \d+ updates overwritten$/m],
  ["index-back-pressure --main-only", /^outcome: ▲ [\d.]+ % of requests throttled$/m],
  [
    "my-table --wcu 5 --rate 100/s:3s --writes 1",
    /^outcome: ✖ No: [\d.]+ % of requests throttled$/m,
  ],
] as const) {
  test(`no check mark appears in the output or the pages of ${command} [long]`, async (t) => {
    const { type, directory } = createTestCli(t).with({ scenarios });
    const { out, code } = await type("run", ...command.split(" "), "--seed", "1", "--report-only");
    t.is(code, 0);
    t.regex(out, headline);
    const [, report = ""] = /^report +(\S+)$/m.exec(out) ?? [];
    await type("stored");
    const [page, index] = [report, "store/index.html"].map((path) =>
      readFileSync(join(directory, path), "utf8").replaceAll("\u00a0", " "),
    );
    const label = headline.exec(out)![0].slice("outcome: ✖ ".length);
    for (const text of [out, page!, index!]) {
      t.true(text.includes(label));
      t.false(text.includes("✔"));
    }
  });
}

test("a seed range with predicted data loss gets no check mark [long]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { out } = await type("run", "dynamo-resurrected-key", "--seeds", "1..2");
  t.regex(out, /acknowledged-writes-survive +broken .* fails as predicted\n/);
  t.false(out.includes("✔"));
});
