/**
 * Renders a sweep, which runs scenarios on many seeds, as one page: a summary, a grid of seeds, and
 * each kind of failure.
 */

import { describeSearchEvidence } from "../../properties/outcome/evidence.ts";
import { formatSeedRange } from "../../properties/study/study-wording.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { patternSheet } from "../drawing/patterns.ts";
import { renderDisclosure } from "../layout/collapsed-panel.ts";
import { renderPlainPage } from "../layout/html-page.ts";
import { studyScript, sweepScript } from "../layout/page-scripts.generated.ts";
import { renderSummary } from "../layout/result-summary.ts";
import { renderEvidenceList } from "../panels/evidence-list.ts";
import { renderStudyWithScript } from "../study/study-page.ts";
import { sweepStyle } from "../style/sheets.generated.ts";
import { verdictSymbols } from "../summary/layout.ts";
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
import type { FailureView, ShrunkView, SweepView } from "./sweep-view.ts";

export function renderSweepPage(view: SweepView): string {
  const { scenarioNames: names, seeds, version, command, study } = view;
  const name = names.length === 1 ? names[0] : countOf(names.length, "scenario");
  const subject = `${name}, ${formatSeedRange(seeds)}`;
  const question = view.question || name!;
  const setup = `${countOf(view.runs, "run")} of ${names.length > 3 ? name : names.join(", ")}.`;
  // Without a study, only the grid has the commands of single runs.
  const hasGrid = !study || view.verdict !== "holds" || view.runs < view.planned;
  const files = markup`<a href="results.jsonl">results.jsonl</a>, in the same folder as this page, has one line per run${study && markup`, and <a href="runs.csv">runs.csv</a> has their metrics`}. `;
  return renderPlainPage(
    question,
    markup`<style>${trusted(sweepStyle)}</style>${renderSummary({ command: "sweep", subject, question, setup }, view.summary)}${view.study && renderStudyWithScript(view.study)}${hasGrid && [patternSheet, renderGridSection(view)]}${renderFailureSection(view)}${renderEvidenceSection(view)}${view.coverage && renderCoverageSection(view.coverage, view.runs)}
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
  const { scenarios, seeds } = view;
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
    failures: view.failureNames,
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

const renderFailureSection = ({ failures }: SweepView): MarkupPart =>
  failures.length > 0 &&
  markup`<section id="failures"><h2>Failures by kind</h2><p class="lede">Failures of the same check in the same case probably have one cause.</p>
${failures.map(renderFailure)}</section>
`;

function renderFailure(failure: FailureView, index: number): Markup {
  const { verdict, heading, texts, example, shrunk } = failure;
  return markup`<article class="failure ${verdict}"><h3><span aria-hidden="true">${verdictSymbols[verdict]}</span> ${heading}</h3>
${texts.map((text) => markup`<p>${text}</p>`)}${example && renderExample(example, `replay-${index + 1}`)}${shrunk && renderShrunkRun(shrunk)}</article>
`;
}

function renderExample(
  { row, seed, replay }: Required<FailureView>["example"],
  id: string,
): Markup {
  const query = new URLSearchParams({ scenario: row, seed: String(seed) });
  return markup`<p class="replay"><code id="${id}">${replay}</code><button type="button" data-copy="${id}" hidden>Copy</button><a href="#${query.toString()}">Select in the grid</a></p>`;
}

function renderShrunkRun({ file, replay, operations, faults, timeline }: ShrunkView): Markup {
  // The end of a long timeline is nearest to the failure.
  const lines: readonly MarkupPart[] = (timeline ?? [...operations, ...faults]).slice(-60);
  const start = (timeline?.length ?? operations.length + faults.length) - lines.length + 1;
  return markup`
<p>The minimal failing run has ${countOf(operations.length, "operation")} and ${countOf(faults.length, "fault")}: <code>${replay}</code> (<a href="${file}">the file</a>)</p>
<ol start="${start}">${join(lines.map((line) => markup`<li>${line}</li>`))}</ol>`;
}
