/** Settings for MongoDB. The defaults are those of release 8.0. */

import type { Plan } from "../../kernel/system.ts";
import { minutes, ms, seconds } from "../../kernel/time.ts";
import { machineSettings } from "../../parts/settings/machine-settings.ts";
import {
  choice,
  count,
  defaults,
  duration,
  levelChoice,
  onOff,
  text,
  type Values,
} from "../../parts/settings/setting.ts";
import type { Bug } from "./bugs.ts";
import { type WriteConcern, writeConcerns } from "./concerns.ts";
import { driverSettings } from "./driver/driver-settings.ts";
import { parseNames, parsePriorities } from "./member-layout.ts";
import { readConcernSettings } from "./read-concern-settings.ts";
import { shardingSettings } from "./sharding/settings.ts";

export const readPreferences = [
  "primary",
  "primaryPreferred",
  "secondary",
  "secondaryPreferred",
  "nearest",
] as const;

export type ReadPreference = (typeof readPreferences)[number];

export const settings = {
  writeConcern: levelChoice<WriteConcern | "implicit">(writeConcerns.slice(1, 8), {
    default: "implicit",
    native: ["writeConcern", "W"],
    words: ["implicit", ...writeConcerns],
    meaning:
      "Default write concern. implicit means majority, or w:1 if arbiters could make a majority unreachable.",
    source: "manual, default read and write concerns; before 5.0 it was w:1",
  }),
  writeTimeout: duration({
    default: ms(0),
    native: ["wtimeout", "wtimeoutMS"],
    bareUnit: "ms",
    meaning:
      "How long a write waits for its write concern before it returns an error. The write stays applied. 0 means no limit.",
    source: "manual, write concern",
  }),
  retryWrites: onOff({
    default: true,
    meaning:
      "Whether a driver retries a write once after a network error or a stepdown. The primary recognizes the retry and does not apply it twice.",
    source: "driver default; manual, retryable writes",
  }),
  retryReads: onOff({
    default: true,
    meaning: "Whether a driver retries a read once after a network error or a stepdown.",
    source: "driver default; manual, retryable reads",
  }),
  ...readConcernSettings,
  readPreference: choice<ReadPreference>({
    default: "primary",
    words: readPreferences,
    meaning: "Which members serve reads. Linearizable reads always go to the primary.",
    source: "driver default",
  }),
  maxStaleness: duration({
    default: ms(0),
    native: "maxStalenessSeconds",
    bareUnit: "s",
    meaning:
      "maxStalenessSeconds: maximum replication lag of a secondary that serves reads. 0 means no limit.",
    source: "driver default; real drivers reject values between 0 and 90 s",
  }),
  causalSessions: onOff({
    default: false,
    native: "causalConsistency",
    meaning:
      "Whether each client uses a causally consistent session, whose reads reflect everything that it has read and written.",
    source: "driver default for requests without an explicit session",
  }),
  priorities: text({
    default: "none",
    expected: "zones or machines with priorities from 0 to 1000, such as a:2,storage-b-1:0.5",
    isValid: (value) => parsePriorities(value) !== undefined,
    meaning:
      "Election priorities by zone or machine, such as a:2,storage-b-1:0.5. Other members have priority 1.",
    source: "manual, replica set configuration, members[n].priority",
  }),
  arbiters: text({
    default: "none",
    expected: "zones or machines, such as c or storage-b-2,storage-c-1",
    isValid: (value) => parseNames(value) !== undefined,
    meaning: "The zones or machines whose members are arbiters, which vote but hold no data.",
    source: "manual, replica set configuration, members[n].arbiterOnly",
  }),
  firstLeader: text({
    default: "auto",
    expected: "a zone or machine, such as b",
    isValid: (value) => parseNames(value)?.length === 1,
    meaning: "The zone or machine of the first primary. auto means the first electable member.",
    source: "chosen by the scenario",
  }),
  memberHeartbeatInterval: duration({
    default: seconds(2),
    native: "heartbeatIntervalMillis",
    bareUnit: "ms",
    min: ms(10),
    meaning: "heartbeatIntervalMillis: how often members send heartbeats to each other.",
    source: "repl_set_config.cpp",
  }),
  electionTimeout: duration({
    default: seconds(10),
    native: "electionTimeoutMillis",
    bareUnit: "ms",
    min: ms(50),
    meaning:
      "electionTimeoutMillis: how long a secondary waits without a primary before it starts an election (plus up to 15% jitter), and how long a primary waits without a majority before it steps down (up to twice as long if it still reaches a secondary).",
    source: "repl_set_config.cpp",
  }),
  heartbeatTimeout: duration({
    default: seconds(10),
    native: "heartbeatTimeoutSecs",
    bareUnit: "s",
    min: ms(50),
    meaning:
      "heartbeatTimeoutSecs: how long a member waits for the response to a heartbeat before it marks the other member as down.",
    source: "repl_set_config.cpp",
  }),
  catchUpTimeout: duration({
    default: minutes(1_440),
    native: "catchUpTimeoutMillis",
    unlimited: minutes(1_440),
    bareUnit: "ms",
    meaning:
      "catchUpTimeoutMillis: how long a new primary may spend fetching newer writes from other members.",
    source: "repl_set_config.cpp: -1 (no limit), modeled as one day",
  }),
  catchUpTakeoverDelay: duration({
    default: seconds(30),
    native: "catchUpTakeoverDelayMillis",
    unlimited: minutes(1_440),
    bareUnit: "ms",
    meaning:
      "catchUpTakeoverDelayMillis: how long a secondary that is ahead of a new primary waits for it to catch up before taking over.",
    source: "repl_set_config.cpp",
  }),
  silentFailures: onOff({
    default: false,
    meaning:
      "Has no effect. The fault determines whether a member is silent or refuses connections.",
    source: "accepted for compatibility",
  }),
  oplogTimeoutBuffer: duration({
    default: seconds(5),
    native: "oplogNetworkTimeoutBufferSeconds",
    bareUnit: "s",
    min: ms(10),
    meaning:
      "oplogNetworkTimeoutBufferSeconds: how much longer than expected a secondary waits for its sync source. It expects a batch within half of electionTimeout.",
    source: "server parameter; oplog_fetcher.cpp",
  }),
  oplogRetryTimeout: duration({
    default: seconds(2),
    native: "oplogRetriedFindMaxSeconds",
    bareUnit: "s",
    meaning:
      "oplogRetriedFindMaxSeconds: how soon a secondary expects a batch when it retries its sync source, which it does once before it chooses another.",
    source: "server parameter; oplog_fetcher.cpp",
  }),
  stepUpTime: duration({
    default: ms(100),
    meaning:
      "Minimum time from winning an election to accepting writes, in which a new primary drains its buffers and stores its configuration.",
    source: "assumption; the log of MongoDB 8.3 on a busy two-core machine showed 70 ms",
  }),
  stepDownAt: duration({
    default: ms(0),
    meaning:
      "Time from the start of the run at which an operator tells the primary to step down. 0 means never.",
    source: "chosen by the scenario; replSetStepDown",
  }),
  stepDownPeriod: duration({
    default: seconds(60),
    meaning: "How long a primary that has handed over stays out of elections.",
    source: "default of rs.stepDown()",
  }),
  shutdownTimeout: duration({
    default: seconds(15),
    native: "shutdownTimeoutMillisForSignaledShutdown",
    bareUnit: "ms",
    meaning:
      "How long a member keeps running after SIGTERM (a restart fault). A primary hands over first.",
    source: "server parameter",
  }),
  chaining: onOff({
    default: true,
    native: "chainingAllowed",
    meaning: "chainingAllowed: whether a secondary may replicate from another one.",
    source: "repl_set_config.cpp",
  }),
  startsChained: onOff({
    default: false,
    meaning:
      "Whether the other secondaries start by replicating from the first secondary, as they often do after an earlier fault.",
    source: "chosen by the scenario; replSetSyncFrom",
  }),
  majorityJournaled: onOff({
    default: true,
    native: "writeConcernMajorityJournalDefault",
    meaning:
      "writeConcernMajorityJournalDefault: whether a member counts toward a majority only after the write is in its on-disk journal.",
    source: "manual, replica set configuration",
  }),
  noopInterval: duration({
    default: seconds(10),
    native: "periodicNoopIntervalSecs",
    bareUnit: "s",
    min: ms(10),
    meaning: "periodicNoopIntervalSecs: how long a primary can be idle before it writes a no-op.",
    source: "server parameter",
  }),
  journalCommitInterval: duration({
    default: ms(100),
    native: "commitIntervalMs",
    bareUnit: "ms",
    min: ms(1),
    meaning:
      "commitIntervalMs: how often the journal is flushed to disk if no write is waiting for it.",
    source: "manual, journaling",
  }),
  maxApplyDelay: duration({
    default: ms(1),
    meaning:
      "Maximum delay on a secondary between logging a write and making it visible to readers. Each delay is random.",
    source:
      "assumption; since 8.0, a majority write has been logged by a majority but not necessarily applied",
  }),
  transactionLifetime: duration({
    default: seconds(60),
    native: "transactionLifetimeLimitSeconds",
    bareUnit: "s",
    min: ms(1),
    meaning: "transactionLifetimeLimitSeconds: how long a transaction may stay open.",
    source: "server parameter",
  }),
  flowControl: onOff({
    default: true,
    native: "enableFlowControl",
    meaning:
      "enableFlowControl: whether a primary slows writes while the majority commit point lags far behind.",
    source: "server parameter",
  }),
  flowControlTargetLag: duration({
    default: seconds(10),
    native: "flowControlTargetLagSeconds",
    bareUnit: "s",
    min: ms(10),
    meaning:
      "flowControlTargetLagSeconds: the target for majority lag. Writes are slowed from half of this value.",
    source: "server parameter",
  }),
  ...shardingSettings,
  maxTime: duration({
    default: seconds(75),
    native: "maxTimeMS",
    bareUnit: "ms",
    min: ms(1),
    meaning:
      "maxTimeMS: how long a request may wait on a member for a flow control ticket, a transaction, a routing table or its session's writes.",
    source:
      "assumption: equal to client.timeout; by default MongoDB waits until the client disconnects",
  }),
  rollbackTimeLimit: duration({
    default: minutes(1_440),
    native: "rollbackTimeLimitSecs",
    bareUnit: "s",
    meaning:
      "rollbackTimeLimitSecs: the longest time span of writes that a member rolls back automatically.",
    source: "server parameter, 86,400 s; before 4.0 it was 300 MB",
  }),
  ...driverSettings,
  oplogEntries: count({
    default: 100_000,
    min: 10,
    meaning:
      "Number of entries that the oplog retains. A member that falls further behind needs an initial sync.",
    source: "assumption; a real oplog takes 5% of the disk",
  }),
  ...machineSettings,
} as const;

/** The active settings and the enabled bugs. */
export type Config = Values<typeof settings> & { readonly bugs: readonly Bug[] } & Pick<
    Plan,
    "keySalt" | "leaderOffset"
  >;

export const configure = (changes: Partial<Config> = {}): Config => ({
  ...defaults(settings),
  bugs: [],
  ...changes,
});
