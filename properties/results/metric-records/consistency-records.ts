/**
 * Declares the metrics of stale reads and data loss, in the order in which tables list them.
 *
 * Each record has a unit (`count`, `share` or `time`), a label, and traits from metric-record.ts:
 * - `harmful`: any value above 0 is bad. `damage`: it also means lost data or a violated guarantee.
 * - `higher`: a higher value is better.
 * - `compared`: `quorate compare` has a row for the metric.
 * - `only`, `dynamodb` and `needs`: the databases, or the kind of table, that report the metric.
 *
 * The final reads read items back after the workload ends, to find lost writes. Siblings are the
 * concurrent versions of an item that Dynamo keeps. The oplog is MongoDB's replication log.
 */

import {
  compared,
  count,
  damage,
  dynamodb,
  harmful,
  higher,
  type MetricRecord,
  type MetricRecords,
  needs,
  only,
  perRegion,
  share,
  time,
  worsenedBy,
  zeroIfAbsent,
} from "./metric-record.ts";
import { databasesWith } from "./metric-scope.ts";

/** A loss that the summary of a run already states, and that is shown only if it occurred. */
const lossInOutcome = { ...damage, shown: "if-nonzero", topic: "outcome" } as const;

/** The guarantees about what one client sees. Each key is part of a metric's name. */
const sessionGuaranteeLabels = {
  ReadYourWrites: "read-your-writes",
  MonotonicReads: "monotonic-reads",
  WritesFollowReads: "writes-follow-reads",
  Causality: "causality",
};

const readTypes = ["strong", "eventual", "index"] as const;

type ReadType = (typeof readTypes)[number];
type SessionGuarantee = keyof typeof sessionGuaranteeLabels;
type SessionViolationRecords = Record<`${ReadType}${SessionGuarantee}Violations`, MetricRecord>;

/** Creates a record for each read type and guarantee, such as `eventualReadYourWritesViolations`. */
function createSessionViolationRecords(): SessionViolationRecords {
  const records: Record<string, MetricRecord> = {};
  for (const readType of readTypes) {
    for (const [guarantee, guaranteeLabel] of Object.entries(sessionGuaranteeLabels)) {
      const label = `${guaranteeLabel} violations, ${readType} reads`;
      records[`${readType}${guarantee}Violations`] = count(label, harmful, { states: "staleness" });
    }
  }
  return records as SessionViolationRecords;
}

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
    only(...databasesWith.noLeader),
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
  staleQueries: share("stale queries", worsenedBy("index-backlog"), harmful, compared, {
    description:
      "Share of queries, scans and read transactions that omitted an item or returned an outdated one.",
  }),
  indexQueriesMissingItems: share(
    "index queries missing an item",
    worsenedBy("index-backlog"),
    harmful,
    compared,
    {
      description:
        "Share of the queries and scans of an index that omitted an item whose write was acknowledged before they started.",
    },
  ),
  staleEventualReadShare: share("stale eventual reads", harmful, { states: "staleness" }),
  lost: count("writes lost", damage, compared, {
    shown: "with-writes",
    topic: "outcome",
    description: "Acknowledged writes that were rolled back or are missing at the end of the run.",
  }),
  // This also counts an entry whose write a driver later repeated on the new primary.
  rolledBack: count("oplog entries rolled back", only(...databasesWith.rollback), harmful, {
    shown: "if-nonzero",
    sources: ["acknowledgedRolledBack"],
    description:
      "Acknowledged writes that a failover rolled back, even if they were overwritten later.",
  }),
  acknowledgedRolledBack: count(
    "acknowledged writes rolled back",
    only(...databasesWith.rollback),
    lossInOutcome,
    compared,
    {
      description:
        "Acknowledged writes that were rolled back, even if they were overwritten later.",
    },
  ),
  missedByFinalReads: count(
    "writes missed by the final reads",
    lossInOutcome,
    zeroIfAbsent,
    compared,
    {
      description:
        "Acknowledged writes that a replica still has, but that the final reads (of up to 400 items) did not return. They are not in `lost`.",
    },
  ),
  lostUpdates: count("updates lost", lossInOutcome, zeroIfAbsent, {
    description: "Increments that a read-modify-write overwrote.",
  }),
  writeConflicts: count(
    "writes overwritten by another Region",
    needs("regions"),
    lossInOutcome,
    compared,
    {
      description: "Writes that were replaced from a Region that had not received them.",
    },
  ),
  lostSetAdditions: share("set additions lost", damage, { states: "loss" }),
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
  additions: count("set additions"),
  writesCheckedForOrder: count("writes checked for order", dynamodb),
  maxSiblingsPerKey: count("max siblings per key", only("dynamo")),
  writesReadBack: count("writes checked for loss", higher, {
    description: "Acknowledged writes that the final reads checked.",
  }),
  ...createSessionViolationRecords(),
} satisfies MetricRecords;
