/** The opening of a page that shows a study. */

import type { Study } from "../../properties/results/study-result.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import type { ResultSummary } from "../layout/result-summary.ts";
import { toNote } from "../summary/layout.ts";
import { createStudyLayout, type StudyLayoutOptions } from "../summary/study-layout.ts";

interface StudySummaryOptions extends Pick<StudyLayoutOptions, "groupRows"> {
  readonly verdict: Verdict;
  /** Explains the verdict. It is omitted if the rows of failed expectations do that. */
  readonly reason?: string | undefined;
  /** The sentences that follow it. */
  readonly details?: readonly (string | false | undefined)[];
  readonly notes?: readonly string[];
}

export const createStudyPageLayout = (
  study: Study,
  options?: Pick<StudyLayoutOptions, "groupRows">,
) => createStudyLayout(study, { ...options, isPage: true, maxMetrics: 3 });

export function summarizeStudy(study: Study, options: StudySummaryOptions): ResultSummary {
  const { verdict, reason, notes = [] } = options;
  const layout = createStudyPageLayout(study, options);
  const isExplained = verdict === "broken" && study.points.some((it) => it.expectation?.broken);
  const details = [!isExplained && reason, ...(options.details ?? [])];
  const { tone, label } = study.outcome;
  return {
    layout: { ...layout, lines: [...layout.lines, ...notes.map(toNote)] },
    answer: {
      tone,
      label,
      verdict,
      details: [...layout.effects, details.filter(Boolean).join(" ")],
    },
    // If only a guarantee failed, the values that meet the expectations are not the answer.
    expectationAnswer: verdict === "broken" && !isExplained ? undefined : layout.answer,
  };
}
