/**
 * The isolation levels of PostgreSQL and MySQL. Levels with the same name behave differently in the
 * two.
 */

import { nearestSuffix } from "../../parts/text/nearest.ts";
import type { Bug } from "./bugs.ts";

export const engines = ["postgresql", "mysql"] as const;
export type Engine = (typeof engines)[number];

export interface Isolation {
  /**
   * What a read returns: uncommitted rows, the latest committed rows, a snapshot from the
   * transaction's first read, or the latest rows under a shared lock.
   */
  readonly reads: "uncommitted" | "committed" | "snapshot" | "locked";
  /**
   * Whether writing a row that changed after the snapshot fails. Otherwise the write overwrites the
   * change.
   */
  readonly failsOnChange: boolean;
  /**
   * Whether read-write dependencies are tracked, so that a transaction is aborted if they could
   * form a cycle (SSI).
   */
  readonly tracksReads: boolean;
  /** Whether locks also prevent inserts between existing rows. */
  readonly locksGaps: boolean;
  /**
   * Whether an UPDATE or DELETE locks every row before it evaluates its condition. Otherwise it
   * finds the matching rows first and rechecks each one after locking it.
   */
  readonly locksAllItSearches: boolean;
}

const baseIsolation = {
  failsOnChange: false,
  tracksReads: false,
  locksGaps: false,
  locksAllItSearches: false,
} as const;
const mysqlBase = { ...baseIsolation, locksAllItSearches: true } as const;

export const isolationLevels = {
  postgresql: {
    // PostgreSQL accepts this level and runs it as read committed.
    "read-uncommitted": { ...baseIsolation, reads: "committed" },
    "read-committed": { ...baseIsolation, reads: "committed" },
    "repeatable-read": { ...baseIsolation, reads: "snapshot", failsOnChange: true },
    serializable: { ...baseIsolation, reads: "snapshot", failsOnChange: true, tracksReads: true },
  },
  mysql: {
    "read-uncommitted": { ...mysqlBase, reads: "uncommitted" },
    "read-committed": { ...mysqlBase, reads: "committed" },
    "repeatable-read": { ...mysqlBase, reads: "snapshot", locksGaps: true },
    serializable: { ...mysqlBase, reads: "locked", locksGaps: true },
  },
} as const satisfies Record<Engine, Record<string, Isolation>>;

const defaultLevels = { postgresql: "read-committed", mysql: "repeatable-read" } as const;

/** @throws RangeError if the engine has no level with this name */
export function resolveIsolation(engine: Engine, levelName: string | undefined): Isolation {
  const known: Readonly<Record<string, Isolation>> = isolationLevels[engine];
  const name = levelName ?? defaultLevels[engine];
  if (Object.hasOwn(known, name)) return known[name]!;
  const names = Object.keys(known);
  throw new RangeError(
    `${engine} does not support the isolation level "${name}": expected one of ${names.join(", ")}${nearestSuffix(name, names)}`,
  );
}

export function applyIsolationBugs(bugs: readonly Bug[], isolation: Isolation): Isolation {
  if (bugs.length === 0) return isolation;
  const { reads, failsOnChange, tracksReads } = isolation;
  const isDirty = bugs.includes("reads-what-is-not-committed");
  const skipsReadLocks = reads === "locked" && bugs.includes("reads-take-no-locks");
  return {
    ...isolation,
    reads: isDirty ? "uncommitted" : skipsReadLocks ? "committed" : reads,
    failsOnChange: failsOnChange && !bugs.includes("writes-over-changes"),
    tracksReads: tracksReads && !bugs.includes("forgets-who-read-what"),
  };
}

/** The isolation of a standalone request, which reads committed data and never needs a retry. */
export const standaloneIsolation: Isolation = {
  ...baseIsolation,
  reads: "committed",
  tracksReads: true,
};
