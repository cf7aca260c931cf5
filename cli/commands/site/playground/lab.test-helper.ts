/** Drives the lab in Chromium. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ExecutionContext } from "ava";
import type { BrowserContextOptions, Page } from "playwright-core";
import { openBrowser, openPage } from "../../../../reports/browser.test-helper.ts";
import { bundlePlayground } from "../../../../scripts/bundle-playground.ts";
import { describeScenarios } from "../../../catalog/describe-scenarios.ts";
import { createTestCli } from "../../../commands.test-helper.ts";
import { playgroundPage } from "./page.ts";

const scenarios = new URL("../../../../scenarios/catalog/", import.meta.url);
let built: Promise<string> | undefined;
export function buildPage(): Promise<string> {
  built ??= (async () =>
    playgroundPage(await describeScenarios({ scenarios }), await bundlePlayground()))();
  return built;
}

export const linkTo = (file: string): string => `#${new URLSearchParams({ file })}`;

/** The editor draws only the lines in view, so its element has the text. */
export const readEditor = (page: Page): Promise<string> =>
  page.evaluate('document.getElementById("lab-editor").value');

/** Waits for the run. Returns its error, or an empty string. */
export async function settle(page: Page): Promise<string | null> {
  await page
    .locator("#panel-lab[data-state]:not([data-state=running])")
    .waitFor({ timeout: 300_000 });
  return page.textContent("#lab-error");
}

export async function openLab(
  t: ExecutionContext,
  hash: string,
  options: BrowserContextOptions = {},
) {
  const opened = await openPage(t, await openBrowser(t), await buildPage(), { hash, ...options });
  const { page } = opened;
  return {
    page,
    assertQuiet: () => t.deepEqual([opened.errors, opened.requests], [[], []]),
    async getFingerprint(): Promise<string> {
      t.is(await settle(page), "");
      return (await page.textContent("#lab-fingerprint"))!;
    },
    async click(seconds: number, name: string): Promise<void> {
      await page.fill("#lab-time", String(seconds));
      await page.getByRole("button", { name }).click();
      t.is(await settle(page), "");
    },
    async follow(link: string): Promise<string | null> {
      await page.evaluate(
        `new Promise((done) => { addEventListener("hashchange", () => done()); location.hash = ${JSON.stringify(link)}; })`,
      );
      return settle(page);
    },
  };
}

/** Downloads the page's file and runs it, on the seed that it has. Returns the fingerprint. */
export async function replayDownload(t: ExecutionContext, page: Page): Promise<string> {
  const cli = createTestCli(t).with({ scenarios });
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.click("#lab-download"),
  ]);
  writeFileSync(
    join(cli.directory, download.suggestedFilename()),
    readFileSync(await download.path()),
  );
  const { out, err } = await cli.type("run", "lab.yaml", "--json", "--no-report");
  t.not(out, "", err);
  const { seed, fingerprint } = JSON.parse(out);
  t.is(await page.textContent("#lab-replay"), `npx quorate run lab.yaml --seed ${seed}`);
  return fingerprint;
}
