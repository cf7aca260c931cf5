/** Every metric is declared once, in one of these groups. Tables list metrics in this order. */

import { availability } from "./availability-records.ts";
import { consistency, transactions } from "./consistency-records.ts";
import { cost } from "./cost-records.ts";
import { latencies } from "./latency-records.ts";
import type { MetricRecord, MetricRecords } from "./metric-record.ts";
import { replication, streams } from "./replication-records.ts";

/** The keys are the headings of `docs/metrics.md`. */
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
