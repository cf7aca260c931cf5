import test from "ava";
import type { Lead } from "../../properties/results/lead.ts";
import { sampleNothing } from "../test/sample/recording.ts";
import { createCaseView } from "../viewer/case-view.ts";
import { renderMetricsLead } from "./metrics-lead.ts";

function render(lead: Lead, figures: readonly string[] = []): string | undefined {
  const recording = sampleNothing();
  const [sample] = recording.cases;
  const cases = [0, 7].map((lost, index) => {
    const measures = {
      lost: { value: lost, unit: "count" },
      retries: { value: 1, unit: "count" },
      longestOutage: { value: 1.89 + lost, unit: "ms" },
    };
    const name = `${sample!.result.system}, quorum ${index}`;
    return createCaseView({ ...sample!, result: { ...sample!.result, name, measures } }, index + 1);
  });
  const results = cases.map((view) => view.recording.result);
  const result = { ...recording.result, lead, figures, cases: results };
  return renderMetricsLead({ result, cases, leadCases: [cases[1]!] })?.markup;
}

test("the default metrics are the key metrics that differ", (t) => {
  const picture = render({}, ["retries", "lost"])!;
  t.true(picture.includes("writes lost"));
  t.false(picture.includes("retries"));
  t.regex(picture, /"row">quorum 1 <span class="case-tag">main case/);
});

test("a scenario labels its cases and metrics", (t) => {
  const labels = { "quorum 0": "two of three", lost: "missing rows" };
  t.regex(render({ metrics: ["lost"], labels })!, /missing rows.*"row">two of three/s);
});

test("there is no picture of equal values, or of outages that are only latencies", (t) => {
  t.is(render({ metrics: ["retries", "longestOutage"] }), undefined);
  t.is(render({}, ["retries", "longestOutage"]), undefined);
});

test("there is no picture if the run has none of the metrics", (t) => {
  t.is(render({ metrics: ["constructor"] }), undefined);
});
