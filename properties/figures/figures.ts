/**
 * Checks (of type `Figure`) that compare a run's metrics with fixed bounds or with the metrics of
 * earlier cases. A case is one run within a scenario. No check depends on a later case.
 */

import { counted } from "../../sim/parts/counted.ts";
import type { Figure, Finding } from "../property.ts";
import type { Measure } from "../result.ts";

interface Bounds {
  readonly atLeast?: number;
  readonly atMost?: number;
}

/** Checks that a metric of this case is within inclusive bounds. */
export const within = (
  measure: string,
  bounds: Bounds,
  statement: string,
  source: string,
): Figure => ({
  kind: "figure",
  name: `${measure} ${formatBounds(bounds)}`,
  statement,
  source,
  judge(metrics) {
    const metric = metrics[measure];
    return metric === undefined
      ? reportMissingMetric(measure)
      : checkBounds(metric.value, bounds, `measured ${formatMetricValue(metric)}`);
  },
});

/** Checks that the ratio of this case's metric to that of an earlier case is within bounds. */
export const timesThatOf = (
  other: string,
  measure: string,
  bounds: Bounds,
  statement: string,
  source: string,
): Figure => ({
  kind: "figure",
  name: `${measure} ${formatBounds(bounds)} times that of "${other}"`,
  statement,
  source,
  judge(metrics, earlierCases) {
    const metric = metrics[measure];
    const earlierMetric = earlierCases.get(other)?.[measure];
    if (metric === undefined || earlierMetric === undefined) return reportMissingMetric(measure);
    const ratio = metric.value / earlierMetric.value;
    return checkBounds(
      ratio,
      bounds,
      `measured ${formatMetricValue(metric)} versus ${formatMetricValue(earlierMetric)} in the other case, a ratio of ${formatNumber(ratio)}`,
    );
  },
});

/**
 * Checks that, across all cases so far, the largest value is at most `atMost` times the smallest.
 */
export const alike = (
  measure: string,
  atMost: number,
  statement: string,
  source: string,
): Figure => ({
  kind: "figure",
  name: `${measure} alike within ${atMost}`,
  statement,
  source,
  judge(metrics, earlierCases) {
    const caseMetrics = [...earlierCases.values(), metrics].flatMap(
      (measures) => measures[measure] ?? [],
    );
    if (caseMetrics.length < 2) return reportMissingMetric(measure);
    const values = caseMetrics.map(({ value }) => value);
    const [min, max] = [Math.min(...values), Math.max(...values)];
    const { unit } = caseMetrics[0]!;
    const description = `ranged from ${formatNumber(min)} to ${formatNumber(max)} ${unit} across ${counted(caseMetrics.length, "case")}`;
    return checkBounds(
      max / min,
      { atMost },
      `${description}, a ratio of ${formatNumber(max / min)}`,
    );
  },
});

function checkBounds(value: number, { atLeast, atMost }: Bounds, description: string): Finding {
  if (!Number.isFinite(value)) return { verdict: "unknown", checked: 0, reason: description };
  const low = atLeast !== undefined && value < atLeast;
  const high = atMost !== undefined && value > atMost;
  const reason = `${description}, expected ${formatBounds({
    ...(atLeast === undefined ? {} : { atLeast }),
    ...(atMost === undefined ? {} : { atMost }),
  })}`;
  return { verdict: low || high ? "broken" : "holds", checked: 1, reason };
}

const reportMissingMetric = (measure: string): Finding => ({
  verdict: "unknown",
  checked: 0,
  reason: `the run has no metric "${measure}"`,
});

/** Formats a metric, such as "2.345 ms". Counts have no unit. */
export const formatMetricValue = ({ value, unit }: Measure): string =>
  unit === "count" ? roundToDigits(value, 5) : `${roundToDigits(value, 5)} ${unit}`;

function formatBounds({ atLeast, atMost }: Bounds): string {
  if (atLeast === undefined) return `at most ${formatBound(atMost)}`;
  return atMost === undefined
    ? `at least ${formatBound(atLeast)}`
    : `from ${formatBound(atLeast)} to ${formatBound(atMost)}`;
}

/** Bounds are shown with six significant digits, so one sixth is 0.166667. */
const formatBound = (value = 0): string => roundToDigits(value, 6);

const formatNumber = (value: number): string => roundToDigits(value, 4);

const roundToDigits = (value: number, digits: number): string =>
  String(Number(value.toPrecision(digits)));
