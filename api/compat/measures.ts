import { computeDynamodbMetrics } from "../../properties/dynamodb/measures.ts";
import { computeTransactionMetrics } from "../../properties/dynamodb/transaction-metrics.ts";
import { computeLatencyMetrics } from "../../properties/metrics/latencies.ts";
import { computeRunMetrics, type Observed } from "../../properties/metrics/measures.ts";
import type { Measures } from "../../properties/property.ts";
import type { Operation } from "../../sim/client/history.ts";

type DynamodbMetricsInput = Parameters<typeof computeDynamodbMetrics>[0];

/**
 * @deprecated Kept for users of `quorate/properties/measures`. It assumes that the system is
 * DynamoDB.
 */
export const measuresOf = (observed: Observed & DynamodbMetricsInput): Measures => ({
  ...computeRunMetrics(observed),
  ...computeDynamodbMetrics(observed),
});

/** @deprecated The latency of write transactions is now a metric of every system. */
export const transactionFigures = (operations: readonly Operation[]) => ({
  ...computeLatencyMetrics(
    "transactWrite",
    operations.filter(({ kind }) => kind === "transact-write"),
  ),
  ...computeTransactionMetrics(operations),
});
