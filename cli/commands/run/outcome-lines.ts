/** The headline of a run in the terminal, which is the same as that of its report. */

import { describeVerdict } from "../../../properties/outcome/expectations.ts";
import {
  type CaseOutcome,
  describeOutcome,
  formatHeadline,
  type OutcomeEntry,
  type OutcomeTone,
  toneColors,
  toneSymbols,
} from "../../../properties/outcome/outcome.ts";
import type { RunResult } from "../../../properties/result.ts";
import { printable } from "../../terminal/printable.ts";
import { indented, type Paint, table } from "../../terminal/terminal.ts";
import { renderAnswerLine } from "../plan/plan-summary.ts";

export const paintOutcome = (tone: OutcomeTone, text: string, paint: Paint): string =>
  paint.verdict[toneColors[tone]](`${toneSymbols[tone]} ${printable(text)}`);

/**
 * Renders a line such as "outcome: ✖ 892 writes lost". Returns an empty string if the label is only
 * the "Yes" or "No" with which the capacity answer starts.
 */
export function renderOutcomeLine(result: RunResult, paint: Paint): string {
  const outcome = describeOutcome(result);
  if (outcome.label === "Yes" || outcome.label === "No") return "";
  return `outcome: ${paint.bold(paintOutcome(outcome.tone, formatHeadline(outcome), paint))}\n`;
}

/** Lists the availability, consistency and data loss of a case as labeled lines. */
export function listOutcomeFields({ availability, consistency, loss }: CaseOutcome) {
  const format = (entry: OutcomeEntry | undefined, absent: string): string => {
    if (entry === undefined) return absent;
    return entry.detail === undefined ? entry.text : `${entry.text} (${entry.detail})`;
  };
  return [
    ["availability", format(availability, "not measured")],
    ["consistency", format(consistency, "not checked")],
    ["data loss", format(loss, "not checked")],
  ] as const;
}

/** Renders the outcome and the answer to the scenario's question, which precede all tables. */
export function renderOpening(result: RunResult, paint: Paint, width: number): string {
  const { capacity, verdict, sentence, cause } = result;
  const outcome = renderOutcomeLine(result, paint);
  if (capacity !== undefined) return `${outcome}${renderAnswerLine(capacity, paint)}\n`;
  const note = {
    text: `${describeVerdict(result)}.`,
    paint: verdict === "holds" ? paint.dim : paint.verdict[verdict],
  };
  const answer = { text: cause === undefined ? sentence : `${sentence} ${cause}` };
  const rows = verdict === "holds" ? [[answer], [note]] : [[note], [answer]];
  return `${outcome}${indented(table(rows, width - 2))}\n`;
}
