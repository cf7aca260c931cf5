/** The main table of a study: a row for each case and value, with medians over the seeds. */

import { countOf } from "../../sim/parts/text/number-text.ts";
import { getMetricLabel } from "../metrics/metric-labels.ts";
import { formatCapLabel } from "../outcome/cap.ts";
import { findStandardColumn } from "../outcome/case-cells.ts";
import { capitalize, lowerFirst } from "../outcome/findings.ts";
import {
  isProblem,
  type Scorecard,
  type ScorecardCell,
  type ScorecardRow,
} from "../outcome/scorecard.ts";
import type { CellSpread, Study, StudyPoint } from "../results/study-result.ts";
import { columnOrder } from "./study-cells.ts";
import { confirmsChange } from "./study-effect.ts";
import { summarizeOutcome } from "./study-outcome.ts";
import {
  countMet,
  formatChange,
  formatPointName,
  formatStatistic,
  formatStudyOutcome,
  isOnlyLatency,
  listAuthorNotes,
  omitRepeatedMetrics,
} from "./study-wording.ts";

interface SpreadCell extends Pick<CellSpread, "median" | "worst" | "count"> {
  readonly detail: string;
}

interface Column {
  readonly heading: string;
  readonly describe: (point: StudyPoint) => SpreadCell | undefined;
}

/** Lists the metrics that the answer quotes or that the scenarios ask for. */
export function listAnswerMetrics({ points, leadMetrics, answerMetric }: Study): readonly string[] {
  // The results of earlier releases have no cells, so their metrics are all that can be shown.
  const isShown = (name: string) =>
    [answerMetric, "firstMonthCost"].includes(name) ||
    points.some(({ keyMetrics }) => keyMetrics?.includes(name)) ||
    points.every(({ cells }) => !cells);
  return omitRepeatedMetrics(leadMetrics.filter(isShown), points);
}

/** The columns of a single run follow those of the metrics. */
export function listColumns({ points }: Study, metrics: readonly string[]) {
  const spreads = points
    .flatMap(({ cells = [] }) => cells)
    .sort(
      (one, other) =>
        columnOrder.indexOf(one.key) - columnOrder.indexOf(other.key) ||
        Number(one.heading > other.heading) - Number(one.heading < other.heading),
    );
  const toColumn = ({ heading }: CellSpread): Column => ({
    heading,
    describe: (point) => describeSpread(point, heading, points),
  });
  const subjects = [...points, { hasMinority: points.some((each) => each.metrics.minorityOutage) }];
  const chosen = metrics.flatMap((name): readonly Column[] => {
    const key = name === "minorityOutage" ? "longestOutage" : name;
    const own = spreads.filter(
      (it) => it.key === key && (it.isStandard || key !== "longestOutage"),
    );
    if (own.length > 0) return own.map(toColumn);
    const heading = capitalize(getMetricLabel(name, undefined, subjects));
    return [{ heading, describe: (point) => describeMetric(point, name, points) }];
  });
  const standard = spreads.filter(({ key, isStandard, worst }) => {
    const isRepeated = metrics.some((name) => findStandardColumn(name) === key);
    const hasAnomaly = key === "consistency" && worst.tone === "bad";
    // The share of served requests does not say what happened to the others.
    const hasUnserved = key === "requestsFailed" && isProblem(worst);
    return isStandard && (hasAnomaly || hasUnserved || !isRepeated);
  });
  return [
    ...new Map([...chosen, ...standard.map(toColumn)].map((it) => [it.heading, it])).values(),
  ];
}

/** On a page, a cell has both the median and the worst value. */
export function createStudyScorecard(
  study: Study,
  shown: readonly StudyPoint[],
  metrics: readonly string[],
): Scorecard {
  const { points } = study;
  const columns = listColumns(study, metrics);
  const rows = shown.map((point, index): ScorecardRow => {
    const { scenario: name, expectation } = point;
    const group = name !== shown[index - 1]?.scenario && describeGroup(name, points);
    return {
      name: formatRowName(
        point,
        points.filter(({ scenario }) => scenario === name),
      ),
      detail: expectation && `expect: ${countMet(point)}`,
      ...(group && { group }),
      cells: columns.map(({ describe }) => joinCells(describe(point), points)),
    };
  });
  return {
    subject: "Case",
    columns: columns.map(({ heading }) => heading),
    rows,
    notes: listAuthorNotes(shown),
  };
}

/** In a study of several scenarios, the rows of each start with its own outcome. */
export const describeGroup = (
  name: string,
  points: readonly StudyPoint[],
): ScorecardRow["group"] =>
  points.some(({ scenario }) => scenario !== name)
    ? { name, answer: formatStudyOutcome(summarizeOutcome(points, name).outcome) }
    : undefined;

export const formatRowName = (point: StudyPoint, points: readonly StudyPoint[]): string =>
  (formatPointName(point, points) || (point.label ?? point.case)) + formatRowSuffix(point);

export const formatRowSuffix = (point: StudyPoint): string =>
  (point.isControl ? " (control)" : "") +
  (point.baseline ? ", no faults" : "") +
  formatCapLabels(point);

function formatCapLabels({ capLabels = {}, runs }: StudyPoint): string {
  const labels = Object.entries(capLabels).map(
    ([label, count]) =>
      formatCapLabel(label) + (count === runs ? "" : ` on ${countOf(count, "seed")}`),
  );
  return labels.length === 0 ? "" : ` (${labels.join(", ")})`;
}

export const describeCoverage = ({ count }: SpreadCell, points: readonly StudyPoint[]): string =>
  points.some(({ runs }) => count < runs) ? ` (measured on ${countOf(count, "seed")})` : "";

function joinCells(
  spread: SpreadCell | undefined,
  points: readonly StudyPoint[],
): ScorecardCell | undefined {
  if (spread === undefined) return undefined;
  const { median, worst, detail } = spread;
  const text =
    median.text === worst.text
      ? median.text
      : `median ${lowerFirst(median.text)}, worst ${lowerFirst(worst.text)}`;
  return { tone: worst.tone, text: capitalize(text) + describeCoverage(spread, points), detail };
}

function describeSpread(point: StudyPoint, heading: string, points: readonly StudyPoint[]) {
  const spread = point.cells?.find((each) => each.heading === heading);
  if (spread === undefined) return undefined;
  // No metric describes the column of one side.
  const isOnly = point.cells!.filter(({ key }) => key === spread.key).length === 1;
  return { ...spread, detail: isOnly ? compare(point, spread.key, points) : "" };
}

function describeMetric(point: StudyPoint, name: string, points: readonly StudyPoint[]) {
  const { count } = point.metrics[name] ?? {};
  if (count === undefined) return undefined;
  const median = { text: formatStatistic(point, name, "p50") };
  const { tone } = point.findings?.find((each) => each.metric === name) ?? {};
  const worst = { text: formatStatistic(point, name, "worst"), ...(tone && { tone }) };
  return { median, worst, count, detail: compare(point, name, points) };
}

/** States the confirmed differences of a metric's median from its reference and its baseline. */
function compare(point: StudyPoint, name: string, points: readonly StudyPoint[]): string {
  const metric = point.metrics[name];
  if (metric === undefined) return "";
  const isExact = (each: StudyPoint | undefined) =>
    each?.metrics[name] &&
    !each.metrics[name].atLeast?.includes("p50") &&
    !isOnlyLatency(each, name, "p50");
  const describe = (what: string, index = -1, estimate?: typeof metric.difference) => {
    const other = points[index];
    if (!isExact(point) || !isExact(other)) return;
    if (formatStatistic(other!, name, "p50") === formatStatistic(point, name, "p50")) return;
    const change = metric.p50 - other!.metrics[name]!.p50;
    if (point.runs > 1 && !confirmsChange(change, estimate)) return;
    return `${formatChange(name, metric.unit, change)} ${what}`;
  };
  return [
    describe("vs. first", point.reference, metric.difference),
    describe("from faults", point.withoutFaults, metric.addedByFaults),
  ]
    .filter(Boolean)
    .join("; ");
}
