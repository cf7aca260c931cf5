/** Transaction metrics: counts, latencies, and cancellations caused by conflicts. */

import { isWrite, type Operation } from "../../../sim/client/history.ts";
import { computeLatencyMetrics } from "../../metrics/latencies.ts";
import type { Measure } from "../../results/measure.ts";

/** Returns no metrics for a workload without transactions. */
export function computeTransactionMetrics(
  operations: readonly Operation[],
): Record<string, Measure> {
  const writes = operations.filter(({ kind }) => kind === "transact-write");
  const reads = operations.filter(({ kind }) => kind === "transact-get");
  if (writes.length + reads.length === 0) return {};
  const singleWrites = operations.filter(isWrite);
  const singleReads = operations.filter(({ kind }) => kind === "get");
  const all = [...writes, ...reads, ...singleWrites, ...singleReads];
  return {
    ...computeLatencyMetrics("transactGet", reads),
    ...measureLatencyRatio("transactWriteToPutLatencyRatio", writes, singleWrites),
    ...measureLatencyRatio("transactGetToGetLatencyRatio", reads, singleReads),
    ...measureCounts("transactWrites", "Committed", writes),
    ...measureCounts("transactGets", "Completed", reads),
    ...measureConflictShare("cancelledShare", all),
    ...measureConflictShare("transactWritesCancelledShare", writes),
    ...measureConflictShare("transactGetsCancelledShare", reads),
    ...measureConflictShare("singleWritesCancelledShare", singleWrites),
    ...measureConflictShare("singleReadsCancelledShare", singleReads),
    ...measureCancellationRatio("singleToTransactWriteConflictRatio", singleWrites, writes),
    ...measureCancellationRatio("transactGetToWriteConflictRatio", reads, writes),
  };
}

/**
 * The ratio of two cancellation rates. Omitted if either list has no responses or the baseline rate
 * is zero.
 */
function measureCancellationRatio(
  name: string,
  subject: readonly Operation[],
  baseline: readonly Operation[],
): Record<string, Measure> {
  const [subjectRate, baselineRate] = [subject, baseline].map(computeConflictShare);
  return subjectRate === undefined || !baselineRate
    ? {}
    : { [name]: { value: subjectRate / baselineRate, unit: "times" } };
}

/** The ratio of the median latencies. */
function measureLatencyRatio(
  name: string,
  transactions: readonly Operation[],
  single: readonly Operation[],
): Record<string, Measure> {
  const [transactionMedian, singleMedian] = [transactions, single].map(
    (list) => computeLatencyMetrics("", list).LatencyP50?.value,
  );
  return transactionMedian === undefined || singleMedian === undefined
    ? {}
    : { [name]: { value: transactionMedian / singleMedian, unit: "times" } };
}

const measureCounts = (name: string, success: string, list: readonly Operation[]) =>
  list.length === 0
    ? {}
    : {
        [name]: { value: list.length, unit: "count" },
        [name + success]: {
          value: list.filter(({ outcome }) => outcome === "ok").length,
          unit: "count",
        },
      };

function measureConflictShare(name: string, list: readonly Operation[]): Record<string, Measure> {
  const value = computeConflictShare(list);
  return value === undefined ? {} : { [name]: { value, unit: "share" } };
}

/** The share of responses that report a conflict with a transaction on the same item. */
function computeConflictShare(list: readonly Operation[]): number | undefined {
  const completed = list.filter(
    ({ outcome, error }) =>
      outcome === "ok" || error === "condition-failed" || isConflictError(error),
  );
  if (completed.length === 0) return undefined;
  const cancelled = completed.filter(
    ({ error, reasons = ["TransactionConflict"] }) =>
      isConflictError(error) && reasons.includes("TransactionConflict"),
  );
  return cancelled.length / completed.length;
}

const isConflictError = (error: Operation["error"]): boolean =>
  error === "transaction-canceled" || error === "transaction-conflict";
