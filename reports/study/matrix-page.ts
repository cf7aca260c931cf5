import type {
  FaultMatrix,
  MatrixCell,
  MatrixPlan,
} from "../../properties/fault-matrix/matrix-types.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import { renderDisclosure } from "../layout/collapsed-panel.ts";
import { renderPlainPage } from "../layout/html-page.ts";
import { toDataUrl } from "../layout/inputs-panel.ts";
import { renderSummary, toVerdictAnswer } from "../layout/result-summary.ts";
import { renderScorecard } from "../layout/scorecard-table.ts";
import { createMatrixLayout, listMatrixExpectations } from "../summary/matrix-layout.ts";
import { markup } from "../text/escape.ts";

const legend = [
  { look: "is-plain", text: "no harm to running clients" },
  { look: "is-transient", text: "▲ recovers by itself, or is only slow or stale" },
  { look: "is-degraded", text: "▲ clients are not served until the repair" },
  { look: "is-bad", text: "✖ lost data, wrong results or a failed check" },
];

const defaultQuestion = "Which faults does this deployment survive?";

/** @param embedded the text of each file by its name, if the page is written without the files */
export function renderMatrixPage(
  matrix: FaultMatrix,
  plan: MatrixPlan,
  subject: string,
  formatReplay: (cell: MatrixCell) => string,
  embedded?: ReadonlyMap<string, string>,
): string {
  const offer = (name: string, text: string) =>
    markup`<a download="${name}" href="${toDataUrl(embedded!.get(name)!)}">${text}</a>`;
  const getName = (file: string) => file.replace(/^.*\//, "");
  const linkFile = embedded && ((file: string) => offer(getName(file), "Scenario file"));
  const cellNames = matrix.cells.map(({ file }) => getName(file));
  const tables = [...(embedded?.keys() ?? [])]
    .filter((name) => !cellNames.includes(name))
    .map((name) => markup` A scenario file needs ${offer(name, name)} next to it.`);
  const { grid, lines } = createMatrixLayout(matrix, plan, { formatReplay });
  const full = createMatrixLayout(matrix, plan, { formatReplay, verbose: true }).grid;
  const { verdict, outcome, sentence } = matrix;
  const { question = defaultQuestion } = plan;
  // The fault that broke the verdict need not be the worst one.
  const answer =
    verdict === "broken"
      ? { ...toVerdictAnswer(verdict, capitalize(sentence)), details: [`${outcome.label}.`] }
      : { ...outcome, verdict, details: [`Verdict: ${verdict} — ${sentence}`] };
  const summary = {
    layout: {
      tables: [
        { expectations: listMatrixExpectations(matrix, plan) },
        { ...grid, legend, isTinted: true },
      ],
      lines,
    },
    answer,
    linkFile,
  };
  const details = renderDisclosure("faults", "Every fault", "What did each one do?", [
    renderScorecard({ ...full, isTinted: true }, linkFile),
  ]);
  return renderPlainPage(
    question,
    markup`${renderSummary({ command: "sweep", subject, question }, summary)}<p class="small soft note">Select a cell for its scenario file and replay command.${tables}</p>
<section id="details">${details}</section>`,
  ).markup;
}
