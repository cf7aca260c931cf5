/** The metrics that a scenario file can put bounds on. */

export interface BoundedMetric {
  readonly unit: "count" | "share" | "time";
  readonly meaning: string;
  /** The names under which a run reports it, if they are not its own. The largest value counts. */
  readonly measures?: readonly string[];
  /** Defaults to all systems. */
  readonly systems?: readonly string[];
}

const latencies = Object.entries({ P50: "Median", P99: "99th percentile of", Max: "Maximum" });

export const boundedMetrics: Readonly<Record<string, BoundedMetric>> = {
  requestsServed: { unit: "share", meaning: "Share of requests that succeeded, after retries." },
  writesServed: { unit: "share", meaning: "Share of writes that succeeded, after retries." },
  acknowledged: { unit: "count", meaning: "Acknowledged writes." },
  lost: { unit: "count", meaning: "Acknowledged writes that the final reads show to be lost." },
  rolledBack: {
    unit: "count",
    meaning:
      "Acknowledged writes that a failover rolled back, even if they were overwritten later.",
    measures: ["acknowledgedRolledBack", "acknowledgedThrownAway"],
    systems: ["mongodb", "relational"],
  },
  failovers: {
    unit: "count",
    meaning: "Times that another node became the leader or primary.",
    systems: ["dynamodb", "mongodb", "relational"],
  },
  retries: { unit: "count", meaning: "Attempts after the first, except inside MongoDB's driver." },
  longestOutage: { unit: "time", meaning: "Longest time without an acknowledged write." },
  ...Object.fromEntries(
    latencies.flatMap(([suffix, words]): [string, BoundedMetric][] => [
      [
        `writeLatency${suffix}`,
        { unit: "time", meaning: `${words} latency of successful writes.` },
      ],
      [
        `readLatency${suffix}`,
        {
          unit: "time",
          meaning: `${words} latency of successful reads, for the slower of strong and eventual reads.`,
          measures: [`strongReadLatency${suffix}`, `eventualReadLatency${suffix}`],
        },
      ],
    ]),
  ),
};
