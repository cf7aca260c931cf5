/** The terminal output of `run A B C`. */

import { countChecks } from "../../../properties/outcome/check-counts.ts";
import { createBriefScorecard } from "../../../properties/outcome/run-scorecard.ts";
import { listAnswerNotes, summarizeAnswer } from "../../../properties/outcome/run-summary.ts";
import { formatRunSetup } from "../../../properties/outcome/setup-line.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { listRunNotes } from "../../../reports/summary/case-notes.ts";
import { type LabeledLine, listSetupLine } from "../../../reports/summary/layout.ts";
import {
  listExpectationNotes,
  listRunExpectations,
} from "../../../reports/summary/run-expectations.ts";
import { readMetricNames } from "../../options/metric-names.ts";
import type { Io } from "../../terminal/io.ts";
import { renderLayout } from "../../terminal/layout.ts";
import { createPaint, getOutputWidth, renderParagraph } from "../../terminal/terminal.ts";
import { formatRequestedMetrics } from "./run-once.ts";
import type { RunFlags } from "./run-request.ts";

/** Renders a scenario's question, its answer, a row for each case, its setup and its notes. */
export function renderScenarioAnswer(io: Io, result: RunResult, flags: RunFlags): string {
  const [paint, width] = [createPaint(io.out, io, flags.color), getOutputWidth(io.out)];
  const { scenario, question } = result;
  const layout = {
    title: question ? `${scenario}: ${question}` : scenario,
    answer: summarizeAnswer(result),
    tables: [
      { expectations: listRunExpectations(result) },
      createBriefScorecard(result, readMetricNames(flags.metrics, result)),
    ],
    lines: [
      ...listSetupLine(formatRunSetup(result, "brief")),
      ...listAnswerNotes(result).map((text): LabeledLine => ["note", text]),
      ...listRunNotes(result),
      ...listExpectationNotes(result),
    ],
  };
  return `${renderLayout(layout, paint, width)}\n`;
}

/** Renders what applies to all scenarios. The tally of checks is news only if one went wrong. */
export function renderOverviewNotes(
  io: Io,
  results: readonly RunResult[],
  { metrics, verbose, report }: RunFlags,
): string {
  if (results.length === 0) return "";
  const cases = results.flatMap((each) => each.cases);
  const missing = readMetricNames(metrics, ...results)?.filter(
    (name) => !cases.some((each) => name in each.measures),
  );
  return [
    ...formatRequestedMetrics({ cases }, missing).map((field) => field.join(": ")),
    ...(verbose || results.some((each) => each.verdict !== "holds")
      ? [countChecks({ cases, limits: results.flatMap(({ limits = [] }) => limits) }, true)]
      : []),
    ...(results.some(({ controls }) => controls)
      ? [
          `Change values ${report ? "on the page, or " : ""}with --set: \`quorate list NAME\` shows them.`,
        ]
      : []),
  ]
    .map((text) => renderParagraph(text, getOutputWidth(io.out)))
    .join("");
}
