import test from "ava";
import { gzip } from "pako";
import { openBrowser, openPage } from "../../../../reports/browser.test-helper.ts";
import leaderCrash from "../../../../scenarios/catalog/failover/leader-crash.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { bundlePlayground } from "../../../../scripts/bundle-playground.ts";
import { describeScenarios } from "../../../catalog/describe-scenarios.ts";
import { playgroundPage } from "./page.ts";

test("a browser produces the same events as Node, and a click isolates a zone [needs chromium]", async (t) => {
  const scenarios = new URL("../../../../scenarios/catalog/", import.meta.url);
  const text = playgroundPage(await describeScenarios({ scenarios }), await bundlePlayground());
  t.true(gzip(new TextEncoder().encode(text)).length < 1_000_000);
  const browser = await openBrowser(t);
  const hash = "#scenario=leader-crash&seed=7";
  const { page, errors, requests } = await openPage(t, browser, text, { hash });
  const answered = async (): Promise<string | null> => {
    await page.locator("body:not([data-state=running])").waitFor({ timeout: 300_000 });
    return page.locator("body").getAttribute("data-fingerprint");
  };
  const options = { seed: 7, changes: {}, mode: "fast", record: false } as const;
  const { fingerprint } = runScenario(leaderCrash, options).recording.result;
  t.is(await answered(), fingerprint);

  // Click a corner of the zone, where no machine is drawn.
  await page.locator(".film-stage [data-zone=b]").click({ position: { x: 20, y: 60 } });
  t.not(await answered(), fingerprint);
  t.regex(new URL(page.url()).hash, /^#scenario=leader-crash&seed=7&cuts=b%404\.8\d+$/);
  t.is(await page.locator("#cuts button").count(), 1);
  t.deepEqual([errors, requests], [[], []]);
});
