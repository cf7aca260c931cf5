import { countOf } from "../../properties/number-text.ts";
import type { CaseView } from "../case-view.ts";
import { findMax } from "../collections.ts";
import type { Markup } from "../escape.ts";
import { buildDistributionChart, buildDistributionRow } from "../lead/lag-rows.ts";
import type { SeriesRow } from "../viewer/chart.ts";
import { buildFaultBands, renderChart } from "../viewer/figure.ts";
import { chooseScaleMax, seriesLooks, thinSamples } from "../viewer/series.ts";
import { renderCollapsedPanel } from "./collapsed-panel.ts";

const maxRows = 6;

/** Renders the GSI backlog over time and the lag distributions. Returns false without a GSI. */
export function renderIndexPanel(view: CaseView): Markup | false {
  const { indexes, lags = [], result } = view.recording;
  if (indexes === undefined) return false;
  const { queues } = indexes;
  const rows = queues
    .map((queue) => ({ peak: findMax(queue.steps.map(([, entries]) => entries)), ...queue }))
    .sort((one, other) => other.peak - one.peak || (one.name < other.name ? -1 : 1))
    .slice(0, maxRows)
    .map(({ name, steps, full }): SeriesRow => {
      const series = [
        { ...seriesLooks.backlog, ...thinSamples(steps) },
        { ...seriesLooks.limit, times: [0], values: [full] },
      ];
      return { kind: "series", label: name, unit: "entries", series, max: chooseScaleMax(series) };
    });
  const backlog = {
    id: "backlog",
    title: "GSI update backlog",
    span: view.span,
    rows,
    bands: buildFaultBands(view),
  };
  const caption = [
    "Updates from a partition's committed writes that the GSI has not applied yet. At the limit, writes are throttled.",
    queues.length > maxRows &&
      ` The chart shows the longest ${maxRows} of ${countOf(queues.length, "queue")}.`,
  ];
  const distributions = lags
    .filter(({ kind }) => kind === "index" || kind === "replica")
    .map((lag) => buildDistributionRow(lag, result));
  return renderCollapsedPanel(
    `case-${view.number}-indexes`,
    "Indexes",
    "How large was the GSI backlog, and how far did indexes and replicas lag?",
    [
      rows.length > 0 && renderChart(backlog, view, { caption }),
      distributions.length > 0 && renderChart(buildDistributionChart("lags", distributions), view),
    ],
  );
}
