/** Settings for the relational database, each with its meaning, unit, default and source. */

import { minutes, ms, seconds } from "../../kernel/time.ts";
import { machineSettings } from "../../parts/settings/machine-settings.ts";
import {
  choice,
  count,
  defaults,
  duration,
  onOff,
  type Setting,
  text,
  type Values,
} from "../../parts/settings/setting.ts";
import type { Bug } from "./bugs.ts";
import { engines } from "./isolation.ts";
import { lockSettings } from "./patroni/lock-settings.ts";

/** What a commit waits for: the values of PostgreSQL's synchronous_commit. */
export const commitLevels = ["off", "local", "remote_write", "on", "remote_apply"] as const;
export type CommitLevel = (typeof commitLevels)[number];

export const waitPoints = ["AFTER_SYNC", "AFTER_COMMIT"] as const;
export type WaitPoint = (typeof waitPoints)[number];

export type ReplicationMode = "off" | "on" | "quorum" | "fixed-quorum";

const replicationMode = choice<ReplicationMode>({
  native: "synchronous_mode",
  default: "fixed-quorum",
  words: ["off", "on", "quorum", "fixed-quorum"],
  meaning:
    "synchronous_mode: commits wait for no standby (off), for the standbys that Patroni names (on), or for any n of the running standbys (quorum). fixed-quorum is strict quorum mode that never drops a failed standby from the list.",
  source: "Patroni, replication modes; off by default in Patroni",
});

const booleanWords = new Map([
  ["true", "on"],
  ["false", "off"],
]);

export const settings = {
  engine: choice({
    default: "postgresql",
    words: engines,
    meaning: "Which database's isolation levels and deadlock handling to simulate.",
    source: "PostgreSQL 17 and MySQL 8.4 (InnoDB)",
  }),
  synchronousCommit: choice<CommitLevel>({
    native: "synchronous_commit",
    default: "on",
    words: commitLevels,
    meaning:
      "What a commit waits for by default: nothing (off), the local disk (local), or also a synchronous standby's memory (remote_write), disk (on) or replay (remote_apply).",
    source: "PostgreSQL manual, synchronous_commit",
  }),
  replicationMode: {
    ...replicationMode,
    parse: (input: string) => replicationMode.parse(booleanWords.get(input) ?? input),
  } satisfies Setting<ReplicationMode> as Setting<ReplicationMode>,
  synchronousStandbys: count({
    native: ["synchronous_node_count", "rpl_semi_sync_source_wait_for_replica_count"],
    default: 0,
    meaning:
      "synchronous_node_count: number of standbys that must confirm a commit. 0 means asynchronous replication.",
    source: "PostgreSQL manual, synchronous_standby_names",
  }),
  synchronousMode: onOff({
    default: true,
    meaning:
      "Whether a fixed quorum promotes only a standby that is guaranteed to have all synchronously replicated commits. For Patroni's synchronous_mode, see replicationMode.",
    source: "Patroni, replication modes",
  }),
  synchronousModeStrict: onOff({
    native: "synchronous_mode_strict",
    default: true,
    meaning:
      "synchronous_mode_strict: whether commits keep waiting when no standby is left. A fixed quorum is always strict. If synchronous_mode is set, the default is off, as in Patroni.",
    source: "Patroni, replication modes",
  }),
  maximumLagOnFailover: count({
    native: "maximum_lag_on_failover",
    default: 1_048_576,
    meaning:
      "maximum_lag_on_failover: maximum bytes of log by which a standby may lag and still be promoted, measured against the primary's last lock renewal.",
    source: "Patroni, dynamic configuration",
  }),
  semiSyncWaitPoint: choice<WaitPoint>({
    native: "rpl_semi_sync_source_wait_point",
    default: "AFTER_SYNC",
    words: waitPoints,
    meaning:
      "rpl_semi_sync_source_wait_point: whether a MySQL commit becomes visible only after a standby has it (AFTER_SYNC) or while it is still waiting (AFTER_COMMIT).",
    source: "MySQL manual, semisynchronous replication",
  }),
  semiSyncTimeout: duration({
    native: "rpl_semi_sync_source_timeout",
    bareUnit: "ms",
    default: seconds(10),
    min: ms(1),
    meaning:
      "rpl_semi_sync_source_timeout: how long MySQL waits for standbys before it replicates asynchronously until enough have caught up.",
    source: "MySQL manual, semisynchronous replication; PostgreSQL waits indefinitely",
  }),
  applyDelay: duration({
    native: "recovery_min_apply_delay",
    bareUnit: "ms",
    default: ms(0),
    meaning:
      "recovery_min_apply_delay, SOURCE_DELAY: how long a standby waits after flushing a commit before making it visible to readers.",
    source: "PostgreSQL and MySQL manuals, delayed replication",
  }),
  scanDuration: duration({
    default: ms(0),
    meaning:
      "Duration of a table scan, such as a report query. The scan returns a snapshot from when it began.",
    source: "assumption: small tables are read instantly",
  }),
  maxStandbyDelay: duration({
    native: "max_standby_streaming_delay",
    bareUnit: "ms",
    default: seconds(30),
    unlimited: minutes(365 * 24 * 60),
    meaning:
      "max_standby_streaming_delay: how long a PostgreSQL standby delays commits that remove row versions needed by a scan, before it cancels the scan. -1 means no limit, which is simulated as one year.",
    source: "PostgreSQL manual, hot standby, handling query conflicts",
  }),
  standbyFeedback: onOff({
    native: "hot_standby_feedback",
    default: false,
    meaning:
      "hot_standby_feedback: whether standbys report which row versions their scans need, so that the primary keeps them.",
    source: "PostgreSQL manual, hot standby",
  }),
  queryTimeout: duration({
    default: ms(0),
    min: ms(10),
    orNever: true,
    meaning:
      "queryTimeout: how long clients wait for a response before they cancel a statement. 0 means never. If a PostgreSQL commit is canceled while it waits for standbys, it becomes visible without them.",
    source: "PostgreSQL JDBC driver; PostgreSQL source, syncrep.c",
  }),
  ...lockSettings,
  shutdownDuration: duration({
    default: ms(500),
    min: ms(1),
    meaning:
      "Duration of a clean shutdown, in which a primary sends the rest of its log to the standbys before it releases the leader lock.",
    source: "assumption: a fast shutdown with a small checkpoint",
  }),
  crashRecoveryDuration: duration({
    default: seconds(1),
    meaning: "Duration of crash recovery, which a server runs after a kill or a power loss.",
    source: "assumption: a small database with little log since its last checkpoint",
  }),
  primaryStartTimeout: duration({
    native: ["primary_start_timeout", "master_start_timeout"],
    bareUnit: "s",
    default: seconds(300),
    meaning:
      "primary_start_timeout: how long a crashed primary may take to recover before it releases the leader lock. 0 fails over as soon as the crash is detected.",
    source: "Patroni, dynamic configuration",
  }),
  connectionTimeout: duration({
    native: "wal_sender_timeout",
    bareUnit: "ms",
    default: seconds(60),
    min: ms(10),
    orNever: true,
    meaning:
      "wal_sender_timeout: how long a connection can make no progress before it is closed. 0 leaves this to TCP. The model also uses it for wal_receiver_timeout and for the proxies.",
    source: "PostgreSQL manual, replication settings",
  }),
  reconnectInterval: duration({
    native: "wal_retrieve_retry_interval",
    bareUnit: "ms",
    default: seconds(5),
    min: ms(1),
    meaning:
      "wal_retrieve_retry_interval: minimum time between a standby's attempts to reconnect to its primary.",
    source: "PostgreSQL manual, replication settings",
  }),
  firstLeader: text({
    default: "first",
    expected: "the name of a zone",
    isValid: (value) => /^[\w-]+$/.test(value),
    meaning: "The zone of the first primary. By default, it is the first zone that can have one.",
    source: "chosen by the scenario",
  }),
  groupCommit: onOff({
    default: true,
    meaning: "Whether one disk write flushes all commits since the previous write (group commit).",
    source: "PostgreSQL manual, WAL configuration; off is for comparison only",
  }),
  deadlockTimeout: duration({
    native: "deadlock_timeout",
    bareUnit: "ms",
    default: seconds(1),
    meaning:
      "deadlock_timeout: how long a PostgreSQL transaction waits for a lock before it checks for a deadlock. MySQL checks immediately.",
    source: "PostgreSQL manual, lock management",
  }),
  deadlockDetection: onOff({
    native: "innodb_deadlock_detect",
    default: true,
    meaning: "innodb_deadlock_detect: whether deadlock detection is enabled.",
    source: "MySQL manual, deadlock detection",
  }),
  lockTimeout: duration({
    native: "innodb_lock_wait_timeout",
    bareUnit: "s",
    default: seconds(50),
    min: ms(1),
    meaning:
      "innodb_lock_wait_timeout: how long a statement waits for a lock before it is rolled back.",
    source: "MySQL manual; PostgreSQL has no limit by default, and its clients time out first",
  }),
  rollbackOnTimeout: onOff({
    native: "innodb_rollback_on_timeout",
    default: false,
    meaning:
      "innodb_rollback_on_timeout: whether a lock timeout in MySQL rolls back the whole transaction instead of only the statement.",
    source: "MySQL manual, InnoDB error handling",
  }),
  transactionIdLimit: count({
    default: 2_144_483_648,
    min: 1,
    meaning:
      "Number of PostgreSQL write transactions allowed before the oldest rows must be frozen (transaction ID wraparound). After that, writes are rejected.",
    source: "PostgreSQL manual, routine vacuuming: 2^31 minus the last 3 million",
  }),
  freezeMaxAge: count({
    native: "autovacuum_freeze_max_age",
    default: 200_000_000,
    min: 1,
    meaning:
      "autovacuum_freeze_max_age: number of write transactions after which VACUUM freezes old rows.",
    source: "PostgreSQL manual, automatic vacuuming",
  }),
  vacuumDuration: duration({
    default: minutes(60),
    min: ms(1),
    meaning: "Duration of a VACUUM that freezes old rows.",
    source: "assumption: hours for a large database",
  }),
  idleInTransactionTimeout: duration({
    native: "idle_in_transaction_session_timeout",
    bareUnit: "ms",
    default: seconds(10),
    min: ms(10),
    meaning:
      "idle_in_transaction_session_timeout: how long a transaction can be idle before it is aborted.",
    source: "assumption: PostgreSQL has no limit by default",
  }),
  standbyReads: onOff({
    default: false,
    meaning:
      "Whether eventually consistent reads go to the server in the client's zone, which may be a standby. They never fall back to another server.",
    source: "PostgreSQL manual, hot standby; drivers must be configured for this",
  }),
  healthCheckInterval: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "How often the clients' proxies check which server is the primary.",
    source: "assumption; HAProxy's default is 2 s",
  }),
  ...machineSettings,
} as const;

/** The active settings and the enabled bugs. */
export type Config = Values<typeof settings> & { readonly bugs: readonly Bug[] };

/** Fills in the defaults, some of which depend on the replication mode. */
export function configure(changes: Partial<Config> = {}): Config {
  const config = { ...defaults(settings), bugs: [], ...changes };
  const { engine, replicationMode: mode } = config;
  // Patroni does not manage MySQL, whose semisynchronous replication accepts any replica.
  if (mode === "fixed-quorum" || (engine === "mysql" && mode !== "off"))
    return { ...config, replicationMode: "fixed-quorum" };
  return {
    ...config,
    synchronousModeStrict: changes.synchronousModeStrict ?? false,
    ...(mode === "off" && { synchronousStandbys: 0 }),
  };
}
