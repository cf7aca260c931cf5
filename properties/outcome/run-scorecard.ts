/** Builds the scorecard of the cases of a run. */

import { dollarText } from "../../sim/parts/text/number-text.ts";
import { isControlRun } from "../facts/violated-checks.ts";
import { findMetricRecord, listKeyMetrics } from "../metrics/metric-labels.ts";
import { expectsFailure, getCaseLabel } from "../results/lead.ts";
import type { CaseResult, RunResult } from "../results/run-result.ts";
import { locateSides } from "./availability-cells.ts";
import { withCapLabel } from "./cap.ts";
import {
  describeCap,
  findStandardColumn,
  hasOtherThrottling,
  listStandardColumns,
  namedColumns,
  standardColumns,
} from "./case-cells.ts";
import { describeEarlyStop, examineCase } from "./case-outcome.ts";
import { noReads } from "./consistency.ts";
import { describeVerdict, isLesson } from "./expectations.ts";
import { listMetricColumns } from "./metric-columns.ts";
import { findEarlyStop } from "./outcome.ts";
import {
  foldUniformColumns,
  isProblem,
  omitColumns,
  type Scorecard,
  type ScorecardColumn,
  type ScorecardRow,
} from "./scorecard.ts";
import { isDueToThrottling, listUnserved } from "./unserved-text.ts";

type Column = ScorecardColumn<CaseResult>;

/** Lists the cases in the order of their rows. */
const listScoredCases = ({ cases, baseline = [] }: RunResult) => [...cases, ...baseline];

const listFinishedCases = (run: RunResult) =>
  listScoredCases(run).filter((each) => !findEarlyStop(each));

/** A scenario that names its metrics gets only those, and the columns that show unexpected harm. */
export function createRunScorecard(run: RunResult): Scorecard {
  const names = run.lead?.metrics ?? [];
  const chosen = selectColumns(run, listMetricColumns(run, names));
  return createScorecard(
    run,
    chosen.length === 0 ? listDefaultColumns(run) : [...chosen, ...listHarmColumns(run, names)],
  );
}

/** Shows what the cases changed, and the figures that differ, have a problem or have a limit. */
export function createCaseTable(run: RunResult): Scorecard {
  const limited = run.cases.flatMap(({ properties }) =>
    properties.flatMap((it) => it.metric ?? []),
  );
  const names = run.lead?.metrics ?? [];
  const chosen = selectColumns(run, listMetricColumns(run, names));
  const measured = limited.filter((name) => !names.includes(name) && !isRepeated(name));
  const added = listMetricColumns(run, measured);
  const named = [
    ...[changedColumn, costColumn, ...chosen, ...added, ...listMetricColumns(run, limited)],
    ...limited.flatMap((name) => namedColumns.get(findStandardColumn(name) ?? "") ?? []),
  ].map(({ heading }) => heading);
  const others = chosen.length === 0 ? listDefaultColumns(run) : listHarmColumns(run, names);
  const table = createScorecard(run, [changedColumn, ...chosen, ...others, ...added, costColumn]);
  return showDifferences(table, (heading) => named.includes(heading));
}

/** The other findings take one line. Short waits always differ, and are no finding. */
export function showDifferences(table: Scorecard, isNamed: (heading: string) => boolean) {
  const isShortWait = (at: number) =>
    table.columns[at]!.startsWith(standardColumns.longestWait.heading) &&
    !isNamed(table.columns[at]!) &&
    table.rows.every(({ cells }) => !isProblem(cells[at]));
  const hasNoReads = (at: number) => table.rows.every(({ cells }) => cells[at]?.text === noReads);
  const folded = foldUniformColumns(
    omitColumns(table, (at) => isShortWait(at) || hasNoReads(at)),
    (heading, cell) => heading === costColumn.heading || !(isNamed(heading) || isProblem(cell)),
  );
  return { ...folded, requiredColumns: folded.columns.findLastIndex(isNamed) + 1 };
}

/** A case's name usually explains further keys. */
const maxChangedKeys = 3;

export const changedColumn: ScorecardColumn<Pick<CaseResult, "changedKeys">> = {
  heading: "Changed",
  describe({ changedKeys = [] }) {
    const rest = changedKeys.length - maxChangedKeys;
    const text = [
      ...changedKeys.slice(0, maxChangedKeys),
      ...(rest > 0 ? [`${rest} more`] : []),
    ].join(", ");
    return text ? { text, brief: text } : undefined;
  },
};

const costColumn: Column = {
  heading: "Cost per month",
  describe: ({ capacity }) =>
    capacity?.monthlyCost === undefined ? undefined : { text: dollarText(capacity.monthlyCost) },
};

function listDefaultColumns(run: RunResult): readonly Column[] {
  const { lead, figures, capacity, cases, descriptionHash } = run;
  const limited = cases.flatMap(({ properties }) => properties.flatMap((it) => it.metric ?? []));
  const isOwn = (name: string) =>
    (figures !== undefined && descriptionHash === undefined) || limited.includes(name);
  const others = (lead?.metrics ? [] : (figures ?? listKeyMetrics(run))).filter((name) => {
    const { topic, shown = "if-nonzero" } = findMetricRecord(name) ?? {};
    // The capacity answer states the cost in the table's own mode.
    if (isRepeated(name) || (capacity && topic === "on-demand-cost")) return false;
    return shown === "if-nonzero" || isOwn(name);
  });
  return [...listStandardColumns(listFinishedCases(run)), ...listMetricColumns(run, others)];
}

/** True if a standard column shows what the metric measures. */
function isRepeated(name: string): boolean {
  const { topic, states, isDamage } = findMetricRecord(name) ?? {};
  if (topic === "throttling" || topic === "sides" || states === "outage") return true;
  return findStandardColumn(name) !== undefined || (topic === "outcome" && isDamage === true);
}

/** Lists the standard columns with a kind of harm that neither the answer nor the metrics cover. */
function listHarmColumns(run: RunResult, names: readonly string[]): readonly Column[] {
  const cases = listFinishedCases(run);
  const covered = new Set(names.flatMap((each) => each.split("|")).map(classifyMetric));
  const losses = listMetricColumns(
    run,
    names.filter((name) => findMetricRecord(name)?.isDamage),
  );
  return listStandardColumns(cases).filter((column) =>
    cases.some((each) => {
      const cell = column.describe(each);
      if (!isProblem(cell)) return false;
      const kind = classifyColumn(column, each);
      if (cell!.tone !== "bad") return !isLesson(run) && !covered.has(kind);
      if (kind === "lost") return !losses.some(({ describe }) => describe(each)?.tone === "bad");
      // Lost writes explain why the history is not consistent.
      return !expectsFailure(each) && standardColumns.lost.describe(each)?.tone !== "bad";
    }),
  );
}

function classifyColumn(column: Column, result: CaseResult): string {
  const { requestsFailed, lost, consistency, lag, throttling } = standardColumns;
  const unserved = column === requestsFailed ? listUnserved(result.facts.requests) : [];
  if (unserved.length > 0 && unserved.every(isDueToThrottling)) return "throttling";
  const kinds = { lost, consistency, lag, throttling };
  return Object.entries(kinds).find(([, each]) => each === column)?.[0] ?? "availability";
}

/** Returns the kind of harm that the metric's column cannot fail to show, if there is one. */
function classifyMetric(name: string): string | undefined {
  const column = findStandardColumn(name);
  // Each of these metrics counts only one kind of loss.
  if (column === "lost") return undefined;
  const key = column ?? name;
  return ["requestsFailed", "longestWait", "longestOutage"].includes(key) ? "availability" : key;
}

/**
 * The table of an overview. Without chosen metrics, it keeps the columns that differ between the
 * cases or show a problem.
 *
 * @param metrics the names of further metrics, which come first
 */
export function createBriefScorecard(run: RunResult, metrics: readonly string[] = []): Scorecard {
  const { lead } = run;
  const finished = listFinishedCases(run);
  const names = [...metrics, ...(lead?.metrics ?? [])];
  const others = lead?.metrics?.length
    ? listHarmColumns(run, names)
    : listDefaultColumns(run).filter((column) => {
        // A single case has no other to differ from.
        if (finished.length === 1) return true;
        const cells = finished.flatMap((each) => column.describe(each) ?? []);
        // Two passes do not differ, even if only one is guaranteed, and short waits always do.
        const isPass =
          column === standardColumns.longestWait ||
          cells.every(({ tone, explanation }) => tone === "good" || explanation);
        return cells.some((cell) => isProblem(cell) || (!isPass && cell.text !== cells[0]!.text));
      });
  const columns = selectColumns(run, [...listMetricColumns(run, names), ...others]);
  const { requestsFailed, longestWait } = standardColumns;
  const scorecard = createScorecard(
    run,
    columns.length > 0 ? columns : [requestsFailed, longestWait],
  );
  // The answer above the table already says which cases went wrong, and why.
  const rows = scorecard.rows.map((row) => (isLesson(run) ? { ...row, isMarked: false } : row));
  return { ...scorecard, rows };
}

function createScorecard(run: RunResult, candidates: readonly Column[]): Scorecard {
  const columns = selectColumns(run, candidates);
  return {
    subject: "Case",
    columns: columns.map(({ heading }) => heading),
    metrics: columns.map(({ metric }) => metric),
    rows: omitRepeatedRows(listScoredCases(run).map((each) => createRow(run, each, columns))),
    notes: columns.some(({ heading }) => heading.endsWith(" side"))
      ? locateSides(listFinishedCases(run))
      : [],
  };
}

/** A control can give two cases the same label and the same results. */
function omitRepeatedRows(rows: readonly ScorecardRow[]): readonly ScorecardRow[] {
  const keys = rows.map(({ link: _, ...shown }) => JSON.stringify(shown));
  return rows.filter((_, index) => keys.indexOf(keys[index]!) === index);
}

/** Keeps the first column of each fact, if it has something to show for one of the cases. */
function selectColumns(run: RunResult, candidates: readonly Column[]): readonly Column[] {
  const cases = listFinishedCases(run);
  const { requestsFailed, throttling } = standardColumns;
  const repeatsThrottling = candidates.includes(requestsFailed) && !hasOtherThrottling(cases);
  return candidates.filter(
    ({ heading, describe }, index) =>
      candidates.findIndex((it) => it.describe === describe || it.heading === heading) === index &&
      !(repeatsThrottling && describe === throttling.describe) &&
      cases.some(describe),
  );
}

function createRow(run: RunResult, result: CaseResult, columns: readonly Column[]): ScorecardRow {
  const number = run.cases.indexOf(result) + 1;
  const { verdict } = result;
  const absence = describeEarlyStop(result);
  const cap = absence ? undefined : describeCap(result);
  const { outcome, problems } = examineCase(result);
  const { otherViolations } = outcome;
  const details = [
    cap?.detail,
    isControlRun(run, result) && "control run",
    verdict !== "holds" && describeVerdict({ verdict, cases: [result] }),
    otherViolations?.text,
  ];
  const label = getCaseLabel(run, result) + (number ? "" : ", no faults");
  return {
    // A scenario's own answer says what each case gave up.
    name: withCapLabel(label, isLesson(run) && run.lead?.metrics?.length ? undefined : cap),
    detail: details.filter(Boolean).join("; "),
    link: number ? `#case-${number}` : undefined,
    cells: columns.map(({ describe }) => (absence ? undefined : describe(result))),
    // The label can name an outage, although the case also has a wrong result.
    isMarked: [outcome, ...problems].some(({ tone }) => tone === "bad"),
    absence,
  };
}
