import { readFileSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { parse } from "csv-parse/sync";
import type { Browser, Locator, Page } from "playwright-core";
import type { RunRecording } from "../../properties/results/run-result.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { isServed } from "../../sim/client/request-classes.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "../browser.test-helper.ts";
import { findLabelProblems } from "../label-check.test-helper.ts";
import { renderCollapsedPanel } from "../layout/collapsed-panel.ts";
import { renderChartPage } from "../layout/html-page.ts";
import { renderReport } from "../page.ts";
import { renderRawResults } from "../panels/raw-results.ts";
import { createCaseView } from "./case-view.ts";
import type { Chart } from "./chart.ts";
import { buildFaultBands, renderChart } from "./figure.ts";
import { listClientRequests } from "./request-outcomes.ts";

const scenario = await parseScenario(`
question: Does DynamoDB stay consistent when the leader's zone is isolated?
systems: [dynamodb]
workload: { rate: 100/s, writes: 50%, reads: strong, keys: 10 }
faults: [{ at: 1s, isolate: leader-zone, for: 3s }]
duration: 6s
`);
let recording: RunRecording | undefined;
const getRecording = (): RunRecording =>
  (recording ??= runScenario(scenario, {
    seed: 1,
    mode: "fast",
    record: true,
  }).recording);
const listFirstWrites = () =>
  getRecording().cases[0]!.operations.filter(
    ({ phase, kind, retryOf }) => phase === "load" && kind !== "get" && retryOf === undefined,
  );

let browser: Promise<Browser> | undefined;
test.after.always(async () => (await browser)?.close());

/** The charts of a page share their view, so the report gets another one, far from the timeline. */
function renderWithSecondChart(): string {
  const view = createCaseView(getRecording().cases[0]!, 1);
  const rows = [
    { kind: "latency", label: "Latency of writes", access: "write", height: 120 },
    { kind: "outcomes", label: "Rate of writes", access: "write" },
  ] as const;
  const bands = buildFaultBands(view);
  const chart = renderChart({ id: "writes", title: "Writes", span: view.span, bands, rows }, view);
  const panel = renderCollapsedPanel("case-1-writes", "Writes", "", [chart]);
  return renderReport(getRecording()).replace("</article>", (end) => panel.markup + end);
}

async function open(
  t: ExecutionContext,
  options: Parameters<typeof openPage>[3],
  text = renderWithSecondChart(),
) {
  browser ??= openBrowser({ teardown() {} });
  const opened = await openPage(t, await browser, text, options);
  t.teardown(() => opened.page.context().close());
  return { ...opened, figure: opened.page.locator("#case-1-writes .viewer") };
}

const renderChartAlone = (...args: Parameters<typeof renderChart>): string =>
  renderChartPage("Chart", [renderChart(...args), renderRawResults(getRecording().result)]).markup;

/** Returns the drawn time range in seconds, rounded to a tenth. */
const readSpan = (figure: Locator): Promise<number[]> =>
  figure
    .locator("svg.chart:visible")
    .evaluate(({ dataset }) =>
      [dataset.from, dataset.until].map((time) => Math.round(Number(time) / 1e5) / 10),
    );

/** Returns a function from a share of the time axis to a position in the window. */
async function locateAxis(figure: Locator) {
  const { x, y, width } = await figure
    .locator(".grid")
    .first()
    .evaluate((line) => line.getBoundingClientRect().toJSON());
  return (share: number): [number, number] => [x + width * share, y - 5];
}

async function download(page: Page, root: Locator | Page, format: string): Promise<Buffer> {
  const started = page.waitForEvent("download");
  await root.getByRole("button", { name: `Save as ${format}` }).click();
  return readFileSync(await (await started).path());
}

const downloadCsv = async (page: Page, root: Locator | Page): Promise<Record<string, string>[]> =>
  parse(await download(page, root, "CSV"), { columns: true, bom: true });

const countRequests = (bins: readonly Record<string, string>[]): number =>
  Math.round(
    bins.reduce(
      (sum, bin) => sum + Number(bin.value) * (Number(bin.until_s) - Number(bin.from_s)),
      0,
    ),
  );

test.serial(
  "a drag redraws every chart, and the URL restores the view [needs chromium]",
  async (t) => {
    const { page, figure, errors } = await open(t, { hash: "#case-1-writes" });
    t.deepEqual(await readSpan(figure), [0, 6], "the axis ends with the workload");
    const at = await locateAxis(figure);
    await page.mouse.move(...at(0.7 / 6));
    await page.mouse.down();
    await page.mouse.move(...at(3.1 / 6), { steps: 3 });
    await page.mouse.up();
    t.deepEqual(await readSpan(figure), [0.7, 3.1]);
    const lead = page.locator("#lead .viewer").first();
    t.deepEqual(await readSpan(lead), [0, 6], "a chart waits until it is visible");
    await lead.scrollIntoViewIfNeeded();
    await lead.locator("svg:not([data-from='0'])").waitFor();
    t.deepEqual(await readSpan(lead), [0.7, 3.1]);

    await page.reload();
    t.deepEqual(await readSpan(figure), [0.7, 3.1]);
    const lines = await downloadCsv(page, figure);
    const before = lines.filter(({ name, from_s }) => name === "median" && Number(from_s) < 1);
    t.true(before.length > 0 && before.every(({ value }) => Number(value) < 5_000));
    const link = new URLSearchParams(new URL(page.url()).hash.slice(1));
    const writes = listClientRequests(getRecording().cases[0]!)
      .flatMap(({ last, invoked, latency }) => {
        // The leader crashes at 1 s. An unserved request counts when it was sent, or at the crash.
        const at = isServed(last) ? invoked + latency : Math.max(invoked, 1e6);
        return last.kind === "get" ? [] : at / 1e6;
      })
      .filter((end) => end >= Number(link.get("from")) && end < Number(link.get("until")));
    t.is(countRequests(lines.filter(({ row }) => row === "Rate of writes")), writes.length);
    await figure.getByRole("button", { name: "Reset zoom" }).click();
    t.deepEqual([await readSpan(figure), errors], [[0, 6], []]);
  },
);

test.serial(
  "the keyboard zooms and pans, and Enter or a click selects a request [needs chromium]",
  async (t) => {
    const { page, figure, errors } = await open(t, { hash: "#case-1-writes" });
    const canvas = figure.locator(".canvas");
    const steps = {
      "-": [0, 12],
      "+": [3, 9],
      "Shift+ArrowLeft": [1.5, 7.5],
      Escape: [0, 6],
      ArrowRight: [0, 6],
    };
    for (const [key, span] of Object.entries(steps)) {
      await canvas.press(key);
      t.deepEqual(await readSpan(figure), span, key);
    }
    t.regex((await page.textContent("#tip"))!, /^0\.060 s\n.*median \d/s);
    t.is(await page.locator("#lead .time-cursor").count(), 1);

    const [first, second] = listFirstWrites().slice(5);
    const url = `${page.url().split("#")[0]}#panel=writes&from=0&until=0.4`;
    await page.goto(`${url}&t=${first!.invoked / 1e6}`);
    await canvas.press("Enter");
    t.regex(page.url(), new RegExp(`op=${first!.request}$`));
    await page.goto(url);
    await figure.locator(`rect[data-op="${second!.request}"]`).click();
    t.regex(page.url(), new RegExp(`op=${second!.request}$`));
    t.deepEqual(errors, []);
  },
);

const phone = { viewport: { width: 390, height: 844 }, colorScheme: "dark" } as const;

test.serial("two fingers zoom, and one finger pans [needs chromium]", async (t) => {
  const { page, figure } = await open(t, { ...phone, hasTouch: true, hash: "#case-1-writes" });
  const session = await page.context().newCDPSession(page);
  const touch = async (...frames: number[][]) => {
    const at = await locateAxis(figure);
    for (const [index, shares] of [...frames, []].entries()) {
      const touchPoints = shares.map(at).map(([x, y], id) => ({ x, y, id }));
      const type = index === 0 ? "touchStart" : index < frames.length ? "touchMove" : "touchEnd";
      await session.send("Input.dispatchTouchEvent", { type, touchPoints });
    }
  };
  await touch([0.4, 0.6], [0.3, 0.7], [0.2, 0.8]);
  t.deepEqual(await readSpan(figure), [2, 4]);
  await touch([0.75], [0.5], [0.25]);
  t.deepEqual(await readSpan(figure), [3, 5]);
  t.deepEqual(await findLabelProblems(page, "#case-1-writes .canvas"), []);
});

test.serial(
  "a phone shows the whole lead chart, with or without scripts [needs chromium]",
  async (t) => {
    for (const javaScriptEnabled of [true, false]) {
      const { page } = await open(t, { ...phone, javaScriptEnabled });
      const lead = page.locator("#lead .viewer").first();
      t.deepEqual(await readSpan(lead), [0, 6]);
      t.like(await lead.locator("svg:visible").boundingBox(), { x: 16, width: 358 });
      t.deepEqual(await findLabelProblems(page, "#lead .canvas"), []);
    }
  },
);

test.serial("a page without every request still counts them all [needs chromium]", async (t) => {
  const view = createCaseView(getRecording().cases[0]!, 1);
  const rows = [{ kind: "outcomes", label: "Writes", access: "write" }] as const;
  const chart = { id: "writes", title: "Writes", span: { from: 1e6, until: 2e6 }, rows };
  const text = renderChartAlone(chart, { ...view, requests: { ...view.requests, id: [] } });
  const { page } = await open(t, { hash: "#from=0&until=99" }, text);
  t.is(countRequests(await downloadCsv(page, page)), listFirstWrites().length);
});

test.serial("exports stand alone, and hostile names stay text [needs chromium]", async (t) => {
  const label = `=1+1,"</script><img id=injected>&`;
  const interval = { from: 100, until: 900, label, tone: "cut" };
  const series = [{ name: label, tone: "ok", style: "area", times: [0], values: [7] }] as const;
  const chart: Chart = {
    id: label,
    title: label,
    span: { from: 0, until: 1_000 },
    bands: [interval],
    markers: [0, 1, 1_000].map((at) => ({ at, label: `${label}${at}` })),
    rows: [
      { kind: "series", label, unit: label, series, height: 400, brackets: [interval] },
      { kind: "lane", label, intervals: [interval] },
    ],
  };
  const { page, errors, requests } = await open(
    t,
    {},
    renderChartAlone(chart, undefined, { isStatic: true }),
  );
  t.deepEqual(await findLabelProblems(page, ".canvas"), []);
  t.deepEqual(await findAccessibilityViolations(page), []);
  const [line] = await downloadCsv(page, page);
  t.like(line, { row: `'${label}`, name: `'${label}`, unit: `'${label}`, value: "7" });

  const png = (await download(page, page, "PNG")).toString("base64");
  const center = await page.evaluate(`(async () => {
    const image = Object.assign(new Image(), { src: "data:image/png;base64,${png}" });
    await image.decode();
    const context = new OffscreenCanvas(1, 1).getContext("2d");
    context.drawImage(image, -image.width / 2, -image.height / 2);
    return [...context.getImageData(0, 0, 1, 1).data];
  })()`);
  t.deepEqual(center, [0x2a, 0x6c, 0xbd, 255], "the area has the color --ok");

  const svg = await download(page, page, "SVG");
  t.deepEqual([errors, requests, await page.locator("#injected").count()], [[], [], 0]);
  t.notRegex(svg.toString(), /var\(|currentcolor/i);
  await page.goto(`data:image/svg+xml;base64,${svg.toString("base64")}`);
  t.is(await page.locator("parsererror, img, script").count(), 0);
  t.is(await page.locator("text").first().textContent(), label);
});
