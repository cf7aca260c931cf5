/** A study's charts, controls and statistics. `reports/browser/study.ts` adds the charts. */

import { getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import type { FormatReplay, Study } from "../../properties/results/study-result.ts";
import { withServedLatencies } from "../../properties/study/served-latencies.ts";
import { renderDisclosure } from "../layout/collapsed-panel.ts";
import { renderScorecard } from "../layout/scorecard-table.ts";
import { studyStyle } from "../style/sheets.generated.ts";
import { escapeScript, type Markup, markup, trusted } from "../text/escape.ts";
import { selectStudyData } from "./study-data.ts";
import { createStudyPageLayout } from "./study-summary.ts";

/** Returns undefined if no run has a metric. */
export function renderStudySection(
  source: Study,
  formatReplay: FormatReplay,
  hasStatistics = true,
): Markup | undefined {
  const study = withServedLatencies(source);
  const { data, points, omissions } = selectStudyData(study, formatReplay);
  if (data.metrics.length === 0) return undefined;
  const statistics =
    hasStatistics &&
    renderDisclosure(
      "statistics",
      "Statistics",
      "How are the runs distributed, and which differences exceed the noise?",
      createStudyPageLayout(source)
        .listStatistics()
        .map((table) => renderScorecard(table)),
    );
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
  return markup`<section id="study"><style>${trusted(studyStyle)}</style><h2>Every run</h2><p class="small soft">Select a run in a chart or in the lists to see the command that replays it. ${omissions.join(" ")}<noscript> The charts need JavaScript.</noscript></p>
<div id="study-charts"></div><div id="study-controls"><div id="study-fields" hidden>${renderField("metric", "Metric", data.metrics)}${renderField("against", "Stale reads against", against)}${renderField("point", "Case", data.points)}${renderField("run", "Run")}</div>
<p class="replay"><code id="study-replay" role="status">${formatReplay(points[point]!, seed)}</code><button type="button" data-copy="study-replay" hidden>Copy</button></p></div>
${statistics}<script type="application/json" id="study-data">${trusted(escapeScript(data))}</script></section>`;
}
