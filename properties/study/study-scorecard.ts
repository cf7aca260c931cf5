/** The main table of a study: a row for each case and value, with medians over the seeds. */

import { countOf } from "../../sim/parts/text/number-text.ts";
import { getMetricLabel } from "../metrics/metric-labels.ts";
import { capDefinition } from "../outcome/cap.ts";
import { capitalize } from "../outcome/findings.ts";
import type { Scorecard, ScorecardCell, ScorecardRow } from "../outcome/scorecard.ts";
import type { Study, StudyPoint } from "../results/study-result.ts";
import { confirmsChange } from "./study-effect.ts";
import { summarizeOutcome } from "./study-outcome.ts";
import {
  countMet,
  formatChange,
  formatPointName,
  formatStatistic,
  formatStudyOutcome,
  isOnlyLatency,
} from "./study-wording.ts";

export function createStudyScorecard(
  { points }: Study,
  shown: readonly StudyPoint[],
  metrics: readonly string[],
): Scorecard {
  const hasGroups = points.some(({ scenario }) => scenario !== points[0]!.scenario);
  const hasAnomalies = shown.some(describeAnomaly);
  // A terminal has room for about three columns.
  const addAnomalies = <Cell>(cells: Cell[], cell: Cell) =>
    hasAnomalies ? cells.toSpliced(2, 0, cell) : cells;
  const rows = shown.map((point, index): ScorecardRow => {
    const { scenario: name, expectation } = point;
    const answer =
      hasGroups &&
      name !== shown[index - 1]?.scenario &&
      formatStudyOutcome(summarizeOutcome(points, name).outcome);
    return {
      name: formatRowName(
        point,
        points.filter(({ scenario }) => scenario === name),
      ),
      detail: expectation && `expect: ${countMet(point)}`,
      ...(answer && { group: { name, answer } }),
      cells: addAnomalies(
        metrics.map((metric) => describeMetric(point, metric, points)),
        describeAnomaly(point),
      ),
    };
  });
  const notes = [
    shown.some(({ runs }) => runs > 1) && "Values are medians, and colors show the worst seed.",
    shown.some((each) => metrics.some((name) => each.metrics[name]?.atLeast?.length)) &&
      "≥ marks a lower bound.",
    shown.some(({ capLabels }) => capLabels) && capDefinition,
  ].filter((note) => note !== false);
  const subjects = [...points, { hasMinority: points.some((each) => each.metrics.minorityOutage) }];
  const columns = metrics.map((name) => capitalize(getMetricLabel(name, undefined, subjects)));
  return { subject: "Case", columns: addAnomalies(columns, "Other anomalies"), rows, notes };
}

/** Names the most serious finding about consistency that no metric shows. */
function describeAnomaly({ findings = [] }: StudyPoint): ScorecardCell | undefined {
  const found = findings.find(
    ({ topic, metric }) => !metric && (topic === "consistency" || topic === "staleness"),
  );
  return (
    found && {
      tone: found.tone,
      text: `${capitalize(found.name)} (${countOf(found.runs, "seed")})`,
    }
  );
}

export const formatRowName = (point: StudyPoint, points: readonly StudyPoint[]): string =>
  (formatPointName(point, points) || (point.label ?? point.case)) +
  (point.isControl ? " (control)" : "") +
  (point.baseline ? ", no faults" : "") +
  formatCapLabels(point);

function formatCapLabels({ capLabels = {}, runs }: StudyPoint): string {
  const labels = Object.entries(capLabels).map(([label, count]) =>
    count === runs ? label : `${label} on ${countOf(count, "seed")}`,
  );
  return labels.length === 0 ? "" : ` (${labels.join(", ")})`;
}

function describeMetric(
  point: StudyPoint,
  name: string,
  points: readonly StudyPoint[],
): ScorecardCell | undefined {
  const metric = point.metrics[name];
  if (metric === undefined) return undefined;
  const [text = "", worst, min, max] = (["p50", "worst", "min", "max"] as const).map((statistic) =>
    formatStatistic(point, name, statistic),
  );
  const isExact = (each: StudyPoint | undefined) =>
    each?.metrics[name] &&
    !each.metrics[name].atLeast?.includes("p50") &&
    !isOnlyLatency(each, name, "p50");
  const compare = (what: string, index = -1, estimate?: typeof metric.difference) => {
    const other = points[index];
    if (!isExact(point) || !isExact(other) || formatStatistic(other!, name, "p50") === text) return;
    const change = metric.p50 - other!.metrics[name]!.p50;
    if (point.runs > 1 && !confirmsChange(change, estimate)) return;
    return `${formatChange(name, metric.unit, change)} ${what}`;
  };
  const isPartial = points.some(({ runs }) => metric.count < runs);
  const coverage = isPartial && countOf(metric.count, "seed");
  const spread = [worst !== text && worst, coverage].filter(Boolean).join(", ");
  const details = [
    min !== max && `${min} to ${max}`,
    coverage,
    compare("vs. first", point.reference, metric.difference),
    compare("from faults", point.withoutFaults, metric.addedByFaults),
  ];
  return {
    tone: point.findings?.find((each) => each.metric === name)?.tone,
    text,
    brief: spread ? `${text} (${spread})` : text,
    detail: details.filter(Boolean).join("; "),
  };
}
