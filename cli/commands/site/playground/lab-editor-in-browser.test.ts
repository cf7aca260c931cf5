/** The lab's editor helps to write a file, and no action of the playground loses input. */

import { readFileSync } from "node:fs";
import test from "ava";
import type { Page } from "playwright-core";
import {
  checkBothLayouts,
  findAccessibilityViolations,
  openAddress,
} from "../../../../reports/browser.test-helper.ts";
import { linkTo, openLab, readEditor, replayDownload, settle } from "./lab.test-helper.ts";

const smallFile = "systems: [dynamodb]\nworkload: {rate: 5/s}\nduration: 12s\n";

const findOption = (page: Page, label: string) =>
  page
    .locator("#lab-editor [role=option]")
    .filter({ has: page.locator(".cm-completionLabel").getByText(label, { exact: true }) });

/** The list leaves keys to the editor just after it has opened, and a move of the cursor closes it. */
async function waitForOption(page: Page, label: string): Promise<void> {
  await findOption(page, label).waitFor();
  await page.waitForTimeout(150);
}

/** Selects suggestions with the arrow key, and inserts each with Enter. */
async function pickByKeyboard(page: Page, ...labels: readonly string[]): Promise<void> {
  for (const label of labels) {
    await waitForOption(page, label);
    while ((await findOption(page, label).getAttribute("aria-selected")) !== "true")
      await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
  }
}

/** Holds back the simulator's replies. Returns a function that delivers them. */
async function holdReplies(page: Page): Promise<() => Promise<unknown>> {
  await page.evaluate(`{
    const { postMessage } = Worker.prototype;
    const released = new Promise((resolve) => (window.release = resolve));
    Worker.prototype.postMessage = function (message) {
      released.then(() => postMessage.call(this, message));
    };
  }`);
  return () => page.evaluate("release()");
}

test.serial(
  "typing during a click's run is kept, and Undo undoes the click [needs chromium]",
  async (t) => {
    const { page, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile));
    const first = await getFingerprint();
    t.is(await page.getAttribute("#lab-undo", "aria-disabled"), "true");
    const release = await holdReplies(page);
    await page.getByRole("button", { name: "Crash storage-a" }).click();
    await page.click("#lab-next");
    await page.press("#lab-text", "Control+Home");
    await page.keyboard.type("# first\n");
    await page.keyboard.press("Control+End");
    await page.keyboard.type("# la");
    t.is(await page.getAttribute("#panel-lab", "data-state"), "running");
    await release();
    const clicked = await getFingerprint();
    await page.keyboard.type("st");
    const edits = /^faults:\n {2}- \{at: 10s, crash: storage-a-1\}\n(topology: .*\n)?seed: 8\n/m;
    t.regex(await readEditor(page), edits);
    t.is((await readEditor(page)).replace(edits, ""), `# first\n${smallFile}# last`);
    t.is(await page.textContent("#lab-file-note"), "These edits have not run yet.");

    await page.keyboard.press("Control+z");
    await page.click("#lab-undo");
    t.is(await getFingerprint(), first);
    t.is(await readEditor(page), `# first\n${smallFile}# la`);
    t.is(await replayDownload(t, page), first, "the saved file has the default seed");
    await page.click("#lab-redo");
    t.is(await getFingerprint(), clicked);
    assertQuiet();
  },
);

test.serial("an edit is in the file and the address during its run [needs chromium]", async (t) => {
  const { page, assertQuiet } = await openLab(t, linkTo(smallFile));
  await settle(page);
  // No run ends, because the page does not get its result.
  await page.evaluate(`{
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message) {
      const { onmessage } = this;
      this.onmessage = (event) => event.data.value?.fingerprint || onmessage(event);
      postMessage.call(this, message);
    };
  }`);
  const crash = page.getByRole("button", { name: "Crash storage-a" });
  await crash.click();
  await page.waitForURL(/crash/);
  await crash.click();
  const release = await holdReplies(page);
  await page.selectOption("#lab-lease", "1s");
  await page.click("#lab-download");
  const mayLeave = () =>
    page.evaluate('dispatchEvent(new Event("beforeunload", { cancelable: true }))');
  t.false(await mayLeave());
  const [download] = await Promise.all([page.waitForEvent("download"), release()]);
  const text = await readEditor(page);
  t.deepEqual(text.match(/crash:|leaderLease: 1s/g), ["crash:", "leaderLease: 1s"]);
  t.is(readFileSync(await download.path(), "utf8"), `${text}seed: 7\n`);
  t.is(await page.getAttribute("#panel-lab", "data-state"), "running");
  t.true(await mayLeave());
  await page.reload();
  t.is(await settle(page), "");
  t.is(await readEditor(page), text);
  assertQuiet();
});

test.serial("the errors and the answer are visible from the editor [needs chromium]", async (t) => {
  const viewport = { width: 1280, height: 800 };
  const { page, assertQuiet } = await openLab(t, linkTo(smallFile), { viewport });
  const assertOnScreen = async (selector: string) => {
    for (const each of [selector, "#lab-editor"]) {
      const { y, height } = (await page.locator(each).boundingBox())!;
      t.true(y >= 0 && height > 10 && y + height <= viewport.height, each);
    }
  };
  await settle(page);
  await page.press("#lab-edit", "Enter");
  await page.keyboard.press("Control+a");
  await page.keyboard.insertText("duration: 8s\nfaults: [{at: 2s, crash: storage-a}]\nsystems: ");
  await page.keyboard.type("cassandra:QU");
  await page.locator("#lab-file-errors", { hasText: "QU" }).waitFor();
  await assertOnScreen("#lab-file-errors");
  await pickByKeyboard(page, "cassandra:QUORUM");
  await page.keyboard.press("Control+Enter");
  t.is(await settle(page), "");
  await assertOnScreen("#lab-status");

  // A result must not bring back a reader who has scrolled away.
  const release = await holdReplies(page);
  await page.keyboard.press("Control+Enter");
  await page.evaluate("scrollTo(0, 0)");
  await release();
  await settle(page);
  t.is(await page.evaluate("scrollY"), 0);
  assertQuiet();
});

test.serial(
  "after a reload, the page still has a way back to the file [needs chromium]",
  async (t) => {
    const mine = `# Mine\n${smallFile}faults:\n  - {at: 1s, crash: leader} # my fault\n`;
    const { page, click, assertQuiet } = await openLab(t, linkTo(mine));
    const act = async (action: Promise<unknown>) => {
      await action;
      await settle(page);
      return readEditor(page);
    };
    await settle(page);
    const topic = await act(page.selectOption("#lab-scenario", "leader-crash"));
    t.is(await act(page.reload()), topic);
    t.is(await act(page.selectOption("#lab-scenario", "")), mine);
    t.is(await act(page.click("#lab-undo")), topic);
    t.is(await act(page.click("#lab-undo")), mine);

    await page.press("#lab-text", "Control+End");
    await page.keyboard.type("typo");
    t.is(await act(page.reload()), `${mine}typo`);
    t.is(await act(page.click("#lab-undo")), mine);

    await click(2, "Remove:");
    const edited = await act(page.selectOption("#lab-database", "cassandra"));
    t.regex(edited, /^# Mine\n.*cassandra.*# my fault\n$/s);
    t.notRegex(edited, /faults:/);
    assertQuiet();
  },
);

test.serial("the keyboard alone writes a file from the completions [needs chromium]", async (t) => {
  const { page, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile));
  const first = await getFingerprint();
  const press = async (...keys: readonly string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await page.press("#lab-edit", "Enter");
  await press("Control+a", "Delete", "Control+Space");
  await pickByKeyboard(page, "systems", "dynamodb");
  await press("Enter", "Control+Space");
  await pickByKeyboard(page, "duration", "5s");
  await press("Enter", "Control+Space");
  await pickByKeyboard(page, "workload", "rate");
  // Enter must not replace it with the suggestion 20/s.
  await page.keyboard.type("2/s");
  await findOption(page, "20/s").waitFor();
  await press("Enter", "Backspace", "Control+Space");
  await pickByKeyboard(page, "faults", "at", "1s");
  await press("Enter", "Control+Space");
  await waitForOption(page, "crash");
  await press("ArrowDown");
  t.is(await page.locator("#lab-editor [role=option][aria-selected=true]").count(), 1);
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    t.deepEqual(await findAccessibilityViolations(page), []);
  }
  await pickByKeyboard(page, "crash", "leader");
  t.regex((await page.textContent("#lab-key-help"))!, /^crash: The machine loses power/);
  await press("Control+Enter");
  t.not(await getFingerprint(), first);
  t.is(
    await readEditor(page),
    "systems: dynamodb\nduration: 5s\nworkload:\n  rate: 2/s\nfaults:\n  - at: 1s\n    crash: leader",
  );
  await press("Shift+Tab");
  t.is(await page.getAttribute(":focus", "id"), "lab-open");
  await press("Tab", "Tab");
  t.is(await page.locator("#lab-text:focus").count(), 0);

  await page.locator(".cm-line span", { hasText: "duration" }).hover();
  t.regex((await page.textContent(".cm-tooltip-hover"))!, /^duration: The length of the workload/);
  assertQuiet();
});

test.serial(
  "a phone shows errors at their line, and completes by touch [needs chromium]",
  async (t) => {
    const phone = { viewport: { width: 390, height: 700 }, hasTouch: true, isMobile: true };
    const { page, assertQuiet } = await openLab(t, linkTo(smallFile), phone);
    await settle(page);
    await page.tap("#lab-suggest");
    await findOption(page, "faults").tap();
    await findOption(page, "at").tap();
    const { x, width } = (await page.locator(".cm-tooltip-autocomplete").boundingBox())!;
    t.true(x >= 0 && x + width <= phone.viewport.width);
    await findOption(page, "1s").tap();
    t.is(await readEditor(page), `${smallFile}faults:\n  - at: 1s`);

    await page.fill("#lab-text", `${smallFile}faults: [{at:2s, crash:leader}]`);
    await page.getByText('Line 4: a space is missing after the colon: expected "at: 2s"').waitFor();
    t.is(await page.textContent(".cm-lintRange-error"), "at");
    t.deepEqual(await page.locator(".cm-lineNumbers :visible").allInnerTexts(), [
      "1",
      "2",
      "3",
      "4",
    ]);
    await checkBothLayouts(t, page);
    assertQuiet();
  },
);

const createTemplate = (...names: readonly string[]) => ({
  name: `${names[0]}.yaml`,
  mimeType: "text/plain",
  buffer: Buffer.from(
    `Resources:${names
      .map(
        (name) => `
  ${name}:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: ${name}
      Tags: [{Key: stack, Value: !Sub "x"}]
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      ProvisionedThroughput: {ReadCapacityUnits: 5, WriteCapacityUnits: 5}`,
      )
      .join("")}`,
  ),
});

test.serial("a plan never answers without a file that it had [needs chromium]", async (t) => {
  const { page, assertQuiet } = await openLab(t, linkTo(smallFile));
  const readPlan = async (each = page) => {
    await each
      .locator("#panel-plan[data-state]:not([data-state=running])")
      .waitFor({ timeout: 300_000 });
    return each.locator("#plan-status, #plan-error, #plan-result .outcome").allInnerTexts();
  };
  await settle(page);
  await page.setInputFiles("#lab-file", createTemplate("orders"));
  t.regex(
    (await settle(page))!,
    /^orders\.yaml is a CloudFormation template, .* Capacity plan tab/,
  );
  t.is(await readEditor(page), smallFile);

  await page.click("#tab-plan");
  await page.fill("#plan-options", "--rate 100/s:1h");
  await page.setInputFiles("#plan-table", createTemplate("users", "carts"));
  await page.getByRole("button", { name: "carts" }).click({ timeout: 300_000 });
  const answer = ["", "", "▲ No"];
  t.deepEqual(await readPlan(), answer);
  await page.setInputFiles("#plan-table", createTemplate("orders"));
  t.deepEqual(await readPlan(), answer, "the selected table was one of the other file");

  await page.reload();
  const request = await readPlan();
  t.regex(request.join("|"), /^This plan needs orders\.yaml\. [^|]*\|$/);
  await page.press("#plan-options", "Enter");
  t.deepEqual(await readPlan(), request);
  const shared = await openAddress(page);
  t.deepEqual(await readPlan(shared), request);
  await shared.click("[data-removes=plan-table]");
  t.regex((await readPlan(shared)).at(-1)!, /Yes/);
  await page.setInputFiles("#plan-table", createTemplate("orders"));
  t.deepEqual(await readPlan(), answer);
  await page.click("#tab-lab");
  t.is(await settle(page), "");
  assertQuiet();
});
