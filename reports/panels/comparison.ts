/** The summary of a run: availability, consistency, data loss and key metrics, one row per case. */

import { findLeadLabel, getCaseLabel } from "../../properties/lead.ts";
import { valueText } from "../../properties/number-text.ts";
import { describeVerdict, isControlRun } from "../../properties/outcome/expectations.ts";
import {
  type CaseOutcome,
  describeCaseOutcome,
  findEarlyStop,
  type OutcomeEntry,
} from "../../properties/outcome/outcome.ts";
import type { CaseResult, RunResult } from "../../properties/result.ts";
import type { CaseView } from "../case-view.ts";
import { type Markup, markup } from "../escape.ts";
import { getMetricLabel } from "../metric-labels.ts";
import { renderAnnouncements } from "./announcements.ts";
import { isAnnouncedInBanner } from "./banner.ts";
import { type HtmlColumn, renderHtmlTable } from "./table.ts";
import { controlRunTag, renderOutcomeBadge, renderVerdictBadge } from "./verdict-badge.ts";

interface SummaryRow extends CaseOutcome {
  readonly number: number;
  readonly result: CaseResult;
}

export function renderCaseSummary(run: RunResult, cases: readonly CaseView[]): Markup {
  const rows = cases.map(({ number, recording: { result } }): SummaryRow => {
    return { number, result, ...describeCaseOutcome(result) };
  });
  const isSingle = rows.length === 1;
  const columns: readonly HtmlColumn<SummaryRow>[] = [
    { head: isSingle ? "System" : "Case", cell: (row) => renderCaseName(run, row) },
    { head: "Availability", cell: ({ availability }) => renderEntry(availability, "not measured") },
    { head: "Consistency", cell: ({ consistency }) => renderEntry(consistency, "not checked") },
    { head: "Data loss", cell: ({ loss }) => renderEntry(loss, "not checked") },
    ...selectMetrics(run, rows).map((name) => createMetricColumn(run, cases, name)),
  ];
  const note =
    !isSingle &&
    markup`<p class="small soft">All cases use the same seed, and the same requests and faults unless a case overrides them.</p>`;
  return markup`<section id="cases" class="summary"><h2>Summary</h2>${note}<div class="wide" id="cases-figures" tabindex="0" role="region" aria-label="Summary table">${renderHtmlTable({ columns, rows })}</div>${!isAnnouncedInBanner(run) && renderAnnouncements(run)}</section>
`;
}

function renderCaseName(run: RunResult, { number, result, otherViolations }: SummaryRow): Markup {
  const { verdict } = result;
  const unexpected =
    verdict !== "holds" &&
    markup`<span class="under">${renderVerdictBadge(verdict, describeVerdict({ verdict, cases: [result] }))}</span>`;
  const violation =
    otherViolations &&
    markup`<span class="under">${renderOutcomeBadge(otherViolations.tone, otherViolations.text)}</span>`;
  return markup`<a href="#case-${number}">${getCaseLabel(run, result)}</a> ${isControlRun(run, result) && controlRunTag}${unexpected}${violation}`;
}

const renderEntry = (entry: OutcomeEntry | undefined, absent: string): Markup =>
  entry === undefined
    ? markup`<span class="soft">${absent}</span>`
    : markup`${renderOutcomeBadge(entry.tone, entry.text)}${entry.detail !== undefined && markup`<span class="under">${entry.detail}</span>`}`;

/** More columns would make the rows wrap. Each case's details list all metrics. */
const maxMetrics = 3;

/** The other columns already show these. */
const summarizedMetrics: ReadonlySet<string> = new Set([
  "lost",
  "lostUpdates",
  "acknowledged",
  "acknowledgedThrownAway",
  "acknowledgedRolledBack",
  "requestsServed",
]);

/** Selects the scenario's key metrics, or else the write latency. */
function selectMetrics(
  { lead, figures = [], capacity }: RunResult,
  rows: readonly SummaryRow[],
): string[] {
  const selectMeasured = (names: readonly string[]): string[] =>
    [...new Set(names)]
      .filter((name) => !summarizedMetrics.has(name))
      // The capacity answer states the cost in the table's own mode.
      .filter((name) => capacity === undefined || !name.startsWith("onDemandCost"))
      .filter((name) => rows.some(({ result }) => Object.hasOwn(result.measures, name)));
  const chosen = selectMeasured([...(lead?.metrics ?? []), ...figures]).slice(0, maxMetrics);
  return chosen.length > 0 ? chosen : selectMeasured(["writeLatencyP50", "writeLatencyP99"]);
}

function createMetricColumn(
  { lead }: RunResult,
  cases: readonly CaseView[],
  name: string,
): HtmlColumn<SummaryRow> {
  const head = findLeadLabel(lead, name) ?? getMetricLabel(name, cases);
  return {
    head,
    number: true,
    cell({ result }) {
      const measure = result.measures[name];
      if (measure === undefined || findEarlyStop(result) !== undefined) return "–";
      // The heading says what a "share of eventual reads" is a share of.
      return valueText(head, { ...measure, unit: measure.unit.replace(/^share .*/, "share") });
    },
  };
}
