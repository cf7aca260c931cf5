/** The wording of a study's figures, which the terminal and the page share. */

import { findMetricRecord, formatMetric } from "../metrics/metric-labels.ts";
import { countOf, countText, plainText, trimZeros } from "../number-text.ts";
import type { MeanEstimate, Statistic, StudyPoint } from "./study-types.ts";

/** Names a point by its values, and by its scenario and case if the points differ in them. */
export const formatPointName = (point: StudyPoint, points: readonly StudyPoint[]): string =>
  [
    points.some(({ scenario }) => scenario !== point.scenario) && point.scenario,
    points.some((each) => each.scenario === point.scenario && each.case !== point.case) &&
      (point.label ?? point.case),
    ...Object.entries(point.values).map(([name, value]) => `${name}=${value}`),
  ]
    .filter(Boolean)
    .join(", ");

/** True if the value of an outage metric is only the latency of a write. */
export function isOnlyLatency(point: StudyPoint, name: string, statistic: Statistic): boolean {
  const metric = point.metrics[name];
  if (findMetricRecord(name)?.states !== "outage" || name.includes(".")) return false;
  if (!metric || !point.findings || metric.atLeast?.includes(statistic)) return false;
  return (
    metric[statistic]! < (point.findings.find((each) => each.metric === name)?.min ?? Infinity)
  );
}

export function formatStatistic(point: StudyPoint, name: string, statistic: Statistic): string {
  const { [statistic]: value, unit = "", atLeast } = point.metrics[name] ?? {};
  if (value === undefined) return "–";
  if (isOnlyLatency(point, name, statistic)) return "none";
  return `${atLeast?.includes(statistic) ? "≥ " : ""}${formatMetric(name, { value, unit })}`;
}

/** For example, "+1.20 s ± 80 ms". Shares differ by percentage points (pp). */
export function formatDifference(
  name: string,
  unit: string,
  estimate: MeanEstimate,
  isBrief = false,
): string {
  const { mean, low, high, isUncertain } = estimate;
  const format = (value: number): string => {
    if (unit.startsWith("share")) return `${trimZeros(plainText(100 * value))} pp`;
    return unit === "count" ? trimZeros(plainText(value)) : formatMetric(name, { value, unit });
  };
  if (isUncertain) return isBrief ? "uncertain" : "uncertain (lower bounds)";
  if (low === 0 && high === 0) return "no change";
  const margin = high - mean < 1e-9 ? "on each seed" : `± ${format(high - mean)}`;
  const text = `${mean < 0 ? "−" : "+"}${format(Math.abs(mean))} ${margin}`;
  return low <= 0 && high >= 0 ? `${isBrief ? "" : `${text}, `}within noise` : text;
}

/** Says which points meet a file's `expect` on every seed, and which do not. */
export function describeExpectations(points: readonly StudyPoint[]): readonly string[] {
  const all = points.filter(({ expectation, baseline }) => expectation && !baseline);
  const describe = ({ expectation, runs }: StudyPoint): string =>
    `met on ${countText(expectation!.holds)} of ${countOf(runs, "seed")}${expectation!.unknown > 0 ? `, unknown on ${countText(expectation!.unknown)}` : ""}`;
  if (points.filter(({ baseline }) => !baseline).length === 1) return all.map(describe);
  const met = all.filter(({ expectation, runs }) => expectation!.holds === runs);
  const others = all
    .filter((each) => !met.includes(each))
    .sort((one, other) => other.expectation!.holds - one.expectation!.holds)
    .map((each) => `${formatPointName(each, points)}: ${describe(each)}`);
  const names = met.map((each) => formatPointName(each, points)).join("; ");
  const summary = `met on every seed in ${met.length} of ${countOf(all.length, "case")}${names && `: ${names}`}`;
  return all.length === 0 ? [] : [summary, others.join("; ")].filter(Boolean);
}
