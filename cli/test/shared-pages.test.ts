/** An address restores the view of every kind of page, and printing cuts off or shrinks nothing. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import type { Locator, Page } from "playwright-core";
import {
  listIllegibleInPrint,
  listUnprinted,
  openAddress,
  openBrowser,
  openPage,
  printToText,
  waitUntil,
} from "../../reports/browser.test-helper.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { type PageKind, pageKinds, writePage } from "./pages.test-helper.ts";

async function open(t: ExecutionContext, kind: PageKind) {
  const { url } = await writePage(t, kind);
  const opened = await openPage(t, await openBrowser(t), "");
  opened.page.setDefaultTimeout(120_000);
  await opened.page.goto(url);
  return { ...opened, url };
}

/** Returns the visible text, including the labels of every chart, and the state of the controls. */
async function readView(page: Page) {
  await waitUntil(page, `!document.querySelector("[data-running]")`);
  // A time chart is drawn when it comes near the window.
  for (const chart of await page.locator(".canvas:visible").all()) {
    await chart.scrollIntoViewIfNeeded();
    await page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(done)))");
  }
  return page.evaluate(`({
    text: document.querySelector("main").innerText,
    values: [...document.querySelectorAll("select, input:not([type=radio]), input:checked")].map(({ value }) => value),
  })`);
}

const zoomIn = (page: Page, scope: string) =>
  page.locator(scope).getByRole("button", { name: "Zoom in" }).first().click();
const openPanel = (page: Page, id: string) => page.locator(`#${id} > summary`).click();

type Change = (page: Page) => Promise<unknown>;

/** The suite's index and a program's page have no controls. */
const changes: Record<Exclude<PageKind, "suite" | "program">, readonly Change[]> = {
  report: [
    (page) => page.locator(".film-strip a").nth(1).click(),
    (page) => zoomIn(page, "#incidents"),
    (page) => page.locator(".film-on").click(),
    (page) => page.locator(".film-seek").fill("3.3"),
    (page) => page.locator("[data-example]:visible").first().click(),
    (page) => page.locator("[data-incident]").last().click(),
    (page) => page.locator("[data-incident]").first().click(),
    (page) => page.selectOption("#case-switcher", "case-2"),
    (page) => page.locator("#case-2 [type=search]").fill("put"),
    (page) => page.locator("#case-2").getByRole("button", { name: "Next" }).click(),
    (page) => page.click("#expand-all"),
    (page) => page.locator("#case-2 .panel details > summary:visible").last().click(),
    (page) => openPanel(page, "case-2-checks"),
  ],
  comparison: [
    (page) => openPanel(page, "course-panel"),
    (page) => zoomIn(page, "#course-panel"),
    (page) => openPanel(page, "figures"),
  ],
  "comparison over seeds": [(page) => page.selectOption("#study-metric", { index: 1 })],
  study: [
    (page) => page.selectOption("#study-metric", { index: 2 }),
    (page) => page.selectOption("#study-point", { index: 0 }),
    (page) => page.selectOption("#study-run", { index: 1 }),
    (page) => openPanel(page, "statistics"),
  ],
  matrix: [
    (page) => page.locator("#cases td summary").nth(1).click(),
    (page) => openPanel(page, "faults"),
  ],
  sweep: [(page) => page.fill("[name=seed]", "3"), (page) => openPanel(page, "evidence")],
  plan: [(page) => zoomIn(page, "main")],
  animation: [
    (page) => page.locator(".film-strip a").first().click(),
    (page) => page.locator(".film-on").click(),
  ],
  overview: [
    (page) => page.locator("#scenario-2 .setup summary").click(),
    (page) => page.getByRole("radio", { name: "4s" }).click(),
  ],
  "list of stored runs": [
    (page) => page.fill("#find", "failover"),
    (page) => page.getByRole("button", { name: "Seed" }).click(),
    (page) => page.getByRole("button", { name: "Seed" }).click(),
  ],
  property: [
    (page) => page.selectOption("#study-metric", { index: 1 }),
    (page) => openPanel(page, "evidence"),
  ],
};

for (const [kind, steps] of Object.entries(changes))
  test.serial(`the address restores each view of the page: ${kind} [needs chromium]`, async (t) => {
    const { page, errors } = await open(t, kind as PageKind);
    let previous = await readView(page);
    for (const change of steps) {
      await change(page);
      await page.waitForTimeout(100);
      const view = await readView(page);
      t.notDeepEqual(view, previous, `${change} changes nothing`);
      const tab = await openAddress(page);
      t.deepEqual(await readView(tab), view, `${change} gives ${page.url()}`);
      await tab.close();
      previous = view;
    }
    t.deepEqual(errors, []);
  });

for (const kind of pageKinds)
  test.serial(
    `printing keeps every row, column and label, at 6 pt or more, of the page: ${kind} [needs chromium] [needs pdftotext]`,
    async (t) => {
      const { page } = await open(t, kind);
      // An open panel can contain further ones.
      const closed = page.locator("details:not([open]):visible");
      while ((await closed.count()) > 0) {
        await closed.evaluateAll((all) => all.map((each) => each.toggleAttribute("open")));
        await page.waitForTimeout(100);
      }
      t.deepEqual(await listUnprinted(page), []);
      t.deepEqual(await listIllegibleInPrint(page), []);
      if (kind === "study" || kind === "property") {
        t.is(await page.locator("#study .limits line").count(), kind === "study" ? 2 : 1);
        t.regex(await printToText(page), /at most 7 s.*\b7 s\b/s);
      }
    },
  );

test.serial("the Back button returns from an example request [needs chromium]", async (t) => {
  const { page, url } = await open(t, "report");
  await page.locator("[data-example]:visible").first().click();
  t.is(await page.locator(".request-card:visible").count(), 1);
  await page.goBack();
  await page.locator(".request-card:visible").waitFor({ state: "hidden" });
  t.true(page.url().startsWith(url), page.url());
});

test.serial("the Tab key visits a report from top to bottom [needs chromium]", async (t) => {
  const { page } = await open(t, "report");
  const tops = await page
    .locator("#incidents :is(.canvas, .incident-choices, .film)")
    .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
  t.true(tops.length >= 3);
  t.deepEqual(
    tops,
    tops.toSorted((one, other) => one - other),
  );
});

test.serial("a study's cards name the setting on a phone [needs chromium]", async (t) => {
  const { page } = await open(t, "study");
  await page.setViewportSize({ width: 390, height: 800 });
  const name = page.locator("#cases .scorecard:not(.expectations) tbody th").first();
  t.is(await name.evaluate((it) => getComputedStyle(it, "::before").content), '"leaderLease"');
});

test.serial("no scroll box cuts off one of a few failed checks [needs chromium]", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = `systems: [dynamodb, cassandra:ONE, postgres:local]
workload: { rate: 10/s, keys: 5 }
faults: [{ at: 1s, partition: [leader-zone, other-zones], for: 40s }]
duration: 45s
expect: { holds: [acknowledged-writes-survive, no-stale-reads] }`;
  writeFileSync(join(directory, "zones.yaml"), file);
  await type("run", "zones.yaml", "--seed", "1", "--out", "o");
  const html = readFileSync(join(directory, "o/report.html"), "utf8");
  const { page } = await openPage(t, await openBrowser(t), html);
  const covered = await page
    .locator(".failed-check")
    .evaluateAll((all) =>
      all.map(
        (each) =>
          each.getBoundingClientRect().bottom >
          each.parentElement!.getBoundingClientRect().bottom + 1,
      ),
    );
  t.true(covered.length >= 3);
  t.false(covered.includes(true));
});

for (const line of [
  "run FILE --seeds 2",
  "compare FILE --seed 1",
  "plan FILE",
  "run FILE other.yaml",
])
  test(`the page of ${line} says where its commands run if the file is elsewhere [slow]`, async (t) => {
    const [{ type, directory }, other] = [createTestCli(t), createTestCli(t).directory];
    writeFileSync(join(directory, "other.yaml"), "systems: dynamodb\nduration: 1s");
    async function readPage(folder: string): Promise<string> {
      const file = join(folder, "table.yaml");
      writeFileSync(
        file,
        "systems: dynamodb\ntable: { wcu: 50 }\nworkload: { rate: 9/s }\nduration: 1s",
      );
      const words = line.split(" ").map((word) => (word === "FILE" ? file : word));
      const { code, err } = await type(
        ...words,
        words[0] === "plan" ? "--out" : "--report",
        "page.html",
      );
      t.true(code <= 2, err);
      return readFileSync(join(directory, "page.html"), "utf8");
    }
    const page = await readPage(other);
    t.true(page.includes("commands in a folder that contains table.yaml."));
    t.false(page.includes(other));
    t.false((await readPage(directory)).includes("in a folder that contains"));
  });

const isInWindow = (element: Locator): Promise<boolean> =>
  element.evaluate((it, height) => {
    const { top, bottom } = it.getBoundingClientRect();
    return bottom > 0 && top < height;
  }, lowWindow.height - 60);

/** No chart of a page is on the first screen of this window, or shares a screen with the next one. */
const lowWindow = { width: 800, height: 360 };

async function reopen(page: Page): Promise<void> {
  // `fill` returns before `page.url()` has the new address.
  const address = await page.evaluate<string>("location.href");
  await page.goto("about:blank");
  await page.goto(address);
}

for (const kind of ["report", "plan"] as const)
  test.serial(
    `the address leads to the chart that was zoomed, and each saved chart has its own name: ${kind} [needs chromium]`,
    async (t) => {
      const { page, errors } = await open(t, kind);
      await page.setViewportSize(lowWindow);
      const figures = await page.locator(".viewer:visible").all();
      const names = [];
      for (const figure of figures) {
        const saved = page.waitForEvent("download");
        await figure.getByRole("button", { name: "Save as CSV" }).click();
        names.push((await saved).suggestedFilename());
        await figure.getByRole("button", { name: "Zoom in" }).click();
        await reopen(page);
        t.true(await isInWindow(figure), page.url());
      }
      const expected = {
        report: ["two-seed-1-cassandra-ONE-timeline.csv", "two-seed-1-dynamodb-timeline.csv"],
        plan: ["my-table-my-table-RCU.csv", "my-table-my-table-WCU.csv"],
      };
      t.deepEqual([names.sort(), errors], [expected[kind], []]);
    },
  );

test.serial(
  "a link leads to a case's chart, and to what was used last [needs chromium]",
  async (t) => {
    const { page } = await open(t, "report");
    await page.setViewportSize(lowWindow);
    for (const number of [1, 2]) {
      await page.locator(`#cases a[href="#case-${number}"]`).click();
      await waitUntil(page, `!document.getElementById("case-${number}").hidden`);
      t.true(await isInWindow(page.locator(`[data-chart=timeline][data-case="${number}"]`)));
    }
    const steps: readonly (readonly [Change, place: string])[] = [
      [(it) => it.locator("[data-incident]:visible p a").first().click(), "#incidents .viewer"],
      [(it) => it.locator("[data-example]:visible").first().click(), ".request-card:visible"],
      [(it) => zoomIn(it, "#incidents"), "#incidents .viewer"],
      [(it) => it.locator("[type=search]:visible").fill("put"), "[type=search]:visible"],
      [(it) => it.selectOption("#case-switcher", "case-2"), "#case-2"],
    ];
    for (const [change, place] of steps) {
      await change(page);
      await reopen(page);
      t.true(await isInWindow(page.locator(place).first()), `${place} at ${page.url()}`);
    }
  },
);

test.serial(
  "a comparison saves its folder's results.json, and has its legend first [needs chromium]",
  async (t) => {
    const { type, directory } = createTestCli(t);
    writeFileSync(
      join(directory, "two.yaml"),
      "systems: [dynamodb, cassandra]\nworkload: { rate: 9/s, reads: strong }\nduration: 1s",
    );
    await type("compare", "two.yaml", "--seed", "1", "--jobs", "1", "--out", "o");
    const read = (name: string) => readFileSync(join(directory, "o", name), "utf8");
    const viewport = { width: 390, height: 844 };
    const { page } = await openPage(t, await openBrowser(t), read("report.html"), { viewport });
    const [legend, table] = await Promise.all(
      [".cell-key", "#cases .scorecard"].map((each) => page.locator(each).boundingBox()),
    );
    t.true(legend!.y < table!.y);
    await openPanel(page, "raw");
    const saved = page.waitForEvent("download");
    await page.click("#download");
    t.is(readFileSync(await (await saved).path(), "utf8"), read("results.json"));
  },
);
