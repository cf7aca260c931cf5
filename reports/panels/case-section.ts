import { describeRunEvidence } from "../../properties/outcome/evidence.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import { allowsCheckMark, describeCaseOutcome } from "../../properties/outcome/outcome.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import { listCaseChecks } from "../../properties/results/limit-results.ts";
import type { CaseResult, RunRecording, RunResult } from "../../properties/results/run-result.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { renderRequestsPanel } from "../inspector/requests-panel.ts";
import { renderCollapsedPanel } from "../layout/collapsed-panel.ts";
import { renderOutcomeBadge } from "../layout/verdict-badge.ts";
import { buildDistributionChart, buildDistributionRow } from "../lead/lag-rows.ts";
import { renderCaseTimeline } from "../lead/requests/request-charts.ts";
import { findMax } from "../statistics/collections.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { CaseView } from "../viewer/case-view.ts";
import type { SeriesRow } from "../viewer/chart.ts";
import { buildFaultBands, renderChart } from "../viewer/figure.ts";
import { chooseScaleMax, seriesLooks, thinSamples } from "../viewer/series.ts";
import { hasAdmission, renderAdmissionPanel } from "./admission-panel.ts";
import { renderCheckTable } from "./check-table.ts";
import { renderConfiguration } from "./configuration.ts";
import { renderEvidenceList } from "./evidence-list.ts";
import { renderNumbers } from "./numbers-table.ts";
import { renderStalenessPanel } from "./staleness-panel.ts";

export function renderCaseSection(
  view: CaseView,
  run: RunResult,
  inputs: RunRecording["inputs"],
  isInLead = false,
): Markup {
  const { result } = view.recording;
  const panels = [
    !isInLead && renderCaseTimeline(view),
    renderRequestsPanel(view, run, inputs),
    renderChecksPanel(view, run),
    renderNumbersPanel(view, run),
    hasAdmission(view) && renderAdmissionPanel(view),
    renderStalenessPanel(view),
    renderIndexPanel(view),
    renderConfiguration(view.recording, view.number),
  ];
  // A single case needs no heading, because the page's headline covers it.
  return markup`<article class="case" id="case-${view.number}">
${run.cases.length > 1 && renderCaseHeading(run, result)}${panels}</article>
`;
}

function renderCaseHeading(run: RunResult, result: CaseResult): Markup {
  const { tone, label, detail } = describeCaseOutcome(result);
  const texts = [detail && `${capitalize(detail)}.`, result.verdict !== "holds" && result.sentence];
  const summary = texts.filter(Boolean).join(" ");
  return markup`<div class="case-heading"><h2>${getCaseLabel(run, result)}</h2>${renderOutcomeBadge(tone, label)}</div>${summary !== "" && markup`<p class="case-summary small soft">${summary}</p>`}`;
}

function renderChecksPanel({ recording: { result }, number }: CaseView, run: RunResult): Markup {
  return renderCollapsedPanel(
    `case-${number}-checks`,
    "Checks",
    "Which checks ran, and did they produce the results that the scenario expects?",
    [
      renderCheckTable(listCaseChecks(run, result), {
        caseNumber: number,

        canMark: allowsCheckMark(result),
      }),
      result.evidence && renderEvidenceList(describeRunEvidence(result.evidence)),
    ],
  );
}

const renderNumbersPanel = (
  { recording, summary, number }: CaseView,
  { lead }: RunResult,
): Markup =>
  renderCollapsedPanel(
    `case-${number}-numbers`,
    "Numbers",
    "How many attempts succeeded, counting each retry, and how did the others end?",
    [renderNumbers(summary, recording.result.measures, lead, recording.result.deadline)],
  );

const maxRows = 6;

/** Renders the GSI backlog over time and the lag distributions. Returns false without a GSI. */
function renderIndexPanel(view: CaseView): Markup | false {
  const { indexes, lags = [], result } = view.recording;
  if (indexes === undefined) return false;
  const { queues } = indexes;
  const rows = queues
    .map((queue) => ({ peak: findMax(queue.steps.map(([, entries]) => entries)), ...queue }))
    .sort((one, other) => other.peak - one.peak || (one.name < other.name ? -1 : 1))
    .slice(0, maxRows)
    .map(({ name, steps, full }): SeriesRow => {
      const series = [
        { ...seriesLooks.backlog, ...thinSamples(steps) },
        { ...seriesLooks.limit, times: [0], values: [full] },
      ];
      return { kind: "series", label: name, unit: "entries", series, max: chooseScaleMax(series) };
    });
  const backlog = {
    id: "backlog",
    title: "GSI update backlog",
    span: view.span,
    rows,
    bands: buildFaultBands(view),
  };
  const caption = [
    "Updates from a partition's committed writes that the GSI has not applied yet. At the limit, writes are throttled.",
    queues.length > maxRows &&
      ` The chart shows the longest ${maxRows} of ${countOf(queues.length, "queue")}.`,
  ];
  const distributions = lags
    .filter(({ kind }) => kind === "index" || kind === "replica")
    .map((lag) => buildDistributionRow(lag, result));
  return renderCollapsedPanel(
    `case-${view.number}-indexes`,
    "Indexes",
    "How large was the GSI backlog, and how far did indexes and replicas lag?",
    [
      rows.length > 0 && renderChart(backlog, view, { caption }),
      distributions.length > 0 && renderChart(buildDistributionChart("lags", distributions), view),
    ],
  );
}
