/** The records of the metrics of replicas, indexes and streams. */

import {
  catalogOnly,
  compared,
  count,
  createStatistics,
  damage,
  dynamodb,
  harmful,
  type MetricRecords,
  maximum,
  needs,
  only,
  share,
  time,
  worsenedBy,
  zeroIfAbsent,
} from "./metric-record.ts";
import { databasesWith } from "./metric-scope.ts";

const lag = { topic: "lags", states: "lag" } as const;

export const replication = {
  retries: count("retries", worsenedBy("throttling"), {
    shown: "if-nonzero",
    description: "Attempts after the first, except inside MongoDB's driver.",
  }),
  ...createStatistics(
    "commitLatency",
    ["P50", "P99"],
    time("commit", dynamodb, {
      description: "Time for a leader to commit a log record that it appended.",
    }),
  ),
  ...createStatistics(
    "replicaLag",
    ["P50", "P99", "Max"],
    time("replica lag", only(...databasesWith.replicas), {
      description:
        "Time from the first replica applying a write until the last one has it or a later write.",
    }),
    { Max: maximum },
  ),
  ...createStatistics(
    "replicationLag",
    ["P50", "P99", "Max"],
    time("cross-Region lag", needs("regions"), lag, {
      description: "Lag of the other Regions of a global table.",
    }),
    { Max: maximum },
  ),
  ...createStatistics(
    "staleness",
    ["P50", "P99"],
    time("staleness", {
      description:
        "How long before a stale eventual read the write that it missed was acknowledged.",
    }),
  ),
  ...createStatistics(
    "indexLag",
    ["P50", "P99", "Max"],
    time("index lag", needs("gsi"), lag, worsenedBy("index-backlog"), {
      description: "Time from a write's commit until a GSI had it, including pending updates.",
    }),
    { P50: compared, Max: { ...compared, ...maximum } },
  ),
  indexBackfillTime: time("GSI backfill time", needs("added-gsi"), {
    topic: "lags",
    description: "Longest backfill of a new GSI.",
  }),
  faultToleranceRestoredAfter: time("time to regain fault tolerance", needs("table"), {
    topic: "repairs",
    description:
      "Longest time from a failure until a replication group could tolerate another one.",
  }),
  fullyReplicatedAfter: time("time to full replication", needs("table"), {
    topic: "repairs",
    description:
      "Longest time from a failure until a replication group's new replica was complete.",
  }),
  splits: count("partition splits", needs("table"), zeroIfAbsent, { topic: "splits" }),
  indexOwnWriteMissRate: share(
    "index reads missing own write",
    worsenedBy("index-backlog"),
    harmful,
    compared,
    {
      description:
        "Share of the items read from an index that do not reflect the reader's own last write.",
    },
  ),
  hintsDropped: count("hints dropped", only("cassandra"), harmful, {
    description:
      "Hints that were not stored because the hint window had ended, or that a node lost when it stopped.",
  }),
  elections: count("elections", only(...databasesWith.elections)),
  electionsStarted: count("elections started", dynamodb),
  electionsAbandoned: count("elections abandoned", dynamodb),
  leaderTerms: count("leader terms", dynamodb),
  promotions: count("primary terms", only("relational")),
  hintsStored: count("hints stored", only(...databasesWith.noLeader)),
  hintedHandoffs: count("hinted handoffs", only("dynamo")),
  readRepairs: count("read repairs", only(...databasesWith.noLeader)),
  replicatedChangesMerged: count("changes merged in replication", needs("regions")),
  groupsNeedingRepair: count("replication groups to repair", needs("table"), zeroIfAbsent),
  groupsRepaired: count("replication groups repaired", needs("table"), zeroIfAbsent),
  indexEntries: count("index entries", needs("gsi"), zeroIfAbsent),
  indexBacklogMax: count(
    "max entries in GSI backlog",
    worsenedBy("index-backlog"),
    needs("gsi"),
    zeroIfAbsent,
  ),
  indexBacklogAtEnd: count(
    "entries in GSI backlog at the end",
    worsenedBy("index-backlog"),
    needs("gsi"),
    zeroIfAbsent,
  ),
  staleDnsUpdateDelay: time("delay of the stale update", catalogOnly),
  emptyDnsRecordDuration: time("time without a DNS address", catalogOnly),
  timeToRepair: time("time to repair", catalogOnly),
} satisfies MetricRecords;

export const streams = {
  ...createStatistics(
    "streamLag",
    ["P50", "P99", "Max"],
    time("stream lag", needs("stream"), lag, worsenedBy("stream-backlog"), {
      description:
        "Lag of the stream consumer. In a global table, the stream metrics describe the replication between Regions.",
    }),
    { Max: maximum },
  ),
  streamRecordsApplied: count("changes applied", needs("stream")),
  streamRecordsDiscarded: count("changes discarded", needs("stream"), damage, zeroIfAbsent, {
    ...worsenedBy("stream-backlog"),
    states: "stream",
  }),
  expiredItems: count("expired items deleted", needs("ttl"), zeroIfAbsent),
  streamRecordsAppliedTwice: count("changes applied twice", needs("stream"), harmful),
  streamRecordsRedelivered: count("changes delivered again", needs("stream"), harmful, {
    description:
      "The times that a function ran a record again, after a failed call, a restart or a duplicate.",
  }),
  streamConsumersWrong: count("consumers with a wrong result", needs("stream"), harmful, {
    description:
      "The totals, archives and copies that differ from the table once all have caught up.",
  }),
  streamRecordsOutOfOrder: count("changes out of order", needs("stream"), harmful),
  streamBacklogAtEnd: count(
    "changes unprocessed at the end",
    {
      description:
        "The changes that are still unprocessed after the consumers have had time to catch up.",
    },
    worsenedBy("stream-backlog"),
    needs("stream"),
    harmful,
    zeroIfAbsent,
  ),
  streamBacklogAgeAtEnd: time(
    "age of oldest unprocessed change",
    worsenedBy("stream-backlog"),
    needs("stream"),
    harmful,
    zeroIfAbsent,
  ),
  streamReadsThrottled: count("stream reads throttled", needs("stream"), harmful),
  streamFunctionCalls: count("stream function calls", needs("stream"), {
    description: "Invocations of the function that consumes the stream.",
  }),
} satisfies MetricRecords;
