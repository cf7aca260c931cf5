/** Opens pages from disk in Chromium, as a user would. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { ExecutionContext } from "ava";
import axe from "axe-core";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { findChromium } from "../scripts/requirements.js";

/** For tests that are tagged `[needs chromium]`. */
export async function openBrowser(t: Pick<ExecutionContext, "teardown">): Promise<Browser> {
  const installed = findChromium();
  if (installed === undefined) throw new Error("Chromium is not installed");
  // Imported here because it is slow to load, and the quick tests never use it.
  const { chromium } = await import("playwright-core");
  const browser = await chromium.launch({ executablePath: installed, args: ["--no-sandbox"] });
  t.teardown(() => browser.close());
  return browser;
}

export interface Opened {
  readonly page: Page;
  /** The page's console errors and uncaught exceptions. */
  readonly errors: readonly string[];
  /** The resources that the page requested, other than itself. */
  readonly requests: readonly string[];
}

/** Writes the HTML to a temporary file and opens it. */
export async function openPage(
  t: ExecutionContext,
  browser: Browser,
  text: string,
  { hash = "", ...options }: BrowserContextOptions & { readonly hash?: string } = {},
): Promise<Opened> {
  const folder = mkdtempSync(join(tmpdir(), "quorate-page-"));
  t.teardown(() => rmSync(folder, { recursive: true, force: true }));
  const file = join(folder, "report.html");
  writeFileSync(file, text);
  const url = pathToFileURL(file).href;
  const context = await browser.newContext({ viewport: { width: 1280, height: 930 }, ...options });
  const page = await context.newPage();
  const errors: string[] = [];
  const requests: string[] = [];
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(message.text());
  });
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("request", (request) => {
    if (!request.url().startsWith(url) && !request.url().startsWith("blob:")) {
      requests.push(request.url());
    }
  });
  await page.goto(url + hash);
  return { page, errors, requests };
}

/** Asserts that a page is accessible and does not overflow, on a dark phone and a light desktop. */
export async function checkBothLayouts(
  t: ExecutionContext,
  page: Page,
  checkMore?: () => Promise<void>,
): Promise<void> {
  for (const [width, colorScheme] of [
    [390, "dark"],
    [1280, "light"],
  ] as const) {
    await page.setViewportSize({ width, height: 930 });
    await page.emulateMedia({ colorScheme });
    t.deepEqual(await findAccessibilityViolations(page), []);
    t.is(await page.evaluate("document.documentElement.scrollWidth"), width);
    await checkMore?.();
  }
}

/** Prints the page on A4 and returns the text of the PDF. For tests that are tagged `[needs pdftotext]`. */
export async function printToText(page: Page): Promise<string> {
  const input = await page.pdf({ format: "A4" });
  return execFileSync("pdftotext", ["-raw", "-", "-"], { input, encoding: "utf8" });
}

/**
 * Prints the page, and lists what the PDF lacks: the table cells, headings and paragraphs that are
 * on the screen, and the labels of the charts as they are drawn for printing.
 */
export async function listUnprinted(page: Page): Promise<readonly string[]> {
  const list = (selector: string) =>
    `[...document.querySelectorAll("${selector}")]
      .filter((each) => each.checkVisibility({ visibilityProperty: true }) && !each.closest("nav, button, .film-player"))
      .map((each) => each.innerText ?? each.textContent)`;
  const onScreen = await page.evaluate<string[]>(
    list("th, td, dt, dd, h1, h3, figcaption, pre, .result p, .failed-check p"),
  );
  // Paper can get another drawing of a chart than the screen.
  await page.emulateMedia({ media: "print" });
  await page.evaluate(
    `addEventListener("beforeprint", () => { window.labels = ${list(".canvas text, #study text")}; }, { once: true })`,
  );
  const compact = (text: string) =>
    text
      .normalize("NFKD")
      .toLowerCase()
      .replace(/[^\p{L}\d]/gu, "");
  const printed = compact(await printToText(page));
  await page.emulateMedia({ media: null });
  const texts = [...onScreen, ...(await page.evaluate<string[]>("labels"))];
  if (texts.length === 0) throw new Error("the page has no text to look for");
  // A line is the longest text that a page break cannot interrupt.
  return texts
    .flatMap((text) => text.split("\n"))
    .filter((line) => !printed.includes(compact(line)));
}

/** The width in pixels between the margins of an A4 sheet. */
const sheetWidth = 703;

/**
 * Prints the page, and lists the text that is smaller than 6 pt in the PDF, which has the scale of
 * every chart and of the page itself. It also lists the words and quantities that a table breaks.
 */
export async function listIllegibleInPrint(page: Page): Promise<readonly string[]> {
  const input = await page.pdf({ format: "A4" });
  // Poppler, which also has `pdftotext`, rounds a font size after it applies the zoom.
  const [zoom, options] = [3, ["-xml", "-i", "-q", "-stdout"]];
  const xml = execFileSync("pdftohtml", [...options, "-zoom", `${zoom}`, "-", "page"], {
    input,
    encoding: "utf8",
    maxBuffer: 1e8,
  });
  const fonts = [...xml.matchAll(/<fontspec id="(\d+)" size="([\d.]+)"/g)];
  if (fonts.length === 0) throw new Error("the PDF has no text");
  const small = fonts.flatMap(([, id, size]) => {
    if (Number(size) >= 6 * zoom) return [];
    const [, text] = new RegExp(`font="${id}">(.*)</text>`).exec(xml) ?? [];
    return `"${text}" is ${(Number(size) / zoom).toFixed(1)} pt`;
  });
  const screen = page.viewportSize()!;
  await page.emulateMedia({ media: "print" });
  await page.setViewportSize({ ...screen, width: sheetWidth });
  const broken = await page.evaluate<string[]>(`(${listBrokenWords})()`);
  await page.setViewportSize(screen);
  await page.emulateMedia({ media: null });
  return [...small, ...broken];
}

// A line may end at a hyphen or a slash, and in a word that no column has room for.
const listBrokenWords = `() => {
  const problems = new Set();
  for (const table of document.querySelectorAll("table")) {
    if (table.getBoundingClientRect().right > innerWidth + 1)
      problems.add('the table "' + table.rows[0].innerText + '" is wider than the sheet');
    const walker = document.createTreeWalker(table, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode())
      for (const { 0: word, index } of node.data.matchAll(/[\\w.:%\\u00a0]{2,30}/g)) {
        const range = document.createRange();
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)));
        const isShown = node.parentElement.checkVisibility();
        if (isShown && word.length < 30 && lines.size > 1) problems.add('"' + word + '" is broken');
      }
  }
  return [...problems];
}`;

/** Opens the page's address in a new tab. */
export async function openAddress(page: Page): Promise<Page> {
  const tab = await page.context().newPage();
  await tab.goto(page.url());
  return tab;
}

/** Returns the accessibility violations that axe rates as serious or worse. */
export async function findAccessibilityViolations(page: Page): Promise<readonly string[]> {
  await page.evaluate(axe.source);
  const found = (await page.evaluate("axe.run({ resultTypes: ['violations'] })")) as {
    readonly violations: readonly {
      readonly id: string;
      readonly impact?: string | null;
      readonly nodes: readonly { readonly html: string }[];
    }[];
  };
  return found.violations
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .map(({ id, nodes }) => `${id}, ${nodes.length} times: ${nodes[0]!.html.slice(0, 200)}`);
}

/** Playwright's `waitForFunction` polls with `eval`, which the pages' content security policy forbids. */
export async function waitUntil(page: Page, expression: string): Promise<void> {
  for (let polls = 0; !(await page.evaluate(expression)); polls += 1) {
    if (polls === 600) throw new Error(`still false after 30 s: ${expression}`);
    await page.waitForTimeout(50);
  }
}
