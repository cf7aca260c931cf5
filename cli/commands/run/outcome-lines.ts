/** The headline of a run in the terminal, which is the same as that of its report. */

import { explainVerdict } from "../../../properties/outcome/expectations.ts";
import {
  describeOutcome,
  formatFindings,
  type OutcomeTone,
  toneColors,
  toneSymbols,
} from "../../../properties/outcome/outcome.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { printable } from "../../terminal/printable.ts";
import { type Paint, renderVerdict } from "../../terminal/terminal.ts";

export const paintOutcome = (tone: OutcomeTone, text: string, paint: Paint): string =>
  paint.verdict[toneColors[tone]](`${toneSymbols[tone]} ${printable(text)}`);

/** Renders a line such as "outcome: ✖ 892 writes lost". */
export function renderOutcomeLine(result: RunResult, paint: Paint): string {
  const outcome = describeOutcome(result);
  return `outcome: ${paint.bold(paintOutcome(outcome.tone, formatFindings(outcome), paint))}\n`;
}

/** Renders a line such as "verdict: holds — 17 checks passed, none skipped.". */
export const renderVerdictLine = (result: RunResult, paint: Paint, hint = ""): string =>
  renderVerdict(result.verdict, printable(explainVerdict(result)) + hint, paint);
