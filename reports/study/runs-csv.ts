/** `runs.csv`: one row for each point, case and seed. A metric that a run lacks is empty. */

import type { Study } from "../../properties/results/study-result.ts";
import { formatCsvRow } from "../text/csv.ts";

/** Yields lines that end in a newline. */
export function* formatRunsCsv({ vary, points, columns }: Study): Iterable<string> {
  const varied = Object.keys(vary);
  const headed = points.map(
    ({ metrics }) =>
      new Map(Object.entries(metrics).map(([name, { unit }]) => [`${name} (${unit})`, name])),
  );
  const headings = [...new Set(headed.flatMap((each) => [...each.keys()]))].sort((one, other) =>
    one < other ? -1 : 1,
  );
  const fixed = ["baseline", "case", "seed", "verdict", "outcome", "lowerBounds"];
  yield formatCsvRow(["scenario", ...varied, ...fixed, ...headings]);
  for (const [index, point] of points.entries()) {
    const { seeds, verdicts, tones, metrics, lowerBounds } = columns[index]!;
    const start = [
      point.scenario,
      ...varied.map((name) => point.values[name]),
      `${!!point.baseline}`,
    ];
    const values = headings.map((heading) => metrics[headed[index]!.get(heading) ?? ""]);
    const open = Object.entries(lowerBounds).map(([name, all]) => [name, new Set(all)] as const);
    for (const [row, seed] of seeds.entries()) {
      const bounds = open.flatMap(([name, all]) => (all.has(seed) ? name : [])).join(" ");
      const run = [point.case, seed, verdicts[row], tones[row], bounds];
      yield formatCsvRow([...start, ...run, ...values.map((column) => column?.[row])]);
    }
  }
}
