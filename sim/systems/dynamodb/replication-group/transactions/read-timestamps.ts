/**
 * Stamps of read transactions. The protocol of ATC '23 needs none: readers look twice, and a transaction
 * that comes too late is refused by whatever has been written since. Two relaxations (§4) change that.
 * Who reads in one round must not miss here what an older transaction has yet to write, and see it
 * there. Where late transactions are accepted, a reader may have seen what came after them. So readers
 * take a place in the order, and what they have read is closed to older writes: the read rule of
 * timestamp ordering (Bernstein and Goodman 1981), which the paper has for one round alone.
 *
 * In the leader's memory alone. No reader is let in from further ahead than `clockBound`, so that a new
 * leader, whose clock may be as far behind, knows up to when everything may have been read.
 */

import { after, type LocalTime, us } from "../../../../kernel/time.ts";
import type { Config } from "../../config.ts";
import type { Timestamp } from "../../messages/transactions.ts";
import { takenAt, timestampAt } from "../../transactions/timestamps.ts";
import type { ReplicaState } from "../state.ts";

/** Items with timestamps of their own; beyond that the highest of them counts for all. */
const most = 10_000;

export const readsLeaveTimestamps = ({
  readsInOneRound,
  olderTransactionsPass,
  transactionsWaitTogether,
}: Config): boolean => readsInOneRound || olderTransactionsPass || transactionsWaitTogether;

export const readTimestampOf = ({ readStamps }: ReplicaState, key: string): Timestamp =>
  readStamps?.byKey.get(key) ?? readStamps?.floor ?? (0 as Timestamp);

/** Whether a reader's clock is too far ahead of the leader's for the next leader to allow for it. */
export const isFromTheFuture = (
  { setup }: ReplicaState,
  stamp: Timestamp,
  at: LocalTime,
): boolean => takenAt(stamp) > after(at, setup.config.clockBound);

/** As a new leader: what its predecessor's readers saw is not known. */
export function closeBefore(state: ReplicaState, at: LocalTime): void {
  const { config, transactions } = state.setup;
  if (transactions === undefined || !readsLeaveTimestamps(config)) return;
  const latest = after(after(at, config.clockBound), config.clockBound);
  state.readStamps = { floor: timestampAt(after(latest, us(1)), 0), byKey: new Map() };
}

export function noteReading(state: ReplicaState, key: string, stamp: Timestamp): void {
  state.readStamps ??= { floor: 0 as Timestamp, byKey: new Map() };
  const { readStamps } = state;
  if (readStamps.byKey.size >= most) {
    for (const each of readStamps.byKey.values()) {
      if (each > readStamps.floor) readStamps.floor = each;
    }
    readStamps.byKey.clear();
  }
  if (stamp > readTimestampOf(state, key)) readStamps.byKey.set(key, stamp);
}
