import test from "ava";
import { runScenario } from "../../scenarios/engine/run.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "../browser.test-helper.ts";
import { renderReport } from "../page.ts";
import { createCaseView } from "../viewer/case-view.ts";
import { renderLeadSection } from "./lead-section.ts";
import { buildTimeline } from "./requests/request-charts.ts";

const run = async (file: string, changes = {}) =>
  runScenario(await parseScenario(file), { seed: 1, settings: changes, mode: "fast", record: true })
    .recording;

test("choosing an incident changes the picture, the animation and the URL [needs chromium]", async (t) => {
  const recording =
    await run(`systems: [dynamodb:strong, { system: "cassandra:ALL", label: "<i>all</i>" }]
workload: { rate: 20/s }
faults: [{ at: 2s, crash: leader, for: 4s }, { at: 12s, crash: leader, for: 4s }]
duration: 18s`);
  const html = renderReport({
    ...recording,
    result: { ...recording.result, lead: { cases: [0] } },
  });
  const browser = await openBrowser(t);
  const plain = (await openPage(t, browser, html, { javaScriptEnabled: false })).page;
  t.is(
    (await plain.locator("#lead svg.chart:visible").textContent())!.match(/no writes for/g)?.length,
    2,
  );
  t.regex((await plain.locator("header").textContent())!, /2 outages/);

  const { page, errors } = await openPage(t, browser, html);
  const getSeconds = async (selector: string, name: string) =>
    Number(await page.locator(selector).getAttribute(`data-${name}`)) / 1e6;
  async function checkShown(number: number): Promise<void> {
    const crash = number === 1 ? 2 : 12;
    t.is(
      await page.locator("li[aria-current=true]").getAttribute("id"),
      `case=1&incident=outage-${number}`,
    );
    t.true(Math.abs((await getSeconds("#lead svg.chart", "from")) - crash) < 2);
    t.true(Math.abs((await getSeconds(".film-plays", "time")) - crash) < 3);
    const position = await page.locator(".film-seek").inputValue();
    await page.locator(".film-on").click();
    t.not(await page.locator(".film-seek").inputValue(), position);
  }
  await page.evaluate("document.querySelector('#incidents > details')?.setAttribute('open', '')");
  for (const number of [2, 1, 2]) {
    await page.locator(`[href="#case=1&incident=outage-${number}"]`).press("Enter");
    await checkShown(number);
  }
  await page.reload();
  await checkShown(2);

  await page.evaluate("document.querySelector('#incidents > details')?.setAttribute('open', '')");
  const other = page.locator('li[data-case="2"]').first();
  await other.locator("p a").click();
  t.is(await page.locator("#lead .viewer").getAttribute("data-case"), "2");
  t.regex((await page.locator("#lead .pane-heading").textContent())!, /<i>all<\/i>/);
  await other.locator("[data-example]").click();
  t.regex(page.url(), /case=2&incident=.*&op=\d+/);
  t.true(await page.locator("#case-2 .panel[open]").first().isVisible());
  await page.setViewportSize({ width: 390, height: 800 });
  t.deepEqual(await findAccessibilityViolations(page), []);
  t.is(await page.evaluate("document.documentElement.scrollWidth"), 390);
  t.deepEqual(errors, []);
});

test("overwritten updates open with the loss, in and outside the fault, and the lag [slow]", async (t) => {
  const { result, cases } = await run(`systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 20/s, requests: add-one, keys: 2 }
faults: [{ at: 3s, isolate: eu-west-1, for: 4s }]
duration: 9s`);
  const { operations } = cases[0]!;
  const acknowledged = operations.filter(
    ({ phase, outcome }) => phase === "load" && outcome === "ok",
  );
  const finalReads = operations.filter(({ kind }) => kind === "get");
  // Each Region has a copy of both counters.
  const counters = new Map(finalReads.map(({ key, result: value }) => [key.at(-1), Number(value)]));
  const lost = [...counters.values()].reduce((rest, value) => rest - value, acknowledged.length);
  const { picture, excerpt } = renderLeadSection(result, [createCaseView(cases[0]!, 1)])!;
  t.is(picture, "loss");
  const [, during, outside] = /(\d+) written during the fault, (\d+) at other/
    .exec(excerpt.markup)!
    .map(Number);
  t.is(during! + outside!, lost);
  t.true(during! > 0 && outside! > 0);
  t.regex(excerpt.markup, /Replication to eu-west-1/);
});

test("the timeline of a table with a GSI shows the group that failed over [slow]", async (t) => {
  const { cases } = await run(`systems: [dynamodb]
table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 30/s, writes: 100% }
faults: [{ at: 2s, crash: leader, for: 4s }]
duration: 7s`);
  const intervals = buildTimeline(createCaseView(cases[0]!, 1)).rows.flatMap((row) =>
    row.kind === "lane" ? row.intervals : [],
  );
  t.like(
    intervals.find(({ label }) => label === "down"),
    { from: 2e6, until: 6e6 },
  );
  t.true(intervals.some(({ legend, from }) => legend === "leader" && from > 2e6 && from < 6e6));
});

const partition = `systems: [dynamodb]
workload: { rate: 100/s, writes: 50%, reads: strong, keys: 10 }
faults: [{ at: 1s, isolate: leader-zone, for: 3s }]
duration: 6s`;

test("the closed page has one headline, and no summary of a single case [slow]", async (t) => {
  const closed = renderReport(await run(partition)).replaceAll(
    /<(noscript|script|style)\b.*?<\/\1>/gs,
    "",
  );
  t.is(/<header.*?<\/header>/s.exec(closed)![0].match(/unavailable for/g)?.length, 1);
  t.notRegex(closed, />Answer|Summary table|longest write outage/);
  t.regex(
    closed,
    /Majority side.*?no writes for 1\.98\ss \(2\.00\ss from zone c\).*?Minority side.*?no writes for [23]/s,
  );
});

test("the suggested trace follows the stale read of a violation [slow]", async (t) => {
  const recording = await run(partition, { bug: "read-without-lease" });
  const request = Number(/ trace [^<]+ --request r(\d+)</.exec(renderReport(recording))?.[1]);
  t.true(recording.cases[0]!.impact!.staleReads.includes(request), `r${request}`);
});
