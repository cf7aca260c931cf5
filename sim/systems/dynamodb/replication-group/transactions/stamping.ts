/**
 * Stamps: the timestamps by which transactions and single writes take their places in one serial
 * order (Idziorek et al., USENIX ATC '23, §3.2, §3.3). Only tables of fleets with transactions have
 * them: the others pay nothing.
 */

import type { Lsn } from "../../../../parts/replicated-log.ts";
import type { Config } from "../../config.ts";
import type { Extras, Item } from "../../messages/records.ts";
import type { Timestamp } from "../../messages/transactions.ts";
import { singleAfter } from "../../transactions/timestamps.ts";
import type { ReplicaState } from "../state.ts";
import { readsLeaveTimestamps, readTimestampOf } from "./read-timestamps.ts";

/** What a leader judges writes by, where there are transactions. */
export interface Stamping {
  /** Highest timestamp of a delete in the partition; 0: none. */
  readonly deleteStamp: Timestamp;
  /** Of the last read transaction that may have read the item; absent: they leave no timestamps. */
  readonly readStamp?: Timestamp;
  readonly config: Config;
}

type Stamped = Pick<Item, "value" | "lsn" | "extras">;

/** Undefined: the table knows no transactions. */
export function stampingOf(state: ReplicaState, key: string): Stamping | undefined {
  const { setup, deleteStamp = 0, deletesLogged = 0 } = state;
  if (setup.transactions === undefined) return undefined;
  const highest = Math.max(deleteStamp, deletesLogged) as Timestamp;
  const plain = { deleteStamp: highest, config: setup.config };
  return readsLeaveTimestamps(setup.config)
    ? { readStamp: readTimestampOf(state, key), ...plain }
    : plain;
}

/** Position of the write that made the value: a prepared item is still the one it was. */
export const madeOf = ({ lsn, extras }: Pick<Item, "lsn" | "extras">): Lsn => extras?.made ?? lsn;

/** Timestamp of the last write under a key; of one that is not there, of the partition's last delete. */
export function lastTimestamp({ value, extras }: Stamped, { deleteStamp }: Stamping): Timestamp {
  if (value === undefined) return deleteStamp;
  return extras?.stamp ?? (0 as Timestamp);
}

/**
 * As early as what it writes over allows, and whoever has read that: a transaction that has its timestamp and
 * is not yet here may then still follow. By the leader's clock it would be cancelled (ATC '23, Fig. 11,
 * has single writes and write transactions cancelled alike).
 */
export function nextTimestamp(found: Stamped, stamping: Stamping): Timestamp {
  const { readStamp = 0, config } = stamping;
  const last = lastTimestamp(found, stamping);
  const slips = config.bugs.includes("writes-slip-before-readers");
  return singleAfter(slips || last > readStamp ? last : (readStamp as Timestamp));
}

/** What a write leaves beside the value, with a timestamp and without what belonged to the write before. */
export function stamped(extras: Extras | undefined, stamp: Timestamp): Extras {
  if (extras === undefined) return { stamp };
  const { made: _before, transaction: _waitedFor, further: _too, ...others } = extras;
  return { ...others, stamp };
}
