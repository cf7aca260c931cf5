/** Chart of each database's availability and stale reads over time, under the same faults. */

import type { Comparison, OutcomeWindow } from "../../properties/results/comparison.ts";
import type { Chart, SeriesRow } from "../viewer/chart.ts";
import { toFaultInterval } from "../viewer/figure.ts";
import { listRequestOutcomes } from "./request-outcomes.ts";

export function buildAvailabilityChart(comparison: Comparison): Chart {
  const { systems, faults, window: binWidth, loadEnds } = comparison;
  const outcomes = listRequestOutcomes(comparison);
  const buildRow = (label: string, bins: readonly OutcomeWindow[]): SeriesRow => ({
    kind: "series",
    label,
    unit: "% of requests",
    height: 30,
    series: outcomes.map(({ text, tone, count }) => ({
      name: text,
      tone,
      style: "area",
      times: Array.from({ length: bins.length + 1 }, (_, index) => index * binWidth),
      values: [
        ...bins.map((bin) => (bin.asked === 0 ? null : (100 * count(bin)) / bin.asked)),
        null,
      ],
    })),
  });
  return {
    id: "availability",
    title: "Which requests were served, and which reads were stale?",
    span: { from: 0, until: loadEnds },
    bands: faults.map(toFaultInterval),
    rows: systems.flatMap(({ name, course }) =>
      course.map((side) => buildRow(`${name}, ${side.name}`, side.windows)),
    ),
  };
}
