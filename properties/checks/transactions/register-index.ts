import type { Anomalies } from "./anomalies.ts";
import {
  type RegisterOptions,
  type RegisterReads,
  resolveRegisterReads,
} from "./register-reads.ts";
import type {
  Key,
  RegisterHistory,
  RegisterOperation,
  Transaction,
} from "./transaction-history.ts";
import { buildValueIndex, type ValueIndex } from "./value-index.ts";

/** The reads-from relation of a register history, as far as the values identify it. */
export interface RegisterIndex {
  readonly transactions: readonly Transaction<RegisterOperation>[];
  readonly keys: readonly Key[];
  readonly reads: RegisterReads;
  readonly writes: RegisterWrites;
  readonly sessions: Sessions;
}

/** The keys that each included transaction wrote, in ascending order. */
export interface RegisterWrites {
  /** The index in `key` at which each transaction's keys start, followed by the length of `key`. */
  readonly start: Int32Array;
  readonly key: Int32Array;
}

/**
 * Groups transactions into sessions. A session is normally the transactions of one process. A
 * transaction with an unknown outcome (status "info") may take effect at any later time, so it
 * follows the earlier transactions of its process but forms its own session.
 */
interface Sessions {
  /** 1 for each transaction that committed, or that another transaction read from. */
  readonly isIncluded: Uint8Array;
  /** Each transaction's predecessor in its process, or -1. */
  readonly before: Int32Array;
  /** Each transaction's session number, or -1 if it is not included. */
  readonly of: Int32Array;
  readonly count: number;
}

/** Builds the index and reports the anomalies of individual reads. */
export function buildRegisterIndex(
  history: RegisterHistory,
  options: RegisterOptions,
  anomalies: Anomalies,
): RegisterIndex {
  const { transactions } = history;
  const values = buildValueIndex(transactions);
  const reads = resolveRegisterReads(history, values, options, anomalies);
  const sessions = assignSessions(transactions, reads);
  const writes = indexWrites(transactions, values, sessions);
  return { transactions, keys: values.keys, reads, writes, sessions };
}

function indexWrites(
  transactions: readonly Transaction<RegisterOperation>[],
  values: ValueIndex,
  { isIncluded }: Sessions,
): RegisterWrites {
  const start = new Int32Array(transactions.length + 1);
  const keys: number[] = [];
  transactions.forEach(({ operations }, transaction) => {
    const firstOperation = values.start[transaction]!;
    const writtenKeys: number[] = [];
    for (
      let position = 0;
      isIncluded[transaction] === 1 && position < operations.length;
      position += 1
    ) {
      if (
        operations[position]!.kind === "read" ||
        values.isIntermediate[firstOperation + position] === 1
      )
        continue;
      writtenKeys.push(values.keyOf[firstOperation + position]!);
    }
    keys.push(...writtenKeys.sort((one, two) => one - two));
    start[transaction + 1] = keys.length;
  });
  return { start, key: Int32Array.from(keys) };
}

function assignSessions(
  transactions: readonly Transaction<RegisterOperation>[],
  { from }: RegisterReads,
): Sessions {
  const isIncluded = Uint8Array.from(transactions, ({ status }) => (status === "ok" ? 1 : 0));
  for (const writer of from) if (writer < transactions.length) isIncluded[writer] = 1;
  const before = new Int32Array(transactions.length).fill(-1);
  const sessionByTransaction = new Int32Array(transactions.length).fill(-1);
  const lastByProcess = new Map<Key, number>();
  let count = 0;
  transactions.forEach(({ process, status }, transaction) => {
    if (isIncluded[transaction] === 0) return;
    const previous = lastByProcess.get(process);
    if (previous !== undefined) before[transaction] = previous;
    const startsSession = previous === undefined || status === "info";
    sessionByTransaction[transaction] = startsSession ? count++ : sessionByTransaction[previous]!;
    if (status === "ok") lastByProcess.set(process, transaction);
  });
  return { isIncluded, before, of: sessionByTransaction, count };
}

export function writesTo(
  { start, key }: RegisterWrites,
  transaction: number,
  targetKey: number,
): boolean {
  let [low, high] = [start[transaction]!, start[transaction + 1]!];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (key[middle]! < targetKey) low = middle + 1;
    else high = middle;
  }
  return low < start[transaction + 1]! && key[low] === targetKey;
}
