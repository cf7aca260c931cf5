import { countOf, countText } from "../../properties/number-text.ts";
import type { ColumnTaken } from "../../sim/client/request-log/recorded-log.ts";
import { readingOf, type WorkloadInput } from "../options/workload-input.ts";
import { fields } from "./terminal.ts";

type Line = readonly [name: string, value: string];

/** What was made of a log: its requests, the first lines that are none, and the names it was read by. */
export function workloadLines(input: WorkloadInput | undefined): readonly Line[] {
  if (input === undefined) return [];
  const { from, scale } = input.source;
  const scaled = scale === 1 ? "" : ` at ${scale} times its speed`;
  const reading = readingOf(input);
  if (reading === undefined) return [["workload", `${from}${scaled}`]];
  const { good, rejected, rejectedLines, columns, remarks } = reading;
  const counts = `${countOf(good, "request")}${scaled}, ${countOf(rejected, "line")} rejected`;
  const shown = rejectedLines
    .slice(0, 5)
    .map(({ line, why }) => ["", `line ${line}: ${why}`] as const);
  const more = rejected - shown.length;
  return [
    ["workload", `${from}: ${counts}`],
    ...shown,
    ...(more > 0 ? [["", `and ${countText(more)} more`] as const] : []),
    ...remarks.map((remark) => ["", remark] as const),
    ["columns", columnText(columns)],
  ];
}

/** The same where nothing else is shown but the verdict; empty without a log. */
export const logText = (input: WorkloadInput | undefined, width: number): string =>
  input?.log === undefined ? "" : fields(workloadLines(input), width);

/** "time, operation, key from pk; no size: an item is as large as its key". */
function columnText(columns: readonly ColumnTaken[]): string {
  const taken = columns.map(({ column, name }) => {
    const own = wordsFor[column] ?? column;
    return name === own ? own : `${own} from ${name}`;
  });
  const hasSize = columns.some(({ column }) => column === "bytes" || column === "valueBytes");
  return `${taken.join(", ")}${hasSize ? "" : "; no size: an item is as large as its key"}`;
}

const wordsFor: Partial<Record<ColumnTaken["column"], string>> = {
  keyBytes: "size of keys",
  valueBytes: "size of values",
  timeToLive: "time to live",
};

/** The same in a line, to stand beside the verdict; none where every line was replayed. */
export function leftOut(input: WorkloadInput | undefined): readonly Line[] {
  const reading = input && readingOf(input);
  const [first] = reading?.rejectedLines ?? [];
  if (reading === undefined || first === undefined) return [];
  const { rejected, lines } = reading;
  const most = rejected * 2 > lines ? "most of the log, " : "";
  const share = `${most}${countText(rejected)} of ${countOf(lines, "line")}`;
  return [["left out", `${share}; line ${first.line}: ${first.why}`]];
}
