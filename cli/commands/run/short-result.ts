/** The output of a run below its question, up to the tally of its checks. */

import { getCaseFacts } from "../../../properties/facts/stored-facts.ts";
import { capitalize } from "../../../properties/outcome/findings.ts";
import { createRunScorecard } from "../../../properties/outcome/run-scorecard.ts";
import { getCaseLabel } from "../../../properties/results/lead.ts";
import type { CaseResult, FaultBand, RunResult } from "../../../properties/results/run-result.ts";
import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { countOf, lengthText } from "../../../sim/parts/text/number-text.ts";
import { type LabeledLine, type ResultTable, renderLayout } from "../../terminal/layout.ts";
import type { Paint } from "../../terminal/terminal.ts";
import { listCaseNotes, listRunNotes } from "./case-notes.ts";
import { listCaseLines, listCaseRows } from "./case-rows.ts";
import { renderFailedChecks, summarizeChecks } from "./check-summary.ts";
import { isExplainedByRow, listExpectationNotes, renderExpectations } from "./expectation-table.ts";

export interface ShortLayout {
  readonly paint: Paint;
  readonly width: number;
  readonly isVerbose?: boolean | undefined;
  /** These follow the table of results, such as the run's inputs and its bill. */
  readonly tables?: readonly ResultTable[];
  readonly notes?: readonly string[];
  /** Whether the on-demand price applies to the run's table. */
  readonly showsPrice: boolean;
  /** The answer of a demonstration describes its voters and joins itself. */
  readonly omitsTopology?: boolean | undefined;
}

export function renderShortResult(result: RunResult, layout: ShortLayout): string {
  const { paint, width, showsPrice, isVerbose = false, tables = [], notes = [] } = layout;
  const first = result.cases[0]!;
  const scorecard =
    result.cases.length > 1 || result.baseline ? createRunScorecard(result) : undefined;
  const expectations = renderExpectations(result, paint, width);
  const parts = {
    answer: result.explanation,
    tables: [
      expectations,
      renderFailedChecks(
        result,
        paint,
        width,
        expectations && !isVerbose ? isExplainedByRow : undefined,
      ),
      scorecard ?? listCaseRows(result, getCaseFacts(first), showsPrice, isVerbose),
      ...tables,
    ],
    lines: [
      ...describeFaults(result, isVerbose).map((text): LabeledLine => ["fault", text]),
      ...listRunNotes(result),
      ...(scorecard ? listCaseNotes(result, layout.omitsTopology) : listCaseLines(first)),
      ...[...(scorecard?.notes ?? []), ...notes].map((text): LabeledLine => ["note", text]),
      ...listExpectationNotes(result),
    ],
    hints: [summarizeChecks(result)],
  };
  return renderLayout(parts, paint, width);
}

/** More faults than this are only counted. */
const maxListedFaults = 3;

/** Describes the faults that all cases share. If they differ, one case serves as the example. */
function describeFaults(result: RunResult, isVerbose: boolean): readonly string[] {
  const { cases } = result;
  const exact = groupBy(cases, ({ faults }) => describeSchedule(faults));
  const groups =
    exact.size === 1 || isVerbose ? exact : groupBy(cases, ({ faults }) => describeByRole(faults));
  if (groups.size > 1 && !isVerbose && differOnlyBySystem(cases))
    return [...groups.keys()].slice(0, 1);
  const lines = [...groups]
    .filter(([text]) => text !== "")
    .map(([text, own]) =>
      groups.size === 1
        ? text + describeEffectiveFaults(cases)
        : `${own.map((each) => getCaseLabel(result, each)).join("; ")}: ${text}`,
    );
  return lines.length > 1 && !isVerbose ? [`${lines[0]} Other cases: --verbose`] : lines;
}

/** A role, such as the leader, can be on a different machine in each case. */
const describeByRole = (faults: readonly FaultBand[]): string =>
  describeSchedule(
    faults.map((each) => ({
      ...each,
      summary: each.summary?.replace(` (${each.about})`, "") ?? each.name,
    })),
  );

/** Databases describe one timeline in their own terms, such as "leader" and "primary". */
function differOnlyBySystem(cases: readonly CaseResult[]): boolean {
  const count = (getKey: (each: CaseResult) => string) => new Set(cases.map(getKey)).size;
  return (
    count(({ faults }) => faults.map((each) => each.name + describeTimes(each)).join()) === 1 &&
    count(({ system, faults }) => system + describeByRole(faults)) === count(({ system }) => system)
  );
}

/** The count of injected faults omits some, such as a torn write on a machine that never crashes. */
function describeEffectiveFaults([first, ...others]: readonly CaseResult[]): string {
  const { faults, evidence } = first!;
  if (others.length > 0 || faults.length <= maxListedFaults) return "";
  return evidence && evidence.faults < faults.length
    ? ` Of these, ${evidence.faults} took effect.`
    : "";
}

function describeSchedule(faults: readonly FaultBand[]): string {
  if (faults.length === 0) return "";
  if (faults.length <= maxListedFaults) {
    const texts = faults.map((each) => `${describeTimes(each)}, ${each.summary ?? each.name}`);
    return `${capitalize(texts.join("; "))}.`;
  }
  const kinds = [...new Set(faults.map(({ name, label = name }) => label))].map((kind) => {
    const matching = faults.filter(({ name, label = name }) => label === kind);
    return countOf(matching.length, kind, matching[0]!.pluralLabel);
  });
  return kinds.length <= maxListedFaults
    ? `The run has ${joinWithAnd(kinds)}.`
    : `The run has ${countOf(faults.length, "fault")} of ${countOf(kinds.length, "kind")}.`;
}

function describeTimes({ from, until }: FaultBand): string {
  if (until <= from) return `at ${lengthText(from)}`;
  // Times have three significant digits, so those of a brief fault could look equal.
  return until - from < from / 100
    ? `at ${lengthText(from)} for ${lengthText(until - from)}`
    : `from ${lengthText(from)} to ${lengthText(until)}`;
}
