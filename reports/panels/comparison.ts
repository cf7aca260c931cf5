import type { CaseView } from "../case-view.ts";
import { drawMetricsByCase } from "../charts/metrics-by-case.ts";
import { type Markup, type MarkupPart, markup } from "../escape.ts";
import { getMetricLabel } from "../metric-labels.ts";
import { renderExpectedFailureNote } from "./expected-failure-note.ts";
import { listKeyMetrics, selectHeadlineMetrics } from "./headline.ts";
import { type HtmlColumn, renderHtmlTable } from "./table.ts";
import { renderVerdictBadge } from "./verdict-badge.ts";

/** A row of the comparison table: its label, and a function that renders the cell for one case. */
interface ComparisonRow {
  readonly name: string;
  readonly text: (view: CaseView) => MarkupPart;
}

/** Renders all cases of a run side by side, with their verdicts, summaries and shared metrics. */
export function renderCaseComparison(cases: readonly CaseView[]): Markup {
  const figures = cases.flatMap(selectHeadlineMetrics);
  const scenarioMetrics = figures.filter(({ isAsked }) => isAsked);
  const names = [...new Set([...scenarioMetrics, ...figures].map(({ name }) => name))];
  const comparisonRows: readonly ComparisonRow[] = [
    { name: "verdict", text: ({ recording }) => renderVerdictBadge(recording.result.verdict) },
    { name: "result", text: renderCaseSummary },
    ...names.map((name) => ({
      name,
      text: (view: CaseView) =>
        markup`<b>${listKeyMetrics(view).find((metric) => metric.name === name)?.text ?? "–"}</b>`,
    })),
  ];
  const columns: readonly HtmlColumn<ComparisonRow>[] = [
    { head: "", cell: ({ name }) => markup`<span class="soft">${name}</span>` },
    ...cases.map((view) => ({
      head: renderCaseHeader(view),
      cell: ({ text }: ComparisonRow) => text(view),
    })),
  ];
  return markup`<section id="cases"><h2>The cases side by side</h2><p class="lede">All cases use the same seed, and the same requests and faults unless a case overrides them.</p>${renderMetricBars(cases)}<div class="wide comparison">${renderHtmlTable({ columns, rows: comparisonRows })}</div></section>
`;
}

/** More metrics side by side would leave too little space for the bars. */
const maxMetrics = 3;

/** Draws bars for the scenario's headline metrics that differ between cases. */
function renderMetricBars(cases: readonly CaseView[]): Markup | undefined {
  const figures = (cases[0]?.figures ?? [])
    .map((name) => ({
      name,
      heading: getMetricLabel(name, cases),
      values: cases.map(({ recording }) => recording.result.measures[name]),
    }))
    .filter(({ values }) => new Set(values.map((each) => each?.value)).size > 1)
    .slice(0, maxMetrics);
  if (figures.length === 0) return undefined;
  const rows = cases.map(({ recording }) => ({ label: recording.result.name }));
  return drawMetricsByCase({ id: "cases-figures", cases: rows, figures });
}

const renderCaseHeader = ({ number, recording }: CaseView): Markup =>
  markup`<a href="#case-${number}">${recording.result.name}</a><span class="under">${recording.result.system}</span>`;

const renderCaseSummary = ({ recording }: CaseView): Markup =>
  markup`${recording.result.sentence}${renderExpectedFailureNote(recording.result.properties)}`;
