import type { Key, RegisterOperation, Transaction, WrittenValue } from "./transaction-history.ts";

/** Stands for the writing operation when a value was written more than once. */
export const severalWrites = -2;

/**
 * Maps each value to the operation that wrote it. Operations are numbered across the whole history.
 */
export interface ValueIndex {
  readonly keys: readonly Key[];
  /**
   * The number of each transaction's first operation, followed by the total number of operations.
   */
  readonly start: Int32Array;
  /** The key number and the transaction of each operation. */
  readonly keyOf: Int32Array;
  readonly transactionOf: Int32Array;
  /** 1 for each write that its own transaction later overwrites. */
  readonly isIntermediate: Uint8Array;
  /** For each key, maps a value to the operation that wrote it, or to `severalWrites`. */
  readonly writes: readonly Map<WrittenValue | null, number>[];
}

export function buildValueIndex(
  transactions: readonly Transaction<RegisterOperation>[],
): ValueIndex {
  const start = new Int32Array(transactions.length + 1);
  transactions.forEach(({ operations }, transaction) => {
    start[transaction + 1] = start[transaction]! + operations.length;
  });
  const keyOf = new Int32Array(start.at(-1)!);
  const transactionOf = new Int32Array(keyOf.length);
  const isIntermediate = new Uint8Array(keyOf.length);
  const numbers = new Map<Key, number>();
  const writes: Map<WrittenValue | null, number>[] = [];
  const lastWrite: number[] = [];
  transactions.forEach(({ operations }, transaction) => {
    const first = start[transaction]!;
    for (let position = 0; position < operations.length; position += 1) {
      const { key, kind, value } = operations[position]!;
      let number = numbers.get(key);
      if (number === undefined) {
        number = numbers.size;
        numbers.set(key, number);
        writes.push(new Map());
        lastWrite.push(-1);
      }
      const operation = first + position;
      keyOf[operation] = number;
      transactionOf[operation] = transaction;
      if (kind === "read") continue;
      if (lastWrite[number]! >= first) isIntermediate[lastWrite[number]!] = 1;
      lastWrite[number] = operation;
      recordWrite(writes[number]!, value, operation);
    }
  });
  return { keys: [...numbers.keys()], start, keyOf, transactionOf, isIntermediate, writes };
}

function recordWrite(
  writes: Map<WrittenValue | null, number>,
  value: WrittenValue | null,
  operation: number,
): void {
  const { size } = writes;
  writes.set(value, operation);
  // Two writes have the same value, so a read of it is ambiguous.
  if (writes.size === size) writes.set(value, severalWrites);
}
