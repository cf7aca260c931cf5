import test from "ava";
import type { Row } from "./chart.ts";
import { layOutChart } from "./draw-chart.ts";

const span = { from: 0, until: 60_000_000 };
const rows: readonly Row[] = [
  { kind: "lane", label: "storage-a", intervals: [{ ...span, label: "leader", tone: "ok" }] },
  { kind: "outcomes", label: "Requests" },
  { kind: "latency", label: "Latency" },
];

test("a chart has a time axis even if its margins exceed the available width", (t) => {
  for (const axis of [undefined, { label: "Lag", isLogarithmic: true }])
    for (const left of [58, 104])
      for (const width of [-20, 0, 1, 72, 98, 118, 119]) {
        const chart = { id: "chart", title: "Chart", span, rows, ...(axis && { axis }) };
        const { svg, frame } = layOutChart(chart, { width, left });
        t.true(frame.left < frame.right && frame.right < frame.width);
        t.regex(svg.markup, /<text class="time"/);
        t.notRegex(svg.markup, /NaN|Infinity|width="-/);
      }
});
