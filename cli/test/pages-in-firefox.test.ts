/** Playwright drives only its own build of Firefox, so these tests use Puppeteer. */

import test, { type ExecutionContext } from "ava";
import { findFirefox } from "../../scripts/requirements.js";
import { pageKinds, writePage } from "./pages.test-helper.ts";

async function openInFirefox(t: ExecutionContext, url: string) {
  const { launch } = await import("puppeteer-core");
  const browser = await launch({ browser: "firefox", executablePath: findFirefox()! });
  t.teardown(() => browser.close());
  const page = await browser.newPage();
  page.setDefaultTimeout(300_000);
  const errors: unknown[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await page.setViewport({ width: 1280, height: 930 });
  await page.goto(url);
  async function readText(selector: string): Promise<string> {
    const read = () => page.evaluate(`document.querySelector("${selector}")?.textContent`);
    for (let polls = 0; polls < 1_200; polls += 1) {
      const text = await read();
      if (text) return String(text);
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    throw new Error(`${selector} has no text after 2 minutes`);
  }
  return { page, errors, readText };
}

for (const kind of pageKinds)
  test.serial(`Firefox opens the page and draws its charts: ${kind} [needs firefox]`, async (t) => {
    const { page, errors, readText } = await openInFirefox(t, (await writePage(t, kind)).url);
    t.truthy(await readText("h1"));
    await (await page.$("#expand-all"))?.click();
    if (await page.$("#study")) t.truthy(await readText("#study-charts svg text"));
    if (await page.$("#tip")) t.truthy(await readText(".canvas.mounted svg text"));
    if (await page.$(".film")) t.truthy(await readText(".film-plays .film-caption"));
    t.true(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"));
    t.deepEqual(errors, []);
  });

test.serial(
  "the overview and the playground rerun with Node's fingerprint [needs firefox]",
  async (t) => {
    const { url, cli } = await writePage(t, "overview");
    const words = "run leader-election --seed 7 --set lease=4s --json --no-report".split(" ");
    const { fingerprint } = JSON.parse((await cli.type(...words)).out);
    const { page, errors, readText } = await openInFirefox(t, `${url}#scenario-1.lease=4s`);
    t.is(await readText("#scenario-1[data-changed] .fingerprint"), fingerprint);
    await page.goto(await page.$eval("#scenario-1 a[data-playground]", (link) => link.href));
    t.is(await readText("#lab-fingerprint"), fingerprint);
    t.deepEqual(errors, []);
  },
);

test.serial("the playground's editor completes, reports and undoes [needs firefox]", async (t) => {
  const { url } = await writePage(t, "overview");
  const file = "systems: [dynamo]\nworkload: {rate: 2/s}\n";
  const link = new URL(`playground.html#${new URLSearchParams({ file })}`, url);
  const { page, errors, readText } = await openInFirefox(t, link.href);
  const readEditor = () => page.evaluate("document.getElementById('lab-editor').value");
  await readText("#lab-fingerprint");
  await page.click("#lab-edit");
  await page.keyboard.type("durat");
  t.is(await readText("[role=option] .cm-completionLabel"), "duration");
  // A locator retries if the last key redraws the list.
  await page.locator("#lab-editor [role=option]").click();
  await page.keyboard.type("2");
  t.regex(await readText("#lab-file-errors"), /^Line 3: invalid duration/);
  await page.keyboard.press("Tab");
  t.not(await page.evaluate("document.activeElement.id"), "lab-text");
  await page.reload();
  t.is(await readEditor(), `${file}duration: 2`);
  await readText("#lab-fingerprint");
  await page.click("#lab-undo");
  t.not(await readEditor(), `${file}duration: 2`);
  t.deepEqual(errors, []);
});
