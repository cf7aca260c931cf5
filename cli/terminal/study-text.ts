/** The terminal text of a study. */

import { toneColors } from "../../properties/outcome/outcome.ts";
import type { FormatReplay, Study } from "../../properties/results/study-result.ts";
import { formatStudyOutcome } from "../../properties/study/study-wording.ts";
import { createStudyLayout, type StudyLayoutOptions } from "../../reports/summary/study-layout.ts";
import { printable } from "./printable.ts";
import { renderScorecardText } from "./scorecard-text.ts";
import type { Paint } from "./terminal.ts";

interface StudyTextOptions extends Pick<StudyLayoutOptions, "metrics" | "verbose" | "groupRows"> {
  readonly paint: Paint;
  readonly width: number;
  readonly formatReplay: FormatReplay;
}

/**
 * The line is not wrapped, so that a script can select it by its prefix.
 *
 * @param isAlone adds the detail, which is otherwise a note below the table
 */
export function renderStudyOutcome(
  { outcome }: Pick<Study, "outcome">,
  paint: Paint,
  isAlone = false,
): string {
  const { tone, label } = outcome;
  const text = printable(formatStudyOutcome(isAlone ? outcome : { tone, label }));
  return `outcome: ${paint.verdict[toneColors[tone]](paint.bold(text))}\n`;
}

/** Returns the answer, the tables, the notes and the command that replays the worst run. */
export function createStudyText(study: Study, options: StudyTextOptions) {
  const { paint, width, formatReplay, verbose, metrics } = options;
  const { points, worst } = study;
  // A median and a worst value take about 20 columns, and so does a name.
  const maxMetrics = Math.max(1, Math.floor(width / 22) - 1);
  const { listStatistics, ...layout } = createStudyLayout(study, { ...options, maxMetrics });
  // A narrower table would leave out statistics that the user asked for.
  const statistics = (verbose || metrics ? listStatistics() : []).map((each) =>
    renderScorecardText(each, paint, Math.max(width, 80)),
  );
  const title = points.some(({ runs }) => runs > 1) ? "worst seed" : "full report";
  return {
    ...layout,
    tables: [...layout.tables, ...statistics],
    closing: worst
      ? `${title}: ${printable(formatReplay(points[worst.point]!, worst.seed))}\n`
      : "",
  };
}
