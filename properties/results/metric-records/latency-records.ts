/** The records of the latency metrics, which repeat for each type of request and statistic. */

import {
  compared,
  createStatistics,
  dynamodb,
  type MetricFields,
  type MetricRecords,
  time,
  worsenedBy,
} from "./metric-record.ts";

const always = { shown: "always" } as const;

interface RequestType {
  readonly label: string;
  readonly scope?: MetricFields;
  /** These fields apply to the p50 and p99 of its latency. */
  readonly display?: MetricFields;
  /** Its latency is also measured before, during and after faults. */
  readonly hasPeriods?: true;
  readonly isWrite?: true;
}

const requestTypes = {
  write: { label: "write", display: { ...always, ...compared }, hasPeriods: true, isWrite: true },
  read: { label: "read", display: compared },
  strongRead: { label: "strong read", display: always, hasPeriods: true },
  eventualRead: { label: "eventual read", display: always, hasPeriods: true },
  query: { label: "query", display: compared },
  scan: { label: "scan" },
  transactWrite: { label: "write transaction", display: compared, isWrite: true },
  transactGet: { label: "read transaction", scope: dynamodb },
} satisfies Readonly<Record<string, RequestType>>;

export type LatencyMetricName =
  | `${keyof typeof requestTypes}${"Latency" | "AttemptLatency" | "LatencyWithFailures"}${"P50" | "P99" | "Max"}`
  | `${keyof typeof requestTypes}LatencyP95`
  | `${"write" | "strongRead" | "eventualRead"}Latency${"Before" | "During" | "After"}Faults${"P50" | "P99"}`;

const periods = Object.entries({
  Before: "that completed before the first fault",
  During: "that was pending during a fault",
  After: "in a later period without a fault",
});

function createLatencies(
  kind: string,
  { label, scope = {}, display = {}, hasPeriods, isWrite }: RequestType,
): MetricRecords[] {
  const backoff = worsenedBy(isWrite ? "write-throttling" : "read-throttling");
  const createRecord = (suffix: string, description: string, fields: MetricFields = {}) =>
    time(label + suffix, scope, fields, { description });
  const latency = createRecord(
    "",
    `Time from the first attempt of a successful ${label} to its response, including retries and backoff.`,
    backoff,
  );
  return [
    createStatistics(
      `${kind}Latency`,
      ["P50", "P95", "P99", "Max"],
      { topic: "latency", ...latency },
      { P50: display, P99: display },
    ),
    createStatistics(
      `${kind}AttemptLatency`,
      ["P50", "P99", "Max"],
      createRecord(" attempt", `Latency of one successful ${label} attempt.`),
    ),
    createStatistics(
      `${kind}LatencyWithFailures`,
      ["P50", "P99", "Max"],
      createRecord(
        " (including failures)",
        `Latency of each ${label}, even if it was not served.`,
        backoff,
      ),
    ),
    ...(hasPeriods ? periods : []).map(([period, clause]) =>
      createStatistics(
        `${kind}Latency${period}Faults`,
        ["P50", "P99"],
        createRecord(` ${period.toLowerCase()} faults`, `Latency of each ${label} ${clause}.`),
      ),
    ),
  ];
}

export const latencies: MetricRecords = Object.fromEntries(
  Object.entries(requestTypes)
    .flatMap(([kind, type]) => createLatencies(kind, type))
    .flatMap((records) => Object.entries(records))
    .map(([name, record]) => {
      if (!name.startsWith("read")) return [name, record];
      const sources = ["strongRead", "eventualRead"].map((kind) => name.replace("read", kind));
      const description = `${record.description} This is the slower of strong and eventual reads.`;
      return [name, { ...record, sources, description }];
    }),
);
