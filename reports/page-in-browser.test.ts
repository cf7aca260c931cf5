/** Tests the layout and accessibility of reports from real runs in a real browser. */

import test, { type ExecutionContext } from "ava";
import type { Browser, Page } from "playwright-core";
import type { RunRecording } from "../properties/results/run-result.ts";
import leaderCrash from "../scenarios/catalog/generated/leader-crash.generated.ts";
import minorityCut from "../scenarios/catalog/generated/network-partition.generated.ts";
import { compare } from "../scenarios/comparison/compare.ts";
import { runScenario } from "../scenarios/engine/run.ts";
import type { Scenario } from "../scenarios/engine/scenario.ts";
import { findMinimalRun } from "../scenarios/engine/shrinking/minimal-run.ts";
import { dynamo } from "../scenarios/systems/dynamo.ts";
import { dynamodb } from "../scenarios/systems/dynamodb.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "./browser.test-helper.ts";
import { renderComparison } from "./comparison/page.ts";
import { renderReport } from "./page.ts";
import { sampleDrift, sampleOutage } from "./test/sample/recording.ts";

let sharedBrowser: Promise<Browser> | undefined;
const getBrowser = (): Promise<Browser> => (sharedBrowser ??= openBrowser({ teardown() {} }));
test.after.always(async () => (await sharedBrowser)?.close());

async function open(
  t: ExecutionContext,
  text: string,
  options?: Parameters<typeof openPage>[3],
): ReturnType<typeof openPage> {
  const opened = await openPage(t, await getBrowser(), text, options);
  t.teardown(() => opened.page.context().close());
  return opened;
}

function record(scenario: Scenario, changes: Readonly<Record<string, string>> = {}): RunRecording {
  const { recording } = runScenario(scenario, {
    seed: 7,
    settings: changes,
    mode: "fast",
    record: true,
  });
  const why = findMinimalRun(scenario, recording.result, { changes, budget: 200_000 });
  return { ...recording, ...(why && { leastRun: why }) };
}

let failover: RunRecording | undefined;
const getFailover = (): RunRecording => (failover ??= record(leaderCrash));
let violation: RunRecording | undefined;
const getViolation = (): RunRecording =>
  (violation ??= record(minorityCut, { bug: "ack-before-quorum" }));

const getHeight = async (page: Page): Promise<number> =>
  Number(await page.evaluate("document.documentElement.scrollHeight"));

const listIds = (page: Page, selector: string): Promise<string[]> =>
  page.locator(selector).evaluateAll((all) => all.map(({ id }) => id));

const togglePanel = (page: Page, id: string): Promise<void> =>
  page.locator(`#${id} > summary`).click();

const selectTimeline = (number: number) => `[data-chart=timeline][data-case="${number}"]`;

async function isOnScreen(page: Page, id: string): Promise<boolean> {
  const element = page.locator(id.startsWith("[") ? id : `[id="${id}"]`);
  await element.waitFor({ state: "attached" });
  const box = await element.boundingBox();
  return box !== null && box.y + box.height >= 0 && box.y < 930;
}

/** Changes the fragment, and waits until the page has handled the change. */
const goToFragment = (page: Page, id: string): Promise<unknown> =>
  page.evaluate(`new Promise((done) => {
    addEventListener("hashchange", () => done(), { once: true });
    location.hash = ${JSON.stringify(id)};
  })`);

/** A failed run with a shrunk example, warnings, and 20 cases with long names. */
function pageWithManyCases(): string {
  const { result, leastRun, cases: realCases } = getViolation();
  const sample = sampleDrift("holds");
  const warnings = Array.from({ length: 30 }, (_, index) => `index ${index} would be rejected`);
  const cases = Array.from({ length: 20 }, (_, index) => {
    // The first case is real, so that the page has a lead picture.
    const one = index === 0 ? realCases[0]! : sample.cases[index % 2]!;
    const name = `${index}: majority writes and linearizable reads, with the primary on the minority side`;
    return { ...one, result: { ...one.result, name, warnings } };
  });
  return renderReport({
    result: { ...result, cases: cases.map((each) => each.result) },
    cases,
    leastRun: { ...leastRun!, case: cases[0]!.result.name },
  });
}

function comparisonPage(): string {
  const contenders = [
    { name: "dynamodb", system: dynamodb() },
    { name: "dynamo", system: dynamo() },
  ];
  return renderComparison(compare(minorityCut, contenders, { seed: 7 }), "npx quorate compare");
}

/** DynamoDB error names can be wider than a phone screen. */
function pageWithLongWords(): string {
  const { result, cases } = sampleOutage(12);
  const sentence = "2,586 refused (24,270 TableReadKeyRangeThroughputExceededTableWriteKeyRange).";
  const [one] = cases;
  const own = { ...one!, result: { ...one!.result, sentence } };
  return renderReport({
    result: { ...result, explanation: sentence, cases: [own.result] },
    cases: [own],
  });
}

const pages: readonly (readonly [what: string, page: () => string])[] = [
  ["a failover", () => renderReport(getFailover())],
  ["two cases", () => renderReport(record(minorityCut))],
  ["long words", pageWithLongWords],
  ["a violation", () => renderReport(getViolation())],
  ["20 cases", pageWithManyCases],
  ["a comparison", comparisonPage],
];

const looks = {
  light: { colorScheme: "light" },
  dark: { colorScheme: "dark" },
  "a phone": { colorScheme: "light", viewport: { width: 390, height: 844 } },
} as const;

test.serial(
  "the switcher starts at the main case, and panels are drawn when opened [needs chromium] [check]",
  async (t) => {
    const recording = sampleDrift("broken");
    const text = renderReport({
      ...recording,
      result: { ...recording.result, lead: { cases: [1] } },
    });
    const { page, errors } = await open(t, text);
    t.deepEqual(await listIds(page, ".case:visible"), ["case-2"]);
    t.is(await page.locator(".case .panel svg, .case .panel table").count(), 0);
    await page.locator("#case-2-checks > summary").press("Enter");
    await page.locator("#case-2-checks table").waitFor();

    await page.locator("#case-switcher").press("ArrowUp");
    t.deepEqual(await listIds(page, ".case:visible"), ["case-1"]);
    t.deepEqual(await listIds(page, ".panel[open]:visible"), ["case-1-checks"]);
    t.is(new URL(page.url()).hash, "#open=case-2-checks,case-1-checks&case=1");

    await page.emulateMedia({ media: "print" });
    await page.evaluate("dispatchEvent(new Event('beforeprint'))");
    t.deepEqual(
      await listIds(page, ".panel:visible"),
      ["case-1-checks", "case-2-checks"],
      "only open panels print",
    );
    t.true(
      await page
        .locator(`${selectTimeline(1)} svg`)
        .first()
        .isVisible(),
    );
    await page.evaluate("dispatchEvent(new Event('afterprint'))");
    await page.emulateMedia({ media: "screen" });
    t.deepEqual(await listIds(page, ".panel[open]:visible"), ["case-1-checks"]);

    await page.getByRole("button", { name: "Expand all" }).click();
    t.true((await page.locator("#details .panel details:visible").count()) > 0);
    t.is(await page.locator("#details details:not([open]):visible").count(), 0);
    await page.getByRole("button", { name: "Collapse all" }).click();
    t.is(await page.locator(".panel[open]:visible").count(), 0);
    t.deepEqual(errors, []);

    const plain = await open(t, text, { javaScriptEnabled: false });
    t.deepEqual(await listIds(plain.page, ".case:visible"), ["case-1", "case-2"]);
    await togglePanel(plain.page, "case-2-checks");
    t.true(await plain.page.locator("#case-2-checks table").isVisible());
  },
);

test.serial("after Expand all, every case prints with its charts [needs chromium]", async (t) => {
  const { result, ...recording } = record(minorityCut);
  const text = renderReport({ ...recording, result: { ...result, lead: { cases: [0] } } });
  const { page, errors } = await open(t, text);
  await page.getByRole("button", { name: "Expand all" }).click();
  t.is(await page.locator("#findings .findings").count(), result.cases.length);
  await page.selectOption("#case-switcher", "case-2");
  await page.selectOption("#case-switcher", "case-1");
  await page.evaluate("dispatchEvent(new Event('beforeprint'))");
  await page.emulateMedia({ media: "print" });
  t.deepEqual(await listIds(page, ".panel:visible"), await listIds(page, ".panel"));
  t.deepEqual(errors, []);

  const unseen = (await open(t, text)).page;
  await unseen.getByRole("button", { name: "Expand all" }).click();
  await unseen.evaluate("dispatchEvent(new Event('beforeprint'))");
  t.true((await unseen.locator("#case-2 .canvas").count()) > 0);
  t.is(await unseen.locator("#case-2 .canvas:not(:has(svg))").count(), 0);
});

test.serial("a link opens the case and the panel of its target [needs chromium]", async (t) => {
  const text = renderReport(sampleDrift("holds"));
  const targets: readonly (readonly [fragment: string, id?: string])[] = [
    ["t=12.480", selectTimeline(1)],
    ["case-1-numbers"],
    ["case=2&t=12.430", selectTimeline(2)],
    ["case-2-latency-close", selectTimeline(2)],
    ["case-2-latency-whole", selectTimeline(2)],
    ["case-1", selectTimeline(1)],
    ["why"],
    ["defaults"],
    ["cases-figures", "cases"],
    ["raw"],
    ["run"],
  ];
  const { page, errors } = await open(t, text, { hash: "#%E0" });
  for (const [fragment, id = fragment] of targets) {
    await goToFragment(page, fragment);
    t.true(await isOnScreen(page, id), `#${fragment} on hashchange`);
  }
  const url = page.url().split("#")[0];
  for (const [fragment, id = fragment] of targets) {
    await page.goto("about:blank");
    await page.goto(`${url}#${fragment}`);
    t.true(await isOnScreen(page, id), `#${fragment} on load`);
    if (fragment === "t=12.480")
      t.is(await page.locator(`${selectTimeline(1)} .time-cursor`).count(), 1);
  }
  for (const fragment of [
    "%E0",
    "t=1.2.3",
    "case=9&t=1",
    "case-9",
    "from=2&until=1",
    "from=0&until=9000000000",
    '"]',
  ])
    await goToFragment(page, fragment);
  t.deepEqual(errors, []);
});

test.serial(
  "an animation below the timeline starts at the linked step [needs chromium]",
  async (t) => {
    const recording = getFailover();
    const lead = { picture: "metrics", metrics: ["longestOutage"] } as const;
    const text = renderReport({ ...recording, result: { ...recording.result, lead } });
    const closed = await open(t, text);
    await goToFragment(closed.page, "film=3");
    const linked = await open(t, text, { hash: "#film=3" });
    for (const { page, errors } of [closed, linked]) {
      t.is(await page.locator(".film [aria-current]").getAttribute("href"), "#film=3");
      t.true(await isOnScreen(page, "film"));
      t.deepEqual(errors, []);
    }
  },
);

for (const [what, render] of pages) {
  test.serial(
    `the page of ${what} is short and accessible, and makes no network requests [needs chromium]`,
    async (t) => {
      const text = render();
      for (const [name, look] of Object.entries(looks)) {
        const { page, errors, requests } = await open(t, text, look);
        await page.getByRole("button", { name: "Expand all" }).click();
        t.deepEqual(await findAccessibilityViolations(page), [], name);
        t.deepEqual({ errors, requests }, { errors: [], requests: [] }, name);
        const sideways = await page.evaluate(
          "document.documentElement.scrollWidth - document.documentElement.clientWidth",
        );
        t.is(sideways, 0, `${name}: the page does not scroll sideways`);
      }

      const { page } = await open(t, text);
      // The timeline of a failure is open, and has its own limits on its rows.
      const timeline = await page.evaluate<number>(
        'document.querySelector("#why")?.offsetHeight ?? 0',
      );
      const height = (await getHeight(page)) - timeline;
      t.log(`${height} px`);
      // Each case has a row, which no scroll box may hide.
      const rows = what === "20 cases" ? (await page.locator("#cases").boundingBox())!.height : 0;
      t.true(height - rows <= 3_500, `the page is ${height} px high`);
      const answer = await page
        .locator(rows ? ".result dd" : ".result")
        .first()
        .boundingBox();
      t.true(answer !== null && answer.y + answer.height < 930, "the first screen has the answer");
      if (what === "long words" || rows) return;
      const tops = await page
        .locator(".in-cell, #incidents .canvas, #lead .canvas, #film, #why")
        .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().top));
      t.true(Math.min(...tops) < 930 - 60, "and a picture, or the timeline of a failure");
    },
  );
}
