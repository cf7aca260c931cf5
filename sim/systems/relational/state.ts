/** The state of a database server. */

import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { ReplayWindow } from "../../parts/collections/replay-window.ts";
import type { RequestId, Response } from "../../parts/requests/operation.ts";
import type { Bug } from "./bugs.ts";
import type { Database } from "./database.ts";
import type { IndexSpec } from "./indexes.ts";
import type { Wal } from "./log.ts";
import type { LockState, PredicateUpdate } from "./messages.ts";
import { isNewerKey, type SyncKey } from "./patroni/sync-key.ts";
import type { Change } from "./rows.ts";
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
export interface Job extends Pick<PredicateUpdate, "isolation" | "equals" | "adds"> {
  readonly every: Duration;
}

export interface ServerSetup {
  readonly servers: readonly ServerSpec[];
  /** The initial primary. */
  readonly first: Address;
  readonly indexes: readonly IndexSpec[];
  /** The base backup, to which every server applies its log. */
  readonly initialRows?: readonly Change[];
  readonly jobs: readonly Job[];
  readonly config: Config;
  /** True if the first primary took its lock before time 0. */
  readonly hasRunningLock?: boolean;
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
  /** A new primary's connections are "opening" until the standby responds. */
  connection: "opening" | "open" | "closed";
  /** True if the standby has responded since the primary's previous loop. */
  hasResponded: boolean;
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

interface PrimaryState {
  /**
   * False until the primary's first log record is confirmed. `begins` is the position of that
   * record.
   */
  isOpen: boolean;
  readonly begins: number;
  /** When this server stops relying on its leader lock, on its own clock. */
  lockedUntil: LocalTime;
  /** The part of `lockedUntil` that Patroni's loop spends on unreachable lock members. */
  readDelay?: number;
  /** The send time of the latest renewal. */
  renewedAt: LocalTime;
  /** The send time of the latest renewal, until a majority has granted it. */
  unconfirmedSince?: LocalTime | undefined;
  /** For each server, the send time of the latest lock renewal that it granted. */
  readonly granted: Map<Address, LocalTime>;
  readonly standbys: Map<Address, Standby>;
  /** The commits that are not yet acknowledged, in log order. */
  committing: PendingCommit[];
  /** The log positions of `committing` by commit level, in ascending order. */
  readonly awaitedLsns: Map<CommitLevel, number[]>;
  readonly semiSync: SemiSync;
  /** Set if Patroni chooses the synchronous standbys. */
  readonly selection?: StandbySelection;
}

export interface StandbySelection {
  /** The /sync key that a majority has stored. Undefined until this primary's first write. */
  current: SyncKey | undefined;
  /**
   * The key that replaces it once its standbys have flushed `lsn`. `storedBy` is set when the write
   * begins.
   */
  next: { readonly key: SyncKey; readonly lsn: number; storedBy?: Set<Address> } | undefined;
  /** The servers with a member key. Set only while a loop reads them from the lock service. */
  members: Set<Address> | undefined;
}

export interface Candidacy {
  readonly timeline: number;
  readonly votes: Set<Address>;
  /** With a /sync key, the voters that lack the key, and those with a longer log. */
  readonly votersWithoutKey: Set<Address>;
  readonly ahead: Set<Address>;
}

interface SemiSync {
  /** True after a timeout: commits do not wait until enough standbys have caught up. */
  isOff: boolean;
  /** Flushed positions that are not yet on enough standbys, and when each began to wait. */
  readonly awaited: { readonly lsn: number; readonly since: LocalTime }[];
}

/**
 * This server's view of the leader lock: its holder, and the time until which no other server can
 * get it.
 */
interface LeaderLock {
  readonly holder: Address | undefined;
  readonly until: LocalTime;
  /** The size of the holder's flushed log at its last renewal. */
  readonly bytes: number;
  /** The holder gave up the lock before it expired. */
  readonly isReleased?: true;
}

export interface MemberKey {
  readonly until: LocalTime;
  /** False if the server cannot be a synchronous standby. */
  readonly isAvailable: boolean;
  /** The keys are not on disk, so after a restart, every server is assumed to have one. */
  readonly isAssumed?: true;
}

export interface ServerState {
  readonly self: Address;
  readonly setup: ServerSetup;
  readonly isWitness: boolean;
  /** False if the server has lost its data and has not fully recovered it. */
  hasAllData: boolean;
  timeline: number;
  readonly wal: Wal;
  /** The log positions that have been submitted to the disk (`request`) and flushed. */
  readonly disk: { submitted: number; flushed: number; isBusy: boolean };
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
  /** The timeline that demoted this server. Its candidate may have lost the race for the lock. */
  deposedBy?: number;
  /** Set after a pause that outlasted the lock. Until then, Patroni has not demoted the server. */
  runsAsPrimaryUntil?: number;
  /** The /sync key that this server stores for the lock service. A lost disk erases it. */
  storedSyncKey?: SyncKey | undefined;
  /** The newest /sync key that this server knows of, including those that voters reported. */
  syncKey?: SyncKey | undefined;
  /** The member keys that this server stores for the lock service, if Patroni uses them. */
  readonly memberKeys?: Map<Address, MemberKey>;
  /** The servers that this one consults before it takes the lock. If absent, it consults all. */
  readonly knownMembers?: Set<Address>;
  /** When Patroni's next loop runs. */
  loopDue: LocalTime;
  /** True during a clean shutdown. */
  isStopping?: true;
  /** The standbys that a demoted primary of this timeline awaits before it restarts. */
  shutdownWait?: {
    readonly timeline: number;
    readonly until: number;
    readonly standbys: Set<Address>;
  };
  isRecovering?: true;
  /** The primary to which this standby is waiting to reconnect, and the time of its last attempt. */
  reconnectsTo?: Address | undefined;
  reconnectedAt?: LocalTime;
  /** The streams of a demoted primary, until it has flushed the rest of its log. */
  closingStreams?: Pick<PrimaryState, "standbys"> & { readonly timeline: number };
  /** The number of renewals that are being written to disk. */
  unflushedRenewals?: number;
  /** Set while no read of the lock has succeeded since that time. It has the responses so far. */
  lockRead?: { readonly since: LocalTime; readonly responses: Map<Address, LockState> };
  /** Set only while this server is the primary. */
  primaryState: PrimaryState | undefined;
  /**
   * The votes collected in the trial election (pre-vote), which precedes the real election.
   * `awaited` lists the database servers that have not responded yet.
   */
  preVoteRound: (Candidacy & { readonly awaited: Set<Address> }) | undefined;
  /** The votes collected in the real election, while this server is a candidate. */
  candidacy: Candidacy | undefined;
  /** The server with a longer log that ended this one's last trial. Only its status reads it. */
  yieldsTo: Address | undefined;
  jobsRun?: number;
  /** When a failed job was last retried. Prevents endless retries at the same instant. */
  jobRetriedAt?: LocalTime;
  /** The running VACUUM, if any, and the position up to which it freezes rows. */
  vacuum?: { readonly freezes: number };
  /** The requests that committed before a restart, which empties `replayWindow`. */
  readonly recoveredRequests: ReadonlySet<number>;
  /** Tracks the sequence numbers of received requests, so that duplicates are ignored. */
  readonly replayWindow: ReplayWindow;
  /** When the lock wait timer fires next. Undefined if no transaction is waiting. */
  waitsDue: LocalTime | undefined;
  /** True while the idle timeout timer is set. */
  isWatchingIdle: boolean;
  /** True while the "write-log" timer is set. */
  isWritingSoon: boolean;
}

export const buggy = ({ setup }: ServerState, bug: Bug): boolean => setup.config.bugs.includes(bug);

export function learnSyncKey(state: ServerState, key: SyncKey | undefined): void {
  if (key !== undefined && isNewerKey(key, state.syncKey)) state.syncKey = key;
}

/** Returns true if the key replaces the stored one, in which case the caller must persist it. */
export function storeSyncKey(state: ServerState, key: SyncKey | undefined): boolean {
  if (key === undefined || !isNewerKey(key, state.storedSyncKey)) return false;
  state.storedSyncKey = key;
  learnSyncKey(state, key);
  return true;
}

export const getOwnSpec = ({ setup, self }: ServerState): ServerSpec =>
  setup.servers.find(({ address }) => address === self)!;

export const hasDedicatedLock = ({ config }: ServerSetup): boolean =>
  config.lockService === "dedicated";

/** True if this server knows the lock's state only from reads of the lock service. */
export const readsLock = (state: ServerState): boolean =>
  hasDedicatedLock(state.setup) && !getOwnSpec(state).isLockServer;

/** Lists the servers of which a majority grants the leader lock. */
export const listLockMembers = (setup: ServerSetup): readonly ServerSpec[] =>
  hasDedicatedLock(setup) ? setup.servers.filter((each) => each.isLockServer) : setup.servers;

export const listOtherServers = ({ setup, self }: ServerState): readonly ServerSpec[] =>
  setup.servers.filter(({ address }) => address !== self);

/**
 * A primary that has lost its lock must not even serve reads, because another primary may be
 * accepting writes.
 */
export const isServing = (
  { primaryState, setup, isStopping }: ServerState,
  at: LocalTime,
): boolean =>
  primaryState?.isOpen === true &&
  !isStopping &&
  (!isFenced(setup) || at < primaryState.lockedUntil);

/** Lists the requests that have arrived and have no response yet. */
export const listRunningRequests = ({
  primaryState,
  database,
}: ServerState): readonly RequestId[] => [
  ...(primaryState?.committing ?? []).map(({ response }) => response.request),
  ...[...database.transactions.values()].flatMap(
    (transaction) => transaction.waiting?.statement.request.request ?? [],
  ),
  ...[...(database.scans?.values() ?? [])].map(({ request: scanRequest }) => scanRequest.request),
];

export const isFenced = ({ config }: ServerSetup): boolean =>
  config.fencing && !config.bugs.includes("serves-without-its-lock");
