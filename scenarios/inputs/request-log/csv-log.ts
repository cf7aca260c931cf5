import type { Column, RejectedLine } from "../../../sim/client/request-log/recorded-log.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { columnsAmong, requiredColumns } from "./columns.ts";
import { cellsOf, tableRows } from "./csv-cells.ts";
import { entryOf, type LogEntry, operationNamed, type Spelling } from "./log-entry.ts";
import type { LogReading } from "./parsed-log.ts";
import { timeReader } from "./time-reader.ts";
import type { TimeUnit } from "./timestamp.ts";

/** How the table of one log is laid out. */
interface Layout {
  readonly format: "twitter" | "csv";
  readonly separator: string;
  /** Lines above the first request: titles and the header. */
  readonly above: number;
  readonly names: readonly string[];
  readonly positions: Partial<Record<Column, number>>;
  readonly unit: TimeUnit | undefined;
}

const separators = [",", ";", "\t", "|"];
const twitterColumns = ["time", "key", "key_bytes", "value_bytes", "client", "operation", "ttl"];
/** What a table without a header is taken for, if it fits. */
const usualColumns = ["time", "operation", "key", "bytes", "client"];

/**
 * Reads a log that is a table. Its separator, and the header below titles, are told by the first lines.
 *
 * @throws RangeError for a table without the columns that every request needs
 */
export function readTable(
  sample: readonly string[],
  batches: Iterable<readonly string[]>,
): LogReading {
  const layout = headedLayout(sample) ?? bareLayout(sample);
  const { names, positions, separator, above, format } = layout;
  const remarks: string[] = [];
  if (above === 2) remarks.push("the line above the header was left out");
  if (above > 2) remarks.push(`the ${above - 1} lines above the header were left out`);
  if (above === 0) remarks.push(`it has no header: its columns were taken for ${names.join(", ")}`);
  const cells = cellsOf(sample, separator).slice(above);
  const decimalComma = separator === ";";
  const times = cells.map((each) => each?.[positions.time ?? -1] ?? "");
  const spelling = { time: timeReader(decimalComma, times), decimalComma };
  return {
    format,
    columns: (Object.keys(positions) as Column[]).map((column) => {
      return { column, name: names[positions[column]!]!.trim() };
    }),
    remarks,
    entries: entriesIn(layout, batches, spelling),
  };
}

function* entriesIn(
  { separator, above, names, positions, unit }: Layout,
  batches: Iterable<readonly string[]>,
  spelling: Spelling,
): Generator<LogEntry | RejectedLine> {
  let toSkip = above;
  const expected = `${counted(names.length, "column")}${above > 0 ? ", as in the header" : ""}`;
  for (const { line, text, cells } of tableRows(batches, separator, names.length)) {
    if (toSkip > 0) {
      toSkip -= 1;
      continue;
    }
    // Spreadsheets save rows without anything, and logs put together repeat their header.
    if (cells?.every((cell, at) => cell === "" || cell === names[at])) continue;
    const entry = readCells(line, cells);
    yield typeof entry === "string" ? { line, text: text.slice(0, 80), why: entry } : entry;
  }

  function readCells(line: number, cells: readonly string[] | undefined): LogEntry | string {
    if (cells === undefined) return "a quote is not closed where its field ends";
    // Spreadsheets put separators behind the last column.
    const tooMany = cells.length > names.length && cells.slice(names.length).some((cell) => cell);
    if (tooMany || cells.length < names.length) return `expected ${expected}, got ${cells.length}`;
    return entryOf(line, (column) => cells[positions[column] ?? -1], unit, spelling);
  }
}

function headedLayout(sample: readonly string[]): Layout | undefined {
  let nearest: string | undefined;
  for (const separator of separators) {
    for (const [index, cells = []] of cellsOf(sample, separator).entries()) {
      const names = withoutEmptyEnd(cells);
      const found = columnsAmong(names);
      if (requiredColumns.every((column) => found.has(column))) {
        const positions = Object.fromEntries([...found].map(([column, { at }]) => [column, at]));
        const unit = found.get("time")?.named.unit;
        return { format: "csv", separator, above: index + 1, names, positions, unit };
      }
      if (found.size >= 2) nearest ??= sample[index];
    }
  }
  if (nearest !== undefined) throw noHeader(nearest);
  return undefined;
}

function withoutEmptyEnd(cells: readonly string[]): readonly string[] {
  const last = cells.findLastIndex((cell) => cell.trim() !== "");
  return cells.slice(0, last + 1);
}

/** A table without a header is known by its operations: Twitter's has them sixth, the usual one second. */
function bareLayout(sample: readonly string[]): Layout {
  for (const separator of separators) {
    for (const cells of cellsOf(sample, separator)) {
      const isTwitter = cells?.length === 7 && operationNamed(cells[5] ?? "") !== undefined;
      if (isTwitter) return bare("twitter", separator, twitterColumns, "s");
      const count = cells?.length ?? 0;
      if (count < 3 || count > 5 || operationNamed(cells?.[1] ?? "") === undefined) continue;
      return bare("csv", separator, usualColumns.slice(0, count), undefined);
    }
  }
  throw noHeader(sample[0] ?? "");
}

const bare = (
  format: Layout["format"],
  separator: string,
  names: readonly string[],
  unit: TimeUnit | undefined,
): Layout => {
  const positions = Object.fromEntries(
    [...columnsAmong(names)].map(([column, { at }]) => [column, at]),
  );
  return { format, separator, above: 0, names, positions, unit };
};

const noHeader = (line: string): RangeError =>
  new RangeError(
    `expected a header that names ${requiredColumns.join(", ")}, got "${line.slice(0, 80)}"`,
  );
