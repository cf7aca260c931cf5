import { formatLongTime } from "../../properties/capacity-answer.ts";
import type { CapacityPlan, StreamBacklog } from "../../properties/capacity-plan.ts";
import { countOf, countText } from "../../properties/number-text.ts";
import { findMax } from "../collections.ts";
import type { Markup } from "../escape.ts";
import { renderPanel } from "../panels/figure.ts";
import type { Chart } from "../viewer/chart.ts";
import { renderChart } from "../viewer/figure.ts";
import { seriesLooks, toSteps } from "../viewer/series.ts";
import { groupWindows } from "./windows.ts";

export function renderStreamPanel(plan: CapacityPlan, stream: StreamBacklog): Markup {
  const { records, backlog, maxAge, expired, fallsBehindAt } = stream;
  const outcome =
    fallsBehindAt === undefined
      ? "The consumer keeps up with the stream."
      : `The consumer falls behind ${fallsBehindAt < 1e6 ? "immediately" : `after ${formatLongTime(fallsBehindAt)}`} and does not catch up.`;
  const summary = `The stream receives ${countOf(Math.round(records), "record")}. The highest IteratorAge is ${formatLongTime(maxAge)}.${expired >= 0.5 ? ` ${countText(expired)} records expire before they are processed.` : ""}`;
  const intervals = groupWindows(plan, backlog.length);
  const values = intervals.map(({ slice }) => findMax(slice(backlog)));
  const name = "Unprocessed records";
  const series = [{ ...seriesLooks.backlog, name, ...toSteps(values, intervals[0]?.until ?? 0) }];
  const chart: Chart = {
    id: "stream-backlog",
    title: `${name} over time`,
    span: { from: 0, until: plan.length },
    rows: [{ kind: "series", label: name, unit: "records", series }],
  };
  const figure = renderChart(chart, undefined, { isStatic: true, caption: summary });
  return renderPanel("stream", "Stream backlog", outcome, [figure]);
}
