import { createRunScorecard } from "../../properties/outcome/run-scorecard.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { CaseView } from "../viewer/case-view.ts";
import { renderAnnouncements } from "./announcements.ts";
import { isAnnouncedInBanner } from "./banner.ts";
import { renderScorecard } from "./scorecard-table.ts";

export function renderCaseSummary(run: RunResult, views: readonly CaseView[]): Markup {
  const cases = views.map(({ recording }) => recording.result);
  return markup`<div id="cases-figures">${renderScorecard(createRunScorecard({ ...run, cases }))}${!isAnnouncedInBanner(run) && renderAnnouncements(run)}</div>
`;
}
