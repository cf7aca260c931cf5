/** Adds a bar to each cell of a table of cases that shows an amount. */

import { toBaseUnit } from "../../properties/metrics/metric-values.ts";
import { columnMetrics, namedColumns } from "../../properties/outcome/case-cells.ts";
import type { Scorecard } from "../../properties/outcome/scorecard.ts";
import type { Measure } from "../../properties/results/measure.ts";
import type { CaseResult, RunResult } from "../../properties/results/run-result.ts";
import { sampleCells } from "../../properties/study/study-cells.ts";

/** Shares are drawn out of 100% unless all are smaller than this. */
const minFullShare = 0.1;

/** The other standard columns show shares. */
const amountKeys = ["longestWait", "longestOutage", "lost", "lag"];

const isShare = (amount: Measure | undefined) => amount?.unit.startsWith("share");

function createMeasurer(result: CaseResult) {
  const [cells, metrics] = [sampleCells(result), result.measures];
  return (heading: string, metric = ""): Measure | undefined => {
    const standardHeading = metric ? namedColumns.get(metric)?.heading : heading;
    const { key = "", size } = cells.find((each) => each.heading === standardHeading) ?? {};
    if (size !== undefined) {
      const value = key === "requestsServed" ? 1 - size : size;
      return { value, unit: amountKeys.includes(key) ? "" : "share" };
    }
    const name = metric || [...namedColumns].find(([, it]) => it.heading === heading)?.[0] || "";
    const served = metrics[columnMetrics.get(name) ?? ""];
    if (served) return { value: 1 - served.value, unit: "share" };
    const found = name.split("|").find((each) => Object.hasOwn(metrics, each));
    return found === undefined ? undefined : toBaseUnit(metrics[found]!);
  };
}

export function addBars(scorecard: Scorecard, { cases, baseline = [] }: RunResult): Scorecard {
  const { columns, metrics = [], rows } = scorecard;
  const unlinked = rows.filter(({ link }) => !link);
  const amounts = rows.map((row) => {
    const number = Number(row.link?.replace(/.*-/, ""));
    const measure = createMeasurer(cases[number - 1] ?? baseline[unlinked.indexOf(row)]!);
    // Without an outage, its metric is only the latency of a write.
    return row.cells.map((cell, at) =>
      cell && !/^None/.test(cell.text) ? measure(columns[at]!, metrics[at]) : undefined,
    );
  });
  const findLargest = (some: readonly (Measure | undefined)[]) =>
    Math.max(0, ...some.flatMap((each) => (each && Number.isFinite(each.value) ? each.value : [])));
  // All shares have one scale, so that 2% in one column does not look like 100% in the next.
  const maxShare = findLargest(amounts.flat().filter(isShare));
  const scales = columns.map((_, at) => {
    const own = amounts.map((row) => row[at]);
    if (findLargest(own) === 0 || !own.some(isShare)) return findLargest(own);
    return maxShare >= minFullShare ? Math.max(1, maxShare) : maxShare;
  });
  return {
    ...scorecard,
    rows: rows.map((row, index) => ({
      ...row,
      cells: row.cells.map((cell, at) => {
        const length = Math.max(0, (amounts[index]![at]?.value ?? 0) / scales[at]!);
        return cell && Number.isFinite(length)
          ? { ...cell, picture: { kind: "bar", length } }
          : cell;
      }),
    })),
  };
}
