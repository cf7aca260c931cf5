/** Builds the scorecard of the cases of a run, and the sentences of an overview. */

import { countOf } from "../../sim/parts/text/number-text.ts";
import { getCaseFacts } from "../facts/stored-facts.ts";
import { getBounds } from "../metrics/bounds.ts";
import {
  findMetricRecord,
  formatMetric,
  getMetricLabel,
  isHarmfulValue,
  listKeyMetrics,
} from "../metrics/metric-labels.ts";
import { getCaseLabel, getCheckLabel } from "../results/lead.ts";
import { getMetrics, toStandardMetric } from "../results/metric-aliases.ts";
import type { CaseResult, MeasuredCase, RunResult } from "../results/run-result.ts";
import { capDefinition, withCapLabel } from "./cap.ts";
import { describeCap, isLongestLag, sideColumn, standardColumns } from "./case-cells.ts";
import { describeEarlyStop } from "./case-outcome.ts";
import { listWarnings } from "./case-warnings.ts";
import { guaranteeNames } from "./consistency.ts";
import { describeVerdict, isControlRun } from "./expectations.ts";
import { capitalize } from "./findings.ts";
import {
  describeCaseOutcome,
  describeOutcome,
  findEarlyStop,
  formatHeadline,
  nameCapacityAnswer,
} from "./outcome.ts";
import { isProblem, type Scorecard, type ScorecardColumn, type ScorecardRow } from "./scorecard.ts";

type Column = ScorecardColumn<CaseResult>;

/** Lists the cases in the order of their rows. */
const listScoredCases = ({ cases, baseline = [] }: RunResult) => [...cases, ...baseline];

/** The metrics that the scenario chose answer its question, so they precede the standard columns. */
export const createRunScorecard = (run: RunResult): Scorecard =>
  createScorecard(run, listRunColumns(run));

function listRunColumns(run: RunResult): readonly Column[] {
  const { lead, figures, capacity } = run;
  const others = (lead?.metrics ? [] : (figures ?? listKeyMetrics(run))).filter((name) => {
    const { topic, states } = findMetricRecord(name) ?? {};
    const isStandard =
      states === "outage" || topic === "throttling" || topic === "sides" || name.endsWith("LagMax");
    // The capacity answer states the cost in the table's own mode.
    return !isStandard && !(capacity && topic === "on-demand-cost");
  });
  return [
    ...listMetricColumns(run, lead?.metrics ?? []),
    ...Object.values(standardColumns),
    ...(lead?.metrics ? [] : [sideColumn]),
    ...listMetricColumns(run, others),
  ];
}

/** Keeps the chosen metrics, and the columns that differ between the cases or show a problem. */
export function createBriefScorecard(run: RunResult, metrics: readonly string[] = []): Scorecard {
  const cases = listScoredCases(run);
  const finished = cases.filter((each) => !findEarlyStop(each));
  // A single case has no other to differ from, so it keeps its key metrics.
  const chosen = [
    ...metrics,
    ...(run.lead?.metrics ?? (cases.length > 1 ? [] : (run.figures ?? []))),
  ];
  const chosenColumns = listMetricColumns({ ...run, cases }, [...new Set(chosen)]);
  const others = listRunColumns(run).filter(({ heading, describe }) => {
    if (chosenColumns.some((column) => column.heading === heading)) return false;
    const cells = finished.flatMap((each) => describe(each) ?? []);
    // Two passes do not differ, even if only one is guaranteed.
    const isPass = cells.every(({ tone, explanation }) => tone === "good" || explanation);
    return cells.some((cell) => isProblem(cell) || (!isPass && cell.text !== cells[0]!.text));
  });
  const columns = [...chosenColumns, ...others];
  return createScorecard(run, columns.length > 0 ? columns : [standardColumns.requestsServed]);
}

/** Returns the answer that the terminal prints above a brief scorecard. */
export function summarizeAnswer(run: RunResult): string {
  const { capacity, subject, baseline, explanation, cases } = run;
  const outcome = describeOutcome(run);
  // The rows show the details of an outcome, but not a file's own answer.
  const changes = (run.changes ?? []).map(({ name, text }) => `${capitalize(name)}: ${text}.`);
  const sentences = [
    ...changes,
    changes.length > 0 && "Your options apply to every case, so a case may not match its name.",
    `${formatHeadline(subject ? outcome : { label: outcome.label, ...(outcome.caseLabel && { caseLabel: outcome.caseLabel }) })}.`,
    (baseline || !subject) && explanation,
    capacity &&
      (capacity.missesTargets || !capacity.isYes) &&
      `${capitalize(nameCapacityAnswer(run))}: ${capacity.sentence}`,
    ...listWarnings(cases).map((text) => `Warning: ${text}`),
  ];
  return sentences.filter(Boolean).join(" ");
}

/** Returns the worst verdict of the runs, and a sentence that explains it. */
export function summarizeRuns(runs: readonly RunResult[]) {
  const verdict = (["broken", "unknown"] as const).find((it) =>
    runs.some((run) => run.verdict === it),
  );
  const failures = runs
    .filter((run) => run.verdict !== "holds")
    .map((run) => `${run.scenario}: ${run.sentence}`);
  return {
    verdict: verdict ?? "holds",
    sentence:
      failures.join(" ") || `No check failed unexpectedly in ${countOf(runs.length, "scenario")}.`,
  } as const;
}

function createScorecard(run: RunResult, candidates: readonly Column[]): Scorecard {
  const finished = listScoredCases(run).filter((each) => !findEarlyStop(each));
  const columns = selectColumns(candidates, finished);
  return {
    subject: "Case",
    columns: columns.map(({ heading }) => heading),
    rows: listScoredCases(run).map((each) => createRow(run, each, columns)),
    notes: listDefinitions(finished),
  };
}

/** Keeps the first column of each fact, if it has something to show for one of the cases. */
export const selectColumns = <Result extends MeasuredCase>(
  candidates: readonly ScorecardColumn<Result>[],
  cases: readonly Result[],
): readonly ScorecardColumn<Result>[] =>
  candidates.filter(
    (column, index) =>
      candidates.findIndex(({ describe }) => describe === column.describe) === index &&
      cases.map(column.describe).some(column === standardColumns.throttling ? isProblem : Boolean),
  );

/** Explains the terms in the cells and labels of these cases. */
export const listDefinitions = (cases: readonly MeasuredCase[]): readonly string[] => [
  ...(cases.some(describeCap) ? [capDefinition] : []),
  ...(cases.some(hasOnlyFreshReads) ? ['"No stale reads" does not imply linearizability.'] : []),
];

const hasOnlyFreshReads = (result: MeasuredCase): boolean =>
  describeCaseOutcome(result).consistency?.text === capitalize(guaranteeNames["fresh-reads"]);

function createRow(run: RunResult, result: CaseResult, columns: readonly Column[]): ScorecardRow {
  const number = run.cases.indexOf(result) + 1;
  const { verdict } = result;
  const absence = describeEarlyStop(result);
  const cap = absence ? undefined : describeCap(result);
  const details = [
    cap?.detail,
    isControlRun(run, result) && "control run",
    verdict !== "holds" && describeVerdict({ verdict, cases: [result] }),
    describeCaseOutcome(result).otherViolations?.text,
  ];
  return {
    name: withCapLabel(getCaseLabel(run, result) + (number ? "" : ", no faults"), cap),
    detail: details.filter(Boolean).join("; "),
    link: number ? `#case-${number}` : undefined,
    cells: columns.map(({ describe }) => (absence ? undefined : describe(result))),
    absence,
  };
}

/** A name is that of a check or a metric, or lists equivalent metrics, as in "a|b". */
function listMetricColumns(
  { cases, baseline = [], lead }: Pick<RunResult, "cases" | "baseline" | "lead">,
  names: readonly string[],
): readonly Column[] {
  const hasMinority = cases.some((each) => getCaseFacts(each).minorityOutage);
  const namesByLabel = new Map<string, string>();
  // Two systems may report the same quantity under different names.
  for (const name of names) {
    const label = getMetricLabel(name, lead, [...cases, { hasMinority }]);
    namesByLabel.set(label, [namesByLabel.get(label) ?? [], name].flat().join("|"));
  }
  return [...namesByLabel].map(([label, name]): Column => {
    const standard = new Map(Object.entries(standardColumns)).get(toStandardMetric(name));
    if (standard && label === findMetricRecord(name)?.label) return standard;
    if (isLongestLag(toStandardMetric(name), [...cases, ...baseline]))
      return { heading: capitalize(label), describe: standardColumns.lag.describe };
    const check = cases.flatMap(({ properties }) => properties).find((each) => each.name === name);
    return {
      heading: capitalize(check ? getCheckLabel(check, lead) : label),
      describe(result) {
        const text = formatValue(result, name, cases);
        return text === undefined
          ? undefined
          : { text, brief: text.replace("at least ", "≥\u00a0") };
      },
    };
  });
}

function formatValue(
  result: CaseResult,
  name: string,
  cases: RunResult["cases"],
): string | undefined {
  const metrics = getMetrics(result);
  const check = result.properties.find((each) => each.name === name);
  if (check !== undefined) return { holds: "yes", broken: "no", unknown: "?" }[check.verdict];
  const metric = name.split("|").find((each) => Object.hasOwn(metrics, each));
  if (metric === undefined) {
    // A system omits a metric of errors that is 0, so show 0 if another case of the system reports it.
    const { harmfulAbove, isZeroIfAbsent } = findMetricRecord(name) ?? {};
    const unit = cases
      .filter((each) => each.system === result.system)
      .map((each) => getMetrics(each)[name]?.unit)
      .find((each) => each === "count" || (each === "share" && isZeroIfAbsent && metrics.requests));
    return unit && harmfulAbove === 0 ? formatMetric(name, { value: 0, unit }) : undefined;
  }
  const measure = metrics[metric]!;
  const isOrdinaryWait =
    findMetricRecord(metric)?.states === "outage" &&
    !isHarmfulValue(metric, { ...measure, value: getBounds(measure).upper });
  return isOrdinaryWait ? "none" : formatMetric(metric, measure);
}
