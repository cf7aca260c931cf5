import test from "ava";
import { findAccessibilityViolations } from "../../../../reports/browser.test-helper.ts";
import { coreScenarios } from "../../../../scenarios/catalog/core-scenarios.ts";
import { linkTo, openLab, readEditor, replayDownload, settle } from "./lab.test-helper.ts";

const smallFile = "systems: [dynamodb]\nworkload: {rate: 20/s, keys: 5}\nduration: 15s\n";

test.serial(
  "each topic opens with its controls, and the command line replays a change [needs chromium]",
  async (t) => {
    const { page, follow, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile));
    const waitForChange = (before: string) =>
      page.locator("#lab-fingerprint", { hasNotText: before }).waitFor({ timeout: 300_000 });
    await settle(page);
    t.deepEqual(await page.locator("#lab-presets a").allTextContents(), [...coreScenarios]);
    for (const name of coreScenarios) {
      const before = await getFingerprint();
      await page.getByRole("link", { name, exact: true }).click();
      await waitForChange(before);
      const original = await getFingerprint();
      await page.press("#lab-choices fieldset:first-child :checked", "ArrowRight");
      await waitForChange(original);
      t.is(await page.locator("#lab-choices :focus:checked").count(), 1);
      t.is(await page.inputValue("#lab-scenario"), name);
      const changed = await getFingerprint();
      await page.click("#lab-edit");
      await page.locator("#lab-text:focus").waitFor({ timeout: 300_000 });
      t.regex(await readEditor(page), /^controls:/m);
      t.deepEqual(
        [await getFingerprint(), await replayDownload(t, page)],
        [changed, changed],
        name,
      );
    }
    const last = await getFingerprint();
    await page.reload();
    t.is(await getFingerprint(), last);
    t.is(await follow("#scenario=hot-partition-throttling&seed=7&set=shards%3D1&v=3"), "");
    t.is(await getFingerprint(), last);
    assertQuiet();
  },
);

test.serial(
  "on a phone, a topic reveals its result and Back restores the file [needs chromium]",
  async (t) => {
    const viewport = { width: 390, height: 700 };
    const { page, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile), { viewport });
    const first = await getFingerprint();
    const isOnFirstScreen = async (selector: string) => {
      const { y, height } = (await page.locator(selector).boundingBox())!;
      return y >= 0 && y + height < viewport.height;
    };
    t.true(await isOnFirstScreen("#lab-presets"));
    t.true(await isOnFirstScreen("#lab-answer .outcome"));
    t.is(await page.locator(".lab-controls select:visible").count(), 3);
    await page.getByRole("link", { name: "gsi-lag" }).click();
    await page.locator("#lab-fingerprint", { hasNotText: first }).waitFor({ timeout: 300_000 });
    t.true(await isOnFirstScreen("#lab-answer .outcome"));
    t.regex((await page.textContent("#lab-answer"))!, /GSI/);
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme });
      t.deepEqual(await findAccessibilityViolations(page), []);
    }
    t.is(await page.evaluate("document.documentElement.scrollWidth"), viewport.width);
    await page.goBack();
    await page.locator("#lab-fingerprint", { hasText: first }).waitFor({ timeout: 300_000 });
    t.is(await readEditor(page), smallFile);
    await page.click("#tab-plan");
    await page.click("#plan-example");
    await page.locator("#plan-result .outcome").waitFor({ timeout: 300_000 });
    t.is(await page.textContent("#plan-result .outcome"), "▲ No");
    t.true(await isOnFirstScreen("#plan-result .outcome"));
    assertQuiet();
  },
);

test.serial(
  "the command line replays a GSI, faults of its leader and a hot key [needs chromium]",
  async (t) => {
    const { page, click, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile));
    const seen = new Set([await getFingerprint()]);
    const assertReplayed = async (headline: RegExp) => {
      const fingerprint = await getFingerprint();
      t.false(seen.has(fingerprint));
      seen.add(fingerprint);
      t.regex((await page.textContent("#lab-status"))!, headline);
      t.is(await replayDownload(t, page), fingerprint);
    };
    await page.click("#lab-workload summary");
    await page.selectOption("#lab-index", "on");
    await assertReplayed(/lag/);
    t.regex((await page.textContent("#lab-notes"))!, /GSI by-state: key state/);

    for (const action of ["Crash", "Pause", "Isolate"]) {
      await click(3, `${action} the leader of GSI by-state`);
      await click(8, "Heal the leader of GSI by-state");
      await assertReplayed(/GSI by-state lagged by up to \d\.\d+\ss/);
      const fault = (await page.textContent(".lab-fault"))!;
      const [, node] = /^(\S+) \(the leader of GSI by-state\) \w+ from 3\.0\ss to 8/.exec(fault)!;
      const leaders = page.locator(`[data-place=${node}] li[data-look=serving]`, {
        hasText: "GSI",
      });
      await page.fill("#lab-time", "2");
      t.is(await leaders.count(), 1);
      await page.fill("#lab-time", "7");
      t.is(await leaders.count(), 0);
      await click(7, "Remove:");
    }
    await click(3, "Step down the leader of GSI by-state");
    await assertReplayed(/^Available/);
    await click(3, "Remove:");

    await page.selectOption("#lab-index", "");
    await page.selectOption("#lab-hot-key", "3000");
    await assertReplayed(/hot-key exceeded a partition's limit of 1,000\sWCU/);
    t.is(await page.getByText("GSI leader").count(), 0);
    await page.selectOption("#lab-hot-key", "500");
    await assertReplayed(/^Available/);

    await page.selectOption("#lab-hot-key", "");
    await page.selectOption("#lab-database", "dynamodb-partition");
    await assertReplayed(/^Available/);
    t.is(await page.locator(".lab-node").count(), 3);
    t.false(await page.isVisible("#lab-index"));
    t.true(await page.getByText("no secondary indexes", { exact: true }).isVisible());
    t.true(await page.getByText("no throughput limits", { exact: true }).isVisible());
    assertQuiet();
  },
);

test.serial(
  "the command line replays clicks on a Region, a zone and a node [needs chromium]",
  async (t) => {
    const file = `${smallFile.replace("20/s", "5/s")}topology: {regions: [us-east-1, eu-west-1]}\n`;
    const { page, click, follow, getFingerprint, assertQuiet } = await openLab(t, linkTo(file));
    await settle(page);
    await click(2, "Partition Region eu-west-1");
    await click(4, "Heal Region eu-west-1");
    await click(6, "Partition zone us-east-1-b");
    await click(8, "Crash storage-eu-west-1-a-1");
    t.is(await page.locator(".lab-fault").count(), 3);
    t.is(await replayDownload(t, page), await getFingerprint());
    const error = await follow(linkTo(`${smallFile}table: tables.yaml#Orders`));
    t.regex(error!, /lab\.yaml:4:8: the lab cannot read the table file "tables\.yaml#Orders"/);
    assertQuiet();
  },
);
