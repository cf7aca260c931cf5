/** Weights the cells by the user's failure rates, assuming that faults are independent. */

import { groupBy } from "../../sim/parts/collections/group-by.ts";
import type { CellRun, FailureRates, PlannedCell, YearlyDowntime } from "./matrix-types.ts";

const year = 365 * 86_400e6;

/** Takes all runs of one column. A Region's value is the mean over its zones and the seeds. */
export function estimateDowntime(runs: readonly CellRun[], rates: FailureRates): YearlyDowntime[] {
  const rated = runs.filter(
    ({ cell: { parts, isSimultaneous } }) =>
      parts.length > 0 && !isSimultaneous && parts.every(({ kind }) => rates[kind]),
  );
  const rows = [...groupBy(rated, ({ cell }) => cell.row).values()];
  /** The ratio of a component's time with the fault to its time without. */
  const getOdds = ({ kind }: PlannedCell["parts"][number]) =>
    (rates[kind]!.perYear * rates[kind]!.repair) / year;
  let healthyShare = 1;
  for (const { parts, count } of rows.map(([first]) => first!.cell))
    for (let n = 0; parts.length === 1 && n < count; n += 1) healthyShare /= 1 + getOdds(parts[0]!);

  const listWriters = (each: readonly CellRun[]) =>
    each.flatMap(({ impact }) => impact!.clients).filter(({ access }) => access === "write");
  return Array.from(new Set(listWriters(runs).map(({ region }) => region)), (region) => {
    const total = { column: runs[0]!.cell.column, region, untilRepair: 0, recovering: 0 };
    for (const row of rows) {
      const { parts, count, from, until } = row[0]!.cell;
      // Two faults of one kind have a row for each order.
      const orders = parts[0]!.kind === parts[1]?.kind ? 2 : 1;
      const time = parts.reduce(
        (product, each) => product * getOdds(each),
        (year * healthyShare * count) / orders,
      );
      const events = parts.reduce((sum, { kind }) => sum + time / rates[kind]!.repair, 0);
      const writers = listWriters(row).filter(
        (each) => each.region === region && each.state !== "clients-down",
      );
      for (const { share = 0, downtime } of writers) {
        total.untilRepair += (time * share) / writers.length;
        total.recovering +=
          (events * Math.max(0, downtime - share * (until - from))) / writers.length;
      }
    }
    return total;
  });
}
