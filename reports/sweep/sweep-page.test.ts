import test from "ava";
import {
  findAccessibilityViolations,
  listIllegibleInPrint,
  openAddress,
  openBrowser,
  openPage,
} from "../browser.test-helper.ts";
import { findLabelProblems } from "../label-check.test-helper.ts";
import { toVerdictAnswer } from "../layout/result-summary.ts";
import { renderSweepPage } from "./sweep-page.ts";
import type { SeedResult, SweepView } from "./sweep-view.ts";

/** Takes one string per scenario with one letter per seed, such as h for "holds". */
function sweepOf(...scenarios: readonly string[]): SweepView {
  const results: Readonly<Record<string, SeedResult>> = {
    h: "holds",
    b: "broken",
    u: "unknown",
    c: "crash",
  };
  const name = (index: number): string => (index === 0 ? "<i>one</i>" : `number-${index + 1}`);
  const runsOf = (letters: string) =>
    [...letters].flatMap((letter, index) => {
      const result = results[letter];
      if (result === undefined) return [];
      return [{ seed: index + 1, result, failures: result === "broken" ? [0] : [] }];
    });
  const runs = scenarios.flatMap(runsOf);
  const broken = runs.filter(({ result }) => result === "broken");
  const verdict = broken.length > 0 ? "broken" : "holds";
  const example = { row: name(0), seed: 3, replay: "npx quorate run one" };
  return {
    version: "quorate 1.2.3",
    command: "npx quorate sweep",
    seeds: { first: 1, last: scenarios[0]!.length },
    verdict,
    summary: { layout: {}, answer: toVerdictAnswer(verdict, "The answer.") },
    runs: runs.length,
    planned: scenarios.join("").length,
    scenarioNames: scenarios.map((_, index) => name(index)),
    scenarios: scenarios.map((letters, index) => ({
      name: name(index),
      replay: [`npx quorate run ${index + 1} --seed `, " --for 1s"],
      runs: runsOf(letters),
    })),
    failureNames: ["linearizable (main)"],
    failures:
      broken.length === 0
        ? []
        : [
            {
              verdict: "broken",
              heading: "Seed 3: linearizable fails",
              texts: ["too old"],
              example,
            },
          ],
  };
}

test("a page with very many seeds stays small by grouping several seeds per square [slow]", (t) => {
  const alternating = "hb".repeat(100_000);
  for (const scenarios of [[alternating], Array(120).fill("hbhu".repeat(500))]) {
    const page = renderSweepPage(sweepOf(...scenarios));
    t.true(page.length < 1_000_000, `${page.length}`);
  }
});

test("selecting a seed in the grid or by number shows its command [needs chromium]", async (t) => {
  const browser = await openBrowser(t);
  const text = renderSweepPage(sweepOf(`${"h".repeat(60)}b${"h".repeat(9)}-`, "h".repeat(71)));
  const mixed = await openPage(t, browser, renderSweepPage(sweepOf("hub")));
  t.regex((await mixed.page.locator("#said").textContent()) ?? "", /seed 3 failed/);
  const { page, errors, requests } = await openPage(t, browser, text);
  const command = () => page.locator("#replay").textContent();
  t.is(await command(), "npx quorate run 1 --seed 61 --for 1s", "the first failure, at first");
  t.regex(
    (await page.locator("#said").textContent()) ?? "",
    /seed 61 failed: linearizable \(main\)$/,
  );
  await page.getByLabel("Seed", { exact: true }).fill("7");
  t.is(await command(), "npx quorate run 1 --seed 7 --for 1s");
  await page.getByRole("button", { name: "Next failure" }).click();
  t.is(await command(), "npx quorate run 1 --seed 61 --for 1s");
  const ring = (await page.locator("#ring").boundingBox())!;
  await page.mouse.click(ring.x + 1.5 * ring.width, ring.y + 1.5 * ring.height);
  t.is(await command(), "npx quorate run 2 --seed 62 --for 1s", "one below, and one to the right");
  t.true(page.url().endsWith("#scenario=number-2&seed=62"), page.url());
  t.deepEqual({ errors, requests }, { errors: [], requests: [] });
});

test("a seed can be typed digit by digit, and its address leads to the grid [needs chromium]", async (t) => {
  const text = renderSweepPage({ ...sweepOf("h".repeat(11)), seeds: { first: 9, last: 11 } });
  const { page } = await openPage(t, await openBrowser(t), text, {
    viewport: { width: 390, height: 200 },
  });
  const field = page.getByLabel("Seed", { exact: true });
  await field.clear();
  await field.pressSequentially("10");
  t.is(await page.textContent("#replay"), "npx quorate run 1 --seed 10 --for 1s");
  t.true(await (await openAddress(page)).evaluate("scrollY > 0"));
  await field.fill("99");
  await field.blur();
  t.is(await field.inputValue(), "11");
});

test("the labels of the grid are legible on a screen and on paper [needs chromium] [needs pdftotext]", async (t) => {
  const browser = await openBrowser(t);
  const [few, many] = ["hbh", "h".repeat(700)];
  const coverage = {
    growth: [5, 9],
    moves: 4,
    groups: 3,
    marks: 2,
    plateau: 0,
    features: 9,
    marksNeverLeft: [],
    sometimes: [],
  };
  for (const view of [
    { ...sweepOf(few, few, few), coverage },
    sweepOf(many, many.slice(600)),
    { ...sweepOf(many), seeds: { first: 4e9, last: 4e9 + 699 } },
    { ...sweepOf(few, few), seeds: { first: 4e9, last: 4e9 + 99 } },
  ]) {
    const { page } = await openPage(t, browser, renderSweepPage(view));
    t.deepEqual(await findLabelProblems(page, "#grid"), []);
    t.deepEqual(await listIllegibleInPrint(page), []);
  }
});

for (const [name, look] of [
  ["light", { colorScheme: "light" }],
  ["dark", { colorScheme: "dark" }],
  ["a phone", { colorScheme: "light", viewport: { width: 390, height: 844 } }],
] as const) {
  test(`the sweep page is accessible: ${name} [needs chromium]`, async (t) => {
    const browser = await openBrowser(t);
    const view = sweepOf("hhbu", "chh-");
    const coverage = { growth: [5, 5, 9], moves: 4, groups: 3, marks: 2, plateau: 0 };
    const more = { features: 9, marksNeverLeft: ["split-begun"], sometimes: [] };
    const text = renderSweepPage({ ...view, coverage: { ...coverage, ...more } });
    const { page, errors } = await openPage(t, browser, text, look);
    t.deepEqual(await findAccessibilityViolations(page), []);
    t.deepEqual(errors, []);
    const sideways = "document.documentElement.scrollWidth - document.documentElement.clientWidth";
    t.is(await page.evaluate(sideways), 0);
  });
}
