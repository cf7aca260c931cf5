import { describeRunEvidence } from "../../properties/evidence.ts";
import { instantText } from "../../properties/number-text.ts";
import type { CaseResult } from "../../properties/result.ts";
import type { CaseView } from "../case-view.ts";
import { type Markup, markup } from "../escape.ts";
import { hasAdmission, renderAdmissionPanel } from "./admission-panel.ts";
import { renderCheckTable } from "./check-table.ts";
import { renderConfiguration } from "./configuration.ts";
import { renderEvidenceList } from "./evidence-list.ts";
import { renderExpectedFailureNote } from "./expected-failure-note.ts";
import { renderPanel } from "./figure.ts";
import { renderHeadline } from "./headline.ts";
import { renderIndexPanel } from "./index-panel.ts";
import { renderLatencyPanel } from "./latency-panel.ts";
import { renderMessagesPanel } from "./messages-panel.ts";
import { renderNumbers } from "./numbers-table.ts";
import { renderOperationsPanel } from "./operations-panel.ts";
import { renderStalenessPanel } from "./staleness-panel.ts";
import { renderTimelinePanel } from "./timeline-panel.ts";
import { capitalizeFirst, getVerdictGlyph, renderVerdictBadge } from "./verdict-badge.ts";

/** Renders all panels of one case. A single case needs no heading, because the banner covers it. */
export function renderCaseSection(view: CaseView, cases: number): Markup {
  const { recording, summary, number } = view;
  const { result } = recording;
  const drawn = new Set(view.window?.operations.map(({ request }) => request as number));
  return markup`<article class="case${cases > 1 && " several"}" id="case-${String(number)}">
${cases > 1 && renderCaseHeading(view, cases)}${renderWarnings(result)}${renderHeadline(view)}${renderNavigationBar(view, cases)}
${renderTimelinePanel(view)}${renderPanel(`case-${number}-checks`, "Checks", "Which checks ran, and did they produce the results that the scenario expects?", [renderCheckTable(result.properties, { caseNumber: number, drawn }), result.evidence && renderEvidenceList(describeRunEvidence(result.evidence))])}
${renderPanel(`case-${number}-numbers`, "Numbers", "How many requests succeeded, how fast were they, and why did the others fail?", [renderNumbers(summary, result.measures)])}
${renderLatencyPanel(view)}${hasAdmission(view) && renderAdmissionPanel(view)}${renderStalenessPanel(view)}${renderIndexPanel(view)}${renderOperationsPanel(view)}${renderMessagesPanel(view)}${renderConfiguration(result, number)}</article>
`;
}

const renderWarnings = ({ warnings = [] }: CaseResult): readonly Markup[] =>
  warnings.map((text) => markup`<p class="small"><b>Warning:</b> ${text}</p>`);

function renderCaseHeading({ number, recording }: CaseView, cases: number): Markup {
  const { verdict, sentence, name, properties } = recording.result;
  return markup`<p class="eyebrow">Case ${String(number)} of ${String(cases)}</p><h2 class="case-name">${name}</h2>
<div class="verdict ${verdict}">${renderVerdictBadge(verdict, capitalizeFirst(verdict))}<div><p>${sentence}</p>${renderExpectedFailureNote(properties)}</div></div>`;
}

const listPanels = (view: CaseView): readonly string[] => [
  "timeline",
  "checks",
  "numbers",
  "latency",
  ...(hasAdmission(view) ? ["admission"] : []),
  ...(view.recording.result.staleness === undefined ? [] : ["staleness"]),
  ...(view.recording.indexes === undefined ? [] : ["indexes"]),
  "operations",
  "messages",
  "configuration",
];

/** Renders the sticky bar with the current case, links to its panels, and the zoom controls. */
function renderNavigationBar(view: CaseView, cases: number): Markup {
  const { number, recording, views } = view;
  const highlight = views.length > 1 ? view.highlight : undefined;
  const { verdict } = recording.result;
  const links = listPanels(view).map(
    (one) => markup`<a href="#case-${String(number)}-${one}">${capitalizeFirst(one)}</a>`,
  );
  const renderViewOption = (name: string, text: string, checked: boolean): Markup =>
    markup`<label><input type="radio" name="view-${String(number)}" class="pick-${name}"${checked && markup` checked`}>${text}</label>`;
  return markup`<div class="bar"><span class="badge ${verdict}"><span aria-hidden="true">${getVerdictGlyph(verdict)}</span>${cases > 1 ? `case ${number}` : verdict}</span><nav aria-label="Panels${cases > 1 && ` of case ${number}`}">${links}</nav>
<span class="now" aria-hidden="true"></span><button type="button" class="unzoom" hidden>Reset zoom</button>${highlight && markup`<span class="views" role="radiogroup" aria-label="Time range">${renderViewOption("whole", "Whole run", true)}${renderViewOption("close", `Close-up ${instantText(highlight.from, 1)} to ${instantText(highlight.until, 1)}`, false)}</span>`}</div>
`;
}
