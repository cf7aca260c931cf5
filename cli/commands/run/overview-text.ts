/** The terminal output of `run A B C`. */

import { createOverviewScorecard } from "../../../properties/outcome/run-scorecard.ts";
import { isProblem, type Scorecard } from "../../../properties/outcome/scorecard.ts";
import { getMetrics } from "../../../properties/results/metric-aliases.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import type { Io } from "../../terminal/io.ts";
import { renderScorecardText } from "../../terminal/scorecard-text.ts";
import { createPaint, getOutputWidth, renderParagraph } from "../../terminal/terminal.ts";
import { summarizeChecks } from "./check-summary.ts";
import { formatRequestedMetrics } from "./run-once.ts";
import type { RunFlags } from "./run-request.ts";

/** Renders a scenario's question, its answer and a row for each case. */
export function renderScenarioAnswer(io: Io, result: RunResult, flags: RunFlags): string {
  const [paint, width] = [createPaint(io.out, io, flags.color), getOutputWidth(io.out)];
  const scorecard = createOverviewScorecard([result], flags.metrics);
  const { name, question, answer } = scorecard.rows[0]!.group!;
  const { rows, ...table } = flags.metrics ? scorecard : selectNotableColumns(scorecard);
  return [
    renderParagraph(question ? `${name}: ${question}` : name, width, paint.bold),
    renderParagraph(answer, width),
    renderScorecardText({ ...table, rows: rows.map(({ group: _, ...row }) => row) }, paint, width),
    "\n",
  ].join("");
}

/** Keeps the first column, and those in which a case has a problem or the cases differ. */
function selectNotableColumns(scorecard: Scorecard): Scorecard {
  const { columns, rows } = scorecard;
  const isNotable = (_: unknown, index: number): boolean => {
    const cells = rows.flatMap(({ cells }) => cells[index] ?? []);
    return index === 0 || cells.some(isProblem) || new Set(cells.map(({ text }) => text)).size > 1;
  };
  return {
    ...scorecard,
    columns: columns.filter(isNotable),
    rows: rows.map((row) => ({ ...row, cells: row.cells.filter(isNotable) })),
  };
}

/** Renders the definitions and the summary of the checks, which apply to all scenarios. */
export function renderOverviewNotes(
  io: Io,
  results: readonly RunResult[],
  { metrics }: RunFlags,
): string {
  if (results.length === 0) return "";
  const cases = results.flatMap((each) => each.cases);
  const missing = metrics?.filter((name) => !cases.some((each) => name in getMetrics(each)));
  return [
    ...formatRequestedMetrics({ cases }, missing).map((field) => field.join(": ")),
    ...createOverviewScorecard(results, metrics).notes,
    summarizeChecks({ cases }),
  ]
    .map((text) => renderParagraph(text, getOutputWidth(io.out)))
    .join("");
}
