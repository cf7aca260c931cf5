/**
 * Timestamps of read transactions. The basic ATC '23 protocol does not need them: read transactions
 * read twice, and a late transaction is rejected because of later writes. Two optimizations (§4) do
 * need them. A one-round read must not miss an older transaction's write on one item and see it on
 * another. If late transactions are accepted, a reader may already have seen a write that is
 * ordered after them. Reads therefore get a position in the serial order, and an item that has been
 * read rejects older writes. This is the read rule of timestamp ordering (Bernstein and Goodman
 * 1981), which the paper applies only to one-round reads.
 *
 * The timestamps are kept only in the leader's memory, in `state.readTimestamps`. Its `floor` applies
 * to every item that has no timestamp of its own. A read whose timestamp is more than `leaseSafetyMargin`
 * ahead is rejected, so a new leader, whose clock may be equally far behind, can compute an upper
 * bound on all earlier reads.
 */

import { after, type LocalTime, us } from "../../../../kernel/time.ts";
import type { Config } from "../../config.ts";
import type { Timestamp } from "../../messages/transactions.ts";
import { createTimestamp, getTimestampTime } from "../../transactions/timestamps.ts";
import type { ReplicaState } from "../state.ts";

/**
 * Maximum number of per-item timestamps. Beyond it, the highest timestamp is applied to all items.
 */
const maxTrackedItems = 10_000;

export const readsLeaveTimestamps = ({
  oneRoundReadTransactions,
  thomasWriteRule,
  concurrentPrepares,
}: Config): boolean => oneRoundReadTransactions || thomasWriteRule || concurrentPrepares;

export const getReadTimestamp = ({ readTimestamps }: ReplicaState, key: string): Timestamp =>
  readTimestamps?.byKey.get(key) ?? readTimestamps?.floor ?? (0 as Timestamp);

/**
 * True if the reader's clock is so far ahead of the leader's that the next leader could not account
 * for the read.
 */
export const isFromTheFuture = (
  { setup }: ReplicaState,
  stamp: Timestamp,
  at: LocalTime,
): boolean => getTimestampTime(stamp) > after(at, setup.config.leaseSafetyMargin);

/**
 * A new leader does not know what was read under its predecessor, so it treats every item as read
 * at the latest possible timestamp.
 */
export function initializeReadTimestampFloor(state: ReplicaState, at: LocalTime): void {
  const { config, transactions } = state.setup;
  if (transactions === undefined || !readsLeaveTimestamps(config)) return;
  const latest = after(after(at, config.leaseSafetyMargin), config.leaseSafetyMargin);
  state.readTimestamps = { floor: createTimestamp(after(latest, us(1)), 0), byKey: new Map() };
}

export function recordReadTimestamp(state: ReplicaState, key: string, stamp: Timestamp): void {
  state.readTimestamps ??= { floor: 0 as Timestamp, byKey: new Map() };
  const { readTimestamps } = state;
  if (readTimestamps.byKey.size >= maxTrackedItems) {
    for (const itemTimestamp of readTimestamps.byKey.values()) {
      if (itemTimestamp > readTimestamps.floor) readTimestamps.floor = itemTimestamp;
    }
    readTimestamps.byKey.clear();
  }
  if (stamp > getReadTimestamp(state, key)) readTimestamps.byKey.set(key, stamp);
}
