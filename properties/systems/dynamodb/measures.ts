/**
 * DynamoDB metrics derived from responses and from marks, which count named events in a run. They
 * cover elections, capacity, indexes, transactions and batches.
 */

import type { Operation } from "../../../sim/client/history.ts";
import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import type { DynamoDbRejectionReason } from "../../../sim/systems/dynamodb/errors.ts";
import type { ObservedRun } from "../../contracts/system-checks.ts";
import { computeCapacityMetrics } from "../../metrics/capacity-metrics.ts";
import { listWorkloadOperations } from "../../metrics/workload-operations.ts";
import type { Measure, Measures } from "../../results/measure.ts";
import { computeTransactionMetrics } from "./transaction-metrics.ts";

const count = (value: number): Measure => ({ value, unit: "count" });

type HistoryAndMarks = Pick<ObservedRun, "history" | "marks">;

export function computeDynamodbMetrics({ history, marks }: HistoryAndMarks): Measures {
  const operations = listWorkloadOperations(history.operations);
  const countMark = (name: string): Measure => count(marks.get(name) ?? 0);
  return {
    elections: countMark("election-won"),
    electionsStarted: countMark("election-started"),
    electionsAbandoned: countMark("election-dropped"),
    // Only for tables with TTL.
    ...(marks.has("expired-item-removed")
      ? { expiredItems: countMark("expired-item-removed") }
      : {}),
    // Only for clients with adaptive rate limiting.
    ...(marks.has("held-back") ? { adaptiveRetryDelays: countMark("held-back") } : {}),
    // Only for clients with a limited connection pool.
    ...(marks.has("waits-for-a-socket")
      ? { connectionPoolWaits: countMark("waits-for-a-socket") }
      : {}),
    ...computeCapacityMetrics({ history }),
    ...countSizeLimitErrors(operations),
    ...computeIndexMetrics(operations),
    ...computeTransactionMetrics(operations),
    ...computeBatchMetrics(operations),
  };
}

/**
 * `unprocessedItems` counts only items of partially successful batches, which are retried only if
 * the application checks for them. Returns no metrics for a workload without batches.
 */
function computeBatchMetrics(operations: readonly Operation[]): Record<string, Measure> {
  const batches = new Map<RequestId, { done: number; left: number }>();
  for (const { batch, outcome, completed } of operations) {
    if (batch === undefined) continue;
    const counts = batches.get(batch) ?? { done: 0, left: 0 };
    batches.set(batch, counts);
    if (outcome === "ok") counts.done += 1;
    else if (completed !== undefined) counts.left += 1;
  }
  if (batches.size === 0) return {};
  const partial = [...batches.values()].filter(({ done, left }) => done > 0 && left > 0);

  return {
    batches: count(batches.size),
    partialBatches: count(partial.length),
    unprocessedItems: count(partial.reduce((sum, { left }) => sum + left, 0)),
  };
}

/**
 * `wcuPerPut` is the WCU that a put consumes on the table and all its GSIs, and
 * `gsiWcuPerPut` is the GSIs' part. `throttledByGsi` counts the writes throttled by GSI back
 * pressure. Returns no metrics if no table has an index.
 */
function computeIndexMetrics(operations: readonly Operation[]): Record<string, Measure> {
  const puts = operations.filter(
    ({ kind, indexUnits }) => kind === "put" && indexUnits !== undefined,
  );
  const throttled = operations.filter(
    ({ throttle, kind }) =>
      throttle?.reason.startsWith("IndexWrite") === true && (kind as string) !== "query",
  );
  if (puts.length === 0 && throttled.length === 0) return {};
  const perPut = (units: number): Measure => ({ value: units / puts.length, unit: "units" });
  const onIndexes = puts.reduce((sum, { indexUnits = 0 }) => sum + indexUnits, 0);
  const onTable = puts.reduce((sum, { units = 0 }) => sum + units, 0);
  return {
    ...(puts.length === 0
      ? {}
      : { wcuPerPut: perPut(onTable + onIndexes), gsiWcuPerPut: perPut(onIndexes) }),
    throttledByGsi: count(throttled.length),
  };
}

const metricsByReason: readonly (readonly [reason: DynamoDbRejectionReason, metric: string])[] = [
  ["item-too-large", "itemsTooLarge"],
  ["key-too-long", "keysTooLong"],
  ["transaction-too-large", "transactionsTooLarge"],
  ["item-collection-size-limit", "itemCollectionLimitErrors"],
];

/** Counts the rejections by reason. Reasons that did not occur are omitted. */
function countSizeLimitErrors(operations: readonly Operation[]): Measures {
  const counts = new Map<string, number>();
  for (const operation of operations) {
    const error = getErrorCause(operation);
    if (error !== undefined) counts.set(error, (counts.get(error) ?? 0) + 1);
  }
  return Object.fromEntries(
    metricsByReason.flatMap(([reason, metric]) => {
      const value = counts.get(reason);
      return value === undefined ? [] : [[metric, count(value)] as const];
    }),
  );
}

/** A canceled transaction reports the underlying cause in its per-item cancellation reasons. */
const getErrorCause = ({ error, reasons = [] }: Operation): Operation["error"] =>
  reasons.includes("ItemCollectionSizeLimitExceeded") ? "item-collection-size-limit" : error;
