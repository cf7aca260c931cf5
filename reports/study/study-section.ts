/** A study's outcome, table and controls. `reports/browser/study.ts` adds the charts. */

import { getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import { countText } from "../../properties/outcome/number-text.ts";
import type { FormatReplay, Study, StudyPoint } from "../../properties/study/study-types.ts";
import { formatDifference } from "../../properties/study/study-wording.ts";
import type { ChartMetric, StudyData } from "../browser/study-protocol.ts";
import { escapeScript, type Markup, markup, trusted } from "../escape.ts";
import { type HtmlColumn, renderHtmlTable } from "../panels/table.ts";
import { selectStudyData } from "./study-data.ts";

const style = `
#study{margin-top:24px;overflow-wrap:anywhere}#study .under{min-width:140px;white-space:normal}#study td:first-child{min-width:150px}#study th{white-space:normal;overflow-wrap:normal}
#study svg{min-width:0;width:auto;max-width:none;font-size:12px;cursor:pointer}#study-charts .wide{overflow-x:hidden;max-height:1500px}#study h3{color:var(--ink)}#study h3::first-letter{text-transform:uppercase}.selected-run{fill:none;stroke:var(--ink);stroke-width:1.5}#study li::before{content:"●";color:var(--series)}
#study-controls{top:0;z-index:1;padding:8px 0;background:var(--paper);border-bottom:1px solid var(--hair)}@media (min-height:600px){#study-controls{position:sticky}}#study .replay{flex-wrap:nowrap}#study button{flex:none}
#study-fields{display:grid;grid-template-columns:repeat(auto-fit,minmax(150px,1fr));gap:4px 12px;margin-bottom:8px;font-size:12px;color:var(--soft)}#study select{display:block;width:100%;font:13px var(--sans);padding:5px;color:var(--ink);background:var(--paper);border:1px solid var(--faint);border-radius:4px}
`;

/** Returns undefined if no run has a metric. */
export function renderStudySection(study: Study, formatReplay: FormatReplay): Markup | undefined {
  const { data, points, omissions } = selectStudyData(study, formatReplay);
  if (data.metrics.length === 0) return undefined;
  const { point, seed } = data.selected;
  const against = data.tradeOff
    .slice(1)
    .map((name) => ({ name, label: getMetricLabel(name, undefined, points) }));
  const renderField = (
    id: string,
    title: string,
    options?: readonly { name?: string; label: string }[],
  ) =>
    markup`<label${options && options.length < 2 && markup` hidden`}>${title}<select id="study-${id}">${options?.map(({ label, name = label }) => markup`<option value="${name}">${label}</option>`)}</select></label>`;
  return markup`<section id="study"><style>${trusted(style)}</style><h2>Spread over seeds</h2><p class="small soft">Select a run in a chart or in the lists to see the command that replays it. ${omissions.join(" ")}<noscript> The charts need JavaScript.</noscript></p>
<div><div id="study-controls"><div id="study-fields" hidden>${renderField("metric", "Metric", data.metrics)}${renderField("against", "Stale reads against", against)}${renderField("point", "Case", data.points)}${renderField("run", "Run")}</div>
<p class="replay"><code id="study-replay" role="status">${formatReplay(points[point]!, seed)}</code><button type="button" data-copy="study-replay" hidden>Copy</button></p></div>
<div id="study-charts"></div></div><h3 class="sub">Medians and ranges</h3><p class="small soft">≥ marks a lower bound.${points.length > 1 && ` “change” compares with the first ${data.vary.length > 0 ? "values" : "case"}${points.some(({ baseline }) => baseline) ? ", and “faults” with the runs without faults" : ""}: the mean difference, paired by seed, and its 95% confidence interval.`}</p><div class="wide" tabindex="0">${renderTable(data, points, Math.max(study.leadMetrics.length, 1))}</div>
<script type="application/json" id="study-data">${trusted(escapeScript(data))}</script></section>`;
}

function renderTable(data: StudyData, points: readonly StudyPoint[], metricCount: number): Markup {
  const columns: HtmlColumn<number>[] = [
    { head: "case", cell: (at) => data.points[at]!.label },
    { head: "runs", number: true, cell: (at) => countText(points[at]!.runs) },
  ];
  if (points.some(({ expectation }) => expectation))
    columns.push({
      head: "expect met",
      number: true,
      cell: (at) => points[at]!.expectation?.holds,
    });
  for (const metric of data.metrics.slice(0, metricCount))
    columns.push({ head: metric.label, number: true, cell: (at) => renderCell(metric, at) });

  function renderCell({ name, unit, spreads }: ChartMetric, at: number): Markup {
    const spread = spreads[at];
    if (!spread) return markup`<span class="soft">not measured</span>`;
    const { difference, addedByFaults } = points[at]!.metrics[name]!;
    const notes = [
      spread.rangeText,
      difference && `change: ${formatDifference(name, unit, difference)}`,
      addedByFaults && `faults: ${formatDifference(name, unit, addedByFaults)}`,
    ];
    return markup`<b>${spread.medianText}</b>${notes.map((note) => note && markup`<span class="under">${note}</span>`)}`;
  }
  return renderHtmlTable({ columns, rows: [...points.keys()] });
}
