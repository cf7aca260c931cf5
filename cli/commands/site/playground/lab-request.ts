/** Handles a playground request: applies its edits, runs the scenario and renders the result. */

import { describeVerdict } from "../../../../properties/outcome/expectations.ts";
import { describeOutcome, formatHeadline } from "../../../../properties/outcome/outcome.ts";
import { formatRunSetup } from "../../../../properties/outcome/setup-line.ts";
import { applyDisplayNames } from "../../../../properties/results/display-names.ts";
import { getCaseLabel, selectLeadCases } from "../../../../properties/results/lead.ts";
import type {
  CaseResult,
  RunRecording,
  RunResult,
} from "../../../../properties/results/run-result.ts";
import type { LabRequest, LabState, LabView } from "../../../../reports/browser/lab-protocol.ts";
import { renderRequestsPanel } from "../../../../reports/inspector/requests-panel.ts";
import { renderAnswer } from "../../../../reports/layout/page-header.ts";
import { renderSummaryBody } from "../../../../reports/layout/result-summary.ts";
import { renderLeadSection } from "../../../../reports/lead/lead-section.ts";
import { renderCaseTimeline } from "../../../../reports/lead/requests/request-charts.ts";
import { renderControls } from "../../../../reports/overview/controls.ts";
import { renderReport } from "../../../../reports/page.ts";
import { renderAnnouncements } from "../../../../reports/panels/announcements.ts";
import { summarizeRun } from "../../../../reports/panels/banner.ts";
import { renderStudySection } from "../../../../reports/study/study-section.ts";
import { summarizeStudy } from "../../../../reports/study/study-summary.ts";
import { type Markup, markup } from "../../../../reports/text/escape.ts";
import { createCaseView } from "../../../../reports/viewer/case-view.ts";
import { mergeIdenticalCases } from "../../../../scenarios/engine/overrides/merge-cases.ts";
import { formatReplayCommand, runWithObservers } from "../../../../scenarios/engine/run.ts";
import { isNamed } from "../../../../scenarios/engine/runner/evaluate/answer.ts";
import type { Assembled } from "../../../../scenarios/engine/runner/prepare/assemble.ts";
import { withFileSeed } from "../../../../scenarios/scenario-file/write-seed.ts";
import { runStudy } from "../../../../scenarios/study/study.ts";
import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import { createRunFile } from "../../../run-store/run-record.ts";
import { listScenarioTableLines } from "../../run/table-lines.ts";
import type { Catalog } from "./lab-catalog.ts";
import { listNodes } from "./lab-cluster.ts";
import { listFileControls, listLeaseControl } from "./lab-controls.ts";
import { renderCluster, renderFaultList } from "./lab-diagram.ts";
import { listCasesWithShownFaults } from "./lab-edits.ts";
import { listFaults } from "./lab-faults.ts";
import type { LabFile } from "./lab-file.ts";
import { recordFleet } from "./lab-fleet.ts";
import { namePartitions } from "./lab-partitions.ts";
import { type LoadedState, loadState } from "./lab-state.ts";
import { buildLaneChart, renderEvents } from "./lab-timeline.ts";

function simulate(loaded: LoadedState) {
  const scenario = mergeIdenticalCases(loaded.scenario);
  const options = { seed: loaded.seed, mode: "fast", record: true, hashStates: false } as const;
  const observed: { assembled: Assembled; fleet: ReturnType<typeof recordFleet> }[] = [];
  const output = runWithObservers(scenario, options, (assembled) => {
    const fleet = recordFleet(assembled);
    observed.push({ assembled, fleet });
    return fleet.observers;
  });
  return { ...loaded, ...output, scenario, observed };
}

/** Runs the scenario again, and returns a report that `quorate replay` accepts. */
export async function renderLabReport(state: LabState, catalog: Catalog): Promise<string> {
  const output = simulate(await loadState({ state, edits: [] }, catalog));
  const { scenario, recording, seed, file } = output;
  const run = createRunFile(output, {
    scenario: scenario.name,
    seed,
    mode: "fast",
    changes: {},
    ...(file && { inputs: { text: file.text } }),
  });
  const runFile = JSON.stringify({ ...run, checksum: null });
  return renderReport(
    { ...recording, inputs: { ...withFileSeed(recording.inputs, seed), runFile } },
    { reportOnly: true },
  );
}

/** @param onEdited receives the state after the edits, before the run starts */
export async function runLabRequest(
  request: LabRequest,
  catalog: Catalog,
  onEdited?: (state: LabState) => void,
): Promise<LabView> {
  const loaded = await loadState(request, catalog);
  if (request.edits.length > 0) onEdited?.(loaded.state);
  const output = simulate(loaded);
  const { scenario, state, builtIn, warning, file, recording, seed, observed } = output;
  const { result } = recording;
  const caseIndex = file ? 0 : (selectLeadCases(result)[0] ?? 0);
  const { assembled, fleet } = observed[caseIndex]!;
  const partitions = namePartitions(fleet.listPartitions(), scenario.cases[caseIndex]?.table);
  const duration = assembled.phases.loadEnds;
  const nodes = listNodes(assembled, recording.cases[caseIndex]!.postures, partitions);
  const entries = file && ((file.setup.fields.faults?.value ?? []) as readonly unknown[]);
  const faults = listFaults(assembled, entries).filter(({ from }) => from < duration);
  const lanes = buildLaneChart(nodes, partitions, faults, duration);
  const notes = [
    formatRunSetup(result, "brief"),
    ...describeShownCase(result, caseIndex, file),
    ...(file?.notes ?? []),
  ];
  const tableLines = listScenarioTableLines(scenario, () => result.cases).map(
    ([name, text]) => markup`<p>${name !== "" && markup`<b>${name}</b> `}${text}</p>`,
  );
  // The page's script finds places by the IDs in data attributes.
  const toHtml = (part: { readonly markup: string }) =>
    part.markup
      .split(/( data-[\w-]+="[^"]*")/)
      .map((text, index) => (index % 2 === 0 ? applyDisplayNames(text, recording.cases) : text))
      .join("");
  const verdict = result.verdict === "holds" ? "" : `${describeVerdict(result)}. `;
  const readOnlyNote =
    !file &&
    markup`<p class="note">You can run ${scenario.name} here, but not edit it, because it ${scenario.file ? "exceeds the lab's limits" : "is written in code"}. ${warning}</p>`;
  return {
    state,
    seed: String(seed),
    builtIn,
    controls: file
      ? { ...listFileControls(file, nodes.length), ...listLeaseControl(file, result.cases[0]!) }
      : {},
    choices: file ? renderControls(result, "lab-").markup : "",
    duration,
    nodes,
    faults,
    fingerprint: result.fingerprint,
    replay: result.replay,
    headline: verdict + formatHeadline(describeOutcome(result)),
    lanes: JSON.parse(applyDisplayNames(JSON.stringify(lanes), recording.cases)),
    html: {
      answer: toHtml(renderAnswer({ ...describeOutcome(result), verdict: result.verdict })),
      cluster: toHtml(renderCluster(assembled, nodes, partitions)),
      announcements: markup`${readOnlyNote}${renderAnnouncements(result)}`.markup,
      notes: toHtml(
        markup`${renderEvents(partitions)}${tableLines}${notes.map((note) => markup`<p>${note}</p>`)}`,
      ),
      faults: toHtml(renderFaultList(faults, file !== undefined)),
      result: toHtml(renderResult(recording)),
    },
  };
}

function describeShownCase(result: RunResult, index: number, file?: LabFile): readonly string[] {
  const quote = (each: CaseResult) => `“${getCaseLabel(result, each)}”`;
  if (result.cases.length === 1) return [];
  const names = file ? listCasesWithShownFaults(file.text) : [];
  const others = result.cases
    .slice(1)
    .filter((each) => file && (names.length === 0 || names.some((name) => isNamed(each, name))));
  const effect =
    others.length > 0 ? ` A click also changes ${joinWithAnd(others.map(quote))}.` : "";
  return [`The controls and the cluster show the case ${quote(result.cases[index]!)}.${effect}`];
}

/** Runs 20 seeds, and returns their outcome and spread as HTML. */
export async function runLabSeeds(state: LabState, catalog: Catalog): Promise<string> {
  const { scenario, seed } = await loadState({ state, edits: [] }, catalog);
  const result = await runStudy(scenario, { seeds: 20 });
  const formatReplay = (_: unknown, each: number) => formatReplayCommand(scenario.name, each, {});
  return markup`${renderSummaryBody(summarizeStudy(result, { verdict: result.verdict }))}${renderStudySection(result, formatReplay)}<h2 class="sub">Seed ${String(seed)}</h2>`
    .markup;
}

function renderResult({ result, cases }: RunRecording): Markup {
  const views = cases.map((each, index) => createCaseView(each, index + 1, cases.length));
  const lead = renderLeadSection(result, views);
  const inspectors = views.map((view) => [
    markup`<p class="eyebrow">${getCaseLabel(result, view.recording.result)}</p>`,
    renderRequestsPanel(view, result),
    !lead?.timelineCases.includes(view) && renderCaseTimeline(view),
  ]);
  // The lab's picture must stay near its controls, so the findings follow it.
  const { answer, layout } = summarizeRun(result);
  const tables = layout.tables!.filter((table) => !Array.isArray(table));
  return markup`${result.question && markup`<h2>${result.question}</h2>`}${renderSummaryBody({ answer, layout: { tables } })}${lead?.content}${lead?.findings}<section id="details">${inspectors}</section>`;
}
