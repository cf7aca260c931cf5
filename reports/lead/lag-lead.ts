/** The "lag" picture: lag over time if it changed, and otherwise its distribution. */

import { listNotableLags } from "../../properties/facts/notable-lags.ts";
import type { CaseRecording } from "../../properties/results/run-result.ts";
import { findMax } from "../statistics/collections.ts";
import { isAboutStream } from "../summary/consumer-table.ts";
import { markup } from "../text/escape.ts";
import type { CaseView } from "../viewer/case-view.ts";
import type { Chart, SeriesRow } from "../viewer/chart.ts";
import { buildFaultBands } from "../viewer/figure.ts";
import { chooseScaleMax } from "../viewer/series.ts";
import {
  buildDistributionChart,
  buildDistributionRow,
  buildLagRows,
  buildVisibilityRow,
  nameLag,
  splitByConsumer,
} from "./lag-rows.ts";
import {
  type LeadInput,
  type LeadRenderer,
  renderLeadPanes,
  renderPaneCharts,
} from "./lead-picture.ts";
import { listTurningPoints } from "./requests/events.ts";

const maxRows = 4;
/** The height of a row, by the number of rows. */
const rowHeights = [0, 260, 105, 60, 44];

function hasChangingLag({ result }: CaseRecording): boolean {
  const { facts } = result;
  const hasEvents = facts.lags?.some(({ backfill }) => backfill || result.faults.length > 0);
  return hasEvents === true || listNotableLags(facts).length > 0;
}

/** The names of the metrics that each row explains. */
const lagMetrics = {
  index: /^indexLag/,
  region: /replicationLag/,
  stream: /^streamLag/,
  replica: /^(replicaLag|stale)/,
  stale: /^staleness/,
};
const curveMetrics = {
  eventual: /^(stale(Eventual|Reads)|eventual(OwnWrite|NonMonotonic))/,
  index: /^index(OwnWrite|NonMonotonic)/,
  region: /replicationLag/,
};

const listDistributions = (view: CaseView) => [
  ...splitByConsumer(view).map((lag) => ({
    row: buildDistributionRow(lag, view.recording.result),
    explains: lagMetrics[lag.kind],
  })),
  ...(view.recording.result.staleness ?? []).flatMap((curve) =>
    curve.reads === "strong"
      ? []
      : { row: buildVisibilityRow(curve), explains: curveMetrics[curve.reads] },
  ),
];

/** Returns a chart for each lead case. The incident's lag is first, then those of the key metrics. */
export function buildLagCharts({ leadCases, result, incident }: LeadInput): readonly Chart[] {
  const distributions = leadCases.map(listDistributions);
  const named = result.lead?.metrics ?? result.figures ?? [];
  const metrics = isAboutStream(result) ? [...named, "streamLagMax"] : named;
  const matching = distributions
    .flat()
    .filter(({ explains }) => metrics.some((name) => explains.test(name)));
  const scope = incident?.scope.lag;
  const affected = splitByConsumer(leadCases[0]!)
    .filter(({ kind, index, region }) => kind === scope?.kind && (index ?? region) === scope.name)
    .map(nameLag);
  const others = (matching.length > 0 ? matching : distributions.flat()).map(
    ({ row }) => row.label,
  );
  const labels = [...new Set([...affected, ...others])].slice(0, maxRows);
  const select = (rows: readonly SeriesRow[]) =>
    labels.flatMap((label) => rows.filter((row) => row.label === label));
  const timelines = leadCases.map((view) => select(buildLagRows(view, splitByConsumer(view))));
  const isTimeline =
    timelines.flat().length > 0 &&
    (affected.length > 0 || leadCases.some(({ recording }) => hasChangingLag(recording)));
  const rowsByCase = isTimeline
    ? timelines
    : distributions.map((list) => select(list.map(({ row }) => row)));
  const allRows = rowsByCase.flat();
  const height = rowHeights[Math.min(maxRows, findMax(rowsByCase.map(({ length }) => length)))]!;
  const until = findMax([
    ...leadCases.map(({ recording }) => recording.loadEnds),
    ...allRows.map(({ series }) => series[0]!.times.at(-1)!),
  ]);
  return leadCases.map((view, pane) => {
    const rows = rowsByCase[pane]!.map((row) => {
      const peers = allRows.filter(({ label }) => label === row.label);
      return { max: chooseScaleMax(peers.flatMap(({ series }) => series)), ...row, height };
    });
    if (!isTimeline) return buildDistributionChart("lag", rows, allRows);
    const { loadEnds } = view.recording;
    const end = until > 1.1 * loadEnds ? [{ at: loadEnds, text: "workload ends" }] : [];
    return {
      id: "lag",
      title: "Lag over time: the age of the oldest pending update",
      span: { from: 0, until },
      rows,
      bands: buildFaultBands(view),
      markers: [...listTurningPoints(view.recording), ...end].map(({ at, text }) => ({
        at,
        label: text,
      })),
    };
  });
}

export const renderLagLead: LeadRenderer = (input) => {
  const charts = buildLagCharts(input);
  const labels = new Set(charts.flatMap(({ rows }) => rows.map(({ label }) => label)));
  if (labels.size === 0) return undefined;
  const figures = renderPaneCharts(input, charts);
  return renderLeadPanes(input, {
    title: charts[0]!.title,
    draw(view) {
      const chart = charts[input.leadCases.indexOf(view)]!;
      const missing = [...labels].filter((label) => chart.rows.every((row) => row.label !== label));
      return [
        chart.rows.length > 0 && figures.get(view),
        missing.map((label) => markup`<p class="small soft">${label}: none in this case</p>`),
      ];
    },
  });
};
