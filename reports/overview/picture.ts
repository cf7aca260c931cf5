/** Draws the pictures of a run for an overview. They need no script. */

import { withCapLabel } from "../../properties/outcome/cap.ts";
import { describeCap } from "../../properties/outcome/case-cells.ts";
import { findHeadlineIncident } from "../../properties/outcome/incidents.ts";
import { findEarlyStop } from "../../properties/outcome/outcome.ts";
import { applyDisplayNames } from "../../properties/results/display-names.ts";
import { getCaseLabel, selectLeadCases } from "../../properties/results/lead.ts";
import type { RunRecording } from "../../properties/results/run-result.ts";
import { chartWidth } from "../drawing/frame.ts";
import { renderLegend } from "../drawing/legend.ts";
import type { LeadInput } from "../lead/lead-picture.ts";
import { pictureRenderers } from "../lead/lead-section.ts";
import {
  listIncidentPictures,
  listOverviewPictures,
  listRequestedPictures,
  type Picture,
} from "../lead/picture-choice.ts";
import { type Markup, markup } from "../text/escape.ts";
import { layOutAligned } from "../viewer/align-charts.ts";
import { type CaseView, createCaseView } from "../viewer/case-view.ts";
import type { Chart } from "../viewer/chart.ts";
import { phoneWidth } from "../viewer/figure.ts";
import { drawLegendShape } from "../viewer/labels.ts";
import { renderCluster } from "./cluster.ts";
import { chartBuilders } from "./compact-charts.ts";
import { renderPartitionLoads } from "./partition-loads.ts";

export const noPicture: OverviewPicture = { cluster: "", charts: "" };

const maxCharts = 6;
/** In pixels. Three charts of a phone's width fill a row. */
export const chartGap = (chartWidth - 3 * phoneWidth) / 2;
/** In pixels. It fits the name of a storage node. */
const left = 80;

/** Each part is HTML, or an empty string if the run has nothing to draw. */
export interface OverviewPicture {
  /** The cluster at the decisive moment. */
  readonly cluster: string;
  readonly charts: string;
}

/**
 * Draws a chart for each row of the scenario's table.
 *
 * @param answerCases the indexes of the cases that the answer names, which come first if not all fit
 */
export function renderOverviewPicture(
  { result, cases: recordings }: RunRecording,
  answerCases: readonly number[],
): OverviewPicture {
  const { caseIndex = [], incident } = findHeadlineIncident(result) ?? {};
  const ranked = [caseIndex, selectLeadCases(result), answerCases, [...recordings.keys()]].flat();
  // A control can turn one case into another.
  const identify = (index: number) => {
    const each = result.cases[index]!;
    return `${getCaseLabel(result, each)} ${each.fingerprint}`;
  };
  const indexes = Array.from(Map.groupBy(ranked, identify).values(), ([first]) => first!);
  const cases = recordings.map((each, index) => createCaseView(each, index + 1, recordings.length));
  const leadCases = indexes.slice(0, maxCharts).map((index) => cases[index]!);
  const main = leadCases[0]?.recording;
  if (main === undefined) return noPicture;
  const pictures = [
    ...listRequestedPictures(result, main, incident),
    ...(incident ? listIncidentPictures(incident, main) : listOverviewPictures(result, main)),
  ];
  const input = { result, cases, leadCases, incident };
  const toHtml = (content?: Markup) => applyDisplayNames(content?.markup ?? "", recordings);
  for (const picture of pictures) {
    const content = draw(picture, input);
    if (!content) continue;
    const loads = picture === "throttling" ? renderPartitionLoads(input) : undefined;
    const cluster = loads ?? renderCluster(input, picture === "partition");
    return { cluster: toHtml(cluster), charts: toHtml(content) };
  }
  return noPicture;
}

function draw(picture: Picture, input: LeadInput): Markup | undefined {
  if (picture === "animation") return undefined;
  const charts = chartBuilders[picture]?.(input);
  // The other pictures are designed for two cases.
  if (!charts)
    return pictureRenderers[picture]({ ...input, leadCases: input.leadCases.slice(0, 2) });
  const panes = charts
    .map((chart, index) => ({ chart, view: input.leadCases[index]! }))
    .filter(({ chart }) => chart.rows.length > 0)
    .sort((one, other) => one.view.number - other.view.number);
  return panes.length > 0 ? renderPanes(input, panes) : undefined;
}

interface Pane {
  readonly chart: Chart;
  readonly view: CaseView;
}

function renderPanes({ result }: LeadInput, panes: readonly Pane[]): Markup {
  const columns = panes.length === 4 ? 2 : Math.min(3, panes.length);
  const width = (chartWidth - (columns - 1) * chartGap) / columns;
  const charts = panes.map(({ chart }) => chart);
  const layOutRow = (row: readonly Chart[], width: number) =>
    layOutAligned(row.map((chart) => [chart, { width, left, omitsLegend: true }]));
  const layouts = charts.flatMap((_, index) =>
    index % columns === 0 ? layOutRow(charts.slice(index, index + columns), width) : [],
  );
  const narrow =
    width > phoneWidth ? charts.flatMap((chart) => layOutRow([chart], phoneWidth)) : undefined;
  const figures = panes.map(({ view: { recording } }, index) => {
    const cap = findEarlyStop(recording.result) ? undefined : describeCap(recording.result);
    const label = withCapLabel(getCaseLabel(result, recording.result), cap);
    return markup`<figure>${result.cases.length > 1 && markup`<figcaption><b>${label}</b></figcaption>`}<div class="canvas">${layouts[index]!.svg}${narrow && markup`<div class="narrow">${narrow[index]!.svg}</div>`}</div></figure>`;
  });
  const entries = [...layouts, ...(narrow ?? [])].flatMap(({ legend }) => legend);
  const distinct = new Map(entries.map((entry) => [`${entry.name} ${entry.tone}`, entry]));
  const legend = renderLegend(
    [...distinct.values()].map((entry) => ({
      shape: drawLegendShape(entry, 10, 8),
      text: entry.name,
    })),
  );
  return markup`<h3>${charts[0]!.title}</h3><div class="charts" style="--columns:${columns}">${figures}</div>${legend}`;
}
