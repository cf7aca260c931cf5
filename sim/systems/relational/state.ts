/** The state of a database server. */

import type { Response } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { ReplayWindow } from "../../parts/replay-window.ts";
import type { Bug } from "./bugs.ts";
import type { Database } from "./database.ts";
import type { IndexSpec } from "./indexes.ts";
import type { Wal } from "./log.ts";
import type { ChangeWhere } from "./messages.ts";
import type { CommitLevel, Config } from "./settings.ts";

export interface ServerSpec {
  readonly address: Address;
  /** A witness takes part in the leader lock but has no data. */
  readonly isWitness: boolean;
  /** The server replicates but is never promoted. */
  readonly isNeverPromoted: boolean;
  /** A member of a dedicated lock service. It is also a witness. */
  readonly isLockServer?: true;
}

/** A statement that the primary runs on a schedule. */
export interface Job extends Pick<ChangeWhere, "isolation" | "equals" | "adds"> {
  readonly every: Duration;
}

export interface ServerSetup {
  readonly servers: readonly ServerSpec[];
  /** The initial primary. */
  readonly first: Address;
  readonly indexes: readonly IndexSpec[];
  readonly jobs: readonly Job[];
  readonly config: Config;
}

/** A standby's reported progress and the next position to send to it. */
export interface Standby {
  next: number;
  written: number;
  flushed: number;
  applied: number;
  /**
   * The log position that the standby's oldest scan, or a new scan, reads at. Absent if standby
   * feedback is off.
   */
  needs?: number | undefined;
  /**
   * `checked` is the log position that had been sent at the last retransmission check. `misses`
   * counts the consecutive checks that found that position unacknowledged.
   */
  checked: number;
  misses: number;
}

/** A commit that is in the log but not yet acknowledged. */
export interface PendingCommit {
  readonly lsn: number;
  readonly level: CommitLevel;
  readonly transaction: number;
  readonly client: Address;
  readonly response: Response;
  /** True if the commit is already visible (see `WaitPoint`). */
  readonly isShown: boolean;
}

/** State that only a primary has. */
export interface PrimaryState {
  /**
   * False until the primary's first log record is confirmed. `begins` is the position of that
   * record.
   */
  isOpen: boolean;
  readonly begins: number;
  /** When this server stops relying on its leader lock, on its own clock. */
  lockedUntil: LocalTime;
  /** The send time of the latest renewal, until a majority has granted it. */
  unconfirmedSince?: LocalTime | undefined;
  /** For each server, the send time of the latest lock renewal that it granted. */
  readonly granted: Map<Address, LocalTime>;
  readonly standbys: Map<Address, Standby>;
  /** The commits that are not yet acknowledged, in log order. */
  committing: PendingCommit[];
  readonly semiSync: SemiSync;
}

/** The state of MySQL's semisynchronous replication. */
export interface SemiSync {
  /** True after a timeout: commits do not wait until enough standbys have caught up. */
  isOff: boolean;
  /**
   * Flushed positions that are not yet on enough standbys, each with the time it started waiting.
   */
  readonly awaited: { readonly lsn: number; readonly since: LocalTime }[];
}

/**
 * This server's view of the leader lock: its holder, and the time until which no other server can
 * get it.
 */
export interface LeaderLock {
  readonly holder: Address | undefined;
  readonly until: LocalTime;
  /** The size of the holder's log at its last renewal. */
  readonly bytes: number;
  /** The holder gave up the lock in a clean shutdown. */
  readonly isReleased?: true;
}

export interface ServerState {
  readonly self: Address;
  readonly setup: ServerSetup;
  readonly isWitness: boolean;
  /** False if the server has lost its data and has not fully recovered it. */
  isWhole: boolean;
  /** The newest timeline seen. */
  timeline: number;
  readonly wal: Wal;
  /** The log positions that have been submitted to the disk (`asked`) and flushed. */
  readonly disk: { asked: number; flushed: number; isBusy: boolean };
  readonly database: Database;
  /** The position up to which a standby has applied the log. */
  applied: number;
  /** Flushed positions that are waiting to be applied, each with its flush time. */
  readonly replays: { readonly upTo: number; readonly since: LocalTime }[];
  /**
   * Set on a standby: its primary (`address`), the position up to which their logs are known to
   * match (`fits`), and the end of the primary's log (`end`).
   */
  source: { readonly address: Address; readonly fits: number; readonly end: number } | undefined;
  lock: LeaderLock;
  /** True during a clean shutdown. */
  isStopping?: true;
  /** How many changes of the lock holder are being written to disk. */
  unstoredLocks?: number;
  /** Set only while this server is the primary. */
  leading: PrimaryState | undefined;
  /** The votes collected in the trial election (pre-vote), which precedes the real election. */
  trial: { readonly timeline: number; readonly votes: Set<Address>; hasWaited?: true } | undefined;
  /** The votes collected in the real election, while this server is a candidate. */
  standing: { readonly timeline: number; readonly votes: Set<Address> } | undefined;
  /** The number of job runs so far. */
  jobsRun?: number;
  /** When a failed job was last retried. Prevents endless retries at the same instant. */
  jobRetriedAt?: LocalTime;
  /** The running VACUUM, if any, and the position up to which it freezes rows. */
  vacuum?: { readonly freezes: number };
  /** Tracks the sequence numbers of received requests, so that duplicates are ignored. */
  readonly turns: ReplayWindow;
  /** When the lock wait timer fires next. Undefined if no transaction is waiting. */
  waitsDue: LocalTime | undefined;
  /** True while the retransmission timer is set. */
  isResending: boolean;
  /** True while the idle timeout timer is set. */
  isWatchingIdle: boolean;
  /** True while the "write-log" timer is set. */
  isWritingSoon: boolean;
}

export const buggy = ({ setup }: ServerState, bug: Bug): boolean => setup.config.bugs.includes(bug);

export const hasDedicatedLock = ({ config }: ServerSetup): boolean =>
  config.lockService === "dedicated";

/** Lists the servers of which a majority grants the leader lock. */
export const listLockMembers = (setup: ServerSetup): readonly ServerSpec[] =>
  hasDedicatedLock(setup) ? setup.servers.filter((each) => each.isLockServer) : setup.servers;

export const listOtherServers = ({ setup, self }: ServerState): readonly ServerSpec[] =>
  setup.servers.filter(({ address }) => address !== self);

/**
 * A primary that has lost its lock must not even serve reads, because another primary may be
 * accepting writes.
 */
export const isServing = ({ leading, setup, isStopping }: ServerState, at: LocalTime): boolean =>
  leading?.isOpen === true && !isStopping && (!isFenced(setup) || at < leading.lockedUntil);

export const isFenced = ({ config }: ServerSetup): boolean =>
  config.fencing && !config.bugs.includes("serves-without-its-lock");
