/** Follows one server's lock table, and examines the rows whose locks or transactions have changed. */

import { ChangedKeys } from "../../../sim/parts/collections/key-changes.ts";
import type { Database } from "../../../sim/systems/relational/database.ts";
import type { Claim } from "../../../sim/systems/relational/locks.ts";

export class LockChanges {
  private readonly changedRows = new ChangedKeys<string>();
  private readonly changedTransactions = new ChangedKeys<number>();
  /** The rows that each open transaction has been seen to hold. */
  private readonly held = new Map<number, Set<string>>();
  private readonly queued = new Map<number, { readonly key: string; readonly claim: Claim }>();
  private readonly queueLengths = new Map<string, number>();
  /** The transactions that wait outside a row's queue, as an insert does for a gap lock. */
  private readonly unqueued = new Set<number>();

  /**
   * Returns the transactions whose blockers may have changed since the last call. The waiters of a
   * row have the same blockers, so the first stands for all. `isInconsistent` is true if a row's
   * holder has ended, or if its queue differs from the transactions that wait for it.
   */
  take({ locks, transactions }: Database): {
    readonly waiters: readonly number[];
    readonly isInconsistent: boolean;
  } {
    const { held, queued, queueLengths, unqueued } = this;
    const keys = new Set(this.changedRows.take(locks.rows));
    const waiters: number[] = [];
    let isInconsistent = false;
    const resizeQueue = (key: string, change: number): void => {
      const length = (queueLengths.get(key) ?? 0) + change;
      if (length === 0) queueLengths.delete(key);
      else queueLengths.set(key, length);
      keys.add(key);
    };
    for (const id of this.changedTransactions.take(transactions)) {
      const transaction = transactions.get(id);
      const before = queued.get(id);
      const isStillQueued =
        before !== undefined && locks.rows.get(before.key)?.queue.includes(before.claim);
      const key = transaction?.waiting?.key;
      if (key !== undefined) waiters.push(id);
      if (isStillQueued && before.key === key) continue;
      if (isStillQueued) isInconsistent = true;
      if (queued.delete(id)) resizeQueue(before!.key, -1);
      unqueued.delete(id);
      if (transaction === undefined) {
        for (const each of held.get(id) ?? []) keys.add(each);
        held.delete(id);
      }
      if (key === undefined) continue;
      unqueued.add(id);
      keys.add(key);
    }
    for (const key of keys) {
      const { holders = [], queue = [] } = locks.rows.get(key) ?? {};
      for (const { transaction: id } of holders) {
        if (!transactions.has(id)) isInconsistent = true;
        else held.set(id, (held.get(id) ?? new Set<string>()).add(key));
        waiters.push(id);
      }
      // New claims are at the end of the queue.
      for (let position = queue.length - 1; position >= 0; position -= 1) {
        const claim = queue[position]!;
        const id = claim.transaction;
        if (transactions.get(id)?.waiting?.key !== key || !unqueued.delete(id)) break;
        queued.set(id, { key, claim });
        resizeQueue(key, 1);
      }
      if (queue.length !== (queueLengths.get(key) ?? 0)) isInconsistent = true;
      if (queue.length > 0) waiters.push(queue[0]!.transaction);
    }
    return { waiters: [...waiters, ...unqueued], isInconsistent };
  }

  isQueued(id: number): boolean {
    return this.queued.has(id);
  }
}
