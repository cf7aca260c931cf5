/** The page of `run A B C`: each scenario's question, answer, main picture and key columns. */

import { explainVerdict, isLesson } from "../../properties/outcome/expectations.ts";
import { describeOutcome, formatHeadline } from "../../properties/outcome/outcome.ts";
import { createBriefScorecard } from "../../properties/outcome/run-scorecard.ts";
import {
  describeLesson,
  describeSimulatedSystems,
  summarizeRuns,
} from "../../properties/outcome/run-summary.ts";
import type { ScorecardCell } from "../../properties/outcome/scorecard.ts";
import { formatRunSetup } from "../../properties/outcome/setup-line.ts";
import { listAuthoredCaseNotes } from "../../properties/results/authored-notes.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { patternSheet } from "../drawing/patterns.ts";
import { renderPlainPage } from "../layout/html-page.ts";
import { toDataUrl } from "../layout/inputs-panel.ts";
import { renderAnswer, renderPageHeader } from "../layout/page-header.ts";
import { renderScorecard } from "../layout/scorecard-table.ts";
import { renderVerdictBadge } from "../layout/verdict-badge.ts";
import { renderAnnouncements, renderWarnings } from "../panels/announcements.ts";
import { describeRunAnswer } from "../panels/banner.ts";
import { embedFragment } from "../site/excerpts.ts";
import { overviewStyle, rerunStyle } from "../style/sheets.generated.ts";
import { addBars } from "../summary/bars.ts";
import { type Markup, markup, trusted } from "../text/escape.ts";
import { clusterWidth } from "./cluster.ts";
import { chartGap, type OverviewPicture } from "./picture.ts";
import { renderRerunPanel, renderSimulator, rerunScripts } from "./reruns.ts";

export interface OverviewRun {
  readonly result: RunResult;
  readonly picture: OverviewPicture;
  /** The relative URL of the run's own report. A rerun has none, nor has a page of `--report`. */
  readonly report?: string | undefined;
  /** Absent for a scenario in code. */
  readonly file?: { readonly name: string; readonly text: string } | undefined;
  /** The file lacks the values that this run was given. */
  readonly isFileOriginal?: boolean;
  /** The relative URL that opens the file in the playground. */
  readonly playground?: string | undefined;
  /** The data from which the simulator reruns the scenario. Without it, there are no controls. */
  readonly source?: object | undefined;
  /** The section replaces a part of a page that already has the controls. */
  readonly isRerun?: boolean;
}

/**
 * @param metrics the names of the metrics that get a column in every scenario that has them
 * @param simulator the compressed worker in Base64, if a run has a `source`
 */
export function renderOverview(
  runs: readonly OverviewRun[],
  replay: string,
  metrics?: readonly string[],
  simulator?: string,
): string {
  const results = runs.map(({ result }) => result);
  const { verdict, sentence } = summarizeRuns(results);
  const title = describeSimulatedSystems(results);
  const contents = results.map(
    (result, index) =>
      markup`<li><a href="#scenario-${index + 1}">${result.scenario}${result.verdict !== "holds" && markup`<span class="if-unchanged"> ${renderVerdictBadge(result.verdict)}</span>`}</a></li>`,
  );
  const seeds = [...new Set(results.map(({ seed }) => seed))];
  const ifChanged = (text: string) => simulator && markup`<span class="if-changed">${text}</span>`;
  const content = [
    markup`<style>${trusted(overviewStyle + (simulator ? rerunStyle : ""))}:root{--cluster-width:${clusterWidth}px;--chart-gap:${chartGap}px}</style>${patternSheet}`,
    renderPageHeader({
      command: "run",
      subject: `${seeds.length > 1 ? "seeds" : "seed"} ${seeds.join(", ")}`,
      question: title,
      ...(verdict === "holds"
        ? { link: markup`<span>${ifChanged("Before your changes: ")}${sentence}</span>` }
        : {
            answer: {
              tone: verdict === "broken" ? "bad" : "unknown",
              label: `Verdict: ${verdict}`,
              verdict,
              details: [[ifChanged("Before your changes: "), sentence]],
            },
          }),
    }),
    markup`<nav aria-label="Scenarios"><ul class="contents">${contents}</ul></nav>`,
    simulator && markup`<p role="alert" id="address-alert"></p>`,
    runs.map((run, index) => renderSection(run, `scenario-${index + 1}`, metrics)),
    markup`<p class="replay"><code>${replay}</code><span class="small soft">reproduces these runs exactly${ifChanged(", without your changes")}</span></p>`,
    simulator && renderSimulator(simulator),
  ];
  return renderPlainPage(title, content, simulator && rerunScripts).markup;
}

/** A rerun replaces the element with `data-part`. */
export function renderSection(run: OverviewRun, id: string, metrics?: readonly string[]): Markup {
  const { result, picture, report, file, isFileOriginal, playground, source } = run;
  const brief = createBriefScorecard(result, metrics);
  const hasBars = result.lead?.picture === "metrics" && result.cases.length > 1;
  const scorecard = hasBars ? addBars(brief, result) : { ...brief, isTinted: true };
  const rows = scorecard.rows.map(({ link = "", ...row }) => ({
    ...row,
    cells: row.cells.map((cell) => cell && shortenCell(cell)),
    ...(report && { link: report + link }),
  }));
  const reportLink = report
    ? markup`<a class="button" href="${report}">Open the report</a>`
    : playground &&
      markup`<a class="button" data-playground href="${playground}">Open the report</a>`;
  const command = markup`<p class="replay"><code>${result.replay}</code><span class="small soft">repeats this run, with fingerprint <span class="fingerprint">${result.fingerprint}</span>, and writes its report</span></p>`;
  return markup`<section class="scenario" id="${id}">${result.question && markup`<p class="eyebrow">${result.scenario}</p>`}<h2>${result.question || result.scenario}</h2>
${source && renderRerunPanel(result, id, source)}<div data-part>
<div class="opening"><div>${renderSetup(result)}${renderAnnouncements(result)}${renderRunAnswer(source || run.isRerun ? withoutControls(result) : result)}${renderWarnings(result.cases)}</div>${trusted(picture.cluster)}</div>
<div class="picture">${embedFragment(trusted(picture.charts), `${id}-`, report)}</div>
${renderScorecard({ ...scorecard, rows })}${!report && command}
<p class="actions">${playground && markup`<a class="button primary" data-playground href="${playground}">Change this scenario</a>`}${reportLink}${file && markup`<a class="button" download="${file.name}" href="${toDataUrl(file.text)}">Save the ${isFileOriginal && "original "}scenario file</a>`}<span class="small soft">${isLesson(result) && explainVerdict(result)}</span></p>
${file && markup`<details id="${id}-file"><summary>Show ${file.name}</summary><pre><code>${file.text}</code></pre></details>`}</div></section>
`;
}

function renderSetup(result: RunResult): Markup | undefined {
  const { setup, cases } = result;
  if (setup === undefined) return undefined;
  const entries = setup.cases?.map(
    (text, index) => markup`<dt>${getCaseLabel(result, cases[index]!)}</dt><dd>${text}</dd>`,
  );
  return markup`<details class="setup"><summary>Simulated: ${formatRunSetup(result, "brief")}</summary>${entries ? markup`<dl>${entries}</dl>` : markup`<p>${setup.text}</p>`}</details>`;
}

/** Keeps a detail that qualifies the figure. The report has the others. */
const shortenCell = ({ explanation, detail, ...cell }: ScorecardCell): ScorecardCell =>
  explanation || cell.tone === undefined ? { ...cell, detail } : cell;

/** The notes of the controls are already beside them. */
const withoutControls = ({ controls: _, ...result }: RunResult): RunResult => result;

function renderRunAnswer(result: RunResult): Markup {
  if (!isLesson(result)) return renderAnswer(describeRunAnswer(result));
  const [answer, ...reasons] = describeLesson(result) ?? [
    `${formatHeadline(describeOutcome(result))}.`,
  ];
  const notes = listAuthoredCaseNotes(result).map(
    (text) => markup`<p class="case-note"><b>Note:</b> ${text}</p>`,
  );
  return markup`<div class="lesson"><p><b>${answer}</b></p>${reasons.map((text) => markup`<p>${text}</p>`)}</div>${notes}`;
}
