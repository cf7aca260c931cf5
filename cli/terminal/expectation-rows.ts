/** The table that opens a failed or inconclusive result, with one row for each expectation. */

import { getCaseFacts } from "../../properties/facts/stored-facts.ts";
import { findLongestOutage } from "../../properties/outcome/availability-cells.ts";
import { explainWaitingInLimit } from "../../properties/outcome/waiting-limits.ts";
import { getMetrics } from "../../properties/results/metric-aliases.ts";
import type { MeasuredCase, PropertyResult } from "../../properties/results/run-result.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import {
  type Cell,
  fitColumns,
  indented,
  type Paint,
  renderColumns,
  renderParagraph,
  verdictSymbols,
} from "./terminal.ts";

export interface ExpectationRow {
  /** The case or database, if there are several. */
  readonly group: string | undefined;
  readonly expectation: string;
  readonly limit?: string | undefined;
  readonly measured?: string | undefined;
  readonly result: string;
  readonly verdict: Verdict;
}

/** Unlike a scorecard, this table omits no column in a narrow terminal. */
export function renderExpectationRows(
  all: readonly ExpectationRow[],
  paint: Paint,
  width: number,
): string {
  if (all.length === 0) return "";
  const rows = mergeEqualGroups(all);
  const columns = (["expectation", "limit", "measured", "result"] as const).filter((column) =>
    rows.some((row) => row[column]),
  );
  const cells: readonly (readonly Cell[])[] = [
    columns.map((text) => ({ text, paint: paint.dim })),
    ...rows.map((row) =>
      columns.map((column) => ({
        text: row[column] ?? "–",
        ...(column === "result" &&
          row.verdict !== "holds" && { paint: paint.verdict[row.verdict] }),
      })),
    ),
  ];
  const widths = fitColumns(cells, width);
  const symbols = [
    " ",
    ...rows.map(({ verdict }) => (verdict === "holds" ? " " : verdictSymbols[verdict])),
  ];
  const headings = [
    "",
    ...rows.map(({ group }, index) =>
      group === undefined || group === rows[index - 1]?.group
        ? ""
        : renderParagraph(group, width, paint.bold),
    ),
  ];
  return cells
    .map(
      (row, index) =>
        headings[index]! + symbols[index] + indented(renderColumns([row], widths)).slice(1),
    )
    .join("");
}

/** Cases with the same results share their rows. */
function mergeEqualGroups(rows: readonly ExpectationRow[]): readonly ExpectationRow[] {
  const groups = [...groupBy(rows, ({ group = "" }) => group).values()];
  const getResults = (own: readonly ExpectationRow[]) =>
    JSON.stringify(own.map(({ group: _, ...row }) => row));
  return [...groupBy(groups, getResults).values()].flatMap((equal) => {
    const group = equal.map(([first]) => first!.group).join("; ") || undefined;
    return equal[0]!.map((row) => ({ ...row, group }));
  });
}

export function createExpectationRow(
  check: PropertyResult,
  result: MeasuredCase,
  label: string,
  group?: string,
): ExpectationRow {
  const { limit, metric, expectation: verdict = check.verdict } = check;
  // Without an outage, the metric is only the longest wait for a write.
  const isNone =
    metric === "longestOutage" &&
    check.verdict === "holds" &&
    (check.kind === "history" || check.upperLimit !== undefined) &&
    !findLongestOutage(getCaseFacts(result));
  return {
    group,
    expectation: limit?.subject ?? label,
    limit: limit?.range,
    measured: limit && isNone ? "none seen" : limit?.measured,
    result: describeResult(check),
    verdict,
  };
}

function describeResult({ verdict, expected, notGuaranteed, limit }: PropertyResult): string {
  if (verdict === "unknown") return "undecided";
  if (expected === "broken")
    return verdict === "broken" ? "failed as predicted" : "passed unexpectedly";
  if (verdict === "broken") return "failed";
  return notGuaranteed && !limit ? "met, not guaranteed" : "met";
}

/** @param prefix names the case in a note that applies only to it */
export function explainMeasuredValue(
  check: PropertyResult,
  result: MeasuredCase,
  prefix = "",
): readonly string[] {
  const { metric = "", verdict } = check;
  const facts = getCaseFacts(result);
  const isSlow = verdict === "broken" && /write\w*Latency/i.test(metric);
  const cause = explainWaitingInLimit(check, verdict, facts) ?? (isSlow && facts.writeLatencyCause);
  if (cause) return [`${prefix}${check.limit?.subject ?? metric}: ${cause}`];
  // The latency rows cover only served requests, so they can be far below such a measured value.
  return metric.includes("Latency") && getMetrics(result)[metric]?.lower !== undefined
    ? ["a limit on latency also counts the waits of requests that were not served"]
    : [];
}
