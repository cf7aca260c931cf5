import test from "ava";
import leaderCrash from "../../scenarios/catalog/generated/leader-crash.generated.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "../browser.test-helper.ts";
import { renderReport } from "../page.ts";
import { sampleDrift, sampleNothing } from "../test/sample/recording.ts";
import { renderReplay, renderRunSummary } from "./banner.ts";

const recording = sampleDrift("broken");

test("a case's name is text in the headline", (t) => {
  const cases = recording.result.cases.map((each) => ({ ...each, name: "<i>x</i>" }));
  Object.assign(cases[0]!, { verdict: "broken" });
  Object.assign(cases[1]!, { verdict: "holds" });
  const { markup } = renderRunSummary({ ...recording.result, cases }, []);
  t.true(markup.includes("&lt;i&gt;x&lt;/i&gt;</b></dt>"));
});

test("shrinking is suggested for a broken limit only if the run has a fault", async (t) => {
  const scenario = await parseScenario(`systems: [dynamo:R2W2]
workload: { rate: 30/s, keys: 4 }
faults: [{ at: 1s, crash: followers, for: 2s }]
duration: 4s
expect: { maxOutage: 1s }`);
  const { result } = runScenario(scenario, {
    seed: 1,
    mode: "fast",
    record: true,
  }).recording;
  t.is(result.verdict, "broken");
  t.regex(renderReplay(result).markup, /quorate shrink/);
  const cases = result.cases.map((each) => ({ ...each, faults: [] }));
  t.notRegex(renderReplay({ ...result, cases }).markup, /quorate shrink/);
  t.regex(renderReplay(sampleDrift("holds").result).markup, /quorate shrink/);
});

test("the incident names the fault that made requests fail [slow]", (t) => {
  const options = { seed: 1, mode: "fast", record: true } as const;
  const report = renderReport(runScenario(leaderCrash, options).recording);
  t.regex(report, /aria-current="true".*?<\/a> <span class="soft">during the crash;/);
  t.notRegex(renderReport(sampleNothing()), /class="incident-list"/);
});

test("the headline of a long question leaves room for the picture [needs chromium]", async (t) => {
  const fill = (length: number): string => "How many writes are lost? ".repeat(9).slice(0, length);
  const text = { question: fill(150), explanation: fill(300) };
  const report = renderReport({ ...recording, result: { ...recording.result, ...text } });
  const { page } = await openPage(t, await openBrowser(t), report);
  const { y, height } = (await page.locator("#summary > header").boundingBox())!;
  t.true(y + height <= 286, `the headline ends at ${y + height} px`);
  await page.setViewportSize({ width: 390, height: 800 });
  t.is(await page.evaluate("document.documentElement.scrollWidth"), 390);
  t.deepEqual(await findAccessibilityViolations(page), []);
});
