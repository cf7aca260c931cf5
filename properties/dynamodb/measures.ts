/**
 * DynamoDB metrics derived from responses and from marks, which count named events in a run. They
 * cover elections, capacity, indexes and transactions.
 */

import { computeCapacityMetrics } from "../metrics/capacity-metrics.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { Measure, Measures } from "../property.ts";
import type { ObservedRun } from "../system-checks.ts";
import { computeBatchMetrics } from "./batch-metrics.ts";
import { computeIndexMetrics } from "./index-metrics.ts";
import { countSizeLimitErrors } from "./rejection-metrics.ts";
import { computeTransactionMetrics } from "./transaction-metrics.ts";

type HistoryAndMarks = Pick<ObservedRun, "history" | "marks">;

export function computeDynamodbMetrics({ history, marks }: HistoryAndMarks): Measures {
  const operations = listWorkloadOperations(history.operations);
  const count = (name: string): Measure => ({ value: marks.get(name) ?? 0, unit: "count" });
  return {
    elections: count("election-won"),
    electionsStarted: count("election-started"),
    electionsDropped: count("election-dropped"),
    // Only for tables with TTL.
    ...(marks.has("expired-item-removed") ? { expiredItems: count("expired-item-removed") } : {}),
    // Only for clients with adaptive rate limiting.
    ...(marks.has("held-back") ? { heldBack: count("held-back") } : {}),
    // Only for clients with a limited connection pool.
    ...(marks.has("waits-for-a-socket") ? { waitedForSocket: count("waits-for-a-socket") } : {}),
    ...computeCapacityMetrics({ history }),
    ...countSizeLimitErrors(operations),
    ...computeIndexMetrics(operations),
    ...computeTransactionMetrics(operations),
    ...computeBatchMetrics(operations),
  };
}
