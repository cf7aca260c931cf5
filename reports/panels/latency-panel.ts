import type { CaseView } from "../case-view.ts";
import { type Markup, markup } from "../escape.ts";
import type { RequestRow } from "../viewer/chart.ts";
import { buildFaultBands, renderChart } from "../viewer/figure.ts";
import { requestFlags } from "../viewer/request-table.ts";
import { renderCollapsedPanel } from "./collapsed-panel.ts";

const title = "Latency and rate";
const caption =
  "Requests are plotted at their start, and latency includes retries. The median and p99 cover the served requests of each interval. In a crowded view, the points are the slowest requests of each interval. Click a point to inspect its request.";

export function renderLatencyPanel(view: CaseView): Markup {
  const rows = (["write", "read"] as const).flatMap((access): RequestRow[] => {
    const [name, flag] = access === "write" ? ["Write", requestFlags.write] : ["Read", 0];
    if (!view.allRequests.flags.some((flags) => (flags & requestFlags.write) === flag)) return [];
    return [
      { kind: "latency", access, label: `${name} latency`, height: 130 },
      { kind: "outcomes", access, label: `${name}s` },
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
