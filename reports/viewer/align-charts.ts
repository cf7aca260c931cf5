/** Lines up the rows and the time axes of charts that are next to each other, or follow one another on paper. */

import type { Markup } from "../text/escape.ts";
import type { Chart, Row } from "./chart.ts";
import { type ChartLayout, type DrawOptions, layOutChart } from "./draw-chart.ts";

/** Rows of two cases correspond if they are of the same type and have the same rank in it. */
function listRowKeys({ rows }: ChartLayout): readonly string[] {
  const types = rows.map(({ source }) => getRowType(source));
  return types.map(
    (type, at) => `${type} ${types.slice(0, at).filter((it) => it === type).length}`,
  );
}

function getRowType(row: Row): string {
  if (row.kind === "series") return row.unit;
  if (row.kind === "latency") return row.label;
  return row.kind === "outcomes" ? `${row.access}s` : row.kind;
}

/** Returns the `padding` of each chart that gives corresponding rows the same baseline. */
function findPadding(layouts: readonly ChartLayout[]): readonly (readonly number[])[] {
  const panes = layouts.map((layout) => ({
    keys: [...listRowKeys(layout), "axis"],
    bottoms: [...layout.rows.map(({ bottom }) => bottom), layout.axisTop],
    padding: Array<number>(layout.rows.length + 1).fill(0),
    shift: 0,
    next: 0,
  }));
  const longest = panes.reduce((one, other) => (other.keys.length > one.keys.length ? other : one));
  for (const key of longest.keys) {
    const matches = panes
      .map((pane) => ({ pane, at: pane.keys.indexOf(key, pane.next) }))
      .filter(({ at }) => at >= 0);
    const bottom = Math.max(...matches.map(({ pane, at }) => pane.bottoms[at]! + pane.shift));
    for (const { pane, at } of matches) {
      pane.padding[at] = bottom - pane.bottoms[at]! - pane.shift;
      pane.shift += pane.padding[at];
      pane.next = at + 1;
    }
  }
  return panes.map(({ padding }) => padding);
}

export function layOutAligned(
  charts: readonly (readonly [Chart, DrawOptions])[],
): readonly ChartLayout[] {
  const layouts = charts.map(([chart, options]) => layOutChart(chart, options));
  return findPadding(layouts).map((padding, pane) => {
    const [chart, options] = charts[pane]!;
    return padding.some(Boolean) ? layOutChart(chart, { ...options, padding }) : layouts[pane]!;
  });
}

/** Draws a chart that is too tall as several charts, each with some of the rows and its own axis. */
export function drawInParts(chart: Chart, options: DrawOptions, maxHeight: number): Markup[] {
  const { svg, height, rows } = layOutChart(chart, options);
  if (height <= maxHeight || rows.length < 2) return [svg];
  const [sources, half] = [rows.map(({ source }) => source), Math.ceil(rows.length / 2)];
  return [sources.slice(0, half), sources.slice(half)].flatMap((some) =>
    drawInParts({ ...chart, rows: some }, options, maxHeight),
  );
}
