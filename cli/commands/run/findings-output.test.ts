/** The terminal and the report of scenario files about lag and throttling. */

import test from "ava";
import { renderLeadSection } from "../../../reports/lead/lead-section.ts";
import { createCaseView } from "../../../reports/viewer/case-view.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { plainPaint, renderShortResult } from "./sample-result.test-helper.ts";

const record = async (text: string, isRecorded = false) =>
  runScenario(await parseScenario(text), { seed: 1, mode: "fast", record: isRecorded }).recording;

const layout = { paint: plainPaint, width: 100, showsPrice: false };
const index = (name: string): string => `{name: by-${name}, partitionKey: ${name}, partitions: 1}`;

test("the table of several systems has the throttled requests, and a dash for the lag that a database lacks [slow]", async (t) => {
  const { result } = await record(`systems: [dynamodb, postgres:on]
table: {maxWcu: 1, indexes: [${index("state")}]}
workload: {rate: 30/s, writes: 1}
duration: 1s`);
  const text = renderShortResult(result, layout);
  t.regex(text, /^ {2}dynamodb +17 of 27 throttled .* 113\sms +\$98\.55$/m);
  t.regex(text, /^ {2}postgres:on +none .* – +–$/m);
  t.regex(text, /throttled \(at the table's on-demand maximum of 1\sWCU\)/);
});

test("one case summarizes the entries of a finding after the third", async (t) => {
  const { result } = await record(`systems: dynamodb
table: {indexes: [${["a", "b", "c", "d"].map(index).join(", ")}]}
topology: {timerPhases: fixed, placement: fixed}
workload: {rate: 10/s}
duration: 1s`);
  const full = renderShortResult(result, layout);
  t.regex(full, /\); by-c:\s+max\s+[\d.]+\sms\n/);
  t.regex(full, /by-b: p50 .*by-a: p50 .*by-d: p50 /s);
});

test("a fault that shows only in a GSI's lag opens the report with that lag over time [slow]", async (t) => {
  const { result, cases } = await record(
    `systems: dynamodb
table: {partitions: 1, indexes: [${index("state")}]}
workload: {rate: 10/s, writes: 1}
faults: [{at: 1s, isolate: index-leader, for: 3s}]
duration: 5s`,
    true,
  );
  const lead = renderLeadSection(result, [createCaseView(cases[0]!, 1, 1)])!;
  t.is(lead.picture, "lag");
  t.regex(
    lead.content.markup,
    /Lag over time.*class="shade".*>GSI by-state<.*>median .*<path [^>]*var\(--b0\)/s,
  );
  t.regex(lead.findings.markup, /<dt>GSI lag<\/dt><dd>by-state: p50/);
});
