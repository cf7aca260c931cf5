/** Embeds a chart's data in a page. `browser/viewer.ts` draws it and adds its buttons. */

import type { FaultBand } from "../../properties/results/run-result.ts";
import { chartWidth } from "../drawing/frame.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";
import { layOutAligned } from "./align-charts.ts";
import type { CaseView } from "./case-view.ts";
import type { Chart, Interval, Row } from "./chart.ts";
import { drawChart, layOutChart } from "./draw-chart.ts";
import { renderData } from "./page-data.ts";
import { binRequests, listBinEdges } from "./request-rows.ts";
import { findPeak } from "./series-row.ts";

export const toFaultInterval = (fault: FaultBand): Interval => ({
  from: fault.from,
  until: fault.until,
  label: fault.summary,
  tone: fault.family,
});

export const buildFaultBands = ({ recording }: Pick<CaseView, "recording">): Interval[] =>
  recording.result.faults.map(toFaultInterval);

/** Bins the request rows once, for a page that does not contain every request. */
function binRequestRows(chart: Chart, { allRequests, recording }: CaseView): Chart {
  const { from, until } = chart.span;
  const parts = [
    { from: 0, until: from },
    chart.span,
    { from: until, until: recording.result.virtualTime },
  ];
  const count = Math.max(20, Math.min(300, allRequests.total / 50));
  const rows = chart.rows.map((row) => {
    if (row.kind !== "outcomes" && row.kind !== "latency") return row;
    const edges = parts.flatMap((span) =>
      span.from < span.until ? listBinEdges(row, { ...chart, span }, count) : [],
    );
    return binRequests(row, allRequests, [...new Set(edges)], chart.bands);
  });
  return { ...chart, rows };
}

/** Gives the rows that show the same quantity in side-by-side cases the same scale. */
export function shareScales(
  charts: readonly Chart[],
  views: readonly CaseView[],
  width: number,
): readonly Chart[] {
  if (charts.length < 2) return charts;
  const getKey = (row: Row) => (row.kind === "series" ? row.unit : row.kind);
  const ranges = new Map<string, { min: number; max: number }>();
  for (const [pane, source] of charts.entries()) {
    const view = views[pane]!;
    const { requests } = view;
    const chart = requests.id.length < requests.total ? binRequestRows(source, view) : source;
    for (const [index, { row }] of layOutChart(chart, { width, requests }).rows.entries()) {
      const key = getKey(source.rows.filter(({ isDetail }) => !isDetail)[index]!);
      if (row.kind !== "series") continue;
      const max = Math.max(ranges.get(key)?.max ?? 0, findPeak(row));
      const values = row.series.flatMap((each) => each.values.map((value) => value || max));
      if (max > 0) ranges.set(key, { max, min: Math.min(ranges.get(key)?.min ?? max, ...values) });
    }
  }
  return charts.map((chart) => ({
    ...chart,
    rows: chart.rows.map((row) => ({ ...row, ...ranges.get(getKey(row)) })),
  }));
}

interface FigureOptions {
  /** Also draws the chart in Node, at `width` and for a phone, so that it needs no script. */
  readonly isStatic?: boolean;
  readonly width?: number;
  readonly caption?: MarkupPart;
  /** Set this on a page that does not embed the case's requests. */
  readonly isBinned?: boolean;
}

export const phoneWidth = 358;

export const renderChart = (
  chart: Chart,
  view: CaseView | undefined,
  options: FigureOptions = {},
): Markup => renderChartRow([[chart, view]], options)[0]!;

/** Renders a figure for each of the charts that are next to each other. */
export function renderChartRow(
  sources: readonly (readonly [Chart, CaseView | undefined])[],
  options: FigureOptions,
): readonly Markup[] {
  const { isStatic = false, width = chartWidth, caption } = options;
  const charts = sources.map(([source, view]) => {
    const isBinned = view && (options.isBinned || view.requests.id.length < view.requests.total);
    const chart = isBinned ? binRequestRows(source, view) : source;
    return [chart, { width, requests: view?.requests }] as const;
  });
  const layouts = isStatic ? layOutAligned(charts) : undefined;
  return charts.map(([chart, { requests }], pane) => {
    const { recording, number = 1 } = sources[pane]![1] ?? {};
    const picture = layouts
      ? markup`${layouts[pane]!.svg}<div class="narrow">${drawChart(chart, { width: phoneWidth, requests })}</div>`
      : markup`<p class="small soft">${chart.title}: this chart needs JavaScript.</p>`;
    return markup`<figure class="viewer" data-case="${number}" data-chart="${chart.id}" data-end="${recording?.result.virtualTime ?? 0}">${caption && markup`<figcaption>${caption}</figcaption>`}<div class="canvas">${picture}</div>${renderData("chart", chart, recording)}</figure>
`;
  });
}
