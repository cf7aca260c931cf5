/** Labels, formats and selects metrics for readers. It needs only a result, which may be stored. */

import { lengthText, nameText, plainText, trimZeros } from "../../sim/parts/text/number-text.ts";
import { findLeadLabel, type Lead } from "../results/lead.ts";
import type { Measure, Measures } from "../results/measure.ts";
import { splitMetricName, withPrefixOf } from "../results/metric-records/metric-prefixes.ts";
import { count, harmful, type MetricRecord } from "../results/metric-records/metric-record.ts";
import { metricRecords } from "../results/metric-records/metric-records.ts";
import { isPrecise, selectExtreme } from "./bounds.ts";
import { measureText, valueText } from "./measure-text.ts";

/** These metrics end in the name of an error, such as `rejectedWithNoLeader`, so they cannot be listed. */
const errorCounts = Object.entries({
  rejectedWith: "rejected",
  failedWith: "no response",
  throttled: "throttled",
});

/** Returns undefined for a metric that a user's own system reports. */
export function findMetricRecord(name: string): MetricRecord | undefined {
  const [, metric] = splitMetricName(name);
  const record = metricRecords.get(metric);
  if (record !== undefined) return record;
  if (metric === "failedWithoutResponse") return count("no response", harmful);
  const [prefix, label] = errorCounts.find(([each]) => metric.startsWith(each)) ?? [];
  const error = metric.slice(prefix?.length);
  return prefix !== undefined && /^[A-Z]/.test(error)
    ? count(`${label} (${nameText(error)})`, harmful)
    : undefined;
}

/** Lists the metrics of a run that supply the value of this one. */
export const listSources = (name: string): readonly string[] =>
  metricRecords.get(splitMetricName(name)[1])?.sources?.map((it) => withPrefixOf(name, it)) ?? [
    name,
  ];

/** Selects the named metrics that a run has, under their own names or those of their `sources`. */
export const selectMetrics = (metrics: Measures, names: readonly string[]): Measures =>
  Object.fromEntries(
    names.flatMap((name) => {
      const all = listSources(name).flatMap((source) => metrics[source] ?? []);
      return all.length === 0 ? [] : [[name, all[1] ? selectExtreme(all, Math.max) : all[0]!]];
    }),
  );

/** The cases or study points that a label describes. */
type Subjects = readonly {
  readonly deadline?: number | undefined;
  readonly hasMinority?: boolean;
}[];

/** Replaces "the deadline" with its length, or with its range if the subjects differ. */
export function fillInDeadline(text: string, subjects: Subjects): string {
  return text.replaceAll("within the deadline", (phrase) => {
    const deadlines = new Set(subjects.flatMap(({ deadline }) => deadline ?? []));
    if (deadlines.size === 0) return phrase;
    const [min, max] = [Math.min(...deadlines), Math.max(...deadlines)].map((each) =>
      lengthText(each),
    );
    return min === max ? `within ${min}` : `${phrase} (${min} to ${max})`;
  });
}

/** Returns a metric's label, such as "write p99". The scenario's own label takes precedence. */
export function getMetricLabel(name: string, lead?: Lead, subjects: Subjects = []): string {
  const ownLabel = findLeadLabel(lead, name);
  if (ownLabel !== undefined) return ownLabel;
  if (name === "longestOutage" && subjects.some(({ hasMinority }) => hasMinority))
    return "write outage, except on the minority side";
  const [tenant, metric] = splitMetricName(name);
  const label =
    findLeadLabel(lead, metric) ??
    fillInDeadline(findMetricRecord(metric)?.label ?? nameText(metric), subjects);
  return tenant === undefined ? label : `${tenant}: ${label}`;
}

/** The units that a label does not include. */
const unitsInValues: ReadonlySet<string> = new Set(
  "µs ms s share $ µ$ 1/s count times nines".split(" "),
);

/** Formats a value for display next to its label: "RCU per scan" is 5.56, not "5.56 units". */
export function formatMetric(name: string, measure: Measure): string {
  if (findMetricRecord(name) === undefined) return valueText(name, measure);
  const unit = measure.unit.replace(/^share .*/, "share");
  const { value } = measure;
  return unitsInValues.has(unit) || !Number.isFinite(value) || !isPrecise(measure)
    ? measureText({ ...measure, unit })
    : trimZeros(plainText(value));
}

export function isHigherBetter(name: string): boolean {
  const record = findMetricRecord(name);
  return record?.isHigherBetter ?? record?.isSuccessShare ?? false;
}

/** The parts of a `RunResult` that decide which metrics are shown. */
interface MeasuredRun {
  readonly lead?: Lead | undefined;
  readonly figures?: readonly string[] | undefined;
  readonly cases: readonly { readonly measures: Measures }[];
}

/** Lists the metrics that the scenario names and at least one case measured. */
export function listScenarioMetrics({
  lead,
  figures: metricNames = [],
  cases,
}: MeasuredRun): readonly string[] {
  const names = [...(lead?.metrics ?? []), ...metricNames].flatMap((name) => name.split("|"));
  return [...new Set(names)].filter((name) =>
    cases.some((each) => Object.hasOwn(each.measures, name)),
  );
}

/** Lists the metrics that are shown by default: the scenario's, followed by those of every run. */
export function listKeyMetrics(run: MeasuredRun): readonly string[] {
  const listValues = (name: string): readonly number[] =>
    run.cases.flatMap((each) => each.measures[name]?.value ?? []);
  const isNonzero = (name: string): boolean => listValues(name).some((value) => value !== 0);
  const hasWrites = isNonzero("writeAttempts") || isNonzero("acknowledged");
  const standard = [...metricRecords]
    .filter(([name, { shown }]) => {
      if (shown === undefined || listValues(name).length === 0) return false;
      return shown === "always" || (shown === "with-writes" ? hasWrites : isNonzero(name));
    })
    .map(([name]) => name);
  return [...new Set([...listScenarioMetrics(run), ...standard])];
}

/** The metrics that `compare` shows, in display order. */
export const comparedMetrics: readonly string[] = [...metricRecords]
  .filter(([, { isCompared }]) => isCompared)
  .map(([name]) => name);
