import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { formatShare } from "../../../properties/facts/small-samples.ts";
import type { Comparison } from "../../../properties/results/comparison.ts";
import { checkBothLayouts, openBrowser, openPage } from "../../../reports/browser.test-helper.ts";
import { createComparisonLayout } from "../../../reports/comparison/layout.ts";
import { createMetricTable } from "../../../reports/comparison/metric-table.ts";
import { sum } from "../../../reports/statistics/collections.ts";
import { compare } from "../../../scenarios/comparison/compare.ts";
import { loadContenders } from "../../../scenarios/comparison/contenders.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { createTestCli } from "../../commands.test-helper.ts";

async function compareFile(text: string): Promise<Comparison> {
  const file = await parseScenario(text);
  return compare(file, await loadContenders(file, undefined), { seed: 2 });
}

const createFile = (faults: string) => `
systems: [dynamodb, dynamo, cassandra:ONE, mongodb:majority]
workload: { rate: 10/s, writes: 50%, keys: 10 }
faults: [${faults}]
duration: 34s
`;

const minority = "{ at: 2s, partition: [leader-zone, other-zones], for: 30s }";
const threeWays = "{ at: 2s, partition: [a, b, c], for: 10s }";
const twice =
  "{ at: 1s, partition: [a, [b, c]], for: 9s }, { at: 15s, partition: [b, [a, c]], for: 9s }";

for (const [name, faults, headings] of [
  ["a minority side", minority, ["Majority side", "Minority side"]],
  ["no majority", threeWays, ["Zone a", "Zone b", "Zone c"]],
  ["two divisions", twice, ["Majority side", "Minority side"]],
] as const)
  test(`with ${name}, each strip counts the requests of the figure beside it [slow]`, async (t) => {
    const comparison = await compareFile(createFile(faults));
    const { columns, rows } = createComparisonLayout(comparison, { isPage: true }).table;
    t.deepEqual(
      columns.slice(0, 2 * headings.length),
      headings.flatMap((it) => [it, "Not served while partitioned"]),
    );
    const shown = rows.flatMap(({ cells }) => headings.map((_, at) => cells[2 * at + 1]!));
    const counted = comparison.systems.flatMap(({ course }) => course.map(({ totals }) => totals!));
    t.deepEqual(
      shown.map(({ text, detail }) => `${text}; ${detail}`).sort(),
      counted
        .map(
          ({ sent, unserved, late }) =>
            `${unserved ? formatShare(unserved / sent, sent) : "none"}; ${late ? `${formatShare(late / sent, sent)}\u00a0late` : undefined}`,
        )
        .sort(),
    );
    for (const { windows, totals } of comparison.systems.flatMap(({ course }) => course)) {
      const drawn = sum(
        windows.map(({ asked, fresh, stale, late }) => asked - fresh - stale - late!),
      );
      // A strip also has the requests before and after the network partition.
      const outside = sum(windows.map(({ asked }) => asked)) - totals!.sent;
      t.true(drawn >= totals!.unserved && drawn <= totals!.unserved + Math.max(0, outside));
    }
  });

test("without sides, the strips add up to the shares of the run [slow]", async (t) => {
  const comparison = await compareFile(createFile("{ at: 2s, crash: leader }"));
  for (const { course, result, figures } of comparison.systems) {
    const count = (field: "sent" | "unserved" | "late") =>
      sum(course.map((it) => it.totals![field]));
    const { total, served } = result!.facts.requests!;
    t.deepEqual([count("sent"), count("unserved")], [total, total - served]);
    t.is((served - count("late")) / total, figures.availability!.value);
  }
  const { columns, rows } = createComparisonLayout(comparison, { isPage: true }).table;
  t.deepEqual(columns.slice(0, 2), ["Writes", "Reads"]);
  t.regex(rows[2]!.cells[0]!.detail!, /^[\d.]+\s%\snot served$/);
  t.regex(rows[3]!.cells[0]!.detail!, /^[\d.]+\s%\snot served, [\d.]+\s%\slate$/);
});

test("a met limit is not listed as an outage that was not seen [slow]", async (t) => {
  const file = createFile("{ at: 2s, partition: [leader-zone, other-zones], for: 4s }");
  const comparison = await compareFile(`${file.replace("34s", "8s")}expect: { maxOutage: 60s }`);
  const names = createMetricTable(comparison).rows.map(({ name }) => name);
  t.true(names.includes("linearizable"));
  t.notRegex(names.join(), /outage/);
  const { legend } = createComparisonLayout(comparison, { isPage: true }).table;
  t.regex(legend!.at(-1)!.text, /figures count only the time of the partition/);
});

test("a comparison's pictures agree with its figures in a browser [needs chromium]", async (t) => {
  const { type, directory } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  const systems = "dynamodb,dynamo,cassandra:ONE,mongodb:w:1+local";
  await type(...`compare cp-vs-ap --seed 2 --systems ${systems} --jobs 1 --out o`.split(" "));
  const html = readFileSync(join(directory, "o/report.html"), "utf8");
  const { page, errors } = await openPage(t, await openBrowser(t), html);
  const cells = page.locator("#summary tr", { hasText: "MongoDB" }).locator("td");
  t.regex(await cells.nth(1).innerText(), /^[\d.]+\s%\s+[\d.]+\s%\slate$/);
  t.is(await cells.nth(0).locator(".unserved").count(), 1);
  t.is(await cells.nth(0).locator(".late").count(), 1);
  t.is(await cells.nth(2).locator(".unserved").count(), 1);
  t.regex(
    await page.locator(".cell-key").innerText(),
    /served\s+stale\s+late \(over 1\ss\)\s+not served/,
  );
  await checkBothLayouts(t, page, async () => {
    for (const parent of [".strip", ".sample"]) {
      const [served, late, unserved] = await page.evaluate<[string, string][]>(
        `["served", "late", "unserved"].map((look) => getComputedStyle(document.querySelector("${parent} ." + look))).map((it) => [it.color, it.maskImage])`,
      );
      t.is(new Set([served![0], late![0], unserved![0]]).size, 3);
      t.is(late![1], "none");
      t.regex(unserved![1], /^repeating-linear-gradient/);
    }
  });

  await page.getByRole("button", { name: "Expand all" }).click();
  // An outage has its bounds in one table only.
  t.regex(await page.locator("#columns").innerText(), /Write outage, majority side/);
  t.notRegex(await page.locator("#figures").innerText(), /outage/i);
  const ticks = await page.locator("#course-panel svg text[text-anchor=end]").allTextContents();
  t.is(Math.max(...ticks.map(Number).filter(Number.isFinite)), 100);
  t.deepEqual(errors, []);
});
