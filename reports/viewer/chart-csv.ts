import { linkText } from "../../sim/parts/text/number-text.ts";
import type { CsvCell } from "../text/csv.ts";
import type { Chart, Interval } from "./chart.ts";
import { type ChartLayout, selectVisible, toInterval } from "./draw-chart.ts";

/** Lists the data in a chart's view, with one line for each step, point or interval. */
export function listChartData(chart: Chart, { rows, frame }: ChartLayout): CsvCell[][] {
  const lines: CsvCell[][] = [["row", "name", "from_s", "until_s", "value", "unit", "request"]];
  const addIntervals = (row: string, intervals: readonly Interval[] | undefined): void => {
    for (const { label, legend, from, until, op } of selectVisible(intervals, frame.span)) {
      const name = op === undefined ? label || legend : (legend ?? label);
      lines.push([row, name, linkText(from), linkText(until), "", "", op]);
    }
  };
  for (const { row } of rows) {
    const group = row.kind === "lane" && row.group ? `${row.group}@` : "";
    if (row.kind !== "series") addIntervals(group + row.label, row.intervals);
    if (row.kind === "series")
      for (const { name, style, times, values, ops } of row.series)
        for (const [index, value] of values.entries()) {
          if (value === null) continue;
          const until = times[style === "line" || style === "points" ? index : index + 1]!;
          lines.push([
            row.label,
            name,
            linkText(times[index]!),
            linkText(until),
            value,
            row.unit,
            ops?.[index],
          ]);
        }
    addIntervals(row.label, row.brackets);
    addIntervals(row.label, row.markers?.map(toInterval));
  }
  addIntervals("", chart.bands);
  addIntervals("", chart.markers?.map(toInterval));
  return lines;
}
