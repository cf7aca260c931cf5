/** The table that summarizes every result with several cases, in the terminal and on pages. */

import type { OutcomeTone } from "../results/outcome-result.ts";

export interface Scorecard {
  /** The heading of the rows' names, such as "Case". */
  readonly subject: string;
  /** The most important comes first, because a narrow terminal omits the last ones. */
  readonly columns: readonly string[];
  /** The number of leading columns that identify a row. Every part of a split table has them. */
  readonly keyColumns?: number;
  /** The headings of the columns that stay with the next one if the table is split. */
  readonly pairedColumns?: readonly string[];
  /** The names are long phrases, so the terminal wraps them before it wraps a cell. */
  readonly wrapsNames?: boolean;
  readonly rows: readonly ScorecardRow[];
  /** Assumptions and omissions, as sentences. */
  readonly notes: readonly string[];
  /** A narrow terminal continues in a second table instead of wrapping the cells. */
  readonly hasUnwrappedCells?: boolean;
  /** The number of leading columns that a narrow terminal shows even if they have no problem. */
  readonly requiredColumns?: number;
  /** In the terminal, a heading above the first `span` columns, whose own headings are single words. */
  readonly sharedHeading?: { readonly text: string; readonly span: number };
}

export interface ScorecardRow {
  readonly name: string;
  /** A second line on pages, such as the settings. */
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
  /** The problem ended by itself. Pages leave the cell unfilled, so that lasting harm stands out. */
  readonly isTransient?: true | undefined;
  readonly text: string;
  /** A shorter text for the terminal. */
  readonly brief?: string | undefined;
  /** @deprecated Only the results of earlier releases have it. */
  readonly legend?: string | undefined;
  /** A second line on pages. */
  readonly detail?: string | undefined;
  /** Pages show it on request, below the detail. */
  readonly explanation?: string | undefined;
  /** Pages show the cell's own scenario file and command on request. */
  readonly replay?: { readonly file: string; readonly command: string } | undefined;
}

export interface ScorecardColumn<Subject> {
  readonly heading: string;
  readonly describe: (subject: Subject) => ScorecardCell | undefined;
}

export const isProblem = (cell: ScorecardCell | undefined): boolean =>
  cell?.tone === "bad" || cell?.tone === "degraded";
