import { findMetricRecord } from "../../properties/metrics/metric-labels.ts";
import { resolveName } from "../../properties/results/check-aliases.ts";
import { metricRecords } from "../../properties/results/metric-records/metric-records.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { UsageError } from "../process/usage-error.ts";

/**
 * Checks the names in `--metrics`.
 *
 * @param measured the metrics of finished runs, which include those that a user's code defines
 */
export function rejectUnknownMetrics(names: readonly string[] = [], measured: readonly string[]) {
  for (const given of names) {
    const name = resolveName(given, measured);
    if (measured.includes(name) || findMetricRecord(name)) continue;
    const known = [...new Set([...measured, ...metricRecords.keys()])];
    const hint = didYouMean(name.split(".").at(-1)!, known);
    throw new UsageError(`unknown metric "${given}" in --metrics${hint}`);
  }
}
