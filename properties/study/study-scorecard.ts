/** The columns and row names of a study's table. */

import { unservedKinds, unservedWords } from "../../sim/client/unserved.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { getMetricLabel } from "../metrics/metric-labels.ts";
import { formatCapLabel } from "../outcome/cap.ts";
import { findStandardColumn } from "../outcome/case-cells.ts";
import { capitalize } from "../outcome/findings.ts";
import type { ScorecardRow } from "../outcome/scorecard.ts";
import type { CellSpread, Study, StudyPoint } from "../results/study-result.ts";
import { columnOrder } from "./study-cells.ts";
import { summarizeOutcome } from "./study-outcome.ts";
import {
  formatPointName,
  formatStatistic,
  formatStudyOutcome,
  nameRun,
  omitRepeatedMetrics,
} from "./study-wording.ts";

type SpreadCell = Pick<CellSpread, "median" | "worst" | "count">;

interface Column {
  readonly heading: string;
  readonly describe: (point: StudyPoint) => SpreadCell | undefined;
}

/** Lists the metrics that the answer quotes or that the scenarios ask for. */
export function listAnswerMetrics({ points, leadMetrics, answerMetric }: Study): readonly string[] {
  // If no point has cells, the metrics are all that can be shown.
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
    describe: (point) => point.cells?.find((each) => each.heading === heading),
  });
  const subjects = [...points, { hasMinority: points.some((each) => each.metrics.minorityOutage) }];
  const chosen = metrics.flatMap((name): readonly Column[] => {
    const key = name === "minorityOutage" ? "longestOutage" : name;
    const own = spreads.filter(
      (it) => it.key === key && (it.isStandard || key !== "longestOutage"),
    );
    if (own.length > 0) return own.map(toColumn);
    const heading = capitalize(getMetricLabel(name, undefined, subjects));
    return [{ heading, describe: (point) => describeMetric(point, name) }];
  });
  // A metric counts only one kind of loss.
  const hasOtherLoss = points
    .flatMap(({ findings = [] }) => findings)
    .some(({ topic, metric = "" }) => topic === "loss" && !metrics.includes(metric));
  const standard = spreads.filter(({ key, isStandard, worst }) => {
    const isRepeated = metrics.some((name) => findStandardColumn(name) === key);
    const hasAnomaly =
      worst.tone === "bad" && (key === "consistency" || (key === "lost" && hasOtherLoss));
    // A reader takes the requests that were not served for failed, unless a column says otherwise.
    const hasUnserved =
      key === "requestsFailed" &&
      unservedKinds.some((it) => it !== "failed" && worst.text.includes(unservedWords[it]));
    return isStandard && (hasAnomaly || hasUnserved || !isRepeated);
  });
  return [
    ...new Map([...chosen, ...standard.map(toColumn)].map((it) => [it.heading, it])).values(),
  ];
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

function formatCapLabels(point: StudyPoint): string {
  const { capLabels = {}, runs } = point;
  const labels = Object.entries(capLabels).map(
    ([label, count]) =>
      formatCapLabel(label) + (count === runs ? "" : ` on ${countOf(count, nameRun(point))}`),
  );
  return labels.length === 0 ? "" : ` (${labels.join(", ")})`;
}

export const describeCoverage = ({ count }: SpreadCell, points: readonly StudyPoint[]): string =>
  points.some(({ runs }) => count < runs)
    ? ` (measured on ${countOf(count, nameRun(points[0]!))})`
    : "";

function describeMetric(point: StudyPoint, name: string) {
  const { count } = point.metrics[name] ?? {};
  if (count === undefined) return undefined;
  const median = { text: formatStatistic(point, name, "p50") };
  const { tone } = point.findings?.find((each) => each.metric === name) ?? {};
  const worst = { text: formatStatistic(point, name, "worst"), ...(tone && { tone }) };
  return { median, worst, count };
}
