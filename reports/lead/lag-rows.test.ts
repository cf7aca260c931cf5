import test from "ava";
import { createStalenessTally } from "../../properties/metrics/staleness/tally.ts";
import type { Incident } from "../../properties/results/incident.ts";
import { summarizeLags } from "../../properties/results/lag-distribution.ts";
import type { CaseRecording } from "../../properties/results/run-result.ts";
import { CountedValues } from "../../sim/parts/collections/counted-values.ts";
import { sampleOutage } from "../test/sample/recording.ts";
import { createCaseView } from "../viewer/case-view.ts";
import type { SeriesRow } from "../viewer/chart.ts";
import { thinSamples } from "../viewer/series.ts";
import { getValueAt } from "../viewer/series-row.ts";
import { buildLagCharts } from "./lag-lead.ts";
import { buildConsumerRows, buildVisibilityRow } from "./lag-rows.ts";

const {
  result,
  cases: [sample],
} = sampleOutage(60);
const createView = (change: Partial<CaseRecording>) => createCaseView({ ...sample!, ...change }, 1);

function createLag(step: number) {
  const lags = new CountedValues();
  for (let rank = 1; rank <= 1_000; rank += 1) lags.add(rank * step);
  return summarizeLags({ kind: "index" }, lags)[0]!;
}

test("distributions have exact quantiles, and both cases share an axis", (t) => {
  const cases = [1, 100].map((step) => createView({ lags: [createLag(step)] }));
  const charts = buildLagCharts({ result, cases, leadCases: cases });
  t.deepEqual(
    charts.map(({ rows }) => rows[0]!.markers!.map(({ at }) => at)),
    [
      [500, 1_000],
      [50_000, 100_000],
    ],
  );
  t.deepEqual(charts[0]!.span, charts[1]!.span);
  t.is(Math.round(getValueAt((charts[0]!.rows[0] as SeriesRow).series[0]!, 250)!), 25);
});

test("the picture starts with the GSI of the incident", (t) => {
  const timeline = { interval: 10, ages: [1, 9] };
  const cases = [
    createView({ lags: [..."abcde"].map((index) => ({ ...createLag(1), index, timeline })) }),
  ];
  const scope = { lag: { kind: "index", name: "e", max: 9 } } as const;
  const incident: Incident = {
    id: "lag-1",
    kind: "lag",
    from: 10,
    until: 19,
    scope,
    cause: {},
    count: 0,
    examples: [],
  };
  t.like(buildLagCharts({ result, cases, leadCases: cases, incident })[0]!.rows[0], {
    label: "GSI e",
    series: [{ times: [0, 10, 20], values: [1, 9, null] }],
  });
});

test("reads either return or miss a write", (t) => {
  const visibility = [
    [0, 50, 20],
    [300, 50, 40],
    [1_000, 90, 90],
  ] as const;
  t.like(buildVisibilityRow({ reads: "eventual", items: 190, visibility, behind: [] }), {
    series: [
      { values: [40, null, 80, null, 100, null] },
      { values: [60, null, 20, null, 0, null] },
    ],
    markers: [{ at: 300 }, { at: 1_000 }],
  });
});

test("an unread record ages until it is read", (t) => {
  const steps = [
    { at: 1e6, read: 0, waitingSince: 1e6 },
    { at: 5e6, read: 7, waitingSince: 4e6 },
    { at: 7e6, read: 9, waitingSince: undefined },
  ];
  const { series, note } = buildConsumerRows(
    createView({ consumers: [{ role: "reader", machine: "m", down: [], steps }] }),
  )[0]!;
  t.deepEqual(
    [2e6, 4e6, 6e6, 8e6].map((time) => getValueAt(series[0]!, time)),
    [1e6, 3e6, 2e6, 0],
  );
  t.regex(note!, /^9 records read, max age 4\ss/);
});

test("a thinned series keeps its extremes at their times", (t) => {
  const { times, values } = thinSamples(
    Array.from({ length: 9_000 }, (_, time) => [time, { 77: 9, 78: 0 }[time] ?? 5]),
  );
  t.true(times.length < 1_000);
  t.deepEqual([times[values.indexOf(9)], times[values.indexOf(0)]], [77, 78]);
});

function buildRemoteRow(...reads: readonly (readonly [after: number, isVisible: boolean])[]) {
  const tally = createStalenessTally("region");
  for (const [after, isVisible] of reads) {
    tally.noteWrite(after, isVisible);
    tally.noteRead(isVisible ? 0 : 1);
  }
  return buildVisibilityRow(tally.curve()!);
}

test("reads that miss a write after 20 ms say nothing about later delays", (t) => {
  const times = [17_800, 23_700];
  t.like(buildRemoteRow(...Array(100).fill([20_000, false])), {
    note: "% that return or miss the write",
    series: [
      { times, values: [0, null] },
      { times, values: [100, null] },
    ],
  });
});

test("the delays between merged intervals stay blank", (t) => {
  const { series } = buildRemoteRow([20_000, false], [25_000, false], [2e6, true], [2e6, true]);
  t.deepEqual(
    [20_000, 25_000, 1e5, 2e6, 3e6].map((time) => getValueAt(series[0]!, time)),
    [50, 50, null, 50, null],
  );
});
