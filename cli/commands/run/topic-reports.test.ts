/** Each topic's report shows its lesson. */

import test from "ava";
import { describeOutageCell } from "../../../properties/outcome/availability-cells.ts";
import type { RunRecording } from "../../../properties/results/run-result.ts";
import { renderLeadSection } from "../../../reports/lead/lead-section.ts";
import type { Markup } from "../../../reports/text/escape.ts";
import { createCaseView } from "../../../reports/viewer/case-view.ts";
import cpVsAp from "../../../scenarios/catalog/generated/cp-vs-ap.generated.ts";
import gsiLag from "../../../scenarios/catalog/generated/gsi-lag.generated.ts";
import quorumWrites from "../../../scenarios/catalog/generated/quorum-writes.generated.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";

function record(scenario: Scenario) {
  const options = { seed: 7, mode: "fast", record: true } as const;
  const { result, cases }: RunRecording = runScenario(scenario, options).recording;
  const views = cases.map((each, index) => createCaseView(each, index + 1, cases.length));
  const lead = renderLeadSection(result, views)!;
  const listTexts = (pattern: RegExp) => [
    ...new Set([...lead.content.markup.matchAll(pattern)].map(([, text]) => text!.trim())),
  ];
  return { result, cases, lead, listTexts };
}

/** Returns the most labels of markers and brackets in any chart. Those of faults start at their band. */
const countLabels = ({ markup }: Markup): number =>
  Math.max(
    ...markup
      .split('<svg class="chart"')
      .map((svg) => svg.match(/class="annotation"[^>]*"middle"/g)?.length ?? 0),
  );

test("quorum-writes opens with a write that is acknowledged after two of three disks have it [check]", (t) => {
  const { result, cases, lead } = record(quorumWrites);
  t.is(lead.picture, "animation");
  t.regex(lead.excerpt.markup, /The path of a write.*W=2, one down/s);
  const { text, events } = cases[0]!.film!.steps.find(({ isKey }) => isKey)!;
  t.regex(text, /receives an acknowledgment/);
  const response = events!.findIndex((each) => each.text.includes("sends the response"));
  const flushes = events!
    .slice(0, response)
    .flatMap((each) => /(storage-\S+) [^.]*flushes/.exec(each.text)?.[1] ?? []);
  t.is(new Set(flushes).size, 2);

  const steps = cases.flatMap(({ film, films = {} }) =>
    [film!, ...Object.values(films)].flatMap((each) => each.steps),
  );
  for (const { text } of steps.flatMap((step) => [step, ...step.events!])) {
    const sentences = text.split(/(?<=\.) /);
    t.deepEqual(sentences, [...new Set(sentences)]);
  }
  for (const each of result.cases) {
    t.true(each.measures.strongReadAttemptsServed!.value > 0);
    const { text, detail = "" } = describeOutageCell(each)!;
    // A figure can have a lower and an upper bound.
    const cell = `${text.replace(/^[\d.]+\sm?s to /, "")} ${detail}`;
    t.true(cell.split(/\d\sm?s\b/).length <= 2, "a cell has one figure");
  }
});

test("cp-vs-ap draws every system, and its AP timeouts end once the partition is detected [check]", (t) => {
  const { result, cases, lead, listTexts } = record(cpVsAp);
  t.is(countLabels(lead.content), 2);
  t.regex(listTexts(/"emphasis">(.*?)</g)[0]!, /^0\s% served$/);
  t.deepEqual(listTexts(/pane-heading"><h3>(.*?)</g), ["DynamoDB", "Dynamo R1W1", "Cassandra ONE"]);
  const [dynamo, cassandra] = cases.slice(1).map(({ operations }) => {
    const unserved = operations.filter(({ outcome }) => outcome !== "ok");
    return Math.max(...unserved.map(({ invoked }) => invoked)) / 1e6 - 2;
  });
  t.true(dynamo! > 0 && dynamo! < 2, `${dynamo} s`);
  t.true(cassandra! > 30 && cassandra! < 36, `${cassandra} s`);
  t.regex(result.cases[2]!.note!, /The driver tries unreachable nodes until heartbeats fail/);
});

test("gsi-lag has stale queries beside fresh reads, and lanes for the GSI's replicas only [check]", (t) => {
  const { result, lead, listTexts } = record(gsiLag);
  t.is(countLabels(lead.content), 2);
  t.regex(result.explanation!, /the median, with assumed delays/);
  for (const each of result.cases) {
    t.true(each.measures.staleQueries!.value > 0);
    t.is(each.measures.staleReads!.value, 0);
  }
  t.true(result.cases[0]!.measures.indexLagP99!.value <= 100);
  t.regex(result.subject!.clauses[0]!, /median, with assumed delays/);
  const lanes = listTexts(/class="side"[^>]*>(.*?)</g);
  t.deepEqual(
    lanes.map((label) => /^storage-([abc])-\d$/.exec(label)?.[1]),
    ["a", "b", "c", "a", "b", "c"],
  );
  t.regex(lead.content.markup, />of my-table\/by-state-\d+</);
});
