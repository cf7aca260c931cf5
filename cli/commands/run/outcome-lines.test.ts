import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

test("the outcome is the same in the terminal, the JSON and the report", async (t) => {
  const { type, directory } = createTestCli(t);
  const { out } = await type("run", "all-well", "--seed", "1", "--out", "run");
  const read = (name: string): string => readFileSync(join(directory, "run", name), "utf8");
  const { outcome } = JSON.parse(read("results.json"));
  const line = `outcome: ● ${outcome.label}\n`;
  t.true(out.includes(`${line}verdict: holds — `));
  t.true(read("report.html").includes(`<dd>${outcome.label}.</dd>`));
  const json = await type("run", "all-well", "--seed", "1", "--json", "--no-report");
  t.deepEqual(JSON.parse(json.out).outcome, outcome);
});

test("a run that stops at the event limit does not read as good", async (t) => {
  const { type } = createTestCli(t);
  const { out } = await type("run", "all-well", "--seed", "1", "--max-events", "200", "--quiet");
  t.regex(out, /^outcome: \? Run stopped early, result unknown\n/);
  t.regex(out, /\nverdict: unknown — The run stopped early, so its result is unknown: /);
});

const harm = /\d [a-z ]+ (lost|undone|overwritten|came back|throttled)/;

for (const [command, label] of [
  ["github-outage-of-2018", /\d{3} writes lost/],
  ["dynamo-resurrected-key", /20 deletes undone/],
  ["dynamo-shopping-cart", /\d+ (removed items came back|added items lost)/],
  ["global-table --main-only", /\d+ updates overwritten/],
  ["index-back-pressure --main-only", /throttled [\d.]+ % of writes/],
  [
    "my-table --wcu 5 --rate 100/s:3s --writes 1",
    /^[\d.]+ % of requests throttled; \$[\d.]+ per month$/,
  ],
] as const) {
  test(`no check mark stands next to the harm in ${command} [slow]`, async (t) => {
    const { type, directory } = createTestCli(t).with({ scenarios });
    const { out, code } = await type(
      "run",
      ...command.split(" "),
      "--seed",
      "1",
      "--report-only",
      "--verbose",
    );
    t.is(code, 0);
    const [, line = ""] = /^outcome: [✖▲] (.*)$/m.exec(out) ?? [];
    t.regex(line, label);
    const [headline = ""] = line.split(/; | \(|"|'/);
    await type("stored");
    const read = (path: string): string =>
      readFileSync(join(directory, path), "utf8").replaceAll("\u00a0", " ");
    const page = read(/^report +(\S+)$/m.exec(out)![1]!);
    const [firstScreens = "", ...pageCases] = page.split('<article class="case"');
    for (const text of [firstScreens, read("store/index.html")]) {
      t.true(text.includes(headline));
      t.false(text.includes("✔"));
    }
    // Each case starts with an unindented line that has its name and label.
    const terminalCases = out.split(/^(?=\S.* {2}[●▲✖?] )/m).slice(1);
    t.is(terminalCases.length, pageCases.length);
    const harmed = [...terminalCases.keys()].filter((index) =>
      harm.test(terminalCases[index]!.split("\n")[0]!.replace("%", "percent")),
    );
    t.not(harmed.length, 0);
    for (const index of harmed) t.notRegex(terminalCases[index]! + pageCases[index]!, /✔/);
    t.notRegex(out.slice(out.lastIndexOf("Details: --verbose")), /✔/);
  });
}

test("a seed range with predicted data loss gets no check mark [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { out } = await type("run", "dynamo-resurrected-key", "--seeds", "1..2", "--verbose");
  t.regex(out, /acknowledged-writes-survive +broken .*\s+as predicted\n/);
  t.false(out.includes("✔"));
});
