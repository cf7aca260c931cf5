/** Content that exceeds a sheet or a screen stays legible. `cli/test/shared-pages.test.ts` prints each kind of page. */

import test from "ava";
import {
  listIllegibleInPrint,
  listUnprinted,
  openBrowser,
  openPage,
} from "./browser.test-helper.ts";
import { renderChartPage } from "./layout/html-page.ts";
import { renderSummary } from "./layout/result-summary.ts";
import { renderScorecard } from "./layout/scorecard-table.ts";
import { markup } from "./text/escape.ts";
import type { Chart } from "./viewer/chart.ts";
import { renderChart } from "./viewer/figure.ts";

const listNames = (name: string, length: number) =>
  Array.from({ length }, (_, index) => `${name}${index + 1}`);

function renderRows(count: number) {
  const series = [{ name: "served", tone: "ok", style: "area", times: [0], values: [7] }] as const;
  const chart: Chart = {
    id: "rates",
    title: "Rates",
    span: { from: 0, until: 1e6 },
    rows: listNames("row", count).map((label) => ({ kind: "series", label, unit: "/s", series })),
  };
  return renderChart(chart, undefined, { isStatic: true });
}

const createTable = (columnCount: number, rowCount: number) => {
  const columns = listNames("mongodb:majority", columnCount);
  const cells = columns.map(() => ({ text: "guaranteed", detail: "1.25\u00a0s" }));
  const rows = listNames("cassandra:QUORUM", rowCount).map((name) => ({ name, cells }));
  return { subject: "Case", columns, rows, notes: [] };
};

test("many charts, a tall chart and wide tables print at 6 pt or more [needs chromium] [needs pdftotext]", async (t) => {
  const panes = [1, 1, 1, 30].map((count) => markup`<div class="pane">${renderRows(count)}</div>`);
  const tables = [3, 10, 20].map((count) => renderScorecard(createTable(count, 2)));
  const text = renderChartPage("Charts", [
    markup`<div class="panes">${panes}</div>`,
    tables,
  ]).markup;
  const { page } = await openPage(t, await openBrowser(t), text);
  t.deepEqual(await listIllegibleInPrint(page), []);
  t.deepEqual(await listUnprinted(page), []);
  t.is(await page.locator(".chart").count(), 4, "the screen has the tall chart in one piece again");

  await page.evaluate("dispatchEvent(new Event('beforeprint'))");
  const heights = await page
    .locator(".chart")
    .evaluateAll((all) => all.map((each) => Number(each.getAttribute("height"))));
  t.true(heights.length > 4 && Math.max(...heights) <= 780, `${heights}`);
});

test("no scroll box hides the answer or the row of a case [needs chromium]", async (t) => {
  const table = createTable(2, 20);
  const caseAnswers = table.rows.map(({ name }) => ({ name, tone: "good", text: "Yes." }) as const);
  const summary = renderSummary(
    { command: "run", subject: "many.yaml", question: "Which one works?" },
    { layout: { caseAnswers, tables: [table] }, answer: { tone: "good", label: "" } },
  );
  const { page } = await openPage(
    t,
    await openBrowser(t),
    renderChartPage("Cases", summary).markup,
  );
  const scrolled = await page.evaluate(
    `[...document.querySelectorAll("#summary div")].filter((each) => each.scrollHeight > each.clientHeight + 1).length`,
  );
  t.is(scrolled, 0);
});
