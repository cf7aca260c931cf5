/** Renders a page that compares several databases under the same requests and faults. */

import { capitalize } from "../../properties/outcome/findings.ts";
import { describeUncheckedInRun } from "../../properties/outcome/unchecked-expectations.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison.ts";
import type { RecordedInputs } from "../../properties/results/run-inputs.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import { renderCollapsedPanel } from "../layout/collapsed-panel.ts";
import { type PageOptions, renderChartPage } from "../layout/html-page.ts";
import { renderInputsPanel } from "../layout/inputs-panel.ts";
import { renderSummary } from "../layout/result-summary.ts";
import { renderScorecard } from "../layout/scorecard-table.ts";
import { type HtmlColumn, renderHtmlTable } from "../layout/table.ts";
import { renderCaseSwitcher } from "../panels/case-switcher.ts";
import { renderRawResults } from "../panels/raw-results.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";
import { renderChart } from "../viewer/figure.ts";
import { buildAvailabilityChart } from "./availability-chart.ts";
import { describeEvents, describeSetup, listViolatedChecks } from "./column-text.ts";
import { summarizeComparison } from "./findings.ts";
import { comparisonToJson } from "./json.ts";
import { createComparisonLayout } from "./layout.ts";
import { createMetricTable } from "./metric-table.ts";
import { describeComparedOperation } from "./operation-text.ts";

/**
 * Renders the comparison as an HTML page.
 *
 * @param replay the command that repeats the comparison
 * @param json the content of the comparison's `results.json`, which the page offers too
 */
export function renderComparison(
  comparison: Comparison,
  replay: string,
  options?: PageOptions & { readonly inputs?: RecordedInputs },
  json?: object,
): string {
  validateOptions("renderComparison", options ?? {}, { navigation: true, inputs: true });
  const layout = createComparisonLayout(comparison, { isPage: true });
  return renderChartPage(
    comparison.question || comparison.scenario,
    markup`${renderOpening(comparison, layout)}<article class="case" id="case-1">${renderReplay(comparison, replay)}
<section id="details">${renderCaseSwitcher()}${renderOtherColumns(layout)}${renderAvailabilityPanel(comparison)}${renderFindings(comparison)}${renderMetrics(comparison)}${renderSetups(comparison)}${renderViolations(comparison)}${renderInputsPanel(options?.inputs)}${renderRawResults(json ?? { ...comparisonToJson(comparison), replay })}</section></article>${renderFooter(comparison)}`,
    options,
  ).markup;
}

function renderOpening(comparison: Comparison, { layout, table }: PageLayout): Markup {
  const { scenario, seed, question, systems, verdict, sentence } = comparison;
  const tones = table.rows.flatMap(({ cells }) => cells.map((cell) => cell?.tone));
  const tone = (["bad", "degraded", "good"] as const).find((each) => tones.includes(each));
  // The rows and notes say which check decided a broken verdict.
  const unchecked = describeUncheckedInRun(systems.flatMap(({ result }) => result ?? []));
  const details = [verdict === "unknown" ? `Unknown: ${sentence}` : unchecked.trim()];
  return renderSummary(
    { command: "compare", subject: `${scenario}, seed ${seed}`, question: question || scenario },
    { layout, answer: { tone: tone ?? "unknown", label: layout.answer, verdict, details } },
  );
}

type PageLayout = ReturnType<typeof createComparisonLayout>;

const renderOtherColumns = ({ omitted }: PageLayout) =>
  omitted.map((table) =>
    renderCollapsedPanel("columns", "More columns", "What else did the clients see?", [
      renderScorecard(table),
    ]),
  );

function renderReplay(comparison: Comparison, replay: string): Markup {
  const { tool, version, seed, requests } = comparison;
  const facts: readonly (readonly [string, MarkupPart])[] = [
    ["seed", String(seed)],
    [
      `requests (${requests.differBySystem ? "first database" : "same for all"})`,
      countOf(requests.count, "request"),
    ],
    ["request hash", requests.hash],
    ["version", `${tool} ${version}`],
  ];
  return markup`<p class="replay source"><code id="replay">${replay}</code><button type="button" data-copy="replay" hidden>Copy</button></p>
<dl class="facts source">${facts.map(([name, value]) => value !== undefined && markup`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>
`;
}

const renderFindings = (comparison: Comparison): Markup =>
  renderCollapsedPanel("findings", "Findings", "What was the outcome on each database?", [
    markup`<ul>${summarizeComparison(comparison).map((text) => markup`<li>${text}</li>`)}</ul>`,
  ]);

function renderAvailabilityPanel(comparison: Comparison): Markup {
  const chart = buildAvailabilityChart(comparison);
  const caption = `Each column shows the requests sent in ${lengthText(comparison.window)}, including their retries, which may succeed after a fault has ended. A gap means that none was sent.`;
  return renderCollapsedPanel("course-panel", "Timelines", chart.title, [
    renderChart(chart, undefined, { isStatic: true, caption }),
  ]);
}

const renderMetrics = (comparison: Comparison): Markup =>
  renderCollapsedPanel(
    "figures",
    "Metrics",
    "Which guarantees did each database keep, and at what cost?",
    [renderScorecard(createMetricTable(comparison))],
  );

function renderSetups(comparison: Comparison): Markup {
  const renderLines = (lines: readonly string[]) =>
    markup`${lines.map((line) => markup`<div>${line}</div>`)}`;
  const columns: readonly HtmlColumn<ComparedSystem>[] = [
    { head: "Database", cell: ({ name }) => markup`<b>${name}</b>` },
    { head: "Nodes and settings", cell: (system) => renderLines(describeSetup(system)) },
    {
      head: "Failover and assumptions",
      cell: (system) => renderLines(describeEvents(system, comparison)),
    },
  ];
  return renderCollapsedPanel(
    "setups",
    "Setup",
    "Which nodes and settings did each database have, and when did it fail over?",
    [
      markup`<div class="wide" tabindex="0">${renderHtmlTable({ columns, rows: comparison.systems })}</div>`,
    ],
  );
}

function renderViolations({ systems }: Comparison): Markup | undefined {
  const sections = systems.flatMap((system) => {
    const { operations, bounds } = system.linearizable;
    const others = listViolatedChecks(system);
    if (operations.length + others.length === 0) return [];
    const steps = operations.map((each) => markup`<li>${describeComparedOperation(each)}</li>`);
    const counterexample =
      operations.length > 0 &&
      markup`<p>Not linearizable${bounds === undefined ? "" : `, because ${bounds}`}:</p><ol>${steps}</ol>`;
    return markup`<h3 class="sub">${system.name}</h3>${counterexample}${others.map((text) => markup`<p>${capitalize(text)}. </p>`)}`;
  });
  if (sections.length === 0) return undefined;
  return renderCollapsedPanel(
    "contradictions",
    "Violations",
    "Which operations violated a check?",
    [
      markup`<p class="lede">In a linearizable store, a read returns the last acknowledged write or a newer one.</p>`,
      sections,
    ],
  );
}

const renderFooter = ({ requests, differsByCase }: Comparison): Markup =>
  markup`<footer>${!differsByCase && `All databases received the same ${requests.differBySystem ? "workload" : "requests at the same times"}, each through its own driver, under the same faults. `}A request's time includes its retries. A dash means that the metric does not apply to that database. Times are simulated, and the same version, scenario and seed reproduce this page byte for byte.</footer>
`;
