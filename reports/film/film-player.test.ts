import test from "ava";
import leaderCrash from "../../scenarios/catalog/failover/leader-crash.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import { openBrowser, openPage } from "../browser.test-helper.ts";
import { renderReport } from "../page.ts";

test("an animation plays, pauses, steps by keys and buttons, and stores its step in the URL [needs chromium]", async (t) => {
  const browser = await openBrowser(t);
  const options = { seed: 7, changes: {}, mode: "fast", record: true } as const;
  const text = renderReport(runScenario(leaderCrash, options).recording);
  const { page, errors, requests } = await openPage(t, browser, text, { hash: "#film=3" });
  const caption = async () => (await page.locator(".film-caption").textContent()) ?? "";
  const hash = () => new URL(page.url()).hash;
  t.regex(await caption(), /^storage-c has lost contact with the leader/);
  await page.locator(".film-stage").press("ArrowRight");
  t.regex(await caption(), /^storage-c runs for leader/);
  t.is(hash(), "#film=4");
  await page.locator(".film-back").click();
  t.is(hash(), "#film=3");

  const at = async () => Number(await page.locator(".film-seek").inputValue());
  const before = await at();
  await page.locator(".film-stage").press("Space");
  while ((await at()) < before + 0.3) await page.waitForTimeout(50);
  await page.locator(".film-stage").press("Space");
  const paused = await at();
  await page.waitForTimeout(200);
  t.is(await at(), paused);
  t.is(await page.locator(".film-play").textContent(), "▶ Play");
  t.deepEqual([errors, requests], [[], []]);
});
