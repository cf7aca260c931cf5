/** Renders the result of `quorate plan` as a single HTML file that opens from disk. */

import {
  formatPlanAnswer,
  isThrottled,
  type TestedOpposite,
} from "../../properties/capacity/capacity-answer.ts";
import { formatLongTime } from "../../properties/capacity/capacity-limit-text.ts";
import type { CapacityPlan, StreamBacklog } from "../../properties/capacity/capacity-plan.ts";
import { describeMissingConsumers } from "../../properties/capacity/capacity-verdict.ts";
import type { CaseSummary, PlannedCase } from "../../properties/capacity/plan-cases.ts";
import { describeLateConsumer } from "../../properties/capacity/stream-text.ts";
import {
  type CapacityTargets,
  getAnswerWord,
  getExplanation,
  isNo,
} from "../../properties/results/capacity-result.ts";
import { toShownFlag } from "../../sim/parts/text/flag-name.ts";
import { countOf, dollarText, plainText, shareText } from "../../sim/parts/text/number-text.ts";
import { renderChartPage } from "../layout/html-page.ts";
import { renderAnswer, renderPageHeader } from "../layout/page-header.ts";
import { renderScorecard } from "../layout/scorecard-table.ts";
import { type HtmlColumn, renderHtmlTable } from "../layout/table.ts";
import { capitalizeFirst } from "../layout/verdict-badge.ts";
import { renderBillSection } from "../panels/bill.ts";
import { renderPanel } from "../panels/figure.ts";
import { findMax } from "../statistics/collections.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { Chart } from "../viewer/chart.ts";
import { renderChart } from "../viewer/figure.ts";
import { seriesLooks, toSteps } from "../viewer/series.ts";
import { renderCapacityPanel } from "./capacity-panel.ts";
import { groupWindows } from "./windows.ts";

/** Another configuration that was run with the same workload. */
export interface PlanAlternative {
  readonly what: string;
  readonly flags: string | readonly string[];
  readonly throttledShare: number;
  readonly monthlyCost: number;
}

export interface PlanPageOptions {
  readonly command: string;
  readonly question?: string | undefined;
  /** Present if there are several cases, of which the plan is the worst. */
  readonly caseSummary?: CaseSummary | undefined;
  readonly otherCases?: readonly PlannedCase[] | undefined;
  /** The `run` command that shows the worst moment in full detail. */
  readonly worstMomentCommand?: string | undefined;
  readonly targets?: CapacityTargets | undefined;
  readonly alternatives?: readonly PlanAlternative[] | undefined;
  /** The results of plans that each replace one assumption with its opposite. */
  readonly opposites?: readonly TestedOpposite[] | undefined;
  /** Sentences about the parts of the input files that were ignored or assumed. */
  readonly notes?: readonly string[] | undefined;
  /** Sentences that qualify the answer, and are shown with it. */
  readonly warnings?: readonly string[] | undefined;
}

const formatQuestion = ({ table }: CapacityPlan, { question }: PlanPageOptions): string =>
  question ?? `Can ${table} handle this workload, and what does it cost?`;

export function renderPlan(plan: CapacityPlan, options: PlanPageOptions): string {
  return renderChartPage(formatQuestion(plan, options), renderPlanContent(plan, options)).markup;
}

export function renderPlanContent(plan: CapacityPlan, options: PlanPageOptions): Markup {
  const answer = formatPlanAnswer(plan, options.targets, options.opposites);
  // Throttling is never shown as good, even if retries hide it or the target allows it.
  // The count of attempts is an expected value, so less than 0.5 rounds to none.
  const isUnthrottled =
    plan.throttledAttempts < 0.5 &&
    !isThrottled(plan, 0) &&
    !(plan.stream?.readerWait ?? plan.stream?.delay);
  const { warnings = [], caseSummary: cases, otherCases = [] } = options;
  const isCertain = warnings.length === 0 && !options.opposites?.some((each) => each.changesAnswer);
  const isDegraded = isNo(answer) || (answer.isYes && !isUnthrottled);
  const hasCaveats = answer.isYes && !isCertain;
  const tone = isDegraded || hasCaveats ? "degraded" : answer.isYes ? "good" : "unknown";
  const label = `${getAnswerWord(answer)}${hasCaveats ? ", with caveats" : ""}`;
  const own = { tone, label, details: [getExplanation(answer), ...warnings] } as const;
  const header = renderPageHeader({
    command: "plan",
    subject: plan.table,
    question: formatQuestion(plan, options),
    answer: cases ? { tone, label, caseAnswers: cases.answers } : own,
  });
  return markup`<div class="plan">${header}${cases && markup`<div id="cases">${renderScorecard(cases.table)}</div><section id="worst-case"><h2>${cases.heading}</h2>${renderAnswer(own)}</section>`}
${renderFigures(plan, "")}${renderAlternatives(plan, options)}${renderAssumptions(plan, options)}${otherCases.map((each, at) => renderOtherCase(each, `case-${at + 2}-`, options))}
${renderCommand(options.command, "reproduces this plan")}<footer>The plan counts requests per partition and time step. It does not check consistency or measure latency. The same version, seed and options reproduce this page.</footer></div>`;
}

function renderFigures(plan: CapacityPlan, prefix: string): Markup {
  const { table, bill, usage, pricing, stream } = plan;
  const { throttled, attempts, untold } = usage;
  const bills = { ...pricing, cases: [{ case: table, ...bill, throttled, attempts, untold }] };
  return markup`${renderCapacityPanel(plan, prefix)}${renderHotKeys(plan, prefix)}${stream && renderStreamPanel(plan, stream, prefix)}${renderBillSection(bills, "this plan", `${prefix}bill`)}`;
}

function renderOtherCase(
  { name, plan }: PlannedCase,
  prefix: string,
  { targets }: PlanPageOptions,
) {
  const { sentence } = formatPlanAnswer(plan, targets);
  return markup`<section id="${prefix}details"><h2>Details of the case ${name}</h2><p class="answer">${sentence}</p></section>
${renderFigures(plan, prefix)}`;
}

const renderCommand = (command: string, purpose: string): Markup =>
  markup`<p class="replay note"><code>${command}</code><span class="small soft">${purpose}</span></p>`;

/** The table can receive focus, so that a keyboard can scroll it on a narrow screen. */
const renderTable = <Row>(rows: readonly Row[], columns: readonly HtmlColumn<Row>[]): Markup =>
  markup`<div class="wide" tabindex="0">${renderHtmlTable({ columns, rows })}</div>`;

function renderHotKeys({ hotKeys, assumptions }: CapacityPlan, prefix: string): Markup {
  const assumedKeysNote = assumptions.some(({ flag }) => flag === "--keys")
    ? " These keys are assumed, so they say nothing about yours. Describe yours with --keys."
    : "";
  const lede =
    hotKeys.length === 0
      ? "No partition key stands out in this workload."
      : `The busiest partition keys, compared with the throughput of one partition.${assumedKeysNote}`;
  const unit = (direction: string): string => (direction === "read" ? "RCU" : "WCU");
  return renderPanel(`${prefix}hot-keys`, "Hot keys", lede, [
    hotKeys.length > 0 &&
      renderTable(hotKeys, [
        { head: "Partition key", cell: ({ key }) => markup`<code>${key}</code>` },
        { head: "Table or GSI", cell: ({ resource }) => resource },
        { head: "Share of demand", number: true, cell: ({ share }) => shareText(share) },
        {
          head: "Peak",
          number: true,
          cell: ({ peak, direction }) => `${plainText(peak)} ${unit(direction)}`,
        },
        {
          head: "Partition limit",
          number: true,
          cell: ({ peak, limit, direction }) =>
            markup`${plainText(limit)} ${unit(direction)}${peak > limit && markup`<b class="exceeded">exceeded</b>`}`,
        },
      ]),
  ]);
}

function renderAlternatives(plan: CapacityPlan, { alternatives = [] }: PlanPageOptions): Markup {
  if (alternatives.length === 0) {
    return renderPanel("alternatives", "Alternatives", "No other configuration was tried.", [
      markup`<p><code>quorate advise</code> takes the same options and recommends a configuration.</p>`,
    ]);
  }
  const current: PlanAlternative = { ...plan, what: "as configured", flags: "" };
  return renderPanel(
    "alternatives",
    "Alternatives",
    "Each configuration was run with the same workload.",
    [
      renderTable(
        [current, ...alternatives],
        [
          {
            head: "Configuration",
            cell: ({ what, flags }) =>
              markup`${capitalizeFirst(what)}<code class="under">${[flags].flat().join(" ")}</code>`,
          },
          {
            head: "Throttled",
            number: true,
            cell: ({ throttledShare }) => shareText(throttledShare),
          },
          { head: "Per month", number: true, cell: ({ monthlyCost }) => dollarText(monthlyCost) },
        ],
      ),
    ],
  );
}

function renderAssumptions(
  { assumptions, caveats }: CapacityPlan,
  { notes = [], opposites = [], worstMomentCommand }: PlanPageOptions,
): Markup {
  const renderList = (title: string, sentences: readonly string[]): Markup | false =>
    sentences.length > 0 &&
    markup`<h3 class="sub">${title}</h3><ul class="small">${sentences.map((text) => markup`<li>${text}</li>`)}</ul>`;
  return renderPanel(
    "assumptions",
    "Assumptions and caveats",
    "The answer is only as accurate as its inputs.",
    [
      assumptions.length > 0 &&
        renderTable(assumptions, [
          { head: "Assumption", cell: ({ text }) => text },
          {
            head: "Change it with",
            cell: ({ flag }) => markup`<code class="flag">${toShownFlag(flag)}</code>`,
          },
        ]),
      opposites.length > 0 &&
        renderTable(opposites, [
          { head: "If instead", cell: ({ condition }) => capitalizeFirst(condition) },
          { head: "Throttled", number: true, cell: (row) => shareText(row.throttledShare) },
          { head: "Per month", number: true, cell: (row) => dollarText(row.monthlyCost) },
        ]),
      renderList("Input files", notes),
      renderList("Caveats", caveats),
      worstMomentCommand !== undefined &&
        renderCommand(worstMomentCommand, "simulates the worst moment in full detail"),
    ],
  );
}

function renderStreamPanel(plan: CapacityPlan, stream: StreamBacklog, prefix: string): Markup {
  const { records, backlog, maxAge, fallsBehindAt, delay } = stream;
  const period = plan.periods.at(-1)!;
  const outcome =
    (fallsBehindAt ?? delay) === undefined
      ? "The consumer keeps up with the stream."
      : describeLateConsumer(stream);
  const summary = `The stream receives ${countOf(Math.round(records), "record")}. The highest IteratorAge is ${formatLongTime(maxAge)}.`;
  const intervals = groupWindows(period, backlog.length);
  const values = intervals.map(({ slice }) => findMax(slice(backlog)));
  const name = "Unprocessed records";
  const series = [{ ...seriesLooks.backlog, name, ...toSteps(values, intervals[0]?.until ?? 0) }];
  const chart: Chart = {
    id: `${prefix}stream-backlog`,
    title: `${name} over time`,
    span: { from: 0, until: period.length },
    rows: [{ kind: "series", label: name, unit: "records", series }],
  };
  const figure = renderChart(chart, undefined, { isStatic: true, caption: summary });
  return renderPanel(
    `${prefix}stream`,
    "Stream backlog",
    plan.missingConsumers ? describeMissingConsumers(plan.missingConsumers) : outcome,
    [figure],
  );
}
