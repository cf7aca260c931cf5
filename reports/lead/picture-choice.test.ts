import test from "ava";
import type { RunRecording } from "../../properties/results/run-result.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { parseScenario } from "../../scenarios/scenario-file/scenario-file.ts";
import { scenarioFiles } from "../../scenarios/test/baselines/scenario-names.test-helper.ts";
import { renderReport } from "../page.ts";
import { createCaseView } from "../viewer/case-view.ts";
import { listChartData } from "../viewer/chart-csv.ts";
import { layOutChart } from "../viewer/draw-chart.ts";
import { renderLeadSection } from "./lead-section.ts";
import { buildTimeline } from "./requests/request-charts.ts";

async function run(file: string, seed = 1): Promise<RunRecording> {
  const scenario = await parseScenario(file);
  return runScenario(scenario, { seed, mode: "fast", record: true }).recording;
}

const renderLead = ({ result, cases }: RunRecording) =>
  renderLeadSection(
    result,
    cases.map((each, index) => createCaseView(each, index + 1)),
  )!;

const workload = "workload: { rate: 20/s }\nduration: 8s\n";
const crash = `systems: dynamodb\n${workload}faults: [{ at: 3s, crash: leader, for: 4s }]\n`;
const partition = `${workload}faults: [{ at: 3s, isolate: leader-zone, for: 4s }]\n`;

test("a failover opens with its outage and its animation", async (t) => {
  const { picture, content } = renderLead(await run(crash));
  t.is(picture, "availability");
  t.regex(content.markup, />no writes for 1\.\d+\ss to 2\.\d+\ss<.*class="film"/s);
});

for (const [name, file, picture] of [
  [
    "a network partition with clients on both sides",
    `systems: dynamodb\n${partition}`,
    "partition",
  ],
  ["a crash without a failover", crash.replace("dynamodb", "cassandra:QUORUM"), "availability"],
  ["a file that names a picture", `${crash}picture: animation`, "animation"],
  ["a file that names a picture without data", `${crash}picture: transactions`, "availability"],
] as const) {
  test(`${name} opens with the picture "${picture}"`, async (t) => {
    t.is(renderLead(await run(file)).picture, picture);
  });
}

test("an unexpected violation takes precedence over the chosen picture", async (t) => {
  const busyKeys = partition.replace("20/s", "20/s, keys: 5");
  const file = `systems: cassandra:ONE\n${busyKeys}picture: metrics\nexpect: { holds: [no-stale-reads] }`;
  const { picture, content } = renderLead(await run(file));
  t.is(picture, "partition");
  t.regex(content.markup, /<h2>How a read missed an acknowledged write/);
});

test("a wrong picture in a scenario file is rejected with the nearest name", async (t) => {
  await t.throwsAsync(parseScenario("systems: dynamo\npicture: throtling"), {
    message: /2:10: unknown picture "throtling": the nearest is "throttling"/,
  });
});

for (const [name, picture, index = 0] of [
  ["write-skew", "transactions"],
  ["siblings-without-a-failure", "versions"],
  ["hot-partition", "throttling", 1],
  ["index-lag", "lag"],
] as const) {
  test(`without its lead, ${name} opens with the picture "${picture}" [slow]`, async (t) => {
    const module: { default: Scenario } = await import(scenarioFiles.get(name)!.href);
    const { lead: _, cases, ...rest } = module.default;
    const options = { seed: 1, mode: "fast", record: true } as const;
    const { recording } = runScenario({ ...rest, cases: [cases[index]!] }, options);
    t.is(renderLead(recording).picture, picture);
  });
}

test("a report has one open timeline, with node lanes and no served write in an outage [slow]", async (t) => {
  const recording = await run(
    `systems: [dynamodb]
workload: { rate: 20/s }
faults:
  - { at: 10s, crash: leader }
  - { at: 40s, crash: leader }
duration: 1min`,
    7,
  );
  const page = renderReport(recording).replaceAll(/<script.*?<\/script>/gs, "");
  t.deepEqual(page.match(/(?<=data-chart=")(timeline|latency|message)/g), ["timeline"]);
  t.regex(page.split('id="details"')[0]!, /data-chart="timeline".*?>down<.*?<\/figure>/s);
  const view = createCaseView(recording.cases[0]!, 1);
  const chart = buildTimeline(view);
  const { from, until, tone } = chart.rows[0]!.brackets![0]!;
  const layOut = (span = chart.span) => layOutChart(chart, { ...view, span, width: 1_120 });
  const bins = listChartData(chart, layOut()).filter(
    ([row, name, start, end]) =>
      row === "Writes" &&
      /^(served|slow)/.test(String(name)) &&
      Number(end) * 1e6 > from + 10 &&
      Number(start) * 1e6 < until - 100_000,
  );
  t.deepEqual([...new Set(bins.map((bin) => Number(bin[4])))], [0]);
  t.is(tone, "unknown", "an outage is amber");
  t.not(layOut().rows.at(-1)!.row.kind, "messages");
  t.is(layOut({ from, until }).rows.at(-1)!.row.kind, "messages");
});

test("throttling has its chart and the timeline, but no animation and no red", async (t) => {
  const { picture, content } = renderLead(
    await run(`systems: dynamodb
workload: { rate: 20/s, writes: 100%, keys: 1, itemBytes: 300KB }
duration: 3s`),
  );
  t.is(picture, "throttling");
  t.regex(content.markup, /data-chart="timeline"/);
  t.notRegex(content.markup, /class="film"|--failed/);
});
