/** The availability, partition and lag pictures must agree with the metrics of real runs. */

import test from "ava";
import type { LeadPicture } from "../../properties/results/lead.ts";
import type { RunRecording } from "../../properties/results/run-result.ts";
import cassandraPartition from "../../scenarios/catalog/consistency/cassandra-network-partition.ts";
import eventualReads from "../../scenarios/catalog/generated/eventual-reads.generated.ts";
import githubOutage from "../../scenarios/catalog/generated/github-outage-of-2018.generated.ts";
import globalTable from "../../scenarios/catalog/generated/global-table.generated.ts";
import indexLag from "../../scenarios/catalog/generated/index-lag.generated.ts";
import writeConcerns from "../../scenarios/catalog/generated/mongodb-write-concerns.generated.ts";
import strongReads from "../../scenarios/catalog/generated/strong-reads-through-failover.generated.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { countText, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "../browser.test-helper.ts";
import { findLabelProblems } from "../label-check.test-helper.ts";
import { renderReport } from "../page.ts";
import { createCaseView } from "../viewer/case-view.ts";
import { renderLeadSection } from "./lead-section.ts";

const recordings = new Map<Scenario, RunRecording>();

/** Runs the first two cases with a seed that the catalog's pages do not use. */
function record(scenario: Scenario, picture: LeadPicture, cases: [number, number?]): RunRecording {
  const { answer: _, lead: __, ...rest } = scenario;
  const options = { seed: 2, mode: "fast", record: true } as const;
  const recording =
    recordings.get(scenario) ??
    runScenario({ ...rest, cases: scenario.cases.slice(0, 2) }, options).recording;
  recordings.set(scenario, recording);
  return {
    ...recording,
    result: { ...recording.result, verdict: "holds", lead: { picture, cases } },
  };
}

function draw(scenario: Scenario, picture: LeadPicture, index = 0) {
  const { result, cases } = record(scenario, picture, [index]);
  const views = cases.map((each, position) => createCaseView(each, position + 1));
  const markup = renderLeadSection(result, views)!.excerpt.markup.split('class="narrow"')[0]!;
  return {
    // Only the picture's own labels, because the pane's heading repeats the headline.
    text: [
      ...markup
        .replaceAll(/<tspan class="emphasis">(.*?)<\/tspan>/g, "$1")
        .matchAll(/<(?:text|tspan)[^>]*>([^<]+)/g),
    ]
      .map(([, label]) => label)
      .join("\n"),
    markup,
    metric: (name: string): number => result.cases[index]!.measures[name]!.value,
    impact: cases[index]!.impact!,
  };
}

const countStale = (text: string): number =>
  [...text.matchAll(/([\d,]+) stale in the run/g)].reduce(
    (sum, [, count]) => sum + Number(count!.replaceAll(",", "")),
    0,
  );

test("rolled-back writes are marked inside the network partition [slow]", (t) => {
  for (const [scenario, name] of [
    [githubOutage, "acknowledgedRolledBack"],
    [writeConcerns, "acknowledgedRolledBack"],
  ] as const) {
    const { text, metric, impact } = draw(scenario, "availability");
    t.true(metric(name) > 100);
    t.regex(text, new RegExp(`^${countText(metric(name))} .*(lost|rolled back)`, "m"));
    const { from, until } = impact.sides[0]!.partitions[0]!;
    // Replication is asynchronous, so the writes just before the partition can be lost too.
    t.true(impact.lostWrites.every((at) => at > from - 1_000_000 && at < until + 1_000_000));
  }
});

test("the partition picture agrees with the served and stale shares [slow]", (t) => {
  for (const index of [0, 1]) {
    const { text, markup, metric, impact } = draw(cassandraPartition, "partition", index);
    const served = `${shareText(metric("minorityWritesServed"))} served while partitioned`;
    t.regex(text, new RegExp(`Minority side \\(zone a\\): writes\n${served}`));
    t.is(metric("minorityWritesServed") === 0, index === 1);
    t.is(countStale(text), impact.staleReads.length);
    t.regex(markup, index === 1 ? /"emphasis">0\s% served</ : /"emphasis">\d+ stale</);
  }
});

test("stale strong reads and the outage agree with the checks and metrics [slow]", (t) => {
  t.deepEqual(draw(strongReads, "availability").impact.staleReads, []);
  const { markup, metric, impact } = draw(strongReads, "availability", 1);
  const { properties } = recordings.get(strongReads)!.cases[1]!.result;
  const { reason } = properties.find(({ name }) => name === "no-stale-reads")!;
  t.true(impact.staleReads.length > 0 && reason.startsWith(`${impact.staleReads.length} of `));
  const outage = lengthText(metric("longestOutage") * 1_000);
  t.regex(markup, new RegExp(`no writes for [\\d.]+\\ss \\(${outage} from zones a and c\\)`));
});

test("the lag picture agrees with the lag metrics [slow]", (t) => {
  for (const [scenario, names] of [
    [indexLag, ["indexLag", "replicaLag"]],
    [globalTable, ["eu.replicationLag", "us.replicationLag"]],
    [eventualReads, ["staleness"]],
  ] as const) {
    const { text, metric } = draw(scenario, "lag");
    for (const name of names) {
      const median = lengthText(metric(`${name}P50`) * 1_000);
      t.regex(text, new RegExp(`median ${median}(\n|, )max \\d`), name);
    }
  }
  const { text, impact } = draw(eventualReads, "availability");
  t.is(countStale(text), impact.staleReads.length);
  // Even a strong read can miss another Region's write.
  t.true(draw(globalTable, "availability").impact.staleReads.length > 0);
});

test("every label is readable and the pictures fit a screen [needs chromium]", async (t) => {
  t.timeout(180_000);
  const browser = await openBrowser(t);
  for (const [scenario, picture] of [
    [githubOutage, "availability"],
    [strongReads, "availability"],
    [strongReads, "partition"],
    [writeConcerns, "partition"],
    [globalTable, "partition"],
    [globalTable, "lag"],
    [eventualReads, "lag"],
  ] as const) {
    const html = String(renderReport(record(scenario, picture, [0, 1])));
    const { page } = await openPage(t, browser, html);
    const name = `${scenario.name}, ${picture}`;
    t.deepEqual(await findLabelProblems(page), [], name);
    const { height } = (await page.locator("#lead .lead").first().boundingBox())!;
    t.true(height <= 800, `${name}: ${height} px`);
    await page.setViewportSize({ width: 390, height: 800 });
    // A resize redraws only the charts that are in view.
    await page.reload();
    t.deepEqual(await findLabelProblems(page), [], name);
    if (scenario === githubOutage) t.deepEqual(await findAccessibilityViolations(page), []);
    await page.close();
  }
});
