/** Deadlock detection in the wait-for graph, and victim selection. */

import type { Database, Transaction } from "./database.ts";
import { findBlockingTransactions } from "./locks.ts";

/**
 * Returns the transactions in a wait cycle that includes `start`, or undefined if there is none.
 */
export function findWaitCycle(database: Database, start: number): readonly number[] | undefined {
  const { transactions, locks } = database;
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
 * InnoDB rolls back the transaction with the fewest changes and locks. Ties go to the last one
 * along the cycle, which ends with the transaction that closed it (lock0wait.cc, trx0trx.h).
 */
export function chooseDeadlockVictim(
  database: Database,
  [closing, ...others]: readonly number[],
): Transaction | undefined {
  let found: Transaction | undefined;
  for (const id of [...others, closing!]) {
    const other = database.transactions.get(id);
    if (other === undefined) continue;
    if (found === undefined || computeWeight(database, other) <= computeWeight(database, found))
      found = other;
  }
  return found;
}

/**
 * Gap locks count too, except for whole-table ones, which are already counted through their row
 * locks.
 */
function computeWeight({ locks }: Database, { id, left, locked }: Transaction): number {
  const gaps = locks.gaps.filter(
    ({ transaction, after, before }) => transaction === id && after !== before,
  );
  return left.length + locked.length + gaps.length;
}
