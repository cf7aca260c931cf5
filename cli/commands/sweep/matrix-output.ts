/** The terminal's grid, the scenario files and the case names of a fault matrix. */

import { basename, dirname, join, resolve } from "node:path";
import { getRelativePath } from "../../../aws/files/portable-path.ts";
import type {
  FaultMatrix,
  MatrixCell,
  MatrixPlan,
} from "../../../properties/fault-matrix/matrix-types.ts";
import type { Scorecard } from "../../../properties/outcome/scorecard.ts";
import type { Study } from "../../../properties/results/study-result.ts";
import { createMatrixLayout } from "../../../reports/summary/matrix-layout.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import type { SweepPlan } from "../../formats/sweep-plan.ts";
import { formatRunOptions } from "../../run-store/replay-command.ts";
import { formatParsedTable } from "../../tables/stored-table.ts";
import type { TextLayout } from "../../terminal/layout.ts";
import { blank } from "../../terminal/terminal.ts";

export const formatCellReplay = (
  { file, seed }: Pick<MatrixCell, "file" | "seed">,
  { maxEvents }: SweepPlan["manner"],
  folder = "",
  changes: SweepPlan["manner"]["changes"] = {},
): string =>
  `npx quorate run ${shellQuote(join(folder, file))} --seed ${seed} ${formatRunOptions({ changes, ...(maxEvents && { maxEvents }) })}`.trimEnd();

/** The room for the names of the faults, and for each short or full cell. */
const widths = { name: 29, brief: 24, full: 48 };

export function createMatrixText(
  matrix: FaultMatrix,
  plan: MatrixPlan,
  { width, verbose }: { width: number; verbose?: boolean | undefined },
): TextLayout {
  const { grid, lines } = createMatrixLayout(matrix, plan, { verbose });
  const columnsPerTable = Math.max(
    1,
    Math.floor((width - widths.name) / (verbose ? widths.full : widths.brief)),
  );
  // A heading wraps before the name of its case, if that fits on one line.
  const columns = matrix.columns.map((name, at) =>
    verbose || name.length > widths.brief - 2
      ? grid.columns[at]!
      : grid.columns[at]!.slice(0, -name.length) + name.replaceAll(" ", blank),
  );
  return { tables: splitGrid({ ...grid, columns }, columnsPerTable), lines };
}

/** Every deployment matters equally, so those that do not fit get further tables. */
function splitGrid(grid: Scorecard, size: number): readonly Scorecard[] {
  return Array.from({ length: Math.ceil(grid.columns.length / size) }, (_, index) => {
    const range = [index * size, (index + 1) * size];
    const rows = grid.rows
      .map((row) => ({ ...row, cells: row.cells.slice(...range) }))
      .filter(({ cells }) => cells.some(Boolean));
    return {
      ...grid,
      columns: grid.columns.slice(...range),
      rows,
      wrapsNames: true,
      requiredColumns: size,
    };
  }).filter(({ rows }) => rows.length > 0);
}

/** Lists the tables that depend on flags, whose values can be secrets, each with its file name. */
const listParsedTables = ({ table, fileTables = [] }: SweepPlan["manner"]) =>
  (table ? [table] : fileTables).map((each, index) => ({
    name: `parsed-table${index === 0 ? "" : `-${index + 1}`}.json`,
    table: each,
  }));

export const listCellNames = ({ matrix, manner }: SweepPlan): readonly string[] =>
  matrix === undefined
    ? []
    : [
        ...matrix.cells.map(({ file }) => basename(file)),
        ...listParsedTables(manner).map(({ name }) => name),
      ].map((name) => join("cells", name));

/** Without a folder, the files are for the working directory. */
export function createCellFiles(
  directory: string,
  folder: string | undefined,
  { matrix, scenarios, seeds, manner }: SweepPlan,
): readonly { readonly name: string; readonly contents: readonly string[] }[] {
  if (!matrix) return [];
  const subfolder = folder === undefined ? "" : "cells";
  const target = join(folder ?? directory, subfolder);
  const parsed = listParsedTables(manner);
  // The path of a table file is relative to the scenario file.
  const locate = (path: string) =>
    parsed.find(({ table }) => table.from === path)?.name ??
    getRelativePath(target, resolve(directory, dirname(scenarios[0]!), path));
  const movePath = (_: string, key: string, path: string) =>
    key + JSON.stringify(locate(JSON.parse(path)));
  const cells = matrix.cells.map(({ file, text }) => {
    const moved = text.replace(/^(table: \{"file":)("(?:[^"\\]|\\.)*")/m, movePath);
    return { name: join(subfolder, basename(file)), contents: [`${moved}seed: ${seeds.first}\n`] };
  });
  const tables = parsed.map(({ name, table }) => ({
    name: join(subfolder, name),
    contents: [formatParsedTable(table)],
  }));
  return [...cells, ...tables];
}

/** A cell's file has a single system, so its own case is not named after the user's case. */
export function nameCasesByColumn(study: Study, { matrix }: SweepPlan): Study {
  const columns = new Map(matrix?.cells.map(({ file, column }) => [file, column]));
  const points = study.points.map((point) => ({
    ...point,
    case: columns.get(point.values.file ?? "") ?? point.case,
  }));
  return { ...study, points };
}
