import { readFileSync } from "node:fs";
import test from "ava";
import type { FormatReplay, Study, Variation } from "../../properties/results/study-result.ts";
import { StudyCollector } from "../../properties/study/collector.ts";
import { listVariants } from "../../scenarios/engine/overrides/variants.ts";
import {
  findAccessibilityViolations,
  listIllegibleInPrint,
  listUnprinted,
  openBrowser,
  openPage,
} from "../browser.test-helper.ts";
import { renderStudyFile } from "../readme/study-file.ts";
import { selectStudyData } from "./study-data.ts";
import { renderStudyPage } from "./study-page.ts";

const hostile = "</script><img id=injected src=x>";
const grid = { lease: ["1", "2", "3"], mode: ["red", hostile] };
const formatReplay: FormatReplay = ({ values }, seed) =>
  `run 😀 --seed ${seed} ${Object.values(values)}`;
const render = (study: Study) =>
  renderStudyPage({
    verdict: "holds",
    title: hostile,
    subject: hostile,
    command: hostile,
    study,
    formatReplay,
  });

/** The lag is lease × seed seconds. It is a lower bound on seed 5, and missing with a lease of 3. */
function createStudy(vary: Variation, seeds: number, extraMetrics = 0): Study {
  const collector = new StudyCollector(vary);
  for (const variant of listVariants(vary, false))
    for (let seed = 1; seed <= seeds; seed++) {
      const lease = Number(variant.values.lease ?? 1);
      const lag = { value: lease * seed, unit: "s", ...(seed === 5 && { isLowerBound: true }) };
      const extra = { value: seed / 7, unit: "ms" };
      const metrics = Object.fromEntries([
        ...(lease === 3 ? [] : [["lag", lag]]),
        ["staleReads", { value: 0.1 / seed, unit: "share" }],
        ["availability", { value: 1 / lease, unit: "share" }],
        ...Array.from({ length: extraMetrics }, (_, index) => [`extra${index}`, extra]),
      ]);
      const cases = [{ case: hostile, verdict: "holds", tone: "good", metrics } as const];
      collector.add({ ...variant, scenario: "example", seed, cases });
    }
  return { ...collector.finish(), leadMetrics: ["lag"] };
}

test("the table marks lower bounds, and does not show a missing metric as 0", (t) => {
  const rows = render(createStudy({ lease: grid.lease }, 5)).match(/<tr><th scope="row".*/g)!;
  const [first, , third] = rows.map((row) => row.replace(/(<.*?>|\s)+/g, " ").trim());
  t.is(first, "1 3 s worst: at least 5 s");
  t.is(third, "3 – –");
});

test("a page of 10,000 runs stays under 2 MB, and keeps the extremes [slow]", (t) => {
  const manySeeds = createStudy({}, 10_000, 30);
  const lease = Array.from({ length: 500 }, (_, index) => String(index + 1));
  for (const study of [manySeeds, createStudy({ lease }, 20, 30)]) {
    const page = render(study);
    t.true(page.length < 2_000_000, `${page.length}`);
    t.true(page.includes("Medians and ranges cover every seed"));
  }
  const { runs } = selectStudyData(manySeeds, formatReplay).data.metrics[0]!.spreads[0]!;
  t.deepEqual(runs.at(-1), [10_000, 10_000]);
});

test("a chart file has a dot for each exact value, and escapes names", (t) => {
  const study = createStudy(grid, 5);
  t.is(renderStudyFile(study, { title: "Lag" }).match(/<circle/g)?.length, 16);
  t.notRegex(
    renderStudyFile(createStudy({}, 5), { title: hostile, chart: "distribution" }),
    /<img|NaN/,
  );
  t.throws(() => renderStudyFile(study, { title: "", metric: "lga" }), { message: /lga/ });
});

test("the mouse and the keyboard select a run and a metric [needs chromium]", async (t) => {
  const { page, errors, requests } = await openPage(
    t,
    await openBrowser(t),
    render(createStudy(grid, 5)),
  );
  const getCommand = () => page.textContent("#study-replay");
  t.is(await page.locator("[data-chart=trend] .lower-bounds path").count(), 4);
  await page.locator("[data-chart=trend] circle").nth(7).click();
  t.is(await getCommand(), `run 😀 --seed 4 1,${hostile}`);
  await page.press("#study-run", "ArrowDown");
  t.is(await getCommand(), `run 😀 --seed 3 1,${hostile}`);
  await page.press("#study-point", "ArrowDown");
  t.is(await getCommand(), "run 😀 --seed 5 2,red");
  await page.locator("[data-chart=heat-map]").getByText("3 s", { exact: true }).first().click();
  t.is(await getCommand(), "run 😀 --seed 5 1,red");
  const save = async (format: string): Promise<string> => {
    const started = page.waitForEvent("download");
    await page.locator("[data-chart=trend]").getByText(format).click();
    return readFileSync(await (await started).path(), "utf8");
  };
  t.regex(await save("CSV"), /lease=2.*,lag,s,6,5,10,true\n/);
  t.is((await save("SVG")).match(/<circle/g)?.length, 16);
  await page.selectOption("#study-metric", "staleReads");
  t.is(await page.locator("[data-chart=distribution]").count(), 0);
  for (const chart of ["trend", "trade-off"])
    t.is(await page.locator(`[data-chart=${chart}] circle`).count(), 30);
  t.deepEqual([errors, requests, await page.locator("#injected").count()], [[], [], 0]);
});

test("the page is accessible, fits a phone and works without scripts [needs chromium]", async (t) => {
  const [browser, study] = [await openBrowser(t), createStudy(grid, 5)];
  for (const [colorScheme, width] of [
    ["light", 1280],
    ["dark", 390],
  ] as const) {
    const look = { colorScheme, viewport: { width, height: 844 } };
    const { page } = await openPage(t, browser, render(study), look);
    t.deepEqual(await findAccessibilityViolations(page), []);
    t.is(await page.evaluate("document.documentElement.scrollWidth"), width);
  }
  const { page } = await openPage(t, browser, render(study), { javaScriptEnabled: false });
  t.true((await page.textContent(".result"))!.includes(study.outcome.label));
  t.is(await page.locator("#summary tbody tr:visible").count(), 6);
});

test("without expectations, the effect of the varied values is part of the answer", (t) => {
  const study = createStudy({ lease: grid.lease }, 2);
  const detail = "Lag rose from 1 s at lease=1 to 2 s at 2";
  const page = render({ ...study, outcome: { ...study.outcome, detail } });
  const [answer, notes] = page.split('<div id="cases">');
  t.true(answer!.includes(`<p class="answer">${detail}.</p>`));
  t.false(notes!.includes(detail));
});

test("a chart with more rows than a sheet holds prints in parts [needs chromium] [needs pdftotext]", async (t) => {
  const mode = Array.from({ length: 20 }, (_, index) => `mode${index}`);
  const text = render(createStudy({ lease: ["1", "2"], mode }, 1));
  const { page } = await openPage(t, await openBrowser(t), text);
  t.deepEqual([await listIllegibleInPrint(page), await listUnprinted(page)], [[], []]);
  const listKinds = () =>
    page.evaluate(
      `[...document.querySelectorAll("#study figure")].map(({ dataset }) => dataset.chart).join()`,
    );
  t.is(await listKinds(), "heat-map,distribution,trade-off");
  await page.evaluate("dispatchEvent(new Event('beforeprint'))");
  t.regex(`${await listKinds()}`, /^(heat-map,){2}(distribution,){3,4}trade-off$/);
});
