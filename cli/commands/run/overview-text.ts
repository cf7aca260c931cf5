/** The terminal output of `run A B C`. */

import { createBriefScorecard } from "../../../properties/outcome/run-scorecard.ts";
import { summarizeAnswer } from "../../../properties/outcome/run-summary.ts";
import { getMetrics } from "../../../properties/results/metric-aliases.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { formatControls } from "../../terminal/control-text.ts";
import type { Io } from "../../terminal/io.ts";
import { renderScorecardText } from "../../terminal/scorecard-text.ts";
import { createPaint, getOutputWidth, indented, renderParagraph } from "../../terminal/terminal.ts";
import { summarizeChecks } from "./check-summary.ts";
import { formatRequestedMetrics } from "./run-once.ts";
import type { RunFlags } from "./run-request.ts";

/** Renders a scenario's question, its setup, its answer and a row for each case. */
export function renderScenarioAnswer(io: Io, result: RunResult, flags: RunFlags): string {
  const [paint, width] = [createPaint(io.out, io, flags.color), getOutputWidth(io.out)];
  const { scenario, question, setup, controls } = result;
  return [
    renderParagraph(question ? `${scenario}: ${question}` : scenario, width, paint.bold),
    setup ? renderParagraph(setup.text, width, paint.dim) : "",
    renderParagraph(summarizeAnswer(result), width),
    renderScorecardText(createBriefScorecard(result, flags.metrics), paint, width),
    controls ? indented(renderParagraph(formatControls(controls), width - 2, paint.dim)) : "",
    "\n",
  ].join("");
}

/** Renders what applies to all scenarios. The tally of checks is news only if one went wrong. */
export function renderOverviewNotes(
  io: Io,
  results: readonly RunResult[],
  { metrics, verbose }: RunFlags,
): string {
  if (results.length === 0) return "";
  const cases = results.flatMap((each) => each.cases);
  const missing = metrics?.filter((name) => !cases.some((each) => name in getMetrics(each)));
  return [
    ...formatRequestedMetrics({ cases }, missing).map((field) => field.join(": ")),
    ...(verbose || results.some((each) => each.verdict !== "holds")
      ? [summarizeChecks({ cases })]
      : []),
  ]
    .map((text) => renderParagraph(text, getOutputWidth(io.out)))
    .join("");
}
