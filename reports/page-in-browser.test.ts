/** Tests the layout and accessibility of reports from real runs in a real browser. */

import test from "ava";
import leaderCrash from "../scenarios/catalog/failover/leader-crash.ts";
import minorityCut from "../scenarios/catalog/partitions/network-partition.ts";
import { runScenario } from "../scenarios/engine/run.ts";
import type { Scenario } from "../scenarios/engine/scenario.ts";
import { findMinimalRun } from "../scenarios/engine/shrinking/minimal-run.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "./browser.test-helper.ts";
import { renderReport } from "./page.ts";
import { sampleOutage } from "./sample-recording.ts";

function pageOf(scenario: Scenario, changes: Readonly<Record<string, string>> = {}): string {
  const { recording } = runScenario(scenario, { seed: 7, changes, mode: "fast", record: true });
  const why = findMinimalRun(scenario, recording.result, { changes, budget: 200_000 });
  return renderReport({ ...recording, ...(why && { leastRun: why }) });
}

/** DynamoDB error names can be wider than a phone screen. */
function pageWithLongWords(): string {
  const { result, cases } = sampleOutage(12);
  const sentence = "2,586 refused (24,270 TableReadKeyRangeThroughputExceededTableWriteKeyRange).";
  const [one] = cases;
  const own = { ...one!, result: { ...one!.result, sentence } };
  return renderReport({ result: { ...result, sentence, cases: [own.result] }, cases: [own] });
}

const pages: readonly (readonly [what: string, page: () => string])[] = [
  ["a failover", () => pageOf(leaderCrash)],
  ["two cases", () => pageOf(minorityCut)],
  ["long words", pageWithLongWords],
  ["a violation", () => pageOf(minorityCut, { bug: "ack-before-quorum" })],
];

const looks = {
  light: { colorScheme: "light" },
  dark: { colorScheme: "dark" },
  "a phone": { colorScheme: "light", viewport: { width: 390, height: 844 } },
} as const;

test.serial(
  "dragging in one chart zooms all charts, and text search finds operations [needs chromium]",
  async (t) => {
    const browser = await openBrowser(t);
    const { page, errors } = await openPage(t, browser, renderReport(sampleOutage(12)));
    const spans = (): Promise<readonly string[]> =>
      page
        .locator('svg.over-time[id$="-whole"]')
        .evaluateAll((all) =>
          all.map((each) => `${each.getAttribute("data-from")} ${each.getAttribute("data-until")}`),
        );
    const whole = await spans();
    const chart = page.locator(".timeline svg.over-time").first();
    await chart.scrollIntoViewIfNeeded();
    const box = (await chart.boundingBox())!;
    const at = (share: number) => [box.x + box.width * share, box.y + 40] as const;
    await page.mouse.move(...at(0.4));
    await page.mouse.down();
    await page.mouse.move(...at(0.5), { steps: 4 });
    await page.mouse.up();
    const close = await spans();
    t.true(whole.length > 1 && close.every((span, index) => span !== whole[index]), close.join());
    t.is(new Set(close).size, 1, "all charts of the whole run show the same interval");
    await page.getByRole("button", { name: "Reset zoom" }).click();
    t.deepEqual(await spans(), whole);

    const find = page.getByLabel("Find operations");
    await find.fill("put ok");
    const count = await page.locator(".find output").textContent();
    t.regex(count ?? "", /^[1-9]\d* of \d+$/);
    await find.fill("no such key");
    t.regex((await page.locator(".find output").textContent()) ?? "", /^0 of [1-9]/);
    t.deepEqual(errors, []);
  },
);

for (const [what, render] of pages) {
  test.serial(
    `the page of ${what} is accessible and makes no network requests [needs chromium]`,
    async (t) => {
      const browser = await openBrowser(t);
      const text = render();
      for (const [name, look] of Object.entries(looks)) {
        const { page, errors, requests } = await openPage(t, browser, text, look);
        t.deepEqual(await findAccessibilityViolations(page), [], name);
        t.deepEqual({ errors, requests }, { errors: [], requests: [] }, name);
        const sideways = await page.evaluate(
          "document.documentElement.scrollWidth - document.documentElement.clientWidth",
        );
        t.is(sideways, 0, `${name}: the page does not scroll sideways`);
      }

      const { page } = await openPage(t, browser, text);
      const answer = await page.locator(".answer").boundingBox();
      t.true(answer !== null && answer.y + answer.height < 930, "the first screen has the answer");
      const heights: readonly number[] = await page.locator("main svg[role]").evaluateAll((all) =>
        all.map((picture) => {
          const { top, bottom, width } = picture.getBoundingClientRect();
          return width > 0 ? Math.min(bottom, 930) - top : 0;
        }),
      );
      t.true(Math.max(...heights) > 60, "and a picture");
    },
  );
}
