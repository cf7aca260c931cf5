/** The outcomes into which a comparison's strips and timelines divide the requests. */

import type { Comparison, OutcomeWindow } from "../../properties/results/comparison.ts";
import { lengthText } from "../../sim/parts/text/number-text.ts";

interface RequestOutcome {
  readonly text: string;
  /** The class of a strip's layer. */
  readonly look: string;
  /** The color in a timeline. */
  readonly tone: string;
  readonly count: (window: OutcomeWindow) => number;
}

/** From the best to the worst. Each request has exactly one. */
export function listRequestOutcomes({ systems, deadline }: Comparison): readonly RequestOutcome[] {
  const limit = lengthText(deadline * 1_000);
  const countsLate = systems.every(({ course }) => course.every(({ totals }) => totals));
  const late: RequestOutcome = {
    text: `late (over ${limit})`,
    look: "late",
    tone: "ok",
    count: (window) => window.late ?? 0,
  };
  return [
    { text: "served", look: "served", tone: "ok-fill", count: ({ fresh }) => fresh },
    { text: "stale", look: "stale", tone: "stale", count: ({ stale }) => stale },
    ...(countsLate ? [late] : []),
    {
      text: countsLate ? "not served" : `not served within ${limit}`,
      look: "unserved",
      tone: "unknown-ink",
      count: (window) => window.asked - window.fresh - window.stale - late.count(window),
    },
  ];
}
