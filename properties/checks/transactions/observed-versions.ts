import type { Key, Transaction, WrittenValue } from "./transaction-history.ts";

/** Stands for a writer that is not in the history. */
export const unknownWriter = -1;

/** The position of a read that contradicts the version order. */
export const incompatiblePosition = -1;

/** The versions of one item in order, as far as the order is known. */
export interface KeyVersions {
  readonly key: Key;
  readonly values: readonly (WrittenValue | null | undefined)[];
  /** The transaction that wrote each version, or `unknownWriter`. */
  readonly writers: readonly number[];
  /** Transactions that wrote later versions, in an unknown order. */
  readonly late: readonly number[];
}

interface ReadColumns {
  readonly transaction: readonly number[];
  /** The key's number. */
  readonly key: readonly number[];
  /**
   * The number of versions written before the read, or `incompatiblePosition`. The read observed
   * the last of those versions.
   */
  readonly position: readonly number[];
}

/** The version order that a history reveals, excluding failed transactions. */
export interface ObservedVersions {
  readonly transactions: readonly Transaction[];
  readonly keys: readonly KeyVersions[];
  readonly reads: ReadColumns;
}

/** One read by a committed transaction, with the known versions of its key. */
export interface VersionRead<Operation> {
  readonly transactions: readonly Transaction<Operation>[];
  readonly reader: number;
  /** The index of the operation within the reading transaction. */
  readonly place: number;
  /** The key's number. */
  readonly key: number;
  readonly versions: KeyVersions;
  /** The number of versions written before the read, or `incompatiblePosition`. */
  readonly position: number;
}
