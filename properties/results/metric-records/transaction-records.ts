/**
 * Declares the metrics of transactions and locks, in the order in which tables list them.
 * Each record has a unit, a label and traits such as `harmful`, which metric-record.ts defines.
 * A single read or write is one that is not part of a transaction.
 */

import {
  count,
  createStatistics,
  dynamodb,
  harmful,
  higher,
  type MetricRecords,
  only,
  quantity,
  share,
  time,
  zeroIfAbsent,
} from "./metric-record.ts";

export const transactions = {
  cancelledShare: share("requests canceled", dynamodb, harmful, { states: "availability" }),
  ...createStatistics("lockWait", ["P50", "Max"], time("lock wait", only("relational"))),
  deadlocks: count("deadlocks", only("relational"), harmful),
  lockTimeouts: count("lock wait timeouts", only("relational"), harmful),
  serializationFailures: count("serialization failures", only("relational"), harmful),
  rejectedWithWriteConflict: count("write conflicts", harmful),
  transactWritesCancelledShare: share("write transactions canceled", dynamodb, harmful),
  transactGetsCancelledShare: share("read transactions canceled", dynamodb, harmful),
  singleWritesCancelledShare: share("single writes in conflict", dynamodb, harmful),
  singleReadsCancelledShare: share("single reads in conflict", dynamodb, harmful),
  lockWaits: count("lock waits", only("relational")),
  conditionsFailed: count("failed conditions", zeroIfAbsent),
  rowsDeletedByJobs: count("rows deleted", only("relational")),
  transactionsPerSecond: quantity("transactions per second", higher),
  transactWrites: count("write transactions", dynamodb),
  transactWritesCommitted: count("write transactions committed", higher, dynamodb),
  transactGets: count("read transactions", dynamodb),
  transactGetsCompleted: count("read transactions completed", higher, dynamodb),
  transactWriteToPutLatencyRatio: quantity("write transaction latency vs. put", dynamodb),
  transactGetToGetLatencyRatio: quantity("read transaction latency vs. get", dynamodb),
  transactionDurationMax: time("transaction duration max", {
    description: "Time that a transaction took.",
  }),
  transactionAttemptsFailed: count("transaction attempts failed", {
    description: "Transaction attempts that did not commit.",
  }),
  singleToTransactWriteConflictRatio: quantity(
    "conflicts of single writes vs. transactions",
    dynamodb,
    {
      description: "Conflict rate of single writes, divided by that of write transactions.",
    },
  ),
  transactGetToWriteConflictRatio: quantity(
    "cancellations of read vs. write transactions",
    dynamodb,
    {
      description: "Cancellation rate of read transactions, divided by that of write transactions.",
    },
  ),
} satisfies MetricRecords;
