import { createMatrixScorecards } from "../../properties/fault-matrix/matrix-scorecard.ts";
import type { FaultMatrix, MatrixCell } from "../../properties/fault-matrix/matrix-types.ts";
import { renderPlainPage } from "../layout/html-page.ts";
import { renderPageHeader } from "../layout/page-header.ts";
import { renderScorecard } from "../panels/scorecard-table.ts";
import { markup, trusted } from "../text/escape.ts";

const style =
  "table.scorecard{table-layout:fixed}.scorecard :is(details,summary){margin:0;padding:0;border:0;color:inherit;list-style:none}.scorecard summary:hover{text-decoration:underline}table.scorecard b{font-weight:500}.scorecard code{display:block;overflow-wrap:anywhere;color:var(--ink)}";

const question = "Which faults does this deployment survive?";

export function renderMatrixPage(
  matrix: FaultMatrix,
  subject: string,
  formatReplay: (cell: MatrixCell) => string,
): string {
  const { main, others } = createMatrixScorecards(matrix, formatReplay);
  const answer = {
    ...matrix.outcome,
    details: [`Verdict: ${matrix.verdict} — ${matrix.sentence}`],
  };
  return renderPlainPage(
    question,
    markup`<style>${trusted(style)}</style>${renderPageHeader({ command: "sweep", subject, question, answer })}<section><h2>Faults with an effect</h2><p class="small soft">Select a cell for its scenario file and replay command.</p>${renderScorecard({ ...main, notes: [] })}${main.notes.map((note) => markup`<p class="small">${note}</p>`)}</section>
<section><details><summary>The other faults</summary>${renderScorecard(others)}</details></section>`,
  ).markup;
}
