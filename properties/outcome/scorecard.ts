/** The table that summarizes every result with several cases, in the terminal and on pages. */

import type { OutcomeTone } from "../results/outcome-result.ts";
import { lowerFirst } from "./findings.ts";

export interface Scorecard {
  /** The heading of the rows' names, such as "Case". */
  readonly subject: string;
  /** The most important comes first, because a narrow terminal omits the last ones. */
  readonly columns: readonly string[];
  /** The number of leading columns that identify a row. Every part of a split table has them. */
  readonly keyColumns?: number;
  /** The names are long phrases, so the terminal wraps them before it wraps a cell. */
  readonly wrapsNames?: boolean;
  readonly rows: readonly ScorecardRow[];
  /** The heading and value of each column that was removed because it is the same in all rows. */
  readonly uniform?: readonly string[];
  /** Assumptions and omissions, as sentences. */
  readonly notes: readonly string[];
  /** A narrow terminal continues in a second table instead of wrapping the cells. */
  readonly hasUnwrappedCells?: boolean;
  /** The number of leading columns that a narrow terminal shows even if they have no problem. */
  readonly requiredColumns?: number;
  /** On pages, the key of the cells' pictures or tints. `look` is the class of a sample. */
  readonly legend?: readonly { readonly look?: string; readonly text: string }[];
  /** On pages, a cell with a problem is tinted. */
  readonly isTinted?: boolean;
  /** On pages, each picture has its own axis, because the rows have different units. */
  readonly hasOwnAxes?: boolean;
  /** The metric that each column shows, if it shows one. */
  readonly metrics?: readonly (string | undefined)[];
  /** In the terminal, a heading above the first `span` columns, whose own headings are single words. */
  readonly sharedHeading?: { readonly text: string; readonly span: number };
}

export interface ScorecardRow {
  readonly name: string;
  /** Follows the name on pages, such as the consistency level. */
  readonly detail?: string | undefined;
  readonly link?: string | undefined;
  /** Starts a group of rows, such as the variants of one case. */
  readonly group?: { readonly name: string; readonly answer?: string };
  /** One for each column. A cell is undefined if the run did not measure it. */
  readonly cells: readonly (ScorecardCell | undefined)[];
  /** Whether the terminal marks the row with ✖. By default, it does if a cell is bad. */
  readonly isMarked?: boolean;
  /** Replaces the cells with the reason that the row has no results. */
  readonly absence?: string | undefined;
}

export interface ScorecardCell {
  /** Absent for a value that is neither good nor bad. */
  readonly tone?: OutcomeTone | undefined;
  /** Clients are served before the fault ends. Pages tint the cell lightly, so that outages stand out. */
  readonly isTransient?: true | undefined;
  readonly text: string;
  /** A shorter text for the terminal. */
  readonly brief?: string | undefined;
  /** A second line on pages. */
  readonly detail?: string | undefined;
  /** Pages show it on request, below the detail. */
  readonly explanation?: string | undefined;
  readonly picture?: CellPicture | undefined;
  /** Pages show the cell's own scenario file and command on request. */
  readonly replay?: { readonly file: string; readonly command: string } | undefined;
}

/** Pages draw it in a cell. Positions and lengths are shares of the cell's width or height. */
export type CellPicture =
  | { readonly kind: "bar"; readonly length: number }
  | {
      readonly kind: "spread";
      readonly axis: readonly string[];
      readonly runs: readonly number[];
      readonly median: number;
      /** Set if some runs have only a lower bound. */
      readonly upperBound?: number;
      readonly limits: readonly number[];
    }
  | {
      readonly kind: "strip";
      readonly axis: readonly string[];
      /** From top to bottom. Each has a share for every window, and `look` is its class. */
      readonly layers: readonly { readonly look: string; readonly shares: readonly number[] }[];
      readonly faults: readonly (readonly [from: number, until: number])[];
    };

export interface ScorecardColumn<Subject> {
  readonly heading: string;
  /** The name of a metric or a named column, or several equivalent ones, as in "a|b". */
  readonly metric?: string;
  readonly describe: (subject: Subject) => ScorecardCell | undefined;
}

export const isProblem = (cell: ScorecardCell | undefined): boolean =>
  cell?.tone === "bad" || cell?.tone === "degraded";

/** Only lost data and wrong results are marked. The cells state every other problem in words. */
export const isMarkedRow = ({ cells, isMarked }: ScorecardRow): boolean =>
  isMarked ?? cells.some((cell) => cell?.tone === "bad");

/**
 * Replaces the columns that have one value for all rows with a line below the table.
 *
 * @param mayFold decides from a column's heading and its cell in the first row
 */
export function foldUniformColumns(
  table: Scorecard,
  mayFold: (heading: string, cell: ScorecardCell) => boolean,
): Scorecard {
  const { columns, rows, keyColumns = 0 } = table;
  const format = (cell: ScorecardCell | undefined) => cell && (cell.brief ?? lowerFirst(cell.text));
  const folded = columns.map((heading, at) => {
    const [first, ...others] = rows.map(({ cells }) => cells[at]);
    const isUniform = others.length > 0 && others.every((it) => format(it) === format(first));
    const folds = at >= keyColumns && isUniform && first?.text && mayFold(heading, first);
    return folds ? `${lowerFirst(heading)} ${format(first)}` : undefined;
  });
  return {
    ...omitColumns(table, (at) => folded[at] !== undefined),
    uniform: [...(table.uniform ?? []), ...folded.filter((text) => text !== undefined)],
  };
}

export const describeUniform = (texts: readonly string[] = []): readonly string[] =>
  texts.length > 0 ? [`In every row: ${texts.join("; ")}.`] : [];

export function omitColumns(table: Scorecard, isOmitted: (at: number) => boolean): Scorecard {
  const isKept = (_: unknown, at: number) => !isOmitted(at);
  const { columns, metrics, rows } = table;
  return {
    ...table,
    columns: columns.filter(isKept),
    ...(metrics && { metrics: metrics.filter(isKept) }),
    rows: rows.map((row) => ({ ...row, cells: row.cells.filter(isKept) })),
  };
}
