/** The page of `run A B C`: a row for each case of each scenario, with a link to its report. */

import { getCaseFacts } from "../properties/facts/stored-facts.ts";
import { describeIncident } from "../properties/outcome/incidents.ts";
import { getLossTone } from "../properties/outcome/loss.ts";
import {
  createOverviewScorecard,
  listScoredCases,
  summarizeRuns,
} from "../properties/outcome/run-scorecard.ts";
import { isProblem } from "../properties/outcome/scorecard.ts";
import type { CaseResult, RunResult } from "../properties/results/run-result.ts";
import { countOf, lengthText } from "../sim/parts/text/number-text.ts";
import { renderPlainPage } from "./layout/html-page.ts";
import { renderHeaderTag, renderPageHeader } from "./layout/page-header.ts";
import { renderScorecard } from "./panels/scorecard-table.ts";
import { type Markup, markup } from "./text/escape.ts";
import { describeFaultBand } from "./text/fault-descriptions.ts";

export interface OverviewRun {
  readonly result: RunResult;
  /** The length of the longest workload, in µs. */
  readonly length: number;
  /** The relative URL of the run's own report. */
  readonly report: string | undefined;
}

export const overviewMarker = renderHeaderTag("run").markup;

const question = "Which cases stayed available and consistent?";
const legend =
  "A timeline spans the workload, with faults in gray above the incidents. A dash means not measured.";

export function renderOverview(
  runs: readonly OverviewRun[],
  replay: string,
  metrics?: readonly string[],
): string {
  const results = runs.map(({ result }) => result);
  const scorecard = createOverviewScorecard(results, metrics);
  const cases = runs.flatMap((run) =>
    listScoredCases(run.result).map((each) => ({ each, ...run })),
  );
  const rows = scorecard.rows.map((row, at) => ({
    ...row,
    // The linked report explains each problem.
    cells: row.cells.map((cell) => (isProblem(cell) ? { ...cell!, detail: undefined } : cell)),
    link: `${cases[at]!.report}${row.link ?? ""}`,
  }));
  const { tone, headline, problems, verdict, sentence } = summarizeRuns(results);
  return renderPlainPage(question, [
    renderPageHeader({
      command: "run",
      subject: countOf(runs.length, "scenario"),
      question,
      answer: {
        tone,
        label: headline,
        details: [problems, verdict !== "holds" && `Verdict: ${verdict}. ${sentence}`],
      },
    }),
    renderScorecard(
      { ...scorecard, rows, notes: [legend, ...scorecard.notes] },
      cases.map(({ each, length }) => drawTimeline(each, length)),
    ),
    markup`<p class="replay"><code>${replay}</code></p>`,
  ]).markup;
}

const width = 130;

function drawTimeline(result: CaseResult, length: number): Markup {
  const faults = result.faults.map((each) => ({
    ...each,
    text: describeFaultBand(each),
    y: 2,
    color: "faint",
  }));
  const incidents = (getCaseFacts(result).incidents ?? []).map((each) => {
    const isBad = each.scope.loss
      ? getLossTone(each.scope.loss) === "bad"
      : each.kind === "violation";
    return {
      ...each,
      text: describeIncident(each, result).label,
      y: 11,
      color: isBad ? "failed" : "unknown",
    };
  });
  // Red is drawn last, so that nothing covers it.
  const spans = [...faults, ...incidents].sort(
    (one, other) => +(one.color === "failed") - +(other.color === "failed"),
  );
  const toX = (time: number): number => Math.round(Math.min(1, time / length) * (width - 1));
  const bars = spans.map(
    ({ from, until, text, y, color }) =>
      markup`<rect x="${toX(from)}" y="${y}" width="${toX(until) - toX(from) + 1}" height="7" fill="var(--${color})"><title>${lengthText(from)} to ${lengthText(until)}: ${text}</title></rect>`,
  );
  const label = `${countOf(faults.length, "fault")} and ${countOf(incidents.length, "incident")} in ${lengthText(length)}`;
  return markup`<svg width="${width}" height="20" role="img" aria-label="${label}"><rect y="11" width="${width}" height="7" fill="var(--ok-soft)"/>${bars}</svg><span class="under">0 to ${lengthText(length)}</span>`;
}
