/** The metrics that a scenario file can put bounds on: every metric that a database's run reports. */

import { findMetricRecord } from "../../../properties/metrics/metric-labels.ts";
import { capitalize } from "../../../properties/outcome/findings.ts";
import {
  type MetricRecord,
  needs,
  statisticSuffix,
  zeroIfAbsent,
} from "../../../properties/results/metric-records/metric-record.ts";
import { metricRecords } from "../../../properties/results/metric-records/metric-records.ts";

export const boundedMetrics: Readonly<Record<string, MetricRecord>> = Object.fromEntries(
  [...metricRecords].filter(([, { systems }]) => systems?.length !== 0),
);

/** The statistics of a distribution share a description, so their labels tell them apart. */
export function describeMetric(name: string, { label, description }: MetricRecord): string {
  const title = `${capitalize(label)}.`;
  if (description === undefined) return title;
  return statisticSuffix.test(name) ? `${title} ${description}` : description;
}

/** The metrics in the table of cases, most important first. Those that no case has are omitted. */
export const answerMetrics = [
  "requestsServed",
  "requestsThrottled",
  "indexLagMax",
  "replicationLagMax",
  "streamLagMax",
  "longestOutage",
  "minorityOutage",
  "lost",
  "lostUpdates",
  "writeConflicts",
  "minorityWritesServed",
  "minorityReadsServed",
  "writeLatencyP50",
  "writeLatencyP99",
];

/** The names of errors are open-ended, such as `rejectedWithNoLeader` or `failedWithTimeout`. */
export const errorCountPattern =
  "^(rejectedWith|failedWith|failedWithout(?=Response$)|throttled(?=Table|Index)|refused(?!ByIndex)|unanswered)[A-Z][A-Za-z]*$";

/** Finds a listed metric, or else the count of an error. */
export function findBoundedMetric(name: string): MetricRecord | undefined {
  if (Object.hasOwn(boundedMetrics, name)) return boundedMetrics[name];
  const record = findMetricRecord(name);
  if (record === undefined || !new RegExp(errorCountPattern).test(name)) return undefined;
  const isThrottle =
    /^(rejectedWith|throttled)(Table|Index)(Read|Write)(ProvisionedThroughput|KeyRangeThroughput|AccountLimit|MaxOnDemandThroughput)Exceeded$/.test(
      name,
    );
  if (isThrottle) return { ...record, ...needs("table"), ...zeroIfAbsent };
  // A misspelled error must not pass as 0, so an error that did not occur is unknown.
  return name.startsWith("throttled") ? undefined : record;
}
