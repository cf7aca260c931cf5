/** The default output of a run: its faults, one table, the explanation and one line about the checks. */

import { getCaseFacts } from "../../../properties/facts/stored-facts.ts";
import { listWarnings } from "../../../properties/outcome/case-warnings.ts";
import { capitalize } from "../../../properties/outcome/findings.ts";
import { createRunScorecard } from "../../../properties/outcome/run-scorecard.ts";
import { getCaseLabel } from "../../../properties/results/lead.ts";
import type { CaseResult, FaultBand, RunResult } from "../../../properties/results/run-result.ts";
import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { countOf, lengthText } from "../../../sim/parts/text/number-text.ts";
import { renderScorecardText } from "../../terminal/scorecard-text.ts";
import {
  type Field,
  indented,
  type Paint,
  renderFields,
  renderParagraph,
} from "../../terminal/terminal.ts";
import { listCaseNotes } from "./case-notes.ts";
import { listCaseRows } from "./case-rows.ts";
import { describeLateRecovery, renderFailedChecks, summarizeChecks } from "./check-summary.ts";

export interface ShortLayout {
  readonly paint: Paint;
  readonly width: number;
  /** The maximum number of lines. Failed checks are always shown and do not count toward it. */
  readonly height: number;
  /** Explains only the main case's outage. By default, the others fill the remaining lines. */
  readonly omitsOtherCauses?: boolean;
  /** Whether the on-demand price applies to the run's table. */
  readonly showsPrice: boolean;
  /** The answer of a demonstration describes its voters and joins itself. */
  readonly omitsTopology?: boolean | undefined;
}

export const countLines = (text: string): number => text.split("\n").length - 1;

export function renderShortResult(result: RunResult, layout: ShortLayout): string {
  const { paint, width, height, showsPrice } = layout;
  const { cases } = result;
  const warnings = listWarnings(cases);
  const opening = [
    ...describeFaults(result).map((text) => renderParagraph(text, width)),
    ...warnings.map((text) => renderParagraph(`warning: ${text}`, width, paint.verdict.unknown)),
  ].join("");
  const checks = [describeLateRecovery(result), summarizeChecks(result)]
    .map((text) => (text ? renderParagraph(text, width) : ""))
    .join("");
  const failedChecks = renderFailedChecks(result, paint, width);
  const explanation = result.explanation ? renderParagraph(result.explanation, width) : "";
  const joinBlocks = (table: string, notes: string): string =>
    [opening, table, indented(notes), explanation, failedChecks, checks]
      .filter((block) => block !== "")
      .join("\n");
  const fits = (text: string): boolean => countLines(text) - countLines(failedChecks) <= height;
  if (cases.length === 1 && !result.baseline) {
    const facts = getCaseFacts(cases[0]!);
    const render = (rows: readonly Field[]): string =>
      joinBlocks(indented(renderFields(rows, width - 2)), "");
    const rows = listCaseRows(result, facts, showsPrice);
    // A finding matters more than the name of the system, which the user chose.
    const full = [rows, rows.filter(([name]) => name !== "system")].map(render).find(fits);
    return full ?? render(listCaseRows(result, facts, showsPrice, true));
  }
  const scorecard = createRunScorecard(result);
  const table = renderScorecardText(scorecard, paint, width);
  const notes = [
    ...listCaseNotes(result, layout.omitsTopology, layout.omitsOtherCauses),
    ...scorecard.notes,
  ];
  for (let count = notes.length; ; count -= 1) {
    const hidden = notes.length - count;
    const texts = [
      ...notes.slice(0, count),
      ...(hidden > 0 ? [`… and ${countOf(hidden, "more finding")}`] : []),
    ];
    const text = joinBlocks(table, texts.map((each) => renderParagraph(each, width - 2)).join(""));
    if (count === 0 || fits(text)) return text;
  }
}

/** More faults than this are only counted. */
const maxListedFaults = 3;

/** Describes the faults that all cases share. If they differ, the case names describe them. */
function describeFaults(result: RunResult): readonly string[] {
  const { cases } = result;
  const [text, ...others] = new Set(cases.map(({ faults }) => describeSchedule(faults)));
  if (others.length === 0) return text ? [text + describeEffectiveFaults(cases)] : [];
  const max = Math.max(...cases.map(({ faults }) => faults.length));
  const schedules = new Set(
    cases.map(({ faults }) => faults.map((each) => `${each.name} ${describeTimes(each)}`).join()),
  );
  // Even cases with one timeline can differ, because a supervisor can end a kill early.
  const main = cases.find(({ faults }) => faults.length === max)!;
  const label = `the case "${getCaseLabel(result, main)}"`;
  const scope =
    schedules.size === 1
      ? `Machines are named as in ${label}`
      : `This is ${label}. The faults differ between the cases`;
  return [`${describeSchedule(main.faults)} (${scope}.)`];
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
