/**
 * Small excerpts of a history that show how concurrent requests conflicted. Reports draw them.
 * Times are in microseconds, as the clients saw them.
 */

import type { Outcome } from "../../sim/client/history.ts";
import type { Condition, Value } from "../../sim/parts/requests/condition.ts";

export interface Examples {
  /** At most one per pattern. Anomalies come first, the shortest one before the others. */
  readonly transactions: readonly TransactionExample[];
  readonly versions?: VersionExample;
}

export interface Statement {
  readonly kind: "get" | "put" | "update" | "delete" | "condition-check";
  readonly key: string;
  /** The value that a get returned or a put wrote, or the number that an update added. */
  readonly value: Value | undefined;
  readonly condition?: Condition | undefined;
  /** True for a locking read, such as SELECT ... FOR UPDATE. */
  readonly locks?: boolean;
  /** The version that a get returned, if the system has versions. */
  readonly version?: number | undefined;
  readonly sent: number;
  /** Undefined if the statement got no response of its own. */
  readonly answered?: number | undefined;
  readonly error?: string | undefined;
}

export interface ExampleTransaction {
  /** The request ID in the history. For separate requests, it is the ID of the last one. */
  readonly request: number;
  readonly client: string;
  /** How the statements were sent. "separate-requests" are not in a transaction at all. */
  readonly form: "interactive" | "one-request" | "separate-requests";
  readonly statements: readonly Statement[];
  readonly ended: number | undefined;
  readonly outcome: Outcome;
  readonly error: string | undefined;
}

/** The index of a transaction in its example, and the index of one of its statements. */
export type StatementIndex = readonly [transaction: number, statement: number];

export interface Dependency {
  /**
   * "rw", "wr" and "ww" are Adya's dependencies. With "waits", `from` waited while `to` was open.
   * With "overlaps", both requests used the item at the same time.
   */
  readonly kind: "rw" | "wr" | "ww" | "waits" | "overlaps";
  readonly from: StatementIndex;
  readonly to: StatementIndex;
}

export type TransactionPattern =
  | "write skew"
  | "lost update"
  | "read skew"
  | "long fork"
  | "dependency cycle"
  | "lock wait timeout"
  | "deadlock"
  | "gap deadlock"
  | "write conflict"
  | "lock wait"
  | "no conflict";

export interface TransactionExample {
  readonly pattern: TransactionPattern;
  /** False if the database rejected one of the transactions or if they did not conflict. */
  readonly isAnomaly: boolean;
  /** The name in Adya (1999), such as "G2-item", if the isolation checker found the cycle. */
  readonly formalName?: string;
  readonly transactions: readonly ExampleTransaction[];
  readonly dependencies: readonly Dependency[];
}

export type Columns = Readonly<Record<string, Value>>;

/** The data that a system stores with a write in order to resolve conflicts. */
export interface VersionStamp {
  /** For last-writer-wins, the write's timestamp, which comes from a machine's own clock. */
  readonly timestamp?: number;
  /** The vector clock, as counters by node. */
  readonly clock?: readonly (readonly [node: string, count: number])[];
  /** The node whose counter identifies the write. */
  readonly node?: string;
  /** The other columns that the write set. */
  readonly columns?: Columns;
}

export interface VersionWrite extends VersionStamp {
  /** The ID of the first attempt. */
  readonly request: number;
  readonly client: string;
  readonly kind: "put" | "update" | "delete";
  /** The item's value after the write. Undefined for a delete. */
  readonly value: Value | undefined;
  /**
   * The values that the client last read or wrote, or the value that an update changed. It is
   * empty if there was no item, and undefined if the client had not seen the item.
   */
  readonly base: readonly Value[] | undefined;
  readonly sent: number;
  /** The end of the last attempt. */
  readonly ended: number | undefined;
  readonly outcome: Outcome;
  readonly error: string | undefined;
}

export interface VersionRead {
  readonly request: number;
  readonly sent: number;
  readonly isFinal: boolean;
  /** For a global table, the Region that was read. */
  readonly region?: string;
  /** Empty if there was no item. Several values are siblings. */
  readonly values: readonly Value[];
  readonly columns?: Columns;
}

/** The results of a conflict, from the most to the least informative. The first eight are anomalies. */
export const versionResults = [
  "diverged",
  "item-returned",
  "item-lost",
  "increment-lost",
  "key-returned",
  "mixed-row",
  "later-write-lost",
  "false-conflict",
  "not-acknowledged",
  "siblings",
  "one-kept",
  "both-kept",
  "sequential",
] as const;

export type VersionResult = (typeof versionResults)[number];

/** Two writes to one key, and what a later read returned. */
export interface VersionExample {
  readonly key: string;
  readonly result: VersionResult;
  readonly isAnomaly: boolean;
  /** In the order in which they were sent. */
  readonly writes: readonly [VersionWrite, VersionWrite];
  /** The index of the write that was lost, rejected or undone, if the result concerns one. */
  readonly loser?: 0 | 1;
  /** The set item that was lost or that came back. */
  readonly item?: string;
  /** True if the values are sets of space-separated items, which a reader merges by union. */
  readonly isSet: boolean;
  /** One read, or one for each Region if they disagree. */
  readonly reads: readonly VersionRead[];
  /** The number of other writes to the key between the first write and the read. */
  readonly otherWrites: number;
  /** The network partition that separated the two clients when both wrote. */
  readonly partition?: { readonly from: number; readonly until: number };
}
