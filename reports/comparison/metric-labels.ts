import type { ComparedSystem } from "../../properties/comparison-result.ts";
import { measureText, plainText } from "../../properties/number-text.ts";
import type { Measure } from "../../properties/property.ts";

/** Labels of the comparison metrics, in display order. */
export const comparisonMetricLabels: Readonly<Record<string, string>> = {
  availabilityMinority: "served in partition, minority side",
  writeAvailabilityMinority: "writes served, minority side",
  readAvailabilityMinority: "reads served, minority side",
  availabilityMajority: "served in partition, majority side",
  writeAvailabilityMajority: "writes served, majority side",
  readAvailabilityMajority: "reads served, majority side",
  availabilityMajorityAfterFailover: "served after failover, majority side",
  availabilityMinorityAfter: "served after partition, minority side",
  availabilityMajorityAfter: "served after partition, majority side",
  availabilityDuringFaults: "served during faults",
  availabilityAfterFaults: "served after faults",
  availability: "served overall",
  longestOutage: "longest write outage",
  divergentKeys: "keys that diverged in partition",
  divergentKeysAtEnd: "keys that still differ at the end",
  staleReads: "stale reads",
  lost: "acknowledged writes missing at the end",
  acknowledgedRolledBack: "acknowledged writes rolled back",
  lostIncrements: "acknowledged increments lost",
  appliedTwice: "increments applied twice",
  writeLatencyP50: "write latency p50",
  writeLatencyP99: "write latency p99",
  readLatencyP50: "read latency p50",
  readLatencyP99: "read latency p99",
  queryLatencyP50: "query latency p50",
  queryLatencyP99: "query latency p99",
  indexLagP50: "index lag p50",
  indexUnlikeOwnWrites: "index reads missing own write",
  messagesPerOperation: "messages per operation",
  bytesPerOperation: "bytes per operation",
  onDemandCostPerMillion: "cost per million requests",
};

/** Formats a metric, omitting the unit if the metric's label already includes it. */
export const formatComparisonMetric = (metric: Measure): string =>
  metric.unit === "messages" || metric.unit === "bytes"
    ? plainText(metric.value)
    : measureText(metric);

/** Returns a system's formatted metric, or undefined if it has none. */
export function formatSystemMetric(
  { figures, atLeast = [], smallSamples = {} }: ComparedSystem,
  name: string,
): string | undefined {
  const [metric, sample] = [figures[name], smallSamples[name]];
  // A percentage of a few requests would look more precise than it is.
  if (metric && sample !== undefined) return `${Math.round(metric.value * sample)} of ${sample}`;
  return metric && `${atLeast.includes(name) ? "at least " : ""}${formatComparisonMetric(metric)}`;
}

/**
 * Formats a signed difference, such as "+1.20 ms". Shares differ by percentage points, such as
 * "−3.5 points".
 */
export function formatMetricDifference(value: number, unit: string): string {
  const sign = value > 0 ? "+" : value < 0 ? "−" : "";
  const size = Math.abs(value);
  if (unit === "share") return `${sign}${plainText(size * 100)} points`;
  return `${sign}${formatComparisonMetric({ value: size, unit })}`;
}
