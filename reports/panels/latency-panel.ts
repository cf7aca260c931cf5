import { requestClasses } from "../../sim/client/request-classes.ts";
import type { CaseView } from "../case-view.ts";
import { type Markup, markup } from "../escape.ts";
import type { RequestRow } from "../viewer/chart.ts";
import { buildFaultBands, renderChart } from "../viewer/figure.ts";
import { renderCollapsedPanel } from "./collapsed-panel.ts";

const title = "Latency and rate";
const caption =
  "Requests are plotted at their start, and latency includes retries. The median and p99 cover the served requests of each interval. In a crowded view, the points are the slowest requests of each interval. Click a point to inspect its request.";

export function renderLatencyPanel(view: CaseView): Markup {
  const rows = requestClasses.flatMap((name, requestClass): RequestRow[] => {
    if (!view.allRequests.requestClass.includes(requestClass)) return [];
    return [
      { kind: "latency", requestClass, label: `Latency of ${name}`, height: 120 },
      { kind: "outcomes", requestClass, label: `Rate of ${name}`, height: 70 },
    ];
  });
  const chart = { id: "latency", title, span: view.span, bands: buildFaultBands(view), rows };
  return renderCollapsedPanel(
    `case-${view.number}-latency`,
    title,
    "How long did requests take, which were affected by faults, and what were their outcomes?",
    [
      rows.length === 0
        ? markup`<p>No requests were sent in this run.</p>`
        : renderChart(chart, view, { caption }),
    ],
  );
}
