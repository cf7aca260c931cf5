/** Every knob of MongoDB: meaning, unit, default, source. Values are those of release 8.0. */

import { minutes, ms, seconds } from "../../kernel/time.ts";
import { choice, count, defaults, duration, onOff, type Values } from "../../parts/setting.ts";
import type { Bug } from "./bugs.ts";
import { type ReadConcern, readConcerns, type WriteConcern, writeConcerns } from "./concerns.ts";

export const readPreferences = [
  "primary",
  "primaryPreferred",
  "secondary",
  "secondaryPreferred",
  "nearest",
] as const;

export type ReadPreference = (typeof readPreferences)[number];

export const settings = {
  writes: choice<WriteConcern | "implicit">({
    default: "implicit",
    words: ["implicit", ...writeConcerns],
    meaning:
      "Write concern of writes that name none; implicit is majority, or w:1 where arbiters would keep that out of reach.",
    source: "manual, default read and write concerns; before 5.0 it was w:1",
  }),
  strongReads: choice<ReadConcern>({
    default: "linearizable",
    words: readConcerns,
    meaning: "Read concern of reads that ask for no more than a strong one.",
    source: "manual, read concern linearizable",
  }),
  eventualReads: choice<ReadConcern>({
    default: "local",
    words: readConcerns,
    meaning: "Read concern of reads that ask for no more than an eventual one.",
    source: "manual, default read and write concerns",
  }),
  readPreference: choice<ReadPreference>({
    default: "primary",
    words: readPreferences,
    meaning: "Which members answer reads; linearizable ones are always the primary's.",
    source: "default of the drivers",
  }),
  maxStaleness: duration({
    default: ms(0),
    meaning:
      "maxStalenessSeconds: how far behind a secondary may be that answers reads; 0: however far.",
    source: "default of the drivers, which accept nothing between 0 and 90 s",
  }),
  causalSessions: onOff({
    default: false,
    meaning:
      "Whether each client asks within a session of its own, whose reads see all that it has seen and written.",
    source: "default of the drivers for requests that name no session",
  }),
  heartbeatEvery: duration({
    default: seconds(2),
    least: ms(10),
    meaning: "heartbeatIntervalMillis: how often members ask one another how they are.",
    source: "repl_set_config.cpp",
  }),
  electionTimeout: duration({
    default: seconds(10),
    least: ms(50),
    meaning:
      "electionTimeoutMillis: after how long without a primary a secondary stands, and without a majority a primary steps down; a secondary adds up to 15 %.",
    source: "repl_set_config.cpp",
  }),
  heartbeatTimeout: duration({
    default: seconds(10),
    least: ms(50),
    meaning: "heartbeatTimeoutSecs: after how long without an answer a member is taken for down.",
    source: "repl_set_config.cpp",
  }),
  catchUpTimeout: duration({
    default: minutes(1_440),
    meaning:
      "catchUpTimeoutMillis: how long a new primary may fetch writes that others have and it has not.",
    source: "repl_set_config.cpp: -1, no limit; a day stands for it",
  }),
  catchUpTakeover: duration({
    default: seconds(30),
    meaning:
      "catchUpTakeoverDelayMillis: how long a secondary that is ahead of a new primary lets it catch up.",
    source: "repl_set_config.cpp",
  }),
  stepDownAt: duration({
    default: ms(0),
    meaning:
      "When an operator tells the primary to step down, from the start of the run; 0: never.",
    source: "a scenario's choice; replSetStepDown",
  }),
  chaining: onOff({
    default: true,
    meaning: "chainingAllowed: whether a secondary may replicate from another one.",
    source: "repl_set_config.cpp",
  }),
  majorityJournaled: onOff({
    default: true,
    meaning:
      "writeConcernMajorityJournalDefault: whether a member counts as having a write only once its journal is on disk.",
    source: "manual, replica set configuration",
  }),
  noopEvery: duration({
    default: seconds(10),
    least: ms(10),
    meaning: "periodicNoopIntervalSecs: after how long without writes a primary writes a no-op.",
    source: "server parameter",
  }),
  journalEvery: duration({
    default: ms(100),
    least: ms(1),
    meaning: "commitIntervalMs: how often a journal that nobody waits for is written to disk.",
    source: "manual, journaling",
  }),
  applyWithin: duration({
    default: ms(1),
    meaning:
      "How long a secondary may take from having logged a write to showing it to readers; drawn each time.",
    source: "assumption; since 8.0 a majority has logged a write, and need not have applied it",
  }),
  transactionLifetime: duration({
    default: seconds(60),
    least: ms(1),
    meaning: "transactionLifetimeLimitSeconds: how long a transaction may stay open.",
    source: "server parameter",
  }),
  flowControl: onOff({
    default: true,
    meaning:
      "enableFlowControl: whether a primary takes fewer writes while a majority is far behind it.",
    source: "server parameter",
  }),
  flowControlTarget: duration({
    default: seconds(10),
    least: ms(10),
    meaning:
      "flowControlTargetLagSeconds: how far a majority may be behind; from half of it on there are fewer writes.",
    source: "server parameter",
  }),
  shards: count({
    default: 0,
    most: 1_000,
    meaning:
      "How many shards, each a replica set, with routers and config servers; 0: one replica set alone.",
    source: "a scenario's choice",
  }),
  shardMembers: count({
    default: 3,
    least: 1,
    most: 7,
    meaning: "Members of each shard, each in another zone while there are zones left.",
    source: "manual, production architecture of sharded clusters",
  }),
  filledShards: count({
    default: 0,
    most: 1_000,
    meaning:
      "How many shards have ranges at the start; the others are new, and the balancer fills them. 0: all.",
    source: "a scenario's choice",
  }),
  rangeSize: count({
    default: 134_217_728,
    least: 1,
    meaning:
      "Bytes of a range that the balancer moves; it moves one where two shards differ by three times as much.",
    source: "manual, sharded cluster balancer",
  }),
  documentsAtOnce: count({
    default: 1_000,
    least: 1,
    meaning:
      "migrateCloneInsertionBatchSize: how many documents of a range are copied at a time while it moves.",
    source: "assumption; the real one has no such limit, but 16 MB",
  }),
  balancerEvery: duration({
    default: seconds(10),
    least: ms(10),
    meaning: "How often the balancer looks how much data each shard has.",
    source: "balancer.cpp, kBalanceRoundDefaultInterval",
  }),
  orphansStay: duration({
    default: seconds(900),
    meaning:
      "orphanCleanupDelaySecs: how long documents that have moved stay where they were, for readers of then.",
    source: "server parameter",
  }),
  maxTime: duration({
    default: ms(900),
    least: ms(1),
    meaning:
      "maxTimeMS: how long a write may wait at the primary for a ticket, or for a transaction to end.",
    source:
      "assumption: less than clients wait; the real one is also told that a client has hung up",
  }),
  rollbackLimit: duration({
    default: minutes(1_440),
    meaning: "rollbackTimeLimitSecs: how long a time a member undoes without being told to.",
    source: "server parameter, 86,400 s; before 4.0 it was 300 MB",
  }),
  serverSelection: duration({
    default: ms(900),
    meaning: "How long a driver waits for a member that may answer before it gives a request up.",
    source: "assumption: less than clients wait; serverSelectionTimeoutMS is 30 s",
  }),
  oplogEntries: count({
    default: 100_000,
    least: 10,
    meaning: "How many entries the oplog keeps; who is further behind needs a copy of all data.",
    source: "assumption; the real one is as large as 5 % of the disk",
  }),
} as const;

/** The settings in force, and the injected bugs that are switched on. */
export type Config = Values<typeof settings> & { readonly bugs: readonly Bug[] };

export const configure = (changes: Partial<Config> = {}): Config => ({
  ...defaults(settings),
  bugs: [],
  ...changes,
});
