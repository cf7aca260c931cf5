/** Lines of a table as cells (RFC 4180, any separator). */

import { parse } from "csv-parse/sync";

export interface TableRow {
  /** From 1, blank lines counted; the first, where a quoted field goes over several. */
  readonly line: number;
  readonly text: string;
  /** Undefined when a quote is not closed where its field ends. */
  readonly cells: readonly string[] | undefined;
}

/** A quoted field that goes on for longer was never meant to: its quote is a mistake. */
const mostLines = 50;

/**
 * A table's rows, blank lines left out. A quote that nothing closes costs its own line and no other.
 *
 * @param expected how many cells a row has
 */
export function* tableRows(
  batches: Iterable<readonly string[]>,
  separator: string,
  expected: number,
): Generator<TableRow> {
  let line = 1;
  let waiting: readonly string[] = [];
  for (const batch of batches) {
    const lines = waiting.length === 0 ? batch : [...waiting, ...batch];
    const read = rowsIn(lines, line, separator, expected, false);
    yield* read.rows;
    waiting = lines.slice(read.used);
    line += read.used;
  }
  yield* rowsIn(waiting, line, separator, expected, true).rows;
}

function rowsIn(
  lines: readonly string[],
  first: number,
  separator: string,
  expected: number,
  isLast: boolean,
): { readonly rows: readonly TableRow[]; readonly used: number } {
  const cells = cellsOf(lines, separator);
  const rows: TableRow[] = [];
  let at = 0;
  while (at < lines.length) {
    const text = lines[at]!;
    const own = cells[at];
    let used = 1;
    let row: TableRow = { line: first + at, text, cells: own };
    if (own === undefined) {
      const joined = joinedRow(lines, at, separator, expected);
      if (joined === undefined && !isLast && lines.length - at < mostLines) break;
      if (joined !== undefined) {
        row = { ...row, cells: joined.cells };
        used = joined.lines;
      }
    }
    if (text.trim() !== "") rows.push(row);
    at += used;
  }
  return { rows, used: at };
}

/** A row whose quoted field has line breaks in it; undefined when no number of lines makes one. */
function joinedRow(lines: readonly string[], at: number, separator: string, expected: number) {
  for (let end = at + 1; end < Math.min(lines.length, at + mostLines); end += 1) {
    if (!lines[end]!.includes('"')) continue;
    const cells = quotedCells(lines.slice(at, end + 1).join("\n"), separator);
    if (cells?.length === expected) return { cells, lines: end + 1 - at };
    if (cells !== undefined) return undefined;
  }
  return undefined;
}

/** The cells of each line, read by itself. */
export function cellsOf(
  lines: readonly string[],
  separator: string,
): readonly (readonly string[] | undefined)[] {
  const quoted = lines.filter((line) => line.includes('"'));
  const parsed = quoted.length === 0 ? [] : parsedTogether(quoted, separator);
  let next = 0;
  return lines.map((line) => {
    if (line.includes('"')) return parsed[next++];
    const cells = line.split(separator);
    return line.includes(" ") ? cells.map((cell) => cell.trim()) : cells;
  });
}

/** Many lines in one go are a tenth of the work; where one of them is damaged, each goes by itself. */
function parsedTogether(
  lines: readonly string[],
  separator: string,
): readonly (readonly string[] | undefined)[] {
  try {
    const rows = parseRows(lines.join("\n"), separator);
    if (rows.length === lines.length) return rows;
  } catch {
    // One of them is damaged, or goes on in the next line.
  }
  return lines.map((line) => quotedCells(line, separator));
}

function quotedCells(text: string, separator: string): readonly string[] | undefined {
  try {
    return parseRows(text, separator)[0];
  } catch {
    return undefined;
  }
}

const parseRows = (text: string, separator: string): string[][] =>
  parse(text, {
    delimiter: separator,
    record_delimiter: "\n",
    relax_column_count: true,
    // 5" is a key like any other, if its field does not begin with a quote.
    relax_quotes: true,
    trim: true,
  });
