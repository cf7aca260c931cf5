/** The table of a run with several cases, and the notes on what its columns do not show. */

import type { CaseFacts } from "../../../properties/facts/case-facts.ts";
import { getCaseFacts } from "../../../properties/facts/stored-facts.ts";
import { getMetrics } from "../../../properties/metrics/metric-aliases.ts";
import {
  findMetricRecord,
  formatMetric,
  getMetricLabel,
  listKeyMetrics,
} from "../../../properties/metrics/metric-labels.ts";
import { examineCase } from "../../../properties/outcome/case-outcome.ts";
import {
  countFailures,
  describeOutages,
  describePhases,
  describeReadOutage,
  describeReasons,
  describeUnsent,
  sumFailures,
} from "../../../properties/outcome/fact-text.ts";
import { formatProblem } from "../../../properties/outcome/findings.ts";
import {
  describeAssumedSettings,
  findAssumedDelay,
  lagSubjects,
} from "../../../properties/outcome/lag-text.ts";
import { countOf, shareText } from "../../../properties/outcome/number-text.ts";
import {
  findEarlyStop,
  type OutcomeTone,
  toneSymbols,
} from "../../../properties/outcome/outcome.ts";
import { describeThrottlingCauses } from "../../../properties/outcome/throttling-text.ts";
import { listTopologyRows } from "../../../properties/outcome/topology-text.ts";
import type { CaseResult, RunResult } from "../../../properties/result.ts";
import { getCaseLabel, getCheckLabel, selectLeadCases } from "../../../properties/results/lead.ts";
import { type Cell, type Paint, renderColumns, widestCell } from "../../terminal/terminal.ts";

const maxLabelWidth = 48;

/** Renders one row per case, with as many of the scenario's metrics as fit. */
export function renderCasesTable(result: RunResult, paint: Paint, width: number): string {
  const names = result.cases.map((each) => ({ text: getCaseLabel(result, each) }));
  const labelWidth = Math.min(
    measureColumn([{ text: "case" }, ...names]),
    maxLabelWidth,
    Math.floor(width / 2),
  );
  const columns = selectColumns(listColumns(result), width - labelWidth);
  const widths = [labelWidth, ...columns.map(getColumnWidth)];
  // Give each spare character to the column whose heading wraps onto the most lines.
  for (let spare = width - widths.reduce((sum, each) => sum + each); spare > 0; spare -= 1) {
    const lineCounts = columns.map(({ head }, index) => head.length / (widths[index + 1]! - 2));
    const longest = Math.max(...lineCounts);
    if (longest > 1) widths[lineCounts.indexOf(longest) + 1]! += 1;
  }
  const heads = ["case", ...columns.map(({ head }) => head)].map((text) => ({
    text,
    paint: paint.dim,
  }));
  const rows = names.map((name, index) => [name, ...columns.map(({ cells }) => cells[index]!)]);
  return renderColumns([heads, ...rows], widths);
}

interface Column {
  readonly name: string;
  readonly head: string;
  readonly cells: readonly Cell[];
}

/** Selects the columns that fit, in order. Drops p50 to make room for p99, which shows faults. */
function selectColumns(all: readonly Column[], width: number): readonly Column[] {
  let used = 0;
  const fitting = all.filter((column) => {
    if (used + getColumnWidth(column) > width) return false;
    used += getColumnWidth(column);
    return true;
  });
  const median = fitting.find(({ name }) => name === "writeLatencyP50");
  const hidesP99 = all.some((each) => each.name === "writeLatencyP99" && !fitting.includes(each));
  if (median === undefined || !hidesP99) return fitting;
  return selectColumns(
    all.filter((each) => each !== median),
    width,
  );
}

/** A heading may wrap onto about three lines, but never inside a word. */
function getColumnWidth({ head, cells }: Column): number {
  const words = head.split(" ").map((text) => ({ text }));
  return Math.max(measureColumn([...words, ...cells]), Math.ceil(head.length / 3) + 4);
}

const measureColumn = (cells: readonly Cell[]): number =>
  widestCell(
    cells.map((cell) => [cell]),
    0,
  ) + 2;

/** A column's name is that of a check or a metric, or lists equivalent metrics, as in "a|b". */
function listColumns(result: RunResult): readonly Column[] {
  const { cases, lead, figures: displayedMetrics } = result;
  const namesByLabel = new Map<string, string>();
  // Two systems may report the same quantity under different names.
  for (const name of lead?.metrics ?? displayedMetrics ?? listKeyMetrics(result)) {
    const label = getMetricLabel(name, lead, cases);
    namesByLabel.set(label, [namesByLabel.get(label) ?? [], name].flat().join("|"));
  }
  return [...namesByLabel.values()].flatMap((name) => {
    const check = cases.flatMap(({ properties }) => properties).find((each) => each.name === name);
    const texts = cases.map((each) =>
      findEarlyStop(each) ? undefined : formatCell(each, name, cases),
    );
    if (texts.every((text) => text === undefined)) return [];
    return {
      name,
      head: check === undefined ? getMetricLabel(name, lead, cases) : getCheckLabel(check, lead),
      cells: texts.map((text = "–"): Cell => ({ text })),
    };
  });
}

function formatCell(
  result: CaseResult,
  name: string,
  cases: RunResult["cases"],
): string | undefined {
  const metrics = getMetrics(result);
  const check = result.properties.find((each) => each.name === name);
  if (check !== undefined) return { holds: "yes", broken: "no", unknown: "?" }[check.verdict];
  const metric = name.split("|").find((each) => Object.hasOwn(metrics, each));
  if (metric === undefined) {
    // A system omits an error count that is 0, so show 0 if another case of the system reports it.
    const isCounted = cases.some(
      (each) => each.system === result.system && getMetrics(each)[name]?.unit === "count",
    );
    return isCounted && findMetricRecord(name)?.harmfulAbove === 0 ? "0" : undefined;
  }
  return formatMetric(metric, metrics[metric]!).replace("at least", "≥");
}

/** Returns undefined if less than 1 % of the requests failed. */
function describeFailures({ requests }: CaseFacts): string | undefined {
  if (requests === undefined) return undefined;
  const failures = requests.failures.filter(({ cause }) => cause === "failed");
  const share = sumFailures(failures) / requests.total;
  return share >= 0.01
    ? `${shareText(share)} of requests failed (${describeReasons(failures)})`
    : undefined;
}

/** Notes are printed in this order. A problem is a loss, a wrong result or a stale read. */
const noteRanks = {
  severeProblem: 0,
  explainedOutage: 1,
  mildProblem: 2,
  outage: 3,
  failures: 4,
  failovers: 5,
  limit: 6,
  assumption: 7,
  topology: 8,
};

/**
 * Lists each case's losses, wrong results and stale reads with their causes, and the outages that
 * the table does not show. Cases with the same finding share a line.
 */
export function listCaseNotes(result: RunResult, omitsTopology = false): readonly string[] {
  const { cases, lead, figures: displayedMetrics } = result;
  const leadCase = cases[selectLeadCases(result)[0] ?? 0];
  const hasOutageColumn = (lead?.metrics ?? displayedMetrics ?? listKeyMetrics(result)).some(
    (name) => findMetricRecord(name)?.states === "outage",
  );
  const hasServedColumn = ["requestsServed", "writesServed"].some((name) =>
    lead?.metrics?.includes(name),
  );
  const failoverCounts = new Set(cases.flatMap((each) => getMetrics(each).failovers?.value ?? []));
  const listsFailovers =
    failoverCounts.size > 1 && lead?.metrics === undefined && displayedMetrics !== undefined;
  const notes = new Map<string, { tone: OutcomeTone; rank: number; labels: string[] }>();
  for (const each of cases) {
    const add = (text: string, tone: OutcomeTone, rank: number): void => {
      if (!notes.has(text)) notes.set(text, { tone, rank, labels: [] });
      notes.get(text)!.labels.push(getCaseLabel(result, each));
    };
    const { problems, outcome } = examineCase(each);
    const facts = getCaseFacts(each);
    // Without retries, the column of throttled attempts already gives the share of requests.
    const isThrottlingShown =
      lead?.metrics?.includes("throttledShare") &&
      getMetrics(each).throttled?.value === countFailures(facts.requests, "throttled");
    const limits = describeThrottlingCauses(
      facts.throttling?.map(({ hotKey: _, ...rest }) => rest),
    );
    if (isThrottlingShown && limits) add(`throttled (${limits})`, "degraded", noteRanks.limit);
    // An outcome that answers the scenario's question leaves out failed requests.
    const addsFailures = each === leadCase && result.subject && !hasServedColumn;
    const shown = problems
      .filter(({ failure }) => !isThrottlingShown || failure !== "throttled")
      .filter(({ tone, cause, failure }) => tone === "bad" || cause || (addsFailures && failure))
      .slice(0, 2);
    if (shown.length > 0)
      add(
        shown.map(formatProblem).join(", "),
        outcome.tone,
        outcome.tone === "bad" ? noteRanks.severeProblem : noteRanks.mildProblem,
      );
    for (const [kind, subject] of lagSubjects) {
      const settings = findAssumedDelay(facts, kind);
      if (settings && shown.some(({ aspect }) => aspect === "staleness"))
        add(
          `${subject} lag is ${describeAssumedSettings(settings)}`,
          "degraded",
          noteRanks.assumption,
        );
    }
    const unsent = facts.requests && describeUnsent(facts.requests);
    if (unsent) add(unsent, "degraded", noteRanks.failures);
    const outage = findEarlyStop(each) ? undefined : describeOutages(facts);
    const phases = each === leadCase && facts.outage && describePhases(facts.outage);
    if (outage && phases) add(`${outage} (${phases})`, "degraded", noteRanks.explainedOutage);
    else if (outage && (!hasOutageColumn || facts.localOutage))
      add(outage, "degraded", noteRanks.outage);
    // A scenario that chooses its own metrics explains its failures in its answer.
    if (lead?.metrics === undefined && !findEarlyStop(each)) {
      const hasFailureNote = shown.some(({ failure }) => failure === "failed");
      for (const text of [describeReadOutage(facts), !hasFailureNote && describeFailures(facts)])
        if (text) add(text, "degraded", noteRanks.failures);
    }
    for (const [name, text] of omitsTopology ? [] : listTopologyRows(facts))
      add(`${name}: ${text}`, "unknown", noteRanks.topology);
    const failovers = getMetrics(each).failovers?.value ?? 0;
    if (listsFailovers && failovers > 0)
      add(countOf(failovers, "failover"), "degraded", noteRanks.failovers);
  }
  return [...notes]
    .sort(([, one], [, other]) => one.rank - other.rank)
    .map(([text, { tone, rank, labels }]) => {
      const names =
        rank === noteRanks.limit && labels.length > 2
          ? countOf(labels.length, "case")
          : labels.join("; ");
      const subject = labels.length === cases.length ? "all cases" : names;
      return `${rank === noteRanks.topology ? "" : `${toneSymbols[tone]} `}${subject}: ${text}`;
    });
}
