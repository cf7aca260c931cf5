import test from "ava";
import type { Row } from "./chart.ts";
import { layOutChart } from "./draw-chart.ts";
import { formatInstant, listTimeTicks } from "./ticks.ts";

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

test("a time in a long run has the unit of the answer at every zoom", (t) => {
  const describe = (fromHours: number, untilHours: number) => {
    const view = { from: fromHours * 3.6e9, until: untilHours * 3.6e9 };
    const labels = listTimeTicks(view, 400).map(({ label }) => label);
    t.is(new Set(labels).size, labels.length);
    return [labels[1], formatInstant(view.from + 0.567 * (view.until - view.from), view)];
  };
  t.deepEqual(describe(0, 24), ["3 h", "13.6 h"]);
  t.deepEqual(describe(13, 14), ["13.2 h", "13.567 h"]);
  t.deepEqual(describe(0, 72), ["0.5 d", "1.70 d"]);
  t.deepEqual(describe(0, 1), ["15 min", "34.0 min"]);
  t.deepEqual(describe(0, 0.001), ["0.5 s", "2.0412 s"]);
});
