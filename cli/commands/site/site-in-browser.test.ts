/** Builds a site from real runs, and uses its front page, tour and search in Chromium. */

import { rmSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import test, { type ExecutionContext } from "ava";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import {
  findAccessibilityViolations,
  listIllegibleInPrint,
  listUnprinted,
  openAddress,
  openBrowser,
  printToText,
} from "../../../reports/browser.test-helper.ts";
import { tourStops } from "../../../reports/site/tour-stops.ts";
import { createPersistentTestCli } from "../../commands.test-helper.ts";
import { readEditor } from "./playground/lab.test-helper.ts";
import { findLinkProblems, readSitePages } from "./site-links.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
const { type, directory } = createPersistentTestCli().with({ scenarios });
const root = `${pathToFileURL(directory).href}/`;
test.after.always(() => rmSync(directory, { recursive: true, force: true }));

/** The other stops take too long to simulate. */
const builtStops = ["leader-election", "quorum-writes", "gsi-lag"];
let built: Promise<unknown> | undefined;
const buildSite = (): Promise<unknown> =>
  (built ??= type("site", ...builtStops, "--jobs", "1", "--out", "."));

async function openSite(
  t: ExecutionContext,
  browser: Browser,
  options: BrowserContextOptions = {},
) {
  t.like(await buildSite(), { code: 0, err: "" });
  const context = await browser.newContext({ viewport: { width: 1280, height: 930 }, ...options });
  const page = await context.newPage();
  /** Console errors, and requests for anything but the site's pages. */
  const problems: string[] = [];
  page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
  page.on("pageerror", ({ message }) => problems.push(message));
  page.on("request", (request) => {
    const isPage = request.isNavigationRequest() && request.url().startsWith(root);
    if (!isPage) problems.push(request.url());
  });
  return { page, problems };
}

const readText = async (page: Page, selector: string): Promise<string> =>
  (await page.locator(selector).textContent()) ?? "";

const getBottom = async (page: Page, selector: string): Promise<number> => {
  const { y, height } = (await page.locator(selector).first().boundingBox())!;
  return y + height;
};

test.serial("the front page opens with a working animation [needs chromium]", async (t) => {
  const { page, problems } = await openSite(t, await openBrowser(t));
  t.deepEqual(findLinkProblems(readSitePages(directory)), []);
  await page.goto(`${root}index.html`);
  t.is(await getBottom(page, ".site-nav"), 44);
  t.true((await getBottom(page, ".film-play")) <= 930);
  await page.locator(".film-play").click();
  t.regex(await readText(page, ".film-play"), /Pause/);

  t.like(await type("site", "network-partition", "--compare", "--jobs", "1", "--out", "compared"), {
    code: 0,
  });
  t.deepEqual(findLinkProblems(readSitePages(join(directory, "compared"))), []);
  await page.goto(`${root}compared/index.html`);
  t.deepEqual(await findAccessibilityViolations(page), []);
  t.regex(await readText(page, "#comparison table"), /dynamodb.*cassandra.*mongodb/is);
  await page.getByRole("link", { name: "Read the full comparison" }).click();
  t.is(page.url(), `${root}compared/compare-network-partition.html`);
  t.is(await readText(page, ".site-nav [aria-current]"), "Scenarios");
  t.deepEqual(problems, []);
});

test.serial(
  "the tour shows each run's own answer, also without scripts [needs chromium]",
  async (t) => {
    const browser = await openBrowser(t);
    const { page } = await openSite(t, browser, { javaScriptEnabled: false });
    await page.goto(`${root}tour.html#write-path`);
    for (const [index, { id, scenario }] of tourStops.entries()) {
      const stop = page.locator(".stop:target");
      t.is(await stop.getAttribute("id"), id);
      t.is(await readText(page, ".stop:target .command"), `npx quorate run ${scenario} --seed 1`);
      const pictures = await stop.locator(".picture svg:visible").count();
      t.is(pictures > 0, builtStops.includes(scenario), id);
      if (index < tourStops.length - 1) await stop.locator("[rel=next]").click();
    }
    t.notRegex(await page.innerText("main"), /zoom/i, "the tour's charts cannot zoom");
    await page.locator(".stop:target [rel=prev]").click();
    t.is(page.url(), `${root}tour.html#gsi-lag`);
    const { out } = await type("run", "leader-election", "--seed", "1", "--no-report");
    const answer = await readText(page, "#leader-election .run-answer b");
    t.true(/\d/.test(answer) && out.replaceAll(/\s+/g, " ").includes(answer.slice(0, -1)), answer);

    const scripted = await openSite(t, browser);
    await scripted.page.goto(`${root}tour.html#leader-election`);
    const readCaptions = () => scripted.page.locator(".film-caption").allTextContents();
    const before = await readCaptions();
    await scripted.page.locator("#leader-election .film-strip a").nth(1).click();
    const after = await readCaptions();
    t.deepEqual([after[0] === before[0], after[1] === before[1]], [true, false]);
    t.is(scripted.page.url(), `${root}tour.html#leader-election`);
    t.deepEqual(scripted.problems, []);
  },
);

test.serial("search works by keyboard, and its query stays text [needs chromium]", async (t) => {
  const { page, problems } = await openSite(t, await openBrowser(t));
  await page.goto(`${root}docs/capacity.html`);
  await page.getByLabel("Search the site").fill("leader crashed");
  await page.keyboard.press("Enter");
  await page.waitForURL(`${root}search.html?q=leader+crashed`);
  const listResults = (): Promise<readonly (string | null)[]> =>
    page.locator("#matches a").evaluateAll((all) => all.map((each) => each.getAttribute("href")));
  t.is((await listResults())[0], "tour.html#leader-election");
  for (const key of ["ArrowDown", "ArrowDown", "ArrowUp", "Enter"]) await page.keyboard.press(key);
  await page.waitForURL(`${root}tour.html#leader-election`);
  await page.goBack();

  for (const [query, first] of [
    ["W4", "claims.html#W4"],
    ["limits for CI", "docs/capacity.html#limits-for-ci"],
    ["what is GSI lag?", "gsi-lag.html"],
  ] as const) {
    await page.locator("#query").fill(query);
    t.is((await listResults())[0], first);
    t.is(new URLSearchParams(new URL(page.url()).hash.slice(1)).get("q"), query);
  }
  await page.locator("#query").fill("--set");
  const marks = await page.locator("#matches mark").allTextContents();
  t.deepEqual([...new Set(marks)], ["--set"]);
  await page.locator("#query").fill("casandra");
  t.regex(await readText(page, "#found"), /^\d+ results for words similar to/);
  const shown = (await listResults()).length;
  await page.getByRole("button", { name: "Show more results" }).click();
  t.true((await listResults()).length > shown);

  const text = '<img src="zqzq.png"> & "</script>';
  await page.goto(`${root}search.html?q=${encodeURIComponent(text)}`);
  t.true((await readText(page, "#found")).startsWith(`Nothing matches “${text}”.`));
  t.is(await page.locator("img, #matches li").count(), 0);
  await page.goto(`${root}search.html?q=%E0${"x".repeat(5_000)}`);
  t.is((await page.locator("#query").inputValue()).length, 200);
  t.deepEqual(problems, []);
});

test.serial(
  "the manual's links open examples, the schema and the changelog [needs chromium]",
  async (t) => {
    const { page, problems } = await openSite(t, await openBrowser(t));
    for (const [file, link, text] of [
      ["docs/async-protocols.html", "example/gossip.mjs.html", /import .* from "quorate"/],
      ["docs/writing-scenarios.html", "scenario.schema.json.html", /"\$schema"/],
      ["docs/index.html", "../CHANGELOG.html", /0\.9\.0/],
    ] as const) {
      await page.goto(root + file);
      await page.locator(`article a[href="${link}"]`).first().click();
      t.regex(await readText(page, "article"), text);
    }
    t.deepEqual(problems, []);
  },
);

test.serial("the address of a search or a list restores its view [needs chromium]", async (t) => {
  const { page } = await openSite(t, await openBrowser(t));
  const assertRestored = async (selector: string) => {
    const other = await openAddress(page);
    t.is(await other.innerText(selector), await page.innerText(selector));
  };
  await page.goto(`${root}search.html?q=lease`);
  await page.locator("#query").fill("leader");
  await page.getByRole("button", { name: "Show more results" }).click();
  t.is(await page.locator("#matches li").count(), 40);
  await assertRestored("main");
  for (const file of ["scenarios.html", "claims.html", "bugs.html"]) {
    await page.goto(root + file);
    await page.locator(".chips a").last().click();
    await assertRestored(".group:target");
  }
});

test.serial(
  "a printed list, search or manual has every row [needs chromium] [needs pdftotext]",
  async (t) => {
    const { page } = await openSite(t, await openBrowser(t));
    const compact = (text: string) => text.normalize("NFKD").replaceAll(/[^\p{L}\d]/gu, "");
    for (const file of ["scenarios.html", "claims.html", "bugs.html", "search.html?q=lease"]) {
      await page.goto(root + file);
      const cells = await page
        .locator("li.row :is(p, a, code), #matches :is(a, p)")
        .allInnerTexts();
      const lines = cells.flatMap((cell) => cell.split("\n"));
      const printed = compact(await printToText(page));
      t.true(lines.length > 5, file);
      t.deepEqual(
        lines.filter((line) => !printed.includes(compact(line))),
        [],
        file,
      );
    }
    for (const file of ["docs/reports.html", "docs/example/gossip.mjs.html"]) {
      await page.goto(root + file);
      t.deepEqual(await listUnprinted(page), [], file);
    }
    for (const file of ["index.html", "tour.html", "docs/reports.html"]) {
      await page.goto(root + file);
      t.deepEqual(await listIllegibleInPrint(page), [], file);
    }
  },
);

const looks = {
  "in light": { colorScheme: "light" },
  "in dark": { colorScheme: "dark" },
  "at 390 px": { viewport: { width: 390, height: 844 } },
} as const;

const checkedPages = [
  "index.html",
  "tour.html",
  "search.html?q=lease",
  "scenarios.html",
  "claims.html",
  "docs/results.html",
];

for (const [name, look] of Object.entries(looks)) {
  test.serial(`the site is accessible ${name} [needs chromium]`, async (t) => {
    const { page, problems } = await openSite(t, await openBrowser(t), look);
    for (const file of checkedPages) {
      await page.goto(root + file);
      t.deepEqual(await findAccessibilityViolations(page), [], file);
      const width = await page.evaluate("document.documentElement.scrollWidth");
      t.is(width, page.viewportSize()!.width, `${file} does not scroll sideways`);
    }
    if ("viewport" in look) await page.getByRole("button", { name: "Menu" }).click();
    await page.locator(".site-nav").getByRole("link", { name: "Tour" }).click();
    t.is(page.url(), `${root}tour.html`);
    t.deepEqual(problems, []);
  });
}

test.serial(
  "a scenario's page opens its file in the playground, also on a phone [needs chromium]",
  async (t) => {
    const viewport = { width: 360, height: 740 };
    const { page } = await openSite(t, await openBrowser(t), { viewport });
    await page.goto(`${root}leader-election.html`);
    t.is(await page.evaluate("document.documentElement.scrollWidth"), viewport.width);
    await page.locator(".site-open").click();
    const { out } = await type("run", "leader-election", "--seed", "1", "--json", "--no-report");
    await page.getByText(JSON.parse(out).fingerprint).first().waitFor({ state: "attached" });
    t.regex(await readEditor(page), /crash: /);
  },
);
