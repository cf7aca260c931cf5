/** Every metric is declared once, in one of these groups. Tables list metrics in this order. */

import { availability } from "./availability-records.ts";
import { consistency } from "./consistency-records.ts";
import { cost } from "./cost-records.ts";
import { type LatencyMetricName, latencies } from "./latency-records.ts";
import type { MetricRecord, MetricRecords } from "./metric-record.ts";
import { replication, streams } from "./replication-records.ts";
import { transactions } from "./transaction-records.ts";

/** The keys are the headings of `docs/generated/metrics.md`. */
export const metricGroups: Readonly<Record<string, MetricRecords>> = {
  "Availability and throttling": availability,
  "Consistency and data loss": consistency,
  Latency: latencies,
  Replication: replication,
  Transactions: transactions,
  Streams: streams,
  "Capacity, cost and traffic": cost,
};

export const metricRecords: ReadonlyMap<string, MetricRecord> = new Map(
  Object.values(metricGroups).flatMap((records) => Object.entries(records)),
);

export type MetricTable = typeof availability &
  typeof consistency &
  typeof replication &
  typeof transactions &
  typeof streams &
  typeof cost;

/** The metrics of docs/generated/metrics.md, and the count of each error, such as `rejectedWithNoLeader`. */
export type MetricName =
  | keyof MetricTable
  | LatencyMetricName
  | "failedWithoutResponse"
  | `${"rejectedWith" | "failedWith" | "throttledTable" | "throttledIndex"}${Capitalize<string>}`;

export type TimeMetricName =
  | LatencyMetricName
  | keyof {
      [Name in keyof MetricTable as MetricTable[Name]["unit"] extends "time" ? Name : never]: 0;
    };

/** One value for each metric. A Region's or tenant's metric has a prefix: `eu-west-1.served`. */
export type ByMetric<Value> = { readonly [Name in MetricName | `${string}.${MetricName}`]?: Value };

/**
 * Every duration is in microseconds, as `seconds()` and `ms()` return it. Every share is from 0 to
 * 1, and every price is in dollars. A metric that the system or the run lacks is absent.
 */
export type Metrics = ByMetric<number>;
