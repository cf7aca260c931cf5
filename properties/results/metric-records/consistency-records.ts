/** The records of the metrics of stale reads, data loss and transactions. */

import {
  compared,
  count,
  createStatistics,
  damage,
  dynamodb,
  harmful,
  higher,
  type MetricRecord,
  type MetricRecords,
  needs,
  only,
  perRegion,
  quantity,
  share,
  time,
  zeroIfAbsent,
} from "./metric-record.ts";

const loss = { ...damage, shown: "if-nonzero", topic: "outcome" } as const;

const sessionGuarantees = {
  ReadYourWrites: "read-your-writes",
  MonotonicReads: "monotonic-reads",
  WritesFollowReads: "writes-follow-reads",
  Causality: "causality",
};

const readTypes = ["strong", "eventual", "index"] as const;

const sessionViolations = Object.fromEntries(
  readTypes.flatMap((reads) =>
    Object.entries(sessionGuarantees).map(([name, label]) => [
      `${reads}${name}Violations`,
      count(`${label} violations, ${reads} reads`, harmful, { states: "staleness" }),
    ]),
  ),
) as Record<
  `${(typeof readTypes)[number]}${keyof typeof sessionGuarantees}Violations`,
  MetricRecord
>;

export const consistency = {
  acknowledged: count("writes acknowledged", higher, {
    shown: "with-writes",
    topic: "outcome",
    description: "Acknowledged writes, including each item that a transaction wrote.",
  }),
  divergentKeys: count("keys that diverged", harmful, compared, {
    description:
      "Items for which writes were acknowledged on both sides of a complete network partition.",
  }),
  divergentKeysPeak: count(
    "peak keys with differing replicas",
    only("cassandra", "dynamo"),
    harmful,
    {
      description:
        "The most items on which replicas differed, sampled once per second. Writes in transit count.",
    },
  ),
  divergentKeysAtEnd: count("keys that still differ at the end", damage, compared, {
    description: "Items on which replicas still disagree after all faults have ended.",
  }),
  staleReads: share("stale reads", harmful, compared, {
    states: "staleness",
    description:
      "Share of gets that missed a write that was acknowledged, in any Region, before the read started.",
  }),
  staleQueries: share("stale queries", harmful, compared, {
    description:
      "Share of queries, scans and read transactions that omitted an item or returned an outdated one.",
  }),
  indexQueriesMissingItems: share("index queries missing an item", harmful, compared, {
    description:
      "Share of the queries and scans of an index that omitted an item whose write was acknowledged before they started.",
  }),
  staleEventualReadShare: share("stale eventual reads", harmful, { states: "staleness" }),
  lost: count("writes lost", damage, compared, {
    shown: "with-writes",
    topic: "outcome",
    description: "Acknowledged writes that were rolled back or are missing at the end of the run.",
  }),
  // This also counts an entry whose write a driver later repeated on the new primary.
  rolledBack: count("oplog entries rolled back", only("mongodb", "relational"), harmful, {
    shown: "if-nonzero",
    sources: ["acknowledgedRolledBack"],
    description:
      "Acknowledged writes that a failover rolled back, even if they were overwritten later.",
  }),
  acknowledgedRolledBack: count(
    "acknowledged writes rolled back",
    only("mongodb", "relational"),
    loss,
    compared,
    {
      description:
        "Acknowledged writes that were rolled back, even if they were overwritten later.",
    },
  ),
  missedByFinalReads: count("writes missed by the final reads", loss, zeroIfAbsent, compared, {
    description:
      "Acknowledged writes that a replica still has, but that the final reads (of up to 400 items) did not return. They are not in `lost`.",
  }),
  lostUpdates: count("updates lost", loss, zeroIfAbsent, {
    description: "Increments that a read-modify-write overwrote.",
  }),
  writeConflicts: count("writes overwritten by another Region", needs("regions"), loss, compared, {
    description: "Writes that were replaced from a Region that had not received them.",
  }),
  lostSetAdditions: share("set additions lost", only("dynamo"), damage, { states: "loss" }),
  siblingReads: count("reads with siblings", only("dynamo"), { states: "staleness" }),
  lostIncrements: count("increments lost", damage, compared, {
    description: "Acknowledged increments that are missing at the end of the run.",
  }),
  appliedTwice: count("increments applied twice", damage, compared, {
    shown: "if-nonzero",
    description:
      "A lower bound on the increments that were applied more than once. A lost increment hides a repeated one, and a repeated put leaves no trace.",
  }),
  commitsRolledBack: count("commits rolled back", only("relational"), damage),
  lostDeletes: count("deletes lost", damage, zeroIfAbsent),
  overwrittenUpdates: count("updates overwritten", needs("regions"), damage),
  writesNotReplicated: count("writes not replicated", needs("regions"), harmful, perRegion),
  writesOutOfOrder: count("writes applied out of order", dynamodb, damage),
  keysMissingOnMajority: share("keys missing on most replicas", only("cassandra"), harmful),
  splitBrainDuration: time("time with two serving leaders", dynamodb, damage),
  strongOwnWriteMissRate: share("strong reads missing own write", damage),
  eventualOwnWriteMissRate: share("eventual reads missing own write", harmful),
  strongNonMonotonicReadRate: share("non-monotonic strong reads", damage),
  eventualNonMonotonicReadRate: share("non-monotonic eventual reads", harmful),
  indexNonMonotonicReadRate: share("non-monotonic index reads", harmful),
  monotonicWritesViolations: count("monotonic-writes violations", damage),
  documentsCountedTwice: count("documents counted twice", only("mongodb"), damage),
  additions: count("set additions", only("dynamo")),
  writesCheckedForOrder: count("writes checked for order", dynamodb),
  maxSiblingsPerKey: count("max siblings per key", only("dynamo")),
  writesReadBack: count("writes checked for loss", higher, {
    description: "Acknowledged writes that the final reads checked.",
  }),
  ...sessionViolations,
} satisfies MetricRecords;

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
