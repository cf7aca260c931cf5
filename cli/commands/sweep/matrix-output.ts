/** The terminal's grid and the scenario files of a fault matrix. */

import { mkdirSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { createMatrixScorecards } from "../../../properties/fault-matrix/matrix-scorecard.ts";
import type { FaultMatrix, MatrixCell } from "../../../properties/fault-matrix/matrix-types.ts";
import { shellQuote } from "../../run-store/replay-command.ts";
import { replaceFile } from "../../run-store/write-file.ts";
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

export function writeCellFiles(
  directory: string,
  folder: string,
  { matrix, scenarios, seeds }: SweepPlan,
): void {
  const target = join(folder, "cells");
  // The path of a table file is relative to the scenario file.
  const movePath = (_: string, key: string, path: string) =>
    key +
    JSON.stringify(relative(target, resolve(directory, dirname(scenarios[0]!), JSON.parse(path))));
  for (const { file, text } of matrix?.cells ?? []) {
    mkdirSync(target, { recursive: true });
    const moved = text.replace(/^(table: \{"file":)("(?:[^"\\]|\\.)*")/m, movePath);
    replaceFile(join(target, basename(file)), [`${moved}seed: ${seeds.first}\n`]);
  }
}
