/**
 * Timestamps that place transactions and single writes in one serial order (Idziorek et al., USENIX
 * ATC '23, §3.2, §3.3). They are kept only if the deployment supports transactions, so other
 * deployments have no overhead.
 */

import type { Lsn } from "../../../../parts/replication/replicated-log.ts";
import type { Config } from "../../config.ts";
import type { Item, ItemExtras } from "../../messages/records.ts";
import type { Timestamp } from "../../messages/transactions.ts";
import { getSingleWriteTimestampAfter } from "../../transactions/timestamps.ts";
import type { ReplicaState } from "../state.ts";
import { getReadTimestamp, readsLeaveTimestamps } from "./read-timestamps.ts";

export interface TimestampContext {
  /** The highest timestamp of any delete in the partition, or 0 if there has been none. */
  readonly deleteStamp: Timestamp;
  /**
   * Timestamp of the last read transaction that may have read the item. Absent if reads do not
   * leave timestamps.
   */
  readonly readTimestamp?: Timestamp;
  readonly config: Config;
}

type TimestampedItem = Pick<Item, "value" | "lsn" | "extras">;

/** Returns undefined if the table does not support transactions. */
export function getTimestampContext(
  state: ReplicaState,
  key: string,
): TimestampContext | undefined {
  const { setup, deleteStamp = 0, deletesLogged = 0 } = state;
  if (setup.transactions === undefined) return undefined;
  // `deleteStamp` covers applied deletes, and `deletesLogged` also covers uncommitted ones.
  const highest = Math.max(deleteStamp, deletesLogged) as Timestamp;
  const context = { deleteStamp: highest, config: setup.config };
  return readsLeaveTimestamps(setup.config)
    ? { readTimestamp: getReadTimestamp(state, key), ...context }
    : context;
}

/**
 * Returns the log position of the write that set the item's value. A record that leaves the value
 * unchanged, such as a prepare, preserves that position in `extras.made`.
 */
export const getValueLsn = ({ lsn, extras }: Pick<Item, "lsn" | "extras">): Lsn =>
  extras?.made ?? lsn;

/**
 * Returns the timestamp of the item's last write or, for a missing item, of the partition's last
 * delete.
 */
export function getLastWriteTimestamp(
  { value, extras }: TimestampedItem,
  { deleteStamp }: TimestampContext,
): Timestamp {
  if (value === undefined) return deleteStamp;
  return extras?.stamp ?? (0 as Timestamp);
}

/**
 * Returns the timestamp for a single write: the earliest one after the item's last write and last
 * read. This lets a transaction that already has its timestamp, but has not arrived yet, still be
 * ordered after the write. If the write took its timestamp from the leader's clock, that
 * transaction would be canceled (ATC '23, Fig. 11, shows similar cancellation rates for single
 * writes and write transactions).
 */
export function computeNextTimestamp(
  item: TimestampedItem,
  timestampContext: TimestampContext,
): Timestamp {
  const { readTimestamp = 0, config } = timestampContext;
  const last = getLastWriteTimestamp(item, timestampContext);
  const ignoresReaders = config.bugs.includes("writes-slip-before-readers");
  return getSingleWriteTimestampAfter(
    ignoresReaders || last > readTimestamp ? last : (readTimestamp as Timestamp),
  );
}

/**
 * Returns the extras with a new timestamp and without the previous write's transaction metadata.
 */
export function withTimestamp(extras: ItemExtras | undefined, stamp: Timestamp): ItemExtras {
  if (extras === undefined) return { stamp };
  const {
    made: _valueLsn,
    transaction: _preparedPart,
    further: _otherPreparedParts,
    ...others
  } = extras;
  return { ...others, stamp };
}
