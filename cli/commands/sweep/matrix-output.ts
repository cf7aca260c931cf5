/** The terminal's grid, the scenario files and the case names of a fault matrix. */

import { basename, dirname, join, relative, resolve } from "node:path";
import { createMatrixScorecards } from "../../../properties/fault-matrix/matrix-scorecard.ts";
import type { FaultMatrix, MatrixCell } from "../../../properties/fault-matrix/matrix-types.ts";
import type { Study } from "../../../properties/results/study-result.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import { formatParsedTable } from "../../tables/stored-table.ts";
import { renderScorecardText } from "../../terminal/scorecard-text.ts";
import { type Paint, renderParagraph } from "../../terminal/terminal.ts";
import type { SweepPlan } from "./plan.ts";

export const formatCellReplay = (
  { file, seed }: Pick<MatrixCell, "file" | "seed">,
  { maxEvents }: SweepPlan["manner"],
  folder = "",
): string =>
  `npx quorate run ${shellQuote(join(folder, file))} --seed ${seed}${maxEvents ? ` --max-events ${maxEvents}` : ""}`;

export function renderMatrixText(
  matrix: FaultMatrix,
  { paint, width, verbose }: { paint: Paint; width: number; verbose?: boolean | undefined },
): string {
  const { main, brief, others } = createMatrixScorecards(matrix);
  const rows = verbose ? [...main.rows, ...others.rows] : brief.rows;
  const grid =
    rows.length > 0 ? `${renderScorecardText({ ...main, rows }, paint, width, true)}\n` : "";
  return grid + main.notes.map((note) => renderParagraph(note, width)).join("");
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
    relative(target, resolve(directory, dirname(scenarios[0]!), path));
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
