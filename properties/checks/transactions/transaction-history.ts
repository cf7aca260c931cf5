/**
 * A transaction history as plain data, which is the input of the isolation checkers. It can come
 * from the simulator, another tool's file or a test.
 */

import type { Verdict } from "../../results/verdict.ts";

/** Keys and values are compared with `===`, so 1 differs from "1". */
export type Key = number | string;
export type WrittenValue = number | string;

/**
 * A read of a list returns everything appended so far. Its value is undefined if the result is
 * unknown.
 */
export type ListOperation =
  | { readonly kind: "append"; readonly key: Key; readonly value: WrittenValue }
  | {
      readonly kind: "read";
      readonly key: Key;
      readonly value: readonly WrittenValue[] | undefined;
    };

/**
 * A read of a register returns the last value written, null if there was no write, or undefined if
 * the result is unknown. `version`, if known, is the version that a write created or a read
 * observed. Versions start at 1 and increase with every write to the item, possibly with gaps.
 * Version 0 is the item before its first write.
 */
export type RegisterOperation =
  | {
      readonly kind: "write";
      readonly key: Key;
      /** Null means a delete, which is allowed only if versions are known. */
      readonly value: WrittenValue | null;
      readonly version?: number | undefined;
    }
  | {
      readonly kind: "read";
      readonly key: Key;
      readonly value: WrittenValue | null | undefined;
      readonly version?: number | undefined;
    };

/** One transaction, with its operations in the order in which it issued them. */
export interface Transaction<Operation = ListOperation | RegisterOperation> {
  /**
   * The name used in proofs. Defaults to "T1" for the first transaction of the history, and so on.
   */
  readonly name?: string;
  /**
   * The client session. Its transactions appear in the history in the order in which it issued
   * them.
   */
  readonly process: Key;
  /** The start time, in any unit, including a line number. */
  readonly invoked: number;
  /** The end time, or `Infinity` if there was no response or the history has no times. */
  readonly completed: number;
  /**
   * `fail` means that it certainly had no effect. `info` means that the outcome is unknown, and its
   * reads are ignored.
   */
  readonly status: "ok" | "fail" | "info";
  readonly operations: readonly Operation[];
}

interface TransactionHistory<Operation = ListOperation | RegisterOperation> {
  readonly transactions: readonly Transaction<Operation>[];
}

export type ListHistory = TransactionHistory<ListOperation>;

export interface RegisterHistory extends TransactionHistory<RegisterOperation> {
  /** The initial values of items that have one. No transaction writes these values. */
  readonly before?: ReadonlyMap<Key, WrittenValue> | undefined;
}

/**
 * The models from weakest to strongest. Each implies those before it. Session order depends on the
 * checker: in Adya (1999) and Elle (Kingsbury and Alvaro, VLDB 2020) only the last two models
 * require it, while in Biswas and Enea (OOPSLA 2019) all do.
 */
export const transactionModels = [
  "read-uncommitted",
  "read-committed",
  "read-atomic",
  "causal",
  "snapshot-isolation",
  "serializable",
  "strong-session-serializable",
  "strict-serializable",
] as const;

export type TransactionModel = (typeof transactionModels)[number];

export type AnomalyName =
  | "G0"
  | "G1a"
  | "G1b"
  | "G1c"
  | "G-single"
  | "G-nonadjacent"
  | "G2-item"
  | `${"G0" | "G1c" | "G-single" | "G-nonadjacent" | "G2-item"}-${"process" | "realtime"}`
  | "incompatible-order"
  | "duplicate-elements"
  | "duplicate-writes"
  | "cyclic-versions"
  | "dirty-update"
  | "internal"
  | "unwritten-read"
  | "wrong-value"
  | "lost-update"
  | "no-snapshot-order"
  | "no-serial-order"
  | "non-monotonic-read"
  | "fractured-read"
  | "causality-violation";

/** The reason why one transaction in a cycle precedes the next. */
export type DependencyKind = "ww" | "wr" | "rw" | "process" | "realtime";

/**
 * One step of a cycle. Transactions are indexes into the history, and the index after the last one
 * is the initial state.
 */
export interface CycleStep {
  readonly from: number;
  readonly to: number;
  readonly kind: DependencyKind;
  /** Undefined for process and real-time dependencies. */
  readonly key: Key | undefined;
  /** An explanation such as "T2 read x = 1, which T1 wrote". */
  readonly because: string;
}

export interface Anomaly {
  readonly name: AnomalyName;
  /** The common name of this kind of cycle, such as "write skew" or "long fork". */
  readonly called: string | undefined;
  /**
   * The weakest model that forbids the anomaly, or undefined if none does. All stronger models
   * forbid it too.
   */
  readonly rulesOut: TransactionModel | undefined;
  /** The indexes of the transactions involved, in cycle order for a cycle. */
  readonly transactions: readonly number[];
  /** Empty if the anomaly is not a cycle. The last step leads back to the first transaction. */
  readonly cycle: readonly CycleStep[];
  readonly proof: string;
}

export interface TransactionReport {
  readonly anomalies: readonly Anomaly[];
  readonly models: Readonly<Record<TransactionModel, Verdict>>;
  /** The strongest model that holds, or undefined if none is known to hold. */
  readonly strongest: TransactionModel | undefined;
}
