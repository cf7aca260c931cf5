/** The lab's state is the text of its editor, and its address and printout have all of it. */

import test from "ava";
import type { Page } from "playwright-core";
import {
  listUnprinted,
  openAddress,
  printToText,
} from "../../../../reports/browser.test-helper.ts";
import { coreScenarios } from "../../../../scenarios/catalog/core-scenarios.ts";
import { linkTo, openLab, readEditor, replayDownload, settle } from "./lab.test-helper.ts";

const smallFile = "systems: [dynamodb]\nworkload: {rate: 5/s}\nduration: 10s\n";

/** Maps each node to the roles that the page shows at this time. */
async function readRoles(page: Page, seconds: number): Promise<Record<string, string>> {
  await page.fill("#lab-time", String(seconds));
  return page.evaluate(`Object.fromEntries([...document.querySelectorAll(".lab-node")].map((node) =>
    [node.dataset.place, [...node.querySelectorAll(".lab-role, li")].map((each) => each.textContent).join("|")]))`);
}

async function goBack(page: Page): Promise<string | null> {
  await page.evaluate("new Promise((done) => { onhashchange = () => done(); history.back(); })");
  return settle(page);
}

for (const topic of coreScenarios) {
  test.serial(
    `in ${topic}, each node that crashes had the role shown [needs chromium]`,
    async (t) => {
      const { page, click, assertQuiet } = await openLab(t, `#scenario=${topic}`);
      t.is(await settle(page), "");
      const shown = await readRoles(page, 0.5);
      const buttons = page.locator(".lab-node [data-action=crash]").filter({ visible: true });
      const labels = await buttons.evaluateAll((all) =>
        all.map((each) => each.getAttribute("aria-label")!),
      );
      const controls = await page.locator("#lab-choices legend").allTextContents();
      t.true(labels.length >= 3 && controls.length >= 2);
      for (const label of labels) {
        const node = label.replace("Crash ", "");
        await click(0.5, label);
        t.deepEqual(await readRoles(page, 0.4), shown, label);
        t.regex((await readRoles(page, 0.5))[node]!, /^down/, label);
        t.deepEqual(await page.locator("#lab-choices legend").allTextContents(), controls);
        t.true(await page.isVisible("#lab-edit"));
        t.true((await readEditor(page)).includes(`crash: ${node}`));
        t.is(await goBack(page), "");
      }
      assertQuiet();
    },
  );
}

test.serial("typed text survives a reload, a topic and Back [needs chromium]", async (t) => {
  const permissions = ["clipboard-read", "clipboard-write"];
  const { page, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile), {
    permissions,
  });
  const first = await getFingerprint();
  const typed = `${smallFile}setings: {leaderLease: 1s} # 100% mine & "yours"\n`;
  await page.fill("#lab-text", smallFile);
  await page.locator("#lab-text").pressSequentially(typed.slice(smallFile.length));
  await page.click("#lab-share");
  await page.getByRole("button", { name: "Copied" }).waitFor();
  const copied = new URL(await page.evaluate("navigator.clipboard.readText()"));
  t.is(new URLSearchParams(copied.hash.slice(1)).get("file"), typed);

  await page.click("#lab-run");
  await settle(page);
  await page.reload();
  t.regex((await settle(page))!, /^lab\.yaml:4:1: .*did you mean settings/);
  t.is(await readEditor(page), typed);
  const chooseTopic = async () => {
    await page.getByRole("link", { name: "gsi-lag" }).click();
    t.is(await settle(page), "");
    t.regex(await readEditor(page), /^question: How far/);
    t.is(await page.inputValue("#lab-scenario"), "gsi-lag");
  };
  await chooseTopic();
  await goBack(page);
  t.is(await readEditor(page), typed);
  await goBack(page);
  t.is(await getFingerprint(), first, "all of the typing is one step");

  await page.fill("#lab-text", `${typed}# not run`);
  await chooseTopic();
  await page.selectOption("#lab-scenario", "");
  await settle(page);
  t.is(await readEditor(page), `${typed}# not run`);
  const long = `${smallFile}# ${"too long for a link ".repeat(900)}`;
  await page.fill("#lab-text", long);
  await page.locator("#lab-text").blur();
  await page.reload();
  t.is(await getFingerprint(), first);
  t.is(await readEditor(page), long);
  assertQuiet();
});

test.serial("the lease and the seed are values of the file [needs chromium]", async (t) => {
  const { page, getFingerprint, assertQuiet } = await openLab(t, "#scenario=leader-election");
  await settle(page);
  const lease = page.locator("[data-name=lease][value='4s']");
  await lease.check();
  await settle(page);
  const text = await readEditor(page);
  await page.fill("#lab-text", `${text.replace("60/s", "20/s")}seed: 42\n`);
  await page.click("#lab-run");
  t.is(await settle(page), "");
  t.true(await lease.isChecked());
  t.is(await page.inputValue("#lab-seed"), "42");
  t.is(await page.textContent("#lab-replay"), "npx quorate run lab.yaml --seed 42");
  await page.click("#lab-next");
  const fingerprint = await getFingerprint();
  t.regex(await readEditor(page), /^seed: 43$/m);
  t.is(await replayDownload(t, page), fingerprint);
  assertQuiet();
});

test.serial("a window of 130 px draws the lanes [needs chromium]", async (t) => {
  const { page, assertQuiet } = await openLab(t, linkTo(smallFile));
  await settle(page);
  await page.setViewportSize({ width: 130, height: 600 });
  // A frozen tab would never answer, and would take all memory.
  await page.locator("#lab-lanes svg[width='163'] .time").first().waitFor({ timeout: 10_000 });
  t.true((await page.locator("#lab-lanes svg").boundingBox())!.width <= 130);
  await page.locator("#lab-lanes .time", { hasText: /^0\ss$/ }).click({ force: true });
  t.true(Number(await page.inputValue("#lab-time")) < 0.5);
  assertQuiet();
});

test.serial("the address of either tab restores its view [needs chromium]", async (t) => {
  const { page, click, assertQuiet } = await openLab(t, linkTo(smallFile));
  const readView = async (each: Page) => {
    await each.locator("#panel-plan[data-state=done]").waitFor({ timeout: 300_000 });
    const plan = [await each.inputValue("#plan-options"), await each.innerText("#plan-result")];
    await each.click("#tab-lab");
    t.is(await settle(each), "");
    const fields = ["#lab-time", "#lab-seed", "#lab-lease"];
    const values = await Promise.all(fields.map((field) => each.inputValue(field)));
    return [plan, values, await readEditor(each), await each.innerText("#panel-lab")];
  };
  await settle(page);
  await page.selectOption("#lab-lease", "1s");
  await page.click("#lab-next");
  await click(2, "Crash the leader");
  await page.fill("#lab-time", "4.5");
  await page.click("#tab-plan");
  await page.fill("#plan-options", "--wcu 100 --rate 120/s:1h");
  await page.press("#plan-options", "Enter");
  const other = await openAddress(page);
  t.deepEqual(await readView(other), await readView(page));
  assertQuiet();
});

test.serial("a printout has all of either tab [needs chromium] [needs pdftotext]", async (t) => {
  const { page, assertQuiet } = await openLab(t, "#scenario=leader-election");
  await settle(page);
  const text = `${await readEditor(page)}# ${"a long comment ".repeat(20)}that has not run`;
  await page.fill("#lab-text", text);
  t.deepEqual(await listUnprinted(page), []);
  const compact = (each: string) => each.replaceAll(/\s/g, "");
  const printed = compact(await printToText(page));
  const places = await page
    .locator(".lab-node :is(span, abbr):visible, .lab-fault span")
    .allInnerTexts();
  const lines = [...places, ...text.split("\n"), "was partitioned from a follower"];
  t.deepEqual(
    lines.filter((line) => !printed.includes(compact(line))),
    [],
  );

  await page.click("#tab-plan");
  await page.fill("#plan-options", "--wcu 100..2000 --rate 500/s:1h,3000/s:1h --max-cost 5");
  await page.press("#plan-options", "Enter");
  await page.locator("#panel-plan[data-state=done]").waitFor({ timeout: 300_000 });
  t.deepEqual(await listUnprinted(page), []);
  t.regex(await printToText(page), /limit\sof\s\$5/);
  assertQuiet();
});

test.serial("a scenario in code runs, but has nothing to edit [needs chromium]", async (t) => {
  const { page, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile));
  await settle(page);
  await page.selectOption("#lab-scenario", "two-writes-at-one-instant");
  await settle(page);
  await page.click("#lab-next");
  const fingerprint = await getFingerprint();
  const editors = page.locator("#lab-text, #lab-edit, [data-action], [data-entry], [data-control]");
  t.is(await editors.filter({ visible: true }).count(), 0);
  await page.reload();
  t.is(await getFingerprint(), fingerprint);
  t.is(await page.textContent("#lab-replay"), "npx quorate run two-writes-at-one-instant --seed 8");
  await goBack(page);
  await goBack(page);
  t.true(await page.isVisible("#lab-text"));
  t.is(await readEditor(page), smallFile);
  assertQuiet();
});
