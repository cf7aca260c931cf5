/** The layout of a run below its question, up to the tally of its checks. */

import { listCaseAnswers } from "../../properties/outcome/case-answers.ts";
import { countChecks } from "../../properties/outcome/check-counts.ts";
import { isLesson } from "../../properties/outcome/expectations.ts";
import { opensWithCapacity } from "../../properties/outcome/outcome.ts";
import { createCaseTable, createRunScorecard } from "../../properties/outcome/run-scorecard.ts";
import { describeOwnAnswer } from "../../properties/outcome/run-summary.ts";
import { describeUniform } from "../../properties/outcome/scorecard.ts";
import { formatRunSetup } from "../../properties/outcome/setup-line.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { addBars } from "./bars.ts";
import { listCapacityNotes, listCaseNotes, listRunNotes } from "./case-notes.ts";
import { listCaseLines, listCaseRows } from "./case-rows.ts";
import { listFailedChecks } from "./check-summary.ts";
import { createConsumerTable, isAboutStream } from "./consumer-table.ts";
import { listSetupLine, type ResultLayout, type ResultTable, toNote } from "./layout.ts";
import { isExplainedByRow, listExpectationNotes, listRunExpectations } from "./run-expectations.ts";
import { listTenantTables } from "./tenant-table.ts";

interface RunLayoutOptions<Block> {
  readonly isVerbose?: boolean | undefined;
  /** A page has bars, and also lists the expectations of a run that holds. */
  readonly isPage?: boolean;
  /** These follow the table of results, such as the run's inputs and its bill. */
  readonly tables?: readonly (ResultTable | NoInfer<Block>)[];
  readonly notes?: readonly string[];
  /** Whether the on-demand price applies to the run's table. */
  readonly showsPrice: boolean;
  /** The answer of a demonstration describes its voters and joins itself. */
  readonly omitsTopology?: boolean | undefined;
}

export function createRunLayout<Block = never>(
  result: RunResult,
  options: RunLayoutOptions<Block>,
): ResultLayout<Block> {
  const { showsPrice, isVerbose = false, isPage = false, tables = [], notes = [] } = options;
  const first = result.cases[0]!;
  const caseAnswers = listCaseAnswers(result);
  const createTable = caseAnswers.length > 0 && !isVerbose ? createCaseTable : createRunScorecard;
  const scorecard = result.cases.length > 1 || result.baseline ? createTable(result) : undefined;
  // Without columns, there is no table to hold the line of uniform values.
  const findings = scorecard?.columns.length === 0 ? describeUniform(scorecard.uniform) : [];
  const expectations = listRunExpectations(result, isPage && !isLesson(result));
  const isOmitted = expectations.length > 0 && !isVerbose ? isExplainedByRow : undefined;
  // The terminal's other rows cover a single consumer, and a table of cases has its own columns.
  const needsConsumers =
    isPage || isVerbose || (!scorecard && (first.facts.consumers ?? []).length > 1);
  return {
    answer: caseAnswers.length > 0 ? result.explanation : describeOwnAnswer(result),
    caseAnswers,
    tables: [
      { expectations },
      { failedChecks: listFailedChecks(result, isOmitted) },
      ...(needsConsumers && isAboutStream(result) ? [createConsumerTable(result)] : []),
      ...(scorecard
        ? [isPage ? addBars(scorecard, result) : scorecard].filter((it) => it.columns.length > 0)
        : [listCaseRows(result, first.facts, showsPrice, isVerbose)]),
      ...listTenantTables(result),
      ...tables,
    ],
    lines: [
      ...listSetupLine(formatRunSetup(result, isVerbose ? "full" : "usual")),
      ...listRunNotes(result),
      ...(scorecard
        ? listCaseNotes(result, caseAnswers.length > 0, options.omitsTopology)
        : listCaseLines(first)),
      ...[...(scorecard?.notes ?? []), ...findings, ...notes].map(toNote),
      ...(opensWithCapacity(result) ? [] : listCapacityNotes(result, isPage || isVerbose)),
      ...listExpectationNotes(result),
    ],
    hints: isPage || isVerbose ? [countChecks(result, true)] : [],
  };
}
