import type {
  Key,
  RegisterHistory,
  RegisterOperation,
  Transaction,
  WrittenValue,
} from "./transaction-history.ts";

/** The operations on one key that have a known version, as parallel arrays in history order. */
interface VersionColumns {
  readonly transaction: number[];
  /** The index of the operation within its transaction. */
  readonly place: number[];
  readonly version: number[];
}

/** The reads and writes of one key in a register history. */
export interface VersionKey {
  readonly key: Key;
  readonly writes: VersionColumns;
  /** Includes only committed transactions. */
  readonly reads: VersionColumns;
  /** Maps each value written without a version to its writer, or to `severalWriters`. */
  readonly unplaced: Map<WrittenValue | null, number>;
}

export const severalWriters = -2;

export interface VersionIndex {
  readonly transactions: readonly Transaction<RegisterOperation>[];
  readonly keys: readonly VersionKey[];
}

/** Indexes a history in one pass. Keys are numbered in order of first appearance. */
export function buildVersionIndex({ transactions }: RegisterHistory): VersionIndex {
  const keys = new Map<Key, VersionKey>();
  transactions.forEach(({ operations, status }, transaction) => {
    for (let operationIndex = 0; operationIndex < operations.length; operationIndex += 1) {
      const operation = operations[operationIndex]!;
      let entry = keys.get(operation.key);
      if (entry === undefined) {
        entry = createVersionKey(operation.key);
        keys.set(operation.key, entry);
      }
      const { kind, version, value } = operation;
      if (version !== undefined && kind === "write")
        appendRow(entry.writes, transaction, operationIndex, version);
      else if (kind === "write") recordUnversionedWrite(entry, transaction, value);
      else if (version !== undefined && status === "ok") {
        appendRow(entry.reads, transaction, operationIndex, version);
      }
    }
  });
  return { transactions, keys: [...keys.values()] };
}

const createVersionKey = (key: Key): VersionKey => ({
  key,
  writes: { transaction: [], place: [], version: [] },
  reads: { transaction: [], place: [], version: [] },
  unplaced: new Map(),
});

function appendRow(
  columns: VersionColumns,
  transaction: number,
  operationIndex: number,
  version: number,
): void {
  columns.transaction.push(transaction);
  columns.place.push(operationIndex);
  columns.version.push(version);
}

function recordUnversionedWrite(
  { unplaced }: VersionKey,
  transaction: number,
  value: WrittenValue | null,
): void {
  unplaced.set(value, unplaced.has(value) ? severalWriters : transaction);
}
