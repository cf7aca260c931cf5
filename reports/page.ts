/**
 * Renders a run as a single HTML file that opens from disk. The same seed produces the same bytes.
 */

import { describeOutcome } from "../properties/outcome/outcome.ts";
import { applyDisplayNames } from "../properties/results/display-names.ts";
import {
  findLeadLabel,
  getCaseLabel,
  type Lead,
  selectLeadCases,
} from "../properties/results/lead.ts";
import type { CaseRecording, RunRecording } from "../properties/results/run-result.ts";
import { validateOptions } from "../sim/parts/settings/options.ts";
import { renderCollapsedPanel } from "./layout/collapsed-panel.ts";
import { type PageOptions, renderChartPage } from "./layout/html-page.ts";
import { renderInputsPanel } from "./layout/inputs-panel.ts";
import { type LeadSection, renderLeadSection } from "./lead/lead-section.ts";
import { renderReplay, renderRunFacts, renderRunSummary } from "./panels/banner.ts";
import { renderBillSection } from "./panels/bill.ts";
import { renderCaseSection } from "./panels/case-section.ts";
import { renderCaseSwitcher } from "./panels/case-switcher.ts";
import { renderDefaults } from "./panels/configuration.ts";
import { renderFailurePanel } from "./panels/failure-panel.ts";
import { renderRawResults } from "./panels/raw-results.ts";
import { type Markup, markup } from "./text/escape.ts";
import { type CaseView, createCaseView } from "./viewer/case-view.ts";

/**
 * Renders the report of a run: the answer, the timeline of a failed check and the picture, then the collapsed details of each
 * case. With `reportOnly`, the page does not link to the history and trace files.
 */
export function renderReport(
  recording: RunRecording,
  options?: PageOptions & { readonly reportOnly?: boolean },
): string {
  validateOptions("renderReport", options ?? {}, { navigation: true, reportOnly: true });
  const { result } = recording;
  const cases = recording.cases.map((one, index) =>
    createCaseView(applyCheckLabels(one, result.lead), index + 1, recording.cases.length),
  );
  const lead = renderLeadSection(result, cases, recording.inputs);
  const title = result.question || result.scenario;
  const hasFiles = options?.navigation === undefined && recording.inputs?.pageName === undefined;
  const content = [
    renderRunSummary(result, cases, recording.inputs),
    renderFailurePanel(recording),
    lead?.content,
    renderReplay(result, recording.inputs, lead?.example),
    renderDetails(recording, cases, lead),
    renderRunFacts(result, options?.reportOnly === true, hasFiles, recording.inputs),
    footer,
  ];
  return applyDisplayNames(renderChartPage(title, content, options).markup, recording.cases);
}

/** Renders the panels of the selected case, followed by those that cover the whole run. */
function renderDetails(
  { result, cases: recordings, inputs }: RunRecording,
  cases: readonly CaseView[],
  lead: LeadSection | undefined,
): Markup {
  const labels = recordings.map((each) => getCaseLabel(result, each.result));
  const { findings, timelineCases } = lead ?? {};
  // The summary of a single case has its findings.
  const runPanels = [
    (cases.length > 1 || result.baseline) &&
      findings?.markup &&
      renderCollapsedPanel("findings", "Findings", "What did the application see, and why?", [
        findings,
      ]),
    result.bill && renderBillSection(result.bill, "this run"),
    renderInputsPanel(inputs),
    renderDefaults(result.cases),
    renderRawResults({ ...result, outcome: describeOutcome(result) }),
  ];
  return markup`<section id="details">${renderCaseSwitcher(labels, selectLeadCases(result)[0])}${cases.map((view) => renderCaseSection(view, result, inputs, timelineCases?.includes(view)))}
${cases.length > 1 ? markup`<div class="run-panels"><p class="eyebrow">For all cases</p>${runPanels}</div>` : runPanels}</section>
`;
}

const footer: Markup = markup`<footer>All times are simulated. The same version, seed and configuration reproduce this page byte for byte.</footer>
`;

/** Gives the checks the scenario's own labels, so that the panels of a case need not know them. */
function applyCheckLabels(recording: CaseRecording, lead: Lead | undefined): CaseRecording {
  const properties = recording.result.properties.map((check) => {
    const label = findLeadLabel(lead, check.name);
    return label === undefined ? check : { ...check, label };
  });
  return { ...recording, result: { ...recording.result, properties } };
}
