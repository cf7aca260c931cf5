/** The verdict of a comparison, and the sentence that explains it in the terminal and in JSON. */

import { decideWholeComparison } from "../../../properties/outcome/comparison-verdict.ts";
import {
  describeUnchecked,
  omitUndecided,
} from "../../../properties/outcome/unchecked-expectations.ts";
import type {
  ComparedSystem,
  Comparison,
  ComparisonOverSeeds,
} from "../../../properties/results/comparison-result.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import { explainVerdict, passSentence } from "../../../reports/comparison/expectation-text.ts";
import { printable } from "../../terminal/printable.ts";
import type { Paint } from "../../terminal/terminal.ts";

export interface ExplainedVerdict {
  readonly verdict: Verdict;
  readonly sentence: string;
}

export function explainComparison(
  systems: readonly ComparedSystem[],
  unchecked: Comparison["unchecked"],
): ExplainedVerdict {
  const verdict = decideWholeComparison(systems);
  const expectations = systems.flatMap((each) => each.expectations ?? []);
  const gaps = describeUnchecked(omitUndecided(unchecked, expectations));
  return { verdict, sentence: explainVerdict(systems, verdict) + gaps };
}

/** @param emptyReason why the seeds together tested nothing, although no check failed */
export function explainSeedComparison(
  { systems, unchecked }: ComparisonOverSeeds,
  verdict: Verdict,
  emptyReason: string | undefined,
): ExplainedVerdict {
  const failed = verdict === "broken" ? "did not meet" : "could not confirm";
  const [first = "a check was undecided on at least one seed."] = systems.flatMap(
    ({ name, violation, expectations = [] }) => [
      ...(violation ? [`${name} violated a guarantee on seed ${violation.seed}.`] : []),
      ...expectations
        .filter((each) => each.verdict === verdict)
        .map(({ label, seed }) => `${name} ${failed} "${label}" on seed ${seed}.`),
    ],
  );
  const reason = verdict === "holds" ? passSentence : (emptyReason ?? first);
  return { verdict, sentence: reason + describeUnchecked(unchecked) };
}

/** A plain pass needs no explanation. */
export const getVerdictReason = ({ sentence }: ExplainedVerdict): string =>
  sentence === passSentence ? "" : sentence;

export function renderVerdictLine(explained: ExplainedVerdict, paint: Paint): string {
  const [{ verdict }, reason] = [explained, getVerdictReason(explained)];
  return `verdict: ${paint.verdict[verdict](verdict)}${reason && ` — ${printable(reason)}`}\n`;
}
