import type { Field } from "../../../reports/summary/layout.ts";
import { describeRejectedLines } from "../../../scenarios/capacity/input-warnings.ts";
import type { ColumnMapping } from "../../../sim/client/request-log/recorded-log.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { countOf, countText } from "../../../sim/parts/text/number-text.ts";
import { renderFields } from "../../terminal/terminal.ts";
import { getLogParseStats, type WorkloadInput } from "../workload-input.ts";

/**
 * Summarizes how a request log was parsed: its request count, the first rejected lines, and the
 * columns used.
 */
export function workloadLines(input: WorkloadInput | undefined): readonly Field[] {
  if (input === undefined) return [];
  const { from, scale } = input.source;
  const scaled = scale === 1 ? "" : ` at ${scale} times the original speed`;
  const stats = getLogParseStats(input);
  if (stats === undefined) return [["workload", `${from}${scaled}`]];
  const { good, rejected, rejectedLines, columns, remarks } = stats;
  const counts = `${countOf(good, "request")}${scaled}, ${countOf(rejected, "line")} rejected`;
  const listed = rejectedLines.slice(0, 5);
  const rows = [...groupBy(listed, ({ why }) => why)].map(([reason, own]) => {
    const numbers = own.map(({ line }) => line).join(", ");
    return ["", `${own.length > 1 ? "lines" : "line"} ${numbers}: ${reason}`] as const;
  });
  const hiddenCount = rejected - listed.length;
  return [
    ["workload", `${from}: ${counts}`],
    ...rows,
    ...(hiddenCount > 0 ? [["", `and ${countText(hiddenCount)} more`] as const] : []),
    ...remarks.map((remark) => ["", remark] as const),
    ["columns", describeColumns(columns)],
  ];
}

/** Renders the same summary for quiet output. Returns an empty string if there is no log. */
export const renderLogSummary = (input: WorkloadInput | undefined, width: number): string =>
  input?.log === undefined ? "" : renderFields(workloadLines(input), width);

/** Describes the columns, as in "time, operation, key from pk". */
function describeColumns(columns: readonly ColumnMapping[]): string {
  const labels = columns.map(({ column, name }) => {
    const label = columnLabels[column] ?? column;
    return name === label ? label : `${label} from ${name}`;
  });
  return labels.join(", ");
}

const columnLabels: Partial<Record<ColumnMapping["column"], string>> = {
  sort: "sort key",
  keyBytes: "key size",
  valueBytes: "value size",
  timeToLive: "time to live",
};

/**
 * Summarizes the rejected lines in one line, to be shown next to the verdict. Returns nothing if
 * every line was replayed.
 */
export function describeSkippedLines(input: WorkloadInput | undefined): readonly Field[] {
  const text = describeRejectedLines(input?.log);
  return text === undefined ? [] : [["skipped", text]];
}
