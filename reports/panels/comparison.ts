/** The summary of a run: availability, consistency, data loss and key metrics, one row per case. */

import { getMetrics } from "../../properties/metrics/metric-aliases.ts";
import {
  findMetricRecord,
  formatMetric,
  getMetricLabel,
  listKeyMetrics,
  listScenarioMetrics,
} from "../../properties/metrics/metric-labels.ts";
import { describeVerdict, isControlRun } from "../../properties/outcome/expectations.ts";
import {
  type CaseOutcome,
  describeCaseOutcome,
  findEarlyStop,
  type OutcomeEntry,
} from "../../properties/outcome/outcome.ts";
import type { CaseResult, RunResult } from "../../properties/result.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import type { CaseView } from "../case-view.ts";
import { type Markup, markup } from "../escape.ts";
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
    ...selectMetrics({ ...run, cases: rows.map(({ result }) => result) }).map((name) =>
      createMetricColumn(run, name),
    ),
  ];
  const note =
    !isSingle &&
    markup`<p class="small soft">All cases use the same seed, and the same requests and faults unless a case overrides them.</p>`;
  return markup`<div class="summary">${note}<div class="wide" id="cases-figures" tabindex="0" role="region" aria-label="Summary table">${renderHtmlTable({ columns, rows })}</div>${!isAnnouncedInBanner(run) && renderAnnouncements(run)}</div>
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

/** Selects the scenario's key metrics, or else two latencies. */
function selectMetrics(run: RunResult): readonly string[] {
  const getTopic = (name: string) => findMetricRecord(name)?.topic;
  const chosen = listScenarioMetrics(run)
    .filter((name) => getTopic(name) !== "outcome")
    // The capacity answer states the cost in the table's own mode.
    .filter((name) => run.capacity === undefined || getTopic(name) !== "on-demand-cost");
  if (chosen.length > 0) return chosen.slice(0, maxMetrics);
  return listKeyMetrics(run)
    .filter((name) => getTopic(name) === "latency")
    .slice(0, 2);
}

const createMetricColumn = ({ lead, cases }: RunResult, name: string): HtmlColumn<SummaryRow> => ({
  head: getMetricLabel(name, lead, cases),
  number: true,
  cell({ result }) {
    const measure = getMetrics(result)[name];
    const isMissing = measure === undefined || findEarlyStop(result) !== undefined;
    return isMissing ? "–" : formatMetric(name, measure);
  },
});
