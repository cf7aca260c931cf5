import Table from "cli-table3";
import type { Verdict } from "../../properties/results/verdict.ts";
import type { Field } from "../../reports/summary/layout.ts";
import type { Io, Screen } from "./io.ts";
import { printable } from "./printable.ts";

/** Text styles for one screen. If colors are disabled, each function returns its text unchanged. */
export interface Paint {
  readonly bold: (text: string) => string;
  readonly dim: (text: string) => string;
  /** The color of each verdict: blue for holds, yellow for unknown and red for broken. */
  readonly verdict: Readonly<Record<Verdict, (text: string) => string>>;
}

/** Enables colors only for a terminal, and respects NO_COLOR, TERM=dumb and --no-color. */
export function createPaint(
  screen: Pick<Screen, "isTerminal">,
  io: Pick<Io, "environment">,
  allowColor = true,
): Paint {
  const isDisabledByEnv = io.environment.NO_COLOR || io.environment.TERM === "dumb";
  const useColor = allowColor && screen.isTerminal && !isDisabledByEnv;
  const ansiStyle = (start: number, end: number) => (text: string) =>
    useColor ? `\u001b[${start}m${text}\u001b[${end}m` : text;
  return {
    bold: ansiStyle(1, 22),
    dim: ansiStyle(2, 22),
    verdict: { holds: ansiStyle(94, 39), unknown: ansiStyle(33, 39), broken: ansiStyle(91, 39) },
  };
}

export interface Cell {
  /** Each element of an array starts a new line. */
  readonly text: string | readonly string[];
  readonly paint?: (text: string) => string;
}

/**
 * Renders rows of equal length in columns that are two spaces apart. The last column wraps so that
 * no line exceeds `width`. Control characters are removed from cells.
 */
export function table(rows: readonly (readonly Cell[])[], width: number): string {
  const columns = rows[0]?.length ?? 0;
  const widths = Array.from({ length: columns }, (_, column) => widestCell(rows, column) + 2);
  const leadingWidth = widths.slice(0, -1).reduce((sum, each) => sum + each, 0);
  const remainingWidth = width - leadingWidth;
  if (columns > 2 && remainingWidth < Math.min(20, widths[columns - 1]!))
    return renderStacked(rows, widths, width);
  widths[columns - 1] = Math.max(20, remainingWidth);
  return renderColumns(rows, widths);
}

/** For narrow terminals, puts the last cell of each row on its own line. */
function renderStacked(
  rows: readonly (readonly Cell[])[],
  widths: readonly number[],
  width: number,
): string {
  const leadingColumns = widths.slice(0, -1);
  const leadingWidth = leadingColumns.slice(0, -1).reduce((sum, each) => sum + each, 0);
  const stackedWidths = leadingColumns.with(
    -1,
    Math.max(leadingColumns.at(-1)!, width - leadingWidth),
  );
  return renderColumns(
    rows.flatMap((row) => [row.slice(0, -1), [row.at(-1)!]]),
    stackedWidths,
  );
}

/** Returns the length of the longest line in a column. */
export const widestCell = (rows: readonly (readonly Cell[])[], column: number): number =>
  Math.max(0, ...rows.flatMap((row) => splitCell(row[column]!).map(({ length }) => length)));

const splitCell = ({ text }: Cell): readonly string[] =>
  (typeof text === "string" ? [text] : text).map(printable);

/** The table wraps at any white space, but not at this blank character. */
export const blank = "\u2800";

/** The space between a number and its unit. */
const unbreakableSpace = /(?<=\d) (?=%|(?:[mµ]?s|min|h|[WR]CU|[kKMGT]i?B)\b)/g;

/** Splits text wherever a table may wrap it. */
export const splitWords = (text: string): readonly string[] =>
  text.replace(unbreakableSpace, blank).split(" ");

/**
 * Renders rows with the given column widths, which include two spaces of padding. Longer text
 * wraps. In a row with fewer cells, the last cell spans the remaining columns.
 */
export function renderColumns(
  rows: readonly (readonly Cell[])[],
  widths: readonly number[],
): string {
  const table = new Table({
    chars: noLines,
    colWidths: [...widths],
    wordWrap: true,
    style: { "padding-left": 0, "padding-right": 2, head: [], border: [], compact: true },
  });
  for (const row of rows) {
    const cells = row.map((cell) =>
      (cell.paint ?? identity)(splitCell(cell).join("\n").replace(unbreakableSpace, blank)),
    );
    const missing = widths.length - row.length;
    const last = cells.at(-1) ?? "";
    table.push(
      missing === 0 ? cells : [...cells.slice(0, -1), { content: last, colSpan: missing + 1 }],
    );
  }
  const lines = table.toString().replaceAll(blank, " ").split("\n");
  return lines.map((line) => `${line.trimEnd()}\n`).join("");
}

/** Narrows the columns until they fit, but none below its longest word. */
export function fitColumns(cells: readonly (readonly Cell[])[], width: number): readonly number[] {
  const words = cells.map((row) =>
    row.map(({ text }) => ({ text: [text].flat().flatMap(splitWords) })),
  );
  const widths = cells[0]!.map((_, column) => widestCell(cells, column) + 2);
  const minWidths = widths.map((_, column) => widestCell(words, column) + 2);
  for (let excess = widths.reduce((sum, each) => sum + each, -width); excess > 0; excess -= 1) {
    const slack = widths.map((each, column) => each - minWidths[column]!);
    const max = Math.max(...slack);
    if (max > 0) widths[slack.indexOf(max)]! -= 1;
  }
  return widths;
}

/** Renders a line such as "verdict: holds — no acknowledged write was lost". */
export const renderVerdict = (verdict: Verdict, sentence: string, paint: Paint): string =>
  `verdict: ${paint.verdict[verdict](paint.bold(verdict))} — ${sentence}\n`;

export const renderFields = (fields: readonly Field[], width: number): string =>
  table(
    fields.map(([name, value]) => [{ text: name }, { text: value }]),
    width,
  );

export const renderParagraph = (text: string, width: number, paint = identity): string =>
  table([[{ text, paint }]], width + 2);

/** Indents every non-empty line by two spaces. */
export const indented = (text: string): string => text.replaceAll(/^(?=.)/gm, "  ");

/** Returns the available width: that of the terminal, or 100 columns for a file or pipe. */
export const getOutputWidth = ({ columns }: Pick<Screen, "columns">): number =>
  Math.max(60, columns ?? 100);

const identity = (text: string): string => text;

const noLines = {
  top: "",
  "top-mid": "",
  "top-left": "",
  "top-right": "",
  bottom: "",
  "bottom-mid": "",
  "bottom-left": "",
  "bottom-right": "",
  left: "",
  "left-mid": "",
  mid: "",
  "mid-mid": "",
  right: "",
  "right-mid": "",
  middle: "",
};
