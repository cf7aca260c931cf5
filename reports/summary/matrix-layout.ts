/** The grid and the notes of a fault matrix. */

import {
  createMatrixScorecards,
  listYearlyRows,
} from "../../properties/fault-matrix/matrix-scorecard.ts";
import type {
  FaultMatrix,
  MatrixCell,
  MatrixPlan,
} from "../../properties/fault-matrix/matrix-types.ts";
import { listAssumptionNotes } from "../../properties/outcome/assumed-values.ts";
import type { Scorecard } from "../../properties/outcome/scorecard.ts";
import { worstVerdict } from "../../properties/results/verdict.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { resultWords } from "./expectation-rows.ts";
import {
  type ExpectationRow,
  type LabeledLine,
  listSetupLine,
  toNote,
  verdictSymbols,
} from "./layout.ts";

interface MatrixLayoutOptions {
  /** Gives every fault its own row, and every cell its whole summary. */
  readonly verbose?: boolean | undefined;
  readonly formatReplay?: (cell: MatrixCell) => string;
}

export function createMatrixLayout(
  matrix: FaultMatrix,
  plan: MatrixPlan,
  { verbose, formatReplay }: MatrixLayoutOptions,
): { readonly grid: Scorecard; readonly lines: readonly LabeledLine[] } {
  const { main, brief, others } = createMatrixScorecards(matrix, formatReplay);
  const assumed = listAssumptionNotes(
    matrix.cells.map(({ column, facts }) => ({ ...facts, label: column })),
  );
  const toLines = (notes: readonly string[]) => [
    ...listSetupLine(matrix.setup),
    ...[...notes, ...assumed].map(toNote),
  ];
  if (verbose) {
    const rows = [...main.rows, ...others.rows].map((row) => ({
      ...row,
      cells: row.cells.map((cell) => cell && { ...cell, brief: cell.text }),
    }));
    return { grid: { ...main, rows }, lines: toLines(main.notes) };
  }
  const yearly = listYearlyRows(matrix);
  const rows = brief.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => cell && { ...cell, text: cell.brief! }),
  }));
  const columns = matrix.columns.map((name) => `Write outage, ${name}`);
  const kinds = Object.keys(plan.failureRates ?? {}).join(", ");
  const notes = [
    describeFailedChecks(matrix),
    brief.notes,
    yearly.length > 0
      ? `The yearly figure assumes independent faults. It counts only outages, and only the faults with a rate: ${kinds}.`
      : [],
    (plan.brief ?? plan).notes,
  ].flat();
  return { grid: { ...brief, columns, rows: [...rows, ...yearly] }, lines: toLines(notes) };
}

/** Gives each distinct reason for a cell's "check failed" or "check unknown". */
function describeFailedChecks({ cells, columns }: FaultMatrix): readonly string[] {
  const failed = cells.filter(({ verdict, reason }) => verdict !== "holds" && reason);
  return [...groupBy(failed, ({ reason }) => reason!)].map(([reason, [first, ...others]]) => {
    const column = columns.length > 1 ? ` for "${first!.column}"` : "";
    const more = others.length > 0 ? ` (and ${countOf(others.length, "more cell")})` : "";
    return `${verdictSymbols[first!.verdict]} ${first!.row}${column}${more}: ${reason}`;
  });
}

/** One row for `survives` in each case that has it, and one for the checks that other faults failed. */
export function listMatrixExpectations(
  { cells, columns }: FaultMatrix,
  plan: MatrixPlan,
): readonly ExpectationRow[] {
  const required = plan.cells.filter(({ isRequired, parts }) => isRequired && parts.length > 0);
  if (required.length === 0) return [];
  return columns.flatMap((column): ExpectationRow[] => {
    const group = columns.length > 1 ? column : undefined;
    const own = required.filter((cell) => cell.column === column);
    const results = cells.filter((cell) => cell.column === column);
    const rows = [...new Set(own.map(({ row }) => row))];
    const verdicts = rows.map((row) => results.find((it) => it.row === row)?.verdict ?? "unknown");
    const verdict = worstVerdict(verdicts);
    const { length } = verdicts.filter((each) => each === verdict);
    const kinds = new Set(own.flatMap(({ parts }) => parts.map(({ kind }) => kind)));
    const expectation = `survives ${[...kinds].join(", ")}`;
    const result = `${resultWords[verdict]} for ${length} of ${countOf(rows.length, "fault")}`;
    const others = { expectation: "other checks", result: "failed", isGuarantee: true };
    return [
      ...(own.length > 0 ? [{ group, expectation, result, verdict }] : []),
      ...(results.some((it) => it.verdict === "broken" && !rows.includes(it.row))
        ? [{ group, ...others, verdict: "broken" as const }]
        : []),
    ];
  });
}
