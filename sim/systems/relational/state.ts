/** What a server knows. */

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
  /** It keeps the lock with the others, and has no data. */
  readonly isWitness: boolean;
  /** It follows, and never becomes the primary. */
  readonly isNeverPromoted: boolean;
}

/** A statement that the primary runs by itself at intervals. */
export interface Job extends Pick<ChangeWhere, "isolation" | "equals" | "adds"> {
  readonly every: Duration;
}

export interface ServerSetup {
  readonly servers: readonly ServerSpec[];
  /** The primary of a new database. */
  readonly first: Address;
  readonly indexes: readonly IndexSpec[];
  readonly jobs: readonly Job[];
  readonly config: Config;
}

/** How far a standby has said to be, and what was sent to it. */
export interface Standby {
  next: number;
  written: number;
  flushed: number;
  applied: number;
  needs?: number | undefined;
  /** What was on its way when it was last looked whether anything got lost, and how often it was. */
  checked: number;
  misses: number;
}

/** A commit that is in the log and not yet answered. */
export interface Committing {
  readonly lsn: number;
  readonly level: CommitLevel;
  readonly transaction: number;
  readonly client: Address;
  readonly response: Response;
  /** Others see it already: see `WaitPoint`. */
  readonly isShown: boolean;
}

/** What only a primary has. */
export interface Leading {
  /** False until its first record is where commits have to be. */
  isOpen: boolean;
  readonly begins: number;
  /** Until when it has its lock, by its own clock; and when it sent what each server last granted. */
  lockedUntil: LocalTime;
  readonly granted: Map<Address, LocalTime>;
  readonly standbys: Map<Address, Standby>;
  /** In the order of the log. */
  committing: Committing[];
  readonly semiSync: SemiSync;
}

/** MySQL's waiting for standbys. */
export interface SemiSync {
  /** Nobody waits for them, until enough have caught up. */
  isOff: boolean;
  /** What is on this disk and not yet on enough others: up to where, and since when. */
  readonly awaited: { readonly lsn: number; readonly since: LocalTime }[];
}

/** The lock as this server keeps it: for whom, and until when nobody else gets it. */
export interface KeptLock {
  readonly holder: Address | undefined;
  readonly until: LocalTime;
  /** How many bytes of log the holder had when it last renewed it. */
  readonly bytes: number;
}

export interface ServerState {
  readonly self: Address;
  readonly setup: ServerSetup;
  readonly isWitness: boolean;
  /** False: it has lost its data, and has not got all of it back. */
  isWhole: boolean;
  /** The newest that it has heard of. */
  timeline: number;
  readonly wal: Wal;
  /** How much of the log its disk was asked to keep, and has. */
  readonly disk: { asked: number; flushed: number; isBusy: boolean };
  readonly database: Database;
  /** Up to where a standby shows the log to readers. */
  applied: number;
  /** What is on its disk and not shown yet: up to where, and since when. */
  readonly replays: { readonly upTo: number; readonly since: LocalTime }[];
  /** From whom a standby has the log, how much of it is known to be the same there, and where that ends. */
  source: { readonly address: Address; readonly fits: number; readonly end: number } | undefined;
  lock: KeptLock;
  /** How many changes of the lock holder are being written to disk. */
  unstoredLocks?: number;
  leading: Leading | undefined;
  /** Who would vote for it; then it stands. */
  trial: { readonly timeline: number; readonly votes: Set<Address> } | undefined;
  standing: { readonly timeline: number; readonly votes: Set<Address> } | undefined;
  /** Absent: none. */
  jobsRun?: number;
  jobRetriedAt?: LocalTime;
  /** Up to where a VACUUM freezes rows. Absent: none runs. */
  vacuum?: { readonly freezes: number };
  readonly turns: ReplayWindow;
  /** When somebody who waits for a lock has to be looked after; undefined: nobody waits. */
  waitsDue: LocalTime | undefined;
  /** Whether these timers run. */
  isResending: boolean;
  isWatchingIdle: boolean;
  isWritingSoon: boolean;
}

export const buggy = ({ setup }: ServerState, bug: Bug): boolean => setup.config.bugs.includes(bug);

export const others = ({ setup, self }: ServerState): readonly ServerSpec[] =>
  setup.servers.filter(({ address }) => address !== self);

/** Who has lost its lock may not even read: somebody else may write by now. */
export const isServing = ({ leading, setup }: ServerState, at: LocalTime): boolean =>
  leading?.isOpen === true && (!isFenced(setup) || at < leading.lockedUntil);

export const isFenced = ({ config }: ServerSetup): boolean =>
  config.fencing && !config.bugs.includes("serves-without-its-lock");
