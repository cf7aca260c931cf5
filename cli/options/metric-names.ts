import { findMetricRecord } from "../../properties/metrics/metric-labels.ts";
import { resolveName } from "../../properties/results/check-aliases.ts";
import {
  explainUnknownPrefix,
  explainUnusedPrefix,
  suggestMetric,
} from "../../properties/results/metric-records/metric-prefixes.ts";
import { metricRecords } from "../../properties/results/metric-records/metric-records.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { UsageError } from "../process/usage-error.ts";

export const listMetricNames = (results: readonly RunResult[]): readonly string[] =>
  results.flatMap(({ cases }) => cases.flatMap(({ measures }) => Object.keys(measures)));

/** Translates `--metrics`. This needs the results, because a user's metric may have an old name. */
export const readMetricNames = (names: readonly string[] | undefined, ...results: RunResult[]) =>
  names?.map((name) => resolveName(name, listMetricNames(results)));

/**
 * Checks the names in `--metrics`.
 *
 * @param measured the metrics of finished runs, which include those that a user's code defines
 */
export function rejectUnknownMetrics(names: readonly string[] = [], measured: readonly string[]) {
  for (const given of names) {
    const name = resolveName(given, measured);
    if (measured.includes(name)) continue;
    if (!findMetricRecord(name)) {
      const known = [...new Set([...measured, ...metricRecords.keys()])];
      throw new UsageError(`unknown metric "${given}" in --metrics${suggestMetric(name, known)}`);
    }
    const error =
      explainUnusedPrefix(name) ?? (measured.length > 0 && explainUnknownPrefix(name, measured));
    if (error) throw new UsageError(`--metrics ${given}: ${error}`);
  }
}
