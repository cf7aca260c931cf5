import { formatShare } from "../../properties/facts/small-samples.ts";
import { measureText } from "../../properties/metrics/measure-text.ts";
import type { ComparedSystem } from "../../properties/results/comparison.ts";
import type { Measure } from "../../properties/results/measure.ts";
import { plainText } from "../../sim/parts/text/number-text.ts";

/** Formats a metric, omitting the unit if the metric's label already includes it. */
export const formatComparisonMetric = (metric: Measure): string =>
  metric.unit === "messages" || metric.unit === "bytes"
    ? plainText(metric.value)
    : measureText(metric);

export function formatSystemMetric(
  { figures, smallSamples = {} }: ComparedSystem,
  name: string,
): string | undefined {
  const [metric, sample] = [figures[name], smallSamples[name]];
  if (metric && sample !== undefined) return formatShare(metric.value, sample);
  // A repeated increment can hide a lost one.
  const isLowerBound = name === "appliedTwice" && Boolean(metric?.value);
  return metric && `${isLowerBound ? "at least " : ""}${formatComparisonMetric(metric)}`;
}
