/** The `sentence` of a case, which is the text of its verdict or of its outcome. */

import { describeCaseOutcome, formatFindings } from "../../../../properties/outcome/outcome.ts";
import { quoteCheckLabel } from "../../../../properties/results/lead.ts";
import type { CaseResult, PropertyResult } from "../../../../properties/results/run-result.ts";
import { withPlainSpaces } from "./answer.ts";
import { type CaseVerdict, expectationVerdict } from "./case-verdict.ts";
import { finishesWithinEventLimit } from "./early-stop.ts";

/** Some reasons already end in a period. */
const endSentence = (text: string): string => (text.endsWith(".") ? text : `${text}.`);

export const summarizeCase = (result: CaseResult): string =>
  explainFailure(result) ?? withPlainSpaces(`${formatFindings(describeCaseOutcome(result))}.`);

/** Describes the first check that decides the verdict. Returns undefined if the verdict is "holds". */
export function explainFailure({ verdict, properties }: CaseVerdict): string | undefined {
  if (verdict === "holds") return undefined;
  const unmet = properties.find((row) => expectationVerdict(row) === verdict);
  return unmet && endSentence(`${describeState(unmet)}: ${unmet.reason}`);
}

function describeState({ name, label, verdict, expected }: PropertyResult): string {
  const subject = quoteCheckLabel(name, label);
  if (name === finishesWithinEventLimit.name && verdict === "unknown")
    return "The run stopped early, so its result is unknown";
  if (verdict === "unknown") return `The result of ${subject} is unknown`;
  if (expected === "broken") return `${subject} was expected to fail but did not`;
  return subject === name ? name : `${subject} fails`;
}
