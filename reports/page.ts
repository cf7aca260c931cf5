/**
 * Renders a run as a single HTML file that opens from disk. The same seed produces the same bytes.
 */

import type { RunRecording } from "../properties/result.ts";
import { createCaseView } from "./case-view.ts";
import { type Markup, markup } from "./escape.ts";
import { type PageOptions, renderChartPage } from "./html-page.ts";
import { renderLeadSection } from "./lead/lead-section.ts";
import { renderBanner, renderRunFacts } from "./panels/banner.ts";
import { renderBillSection } from "./panels/bill.ts";
import { renderCaseSection } from "./panels/case-section.ts";
import { renderCaseComparison } from "./panels/comparison.ts";
import { renderDefaults } from "./panels/configuration.ts";
import { renderFailureExplanation } from "./panels/failure-panel.ts";
import { renderRawResults } from "./panels/raw-results.ts";
import { getVerdictGlyph } from "./panels/verdict-badge.ts";

/**
 * Renders the report of a run: the verdict first, then the events, checks and configuration of each
 * case. With `reportOnly`, the page does not link to the history and trace files.
 */
export function renderReport(
  recording: RunRecording,
  options?: PageOptions & { readonly reportOnly?: boolean },
): string {
  const { result } = recording;
  const cases = recording.cases.map((one, index) =>
    createCaseView(one, index + 1, result.figures, recording.cases.length),
  );
  const lead = renderLeadSection(result, cases);
  const outcome = result.capacity?.isYes === false ? "broken" : result.verdict;
  const title = `${getVerdictGlyph(outcome)} ${result.scenario}, seed ${result.seed}: ${result.tool} report`;
  const content = markup`${renderBanner(result, cases)}${lead?.content}${recording.leastRun && renderFailureExplanation(recording.leastRun)}${cases.length > 1 && renderCaseComparison(cases)}
${cases.map((view) => renderCaseSection(view, cases.length))}${result.bill && renderBillSection(result.bill)}${renderDefaults(result.cases)}${renderRunFacts(result, options?.reportOnly === true)}${renderRawResults(result)}${footer}`;
  return renderChartPage(title, content, options).markup;
}

const footer: Markup = markup`<footer>All times are simulated and are the same on every machine. The same version, seed and configuration reproduce this page byte for byte. Click a chart to pin the cursor; arrow keys move it on a timeline. Drag across an interval, or press + and -, to zoom all charts of the case. Escape resets the zoom. A link such as <code>#t=12.480</code> or <code>#op=381</code> jumps to a time or an operation.</footer>
`;
