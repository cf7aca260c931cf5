import { findMetricRecord } from "../../properties/metrics/metric-labels.ts";
import { resolveName } from "../../properties/results/check-aliases.ts";
import {
  explainUnusedPrefix,
  isReplicaMetric,
  splitMetricName,
  suggestMetric,
} from "../../properties/results/metric-records/metric-prefixes.ts";
import { metricRecords } from "../../properties/results/metric-records/metric-records.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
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
    const error = explainUnusedPrefix(name) ?? explainUnknownPrefix(name, measured);
    if (error) throw new UsageError(`--metrics ${given}: ${error}`);
  }
}

function explainUnknownPrefix(key: string, measured: readonly string[]): string | undefined {
  const [prefix, name] = splitMetricName(key);
  if (prefix === undefined || measured.length === 0) return undefined;
  const owners = measured
    .map(splitMetricName)
    .filter(([, each]) => isReplicaMetric(each) === isReplicaMetric(name));
  const prefixes = [...new Set(owners.flatMap(([each]) => each ?? []))];
  if (prefixes.includes(prefix)) return undefined;
  const hint = prefixes.length > 0 ? didYouMean(prefix, prefixes) : `: did you mean ${name}?`;
  return `no run measured this for a tenant, phase or Region "${prefix}"${hint}`;
}
