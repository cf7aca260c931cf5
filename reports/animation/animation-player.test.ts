import test from "ava";
import type { Animation } from "../../properties/results/animation.ts";
import leaderCrash from "../../scenarios/catalog/generated/leader-crash.generated.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "../browser.test-helper.ts";
import { findLabelProblems } from "../label-check.test-helper.ts";
import { renderPlainPage } from "../layout/html-page.ts";
import { renderReport } from "../page.ts";
import { markup } from "../text/escape.ts";
import { animationScript, renderAnimation, renderAnimationSection } from "./animation-section.ts";

const options = { seed: 7, mode: "fast", record: true } as const;
const { recording } = runScenario(leaderCrash, options);
const crash = recording.cases[0]!.film!;

test("an animation plays, pauses, steps by keys and buttons, and stores its step in the URL [needs chromium]", async (t) => {
  const browser = await openBrowser(t);
  const text = renderReport(recording);
  const { page, errors, requests } = await openPage(t, browser, text, { hash: "#film=3" });
  const caption = async () => (await page.locator(".film-caption").textContent()) ?? "";
  const hash = () => new URL(page.url()).hash;
  t.regex(await caption(), /^storage-c has lost contact with the leader/);
  await page.locator(".film-stage").press("ArrowRight");
  t.regex(await caption(), /^storage-c runs for leader/);
  t.regex(hash(), /^#film=4&frame=[\d.]+$/);
  await page.locator(".film-back").click();
  t.regex(hash(), /^#film=3(&frame=[\d.]+)?$/);
  await page.locator(".film-strip a").first().click();
  const events = crash.steps[0]!.events!.map((event) => event.text);
  for (const [index, control] of ["play", "on", "seek", "speed"].entries()) {
    await page.locator(`.film-${control}`).press("ArrowLeft");
    t.is(await page.locator(".film-event").textContent(), events.at(-2 - index)!, control);
  }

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

test("animations that are hidden or inserted later play on their own, and leave the URL alone [needs chromium]", async (t) => {
  const render = (id: string) => renderAnimation({ animation: crash, operations: [] }, { id });
  const content = markup`${render("one")}<details>${render("two")}</details><template>${render("three")}</template>${animationScript}`;
  const html = renderPlainPage("Tour", content).markup;
  const { page, errors } = await openPage(t, await openBrowser(t), html, { hash: "#film=1" });
  await page.evaluate(`document.querySelector("details").open = true;
    document.querySelector("main").append(document.querySelector("template").content)`);
  const readTime = async (id: string) =>
    Number(await page.locator(`#${id}`).getAttribute("data-time"));
  const readTitles = (id: string) =>
    page.locator(`#${id} .film-stage .film-name:visible`).allTextContents();
  await page.locator("#two .film-strip a").first().click();
  await page.locator("#three .film-strip a").last().click();
  t.deepEqual(await readTitles("one"), ["old leader", "follower", "new leader"]);
  t.deepEqual(await readTitles("two"), ["leader", "follower", "follower"]);
  t.deepEqual(await readTitles("three"), ["old leader", "follower", "leader"]);
  t.is(await readTime("one"), crash.steps[4]!.from);
  t.is(await readTime("two"), crash.steps[0]!.until);
  t.is(new URL(page.url()).hash, "#film=1&open=.1");
  t.is(
    await page.locator('#one .film-node[data-machine="storage-b"]').getAttribute("data-zone"),
    "b",
  );
  await page.setViewportSize({ width: 390, height: 800 });
  t.deepEqual(await readTitles("one"), ["old leader", "follower", "new leader"]);
  const stage = (await page.locator("#one .film-narrow").boundingBox())!;
  t.true(stage.x + stage.width <= 390 && stage.height < 400);
  t.deepEqual(await findLabelProblems(page, "#one"), []);
  t.deepEqual(await findAccessibilityViolations(page), []);
  await page.locator("#one .film-play").click();
  t.true((await readTime("one")) < crash.steps[1]!.from, "it plays from the start");
  t.deepEqual(errors, []);
});

/** Adds replicas with long names and values, spread over zones. */
function widen(count: number, zones: number): Animation {
  const added = Array.from({ length: count }, (_, index) => ({
    role: `orders-00002@storage-eu-west-${index}`,
    machine: `storage-eu-west-${index}`,
    zone: `eu-${index % zones}`,
    part: "keeper" as const,
  }));
  const values = ["book pen mug", "book | book pen mug", "nothing", "x".repeat(90), "1234567"];
  const copies = added.map(({ role }, index) => ({
    at: 0,
    role,
    text: values[index % values.length]!,
  }));
  return { ...crash, roles: [...crash.roles, ...added], copies: [...copies, ...crash.copies] };
}

test("every step is readable and fits into 580 px, with 3 to 64 nodes [needs chromium]", async (t) => {
  const browser = await openBrowser(t);
  for (const film of [crash, widen(4, 2), widen(6, 6), widen(61, 6)]) {
    const html = renderPlainPage(
      "Film",
      renderAnimationSection({ animation: film, operations: [] }),
    ).markup;
    const { page } = await openPage(t, browser, html);
    for (const link of await page.locator(".film-strip a").all()) {
      await link.dispatchEvent("click");
      t.deepEqual(await findLabelProblems(page), [], `${film.roles.length} roles`);
      const { height } = (await page.locator("#film").boundingBox())!;
      t.true(height <= 580, `${height} px with ${film.roles.length} roles`);
    }
  }
});
