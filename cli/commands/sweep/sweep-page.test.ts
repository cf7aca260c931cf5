import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import type { StudyPoint } from "../../../properties/results/study-result.ts";
import type { StudyData } from "../../../reports/study/study-protocol.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { createEmptyLine, type SeedLine } from "../../formats/seed-line.ts";
import { listPlanUnits, type SweepPlan } from "../../formats/sweep-plan.ts";
import { getOpenText } from "../../test/file-fuzzer/page-oracle.test-helper.ts";
import { createResultsHeader } from "./results-file.ts";
import { renderSinglePage } from "./sweep-page.ts";

const file = `systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 20/s, requests: add-one, keys: 2 }
faults: [{ at: 1s, isolate: eu-west-1, for: 1s }]
duration: 3s`;

test("the page leads with overwritten updates, and its commands replay its dots [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), file);
  await type(..."sweep a.yaml --seeds 1..2 --baseline --jobs 1 --out out".split(" "));
  const page = readFileSync(join(directory, "out/sweep.html"), "utf8");
  const [header] = /<header.*?<\/header>/s.exec(page)!;
  t.regex(header, /a\.yaml, seeds.*✖.*Updates overwritten on 2 of 2 seeds.*any of 4 runs/s);
  t.false(header.includes("confidence") || page.includes("read back"));
  const { points, metrics }: StudyData = JSON.parse(/id="study-data">([^<]*)/.exec(page)![1]!);
  const { name, label, spreads } = metrics[0]!;
  t.deepEqual([label, points.length], ["updates overwritten", 2]);
  for (const [index, { replay }] of points.entries()) {
    const [seed, value] = spreads[index]!.runs[1]!;
    const words = replay.join(String(seed)).split(" ").slice(2);
    const { cases } = JSON.parse((await type(...words, "--json", "--no-report")).out);
    t.is(cases[0].measures[name].value, value);
  }
});

test("a study's page and output have its question and its effect, in medians [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  const lease = readFileSync(new URL("../../../docs/example/study-lease.yaml", import.meta.url));
  writeFileSync(join(directory, "a.yaml"), lease);
  const command = "run a.yaml --seeds 1..5 --vary leaderLease=1s,4s --jobs 1 --out out";
  const { out } = await type(...command.split(" "));
  const read = (name: string) => readFileSync(join(directory, "out", name), "utf8");
  const [short, long] = (JSON.parse(read("summary.json")).points as StudyPoint[]).map(
    ({ metrics }) => `${(metrics.longestOutage!.p50 / 1_000).toFixed(2)} s( to \\S+ s)?`,
  );
  const page = read("sweep.html").replaceAll(/<script.*?<\/script>/gs, "");
  for (const text of [out, getOpenText(page)].map((each) => each.replaceAll(/\s+/g, " "))) {
    t.regex(
      text,
      new RegExp(`outage rose( from|: it was) ${short} at leaderLease=1s (to|and) ${long} at 4s`),
    );
    t.notRegex(text, /±|no value was|✔/);
  }
  t.notRegex(page, /id="grid"/);
  t.regex(page, /<title>(How does the lease length.*?)<.*<h1[^>]*>\1</s);
  t.notRegex(out, /settings/);
});

const check = { case: "main", property: "linearizable", reason: "too old", at: 1_204_000 };
const runsByLetter: Readonly<Record<string, Partial<SeedLine>>> = {
  h: { verdict: "holds" },
  i: { verdict: "holds", idle: [{ case: "control", property: "odd" }] },
  b: { verdict: "broken", broken: [check] },
  u: { unknown: [{ ...check, reason: "gave up" }] },
  c: { crash: "TypeError: in my handler", inUserCode: true },
};

/** Takes one letter for each run in plan order, such as h for "holds", or - if it is missing. */
function renderRuns(letters: string, changes: Partial<SweepPlan> = {}): string {
  const seeds = { first: 1, last: letters.length };
  const plan = { scenarios: ["one"], seeds, manner: { changes: {} }, ...changes };
  const lines = [...letters].flatMap((letter, at) => {
    const { variant, ...unit } = listPlanUnits(plan).at(at)!;
    const run = runsByLetter[letter];
    return run ? { ...createEmptyLine(unit), ...(variant && { variant }), ...run } : [];
  });
  return renderSinglePage("/", { head: createResultsHeader(plan, []), lines }, undefined);
}

const threeSeeds = { first: 1, last: 3 };

for (const [letters, changes, expected] of [
  ["hhhh", {}, /● No check failed in any of 4 runs\. With 95 % confidence, fewer than 75 % of/],
  [
    "hhbhb",
    {},
    /✖ Seed 3, case "main": linearizable fails: too old A check failed in 2 of 5 runs\. .* fails In 2 runs: seeds 3, 5\. Check: linearizable, at 1\.2/,
  ],
  ["hhuh", {}, /\? Seed 3, .* is unknown: gave up A check had an unknown result in 1 of 4 runs\./],
  ["hcb", {}, /Seed 2: the run threw an exception: TypeError: .*Seed 3, .* fails too old/],
  [
    "hhbhbb",
    { scenarios: ["one", "two"], seeds: threeSeeds },
    /A check failed in 3 of 6 runs\..*Seed 2 of one, .*In 2 runs: seeds 2, 3\..*Seed 3 of two, /,
  ],
  ["ib", {}, /Seed 2, .* fails.*one: odd was expected to fail on at least one seed/],
  [
    "hh--",
    { interrupted: true },
    /\? Some runs are missing\. No check failed in any of 2 runs\. 2 of 4 planned runs are not/,
  ],
] as const)
  test(`the page of the runs ${letters} has the terminal's statements`, (t) => {
    t.regex(getOpenText(renderRuns(letters, changes)), expected);
  });

test("the page claims no more than its runs show", (t) => {
  t.notRegex(renderRuns("uuuuuu"), /confidence/);
  t.notRegex(renderRuns("hhhhh-", { interrupted: true }), /confidence/);
  t.notRegex(renderRuns("hb"), /all other checks passed/);
  t.notRegex(renderRuns("hc"), /quorate itself/);
});

test("a failure names the variant in which it occurred, and links to its row", (t) => {
  const page = renderRuns("hhhbhb", { seeds: threeSeeds, vary: { lease: ["1s", "2s"] } });
  t.true(page.includes('href="#scenario=lease%3D2s&amp;seed=2"'));
  t.regex(getOpenText(page), /Seed 2, case "main", lease=2s: linearizable fails In 2 runs\./);
});
