/**
 * Renders a sweep, which runs scenarios on many seeds, as one page: a summary, a grid of seeds, and
 * each kind of failure.
 */

import { describeSearchEvidence } from "../../properties/outcome/evidence.ts";
import { describeUnchecked } from "../../properties/outcome/unchecked-expectations.ts";
import { formatSeedRange } from "../../properties/study/study-wording.ts";
import { countOf, instantText } from "../../sim/parts/text/number-text.ts";
import { patternSheet } from "../drawing/patterns.ts";
import { renderDisclosure } from "../layout/collapsed-panel.ts";
import { renderPlainPage } from "../layout/html-page.ts";
import { studyScript, sweepScript } from "../layout/page-scripts.generated.ts";
import { type ResultSummary, renderSummary, toVerdictAnswer } from "../layout/result-summary.ts";
import { renderVerdictBadge } from "../layout/verdict-badge.ts";
import { renderEvidenceList } from "../panels/evidence-list.ts";
import { renderStudyWithScript } from "../study/study-page.ts";
import { summarizeStudy } from "../study/study-summary.ts";
import { sweepStyle } from "../style/sheets.generated.ts";
import {
  escapeScript,
  join,
  type Markup,
  type MarkupPart,
  markup,
  trusted,
} from "../text/escape.ts";
import { renderCoverageSection } from "./coverage-section.ts";
import { chooseGridShape, type GridSquare, groupIntoGridSquares } from "./grid-squares.ts";
import { drawSeedGrid, type GridRows, layOutGrid, renderGridLegend } from "./seed-grid.ts";
import { describeSweepConfidence, summarizeSweep } from "./sweep-summary.ts";
import type { FailedCheck, FailureKind, ShrunkView, SweepView } from "./sweep-view.ts";

function createSummary(view: SweepView): ResultSummary {
  const { verdict, answer, lines = [], study: { study } = {} } = view;
  const [checks, confidence] = [summarizeSweep(view), describeSweepConfidence(view)];
  if (!study) {
    // The answer has all that the counts of a single failure could say.
    const hasCounts = answer && !(view.stoppedAtFailure && view.failures.length === 1);
    const unchecked = answer && describeUnchecked(view.evidence?.unchecked);
    const details = [hasCounts ? checks : unchecked, confidence];
    return {
      layout: { lines },
      answer: { ...toVerdictAnswer(verdict, answer ?? checks), details },
    };
  }
  const notes = lines.map(([, text]) => text);
  const details = [
    verdict === "holds" &&
      study.outcome.tone === "bad" &&
      "The checks allow this outcome: it is predicted, or no guarantee rules it out.",
    confidence,
  ];
  return summarizeStudy(study, { verdict, reason: checks, details, notes });
}

export function renderSweepPage(view: SweepView): string {
  const { scenarios, seeds, version, command, study } = view;
  const names = view.variedScenarios ?? scenarios.map((each) => each.name);
  const name = names.length === 1 ? names[0] : countOf(names.length, "scenario");
  const subject = `${name}, ${formatSeedRange(seeds)}`;
  const question = view.question || name!;
  const setup = `${countOf(view.runs, "run")} of ${names.length > 3 ? name : names.join(", ")}.`;
  // Without a study, only the grid has the commands of single runs.
  const hasGrid = !study || view.verdict !== "holds" || view.runs < view.planned;
  const files = markup`<a href="results.jsonl">results.jsonl</a>, in the same folder as this page, has one line per run${study && markup`, and <a href="runs.csv">runs.csv</a> has their metrics`}. `;
  return renderPlainPage(
    question,
    markup`<style>${trusted(sweepStyle)}</style>${renderSummary({ command: "sweep", subject, question, setup }, createSummary(view))}${view.study && renderStudyWithScript(view.study)}${hasGrid && [patternSheet, renderGridSection(view)]}${renderFailureSection(view)}${renderEvidenceSection(view)}${view.coverage && renderCoverageSection(view.coverage, view.runs)}
<section><h2>This sweep</h2><p class="replay source"><code id="again">${command}</code><button type="button" data-copy="again" hidden>Copy</button></p>
<p class="small soft source">${!view.isAlone && files}With ${version}, the same seeds and settings reproduce this page byte for byte.</p></section>
${hasGrid && markup`<script>${trusted(sweepScript.text)}</script>`}`,
    `'${sweepScript.digest}' '${studyScript.digest}'`,
  ).markup;
}

const renderEvidenceSection = ({ evidence }: SweepView): Markup | undefined =>
  evidence &&
  renderDisclosure(
    "evidence",
    "What was tested",
    "Which faults and checks ran?",
    renderEvidenceList(describeSearchEvidence(evidence)),
  );

function renderGridSection(view: SweepView): Markup {
  const { scenarios, seeds, failures } = view;
  const shape = chooseGridShape(view);
  const rows: readonly GridRows[] = scenarios.map(({ name, runs }) => ({
    name,
    cells: groupIntoGridSquares(runs, seeds, shape),
  }));
  const data = {
    scenarios: scenarios.map(({ name, replay }, index) => ({
      name,
      replay,
      ...encodeCells(rows[index]!.cells),
    })),
    failures: failures.map(formatCheckName),
    seeds: [seeds.first, seeds.last],
    per: shape.seeds,
    place: layOutGrid(rows, shape),
  };
  const caption =
    shape.seeds === 1
      ? "Each square is one seed"
      : `Each square is ${shape.seeds} seeds, colored by the worst result`;
  const [first] = scenarios;
  const initialRun = first?.runs.find(({ result }) => result !== "holds") ?? first?.runs[0];
  const command =
    first === undefined ? "" : first.replay.join(String(initialRun?.seed ?? seeds.first));
  return markup`<section id="seeds"><h2>Checks on every seed</h2><p class="lede">${caption}. Select a square to see the command that reproduces it.</p>
${renderGridLegend(rows)}<div class="wide" tabindex="0">${drawSeedGrid(rows, shape)}</div>
<form id="choice" hidden><label${scenarios.length === 1 && markup` hidden`}>Scenario<select name="scenario">${scenarios.map(({ name }, index) => markup`<option value="${String(index)}">${name}</option>`)}</select></label><label>Seed<input type="number" name="seed" min="${String(seeds.first)}" max="${String(seeds.last)}"></label><button type="button" id="earlier">Earlier failure</button><button type="button" id="later">Next failure</button></form>
<p id="said" role="status"></p>
<p class="replay"><code id="replay">${command}</code><button type="button" data-copy="replay" hidden>Copy</button><a id="page" hidden>Its report</a></p>
<script type="application/json" id="sweep">${trusted(escapeScript(data))}</script></section>
`;
}

const letters = { holds: "h", broken: "b", unknown: "u", crash: "c" } as const;

/**
 * Encodes the grid for the browser script. `cells` has one letter per cell, or "-" if the cell was
 * not run. `more` maps a cell's index to its details, for cells that failed, are incomplete or have
 * a stored report.
 */
function encodeCells(cells: readonly GridSquare[]) {
  const detailEntries = cells.flatMap(({ first, last, runs, result, count, run }, index) => {
    const isPlain = result === "holds" && runs === last - first + 1 && run?.page === undefined;
    if (run === undefined || isPlain) return [];
    return [[index, [run.seed, count, runs, run.failures, ...(run.page ? [run.page] : [])]]];
  });
  return {
    cells: cells.map(({ result }) => (result === undefined ? "-" : letters[result])).join(""),
    more: Object.fromEntries(detailEntries) as Readonly<Record<number, unknown>>,
  };
}

const formatCheckName = ({
  property,
  label = property,
  case: caseName,
}: Omit<FailedCheck, "scenario">): string => (caseName === "" ? label : `${label} (${caseName})`);

/**
 * The maximum number of failure kinds on the page. Hundreds of kinds most likely share one cause,
 * and the results file lists them all.
 */
const maxFailureKinds = 40;

/**
 * Lists each kind of failure, and then the `idle` checks, which should have failed in a control run
 * but never did.
 */
function renderFailureSection(view: SweepView): Markup | undefined {
  const { failures, idle, scenarios, isAlone } = view;
  if (failures.length + idle.length === 0) return undefined;
  const isSingleScenario = scenarios.length === 1;
  const omittedCount = failures.length - maxFailureKinds;
  return markup`<section id="failures"><h2>Failures by kind</h2><p class="lede">Failures of the same check in the same case probably have one cause.</p>
${failures.slice(0, maxFailureKinds).map((failure, index) => renderFailure(failure, index, view))}${omittedCount > 0 && markup`<p class="note">${countOf(omittedCount, "more kind")} of failure: see ${isAlone ? "the output of --json" : "results.jsonl"}.</p>`}${idle.map(
  ({ scenario, ...check }) =>
    markup`<article class="failure unknown"><h3>${renderVerdictBadge("unknown", "did not fail")} ${!isSingleScenario && `${scenario}: `}${formatCheckName(check)}</h3><p>This check passed on every seed of a control run in which it should fail, so it may be unable to detect the problem.</p></article>
`,
)}</section>
`;
}

const resultLabels = { broken: "failed", unknown: "unknown", crash: "crashed" } as const;

function renderFailure(failure: FailureKind, index: number, view: SweepView): Markup {
  const { scenarios: rows, answer } = view;
  const isSingleScenario = rows.length === 1;
  const { result, scenario, runs, smallestSeed, soonest, shrunk } = failure;
  const tone = result === "unknown" ? "unknown" : "broken";
  const link = (seed: number): Markup => {
    // Each variant of a scenario has its own row, and the check may pass in some of them.
    const row =
      rows.find(({ replay }) => replay.join(String(seed)) === soonest.replay) ??
      rows.find(({ runs: all }) =>
        all.some((run) => run.seed === seed && run.failures.includes(index)),
      );
    const query = new URLSearchParams({
      ...(isSingleScenario ? {} : { scenario: row?.name ?? scenario }),
      seed: String(seed),
    });
    return markup`<a href="#${query.toString()}">${String(seed)}</a>`;
  };
  const id = `replay-${index + 1}`;
  return markup`<article class="failure ${tone}"><h3>${renderVerdictBadge(tone, resultLabels[result])} ${!isSingleScenario && `${scenario}: `}${formatCheckName(failure)}</h3>
<p>Occurred in ${countOf(runs, "run")} (lowest seed: ${link(smallestSeed)}). The earliest failure was on seed ${link(soonest.seed)}${result !== "crash" && !soonest.isMetric && `, at ${instantText(soonest.at)}`}${index === 0 && answer ? "." : `: ${soonest.reason}`}</p>
<p class="replay"><code id="${id}">${soonest.replay}</code><button type="button" data-copy="${id}" hidden>Copy</button></p>${shrunk && renderShrunkRun(shrunk)}</article>
`;
}

function renderShrunkRun({ file, replay, operations, faults, timeline }: ShrunkView): Markup {
  // The end of a long timeline is nearest to the failure.
  const lines: readonly MarkupPart[] = (timeline ?? [...operations, ...faults]).slice(-60);
  const start = (timeline?.length ?? operations.length + faults.length) - lines.length + 1;
  return markup`
<p>The minimal failing run has ${countOf(operations.length, "operation")} and ${countOf(faults.length, "fault")}: <code>${replay}</code> (<a href="${file}">the file</a>)</p>
<ol start="${start}">${join(lines.map((line) => markup`<li>${line}</li>`))}</ol>`;
}
