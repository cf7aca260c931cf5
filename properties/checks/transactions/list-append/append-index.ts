import type {
  Key,
  ListHistory,
  ListOperation,
  Transaction,
  WrittenValue,
} from "../transaction-history.ts";

/**
 * The facts that a list-append history gives about one key, before its version order is inferred.
 */
export interface ListKey {
  readonly key: Key;
  readonly appenders: Map<WrittenValue, number>;
  /** Values that were appended more than once. */
  readonly ambiguous: Set<WrittenValue>;
  /** The longest list that was read. The first one wins a tie. */
  longest: readonly WrittenValue[];
  longestReader: number;
}

/** The reads of committed transactions, as parallel arrays. */
interface ListReads {
  readonly transaction: number[];
  readonly key: number[];
  /** The index of the operation within its transaction. */
  readonly place: number[];
}

export interface ListIndex {
  readonly transactions: readonly Transaction<ListOperation>[];
  readonly keys: readonly ListKey[];
  /** Maps each key to its index in `keys`. */
  readonly numbers: ReadonlyMap<Key, number>;
  readonly reads: ListReads;
}

/** Indexes a history in one pass. Keys are numbered in order of first appearance. */
export function buildListIndex({ transactions }: ListHistory): ListIndex {
  const numbers = new Map<Key, number>();
  const keys: ListKey[] = [];
  const reads: ListReads = { transaction: [], key: [], place: [] };
  transactions.forEach(({ operations, status }, transaction) => {
    for (let operationIndex = 0; operationIndex < operations.length; operationIndex += 1) {
      const operation = operations[operationIndex]!;
      let number = numbers.get(operation.key);
      if (number === undefined) {
        number = keys.length;
        numbers.set(operation.key, number);
        keys.push(createListKey(operation.key));
      }
      const entry = keys[number]!;
      if (operation.kind === "append") recordAppend(entry, transaction, operation.value);
      else if (status === "ok" && operation.value !== undefined) {
        reads.transaction.push(transaction);
        reads.key.push(number);
        reads.place.push(operationIndex);
        if (operation.value.length <= entry.longest.length) continue;
        entry.longest = operation.value;
        entry.longestReader = transaction;
      }
    }
  });
  return { transactions, keys, numbers, reads };
}

const createListKey = (key: Key): ListKey => ({
  key,
  appenders: new Map(),
  ambiguous: new Set(),
  longest: [],
  longestReader: -1,
});

function recordAppend(entry: ListKey, transaction: number, value: WrittenValue): void {
  const { size } = entry.appenders;
  entry.appenders.set(value, transaction);
  if (entry.appenders.size === size) entry.ambiguous.add(value);
}
