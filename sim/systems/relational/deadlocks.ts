/** Deadlock detection in the wait-for graph, and victim selection. */

import type { Database, Transaction } from "./database.ts";
import { findBlockingTransactions } from "./locks.ts";

/**
 * Returns the transactions in a wait cycle that includes `start`, or undefined if there is none.
 */
export function findWaitCycle(database: Database, start: number): readonly number[] | undefined {
  const { transactions, locks } = database;
  if (!mayCloseCycle(database, start)) return undefined;
  const visited = new Set<number>();
  const visit = (id: number, path: readonly number[]): readonly number[] | undefined => {
    const waiting = transactions.get(id)?.waiting;
    if (waiting === undefined) return undefined;
    for (const next of findBlockingTransactions(locks, id, waiting.key)) {
      if (next === start) return path;
      if (visited.has(next)) continue;
      visited.add(next);
      const found = visit(next, [...path, next]);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return visit(start, [start]);
}

/**
 * Follows the awaited rows instead of their waiters, so that the length of a queue does not matter.
 * A queue has no cycle of its own, so a cycle must return to the first row through a lock's holder.
 */
function mayCloseCycle({ transactions, locks }: Database, start: number): boolean {
  const first = transactions.get(start)?.waiting?.key;
  const keys = new Set(first === undefined ? [] : [first]);
  for (const key of keys) {
    // An insert waits for locks that the row does not list.
    if (locks.inserts.some((insert) => insert.key === key)) return true;
    for (const { transaction } of locks.rows.get(key)?.holders ?? []) {
      const next = transactions.get(transaction)?.waiting?.key;
      if (next === first) return true;
      if (next !== undefined) keys.add(next);
    }
  }
  return false;
}

/**
 * Chooses the transaction with the fewest changes and locks, as InnoDB does. In a tie, the later
 * transaction in the cycle is chosen, and the transaction that closed the cycle counts as the last
 * (lock0wait.cc, trx0trx.h).
 */
export function chooseDeadlockVictim(
  database: Database,
  [closing, ...others]: readonly number[],
): Transaction | undefined {
  let found: Transaction | undefined;
  for (const id of [...others, closing!]) {
    const other = database.transactions.get(id);
    if (other === undefined) continue;
    if (found === undefined || computeWeight(other) <= computeWeight(found)) found = other;
  }
  return found;
}

/** InnoDB's TRX_WEIGHT: the number of row changes plus the number of lock structures. */
const computeWeight = ({ writtenValues, lockStructures }: Transaction): number =>
  writtenValues.length + lockStructures.length;
