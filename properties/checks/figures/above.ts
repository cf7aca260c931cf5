import { defineMetricCheck, type MetricCheck } from "../../contracts/property.ts";
import { checkMetric, getBounds, withBounds } from "../../metrics/bounds.ts";
import { measureText } from "../../metrics/measure-text.ts";
import { getMetricLabel } from "../../metrics/metric-labels.ts";
import { findCaseMetric, reportMissingMetric } from "./figures.ts";

/**
 * Checks that the metric `measure` is larger than the metric `other` in the same case. A `Figure`
 * is a check on a run's metrics.
 */
export const above = (
  measure: string,
  other: string,
  statement: string,
  source: string,
): MetricCheck =>
  defineMetricCheck({
    name: `${measure} above ${other}`,
    label: `${getMetricLabel(measure)} above ${getMetricLabel(other)}`,
    statement,
    source,
    check({ measures }, _earlierCases, facts) {
      const [larger, smaller] = [measure, other].map((name) =>
        findCaseMetric(measures, name, facts?.metricScope),
      );
      if (larger === undefined) return reportMissingMetric(measure);
      if (smaller === undefined) return reportMissingMetric(other);
      const reason = `${getMetricLabel(measure)}: ${measureText(larger)}; ${getMetricLabel(other)}: ${measureText(smaller)}`;
      const [one, two] = [getBounds(larger), getBounds(smaller)];
      const bounds = { lower: one.lower - two.upper, upper: one.upper - two.lower };
      const difference = withBounds({ ...larger, value: larger.value - smaller.value }, bounds);
      const finding = checkMetric(
        measure,
        difference,
        { atLeast: Number.MIN_VALUE },
        String,
        () => reason,
      );
      return { ...finding, compared: { measure: difference, atLeast: 0 } };
    },
  });
