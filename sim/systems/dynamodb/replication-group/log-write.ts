/** Turns a write that the leader has accepted into a log record, and starts replicating it. */

import { lookUp } from "../../../parts/collections/ordered-map.ts";
import { propose } from "../../../parts/consensus/propose.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { omitUndefined } from "../../../parts/settings/omit-undefined.ts";
import type { Item, LogRecord } from "../messages/records.ts";
import type { Timestamp } from "../messages/transactions.ts";
import type { ReplicaEffects } from "../messages.ts";
import { captureOldImage } from "./log-consumers.ts";
import type { AnyWrite, CurrentItem, WriteOutcome } from "./outcome.ts";
import { nextLsn, type ReplicaState } from "./state.ts";

type WriteIdentity = Pick<AnyWrite, "key" | "request">;

/** The state of a key that has never been written. */
export const missingItem: CurrentItem = { value: undefined, bytes: 0, lsn: 0 as Lsn };

/** Returns the latest version of an item, committed or not. */
export const getLatestItem = (
  { uncommittedItems, items }: ReplicaState,
  key: string,
): CurrentItem => uncommittedItems?.get(key) ?? lookUp(items, key) ?? missingItem;

export function logWrite(
  state: ReplicaState,
  write: WriteIdentity,
  outcome: WriteOutcome,
  currentItem: CurrentItem,
  effects: ReplicaEffects,
): LogRecord {
  const record = createLogRecord(state, write, outcome, currentItem, nextLsn(state));
  logRecords(state, [record], effects);
  return record;
}

/** Appends records to the log and replicates them as one batch. */
export function logRecords(
  state: ReplicaState,
  records: readonly LogRecord[],
  effects: ReplicaEffects,
): void {
  state.uncommittedItems ??= new Map();
  for (const { key, value, bytes, lsn, extras } of records) {
    const item = { value, bytes, lsn };
    state.uncommittedItems.set(key, extras === undefined ? item : { extras, ...item });
  }
  propose(state, records, effects);
}

export function createLogRecord(
  state: ReplicaState,
  { key, request }: WriteIdentity,
  outcome: WriteOutcome,
  currentItem: CurrentItem,
  lsn: Lsn,
): LogRecord {
  const { promised: ballot } = state;
  const { value, bytes } = outcome;
  if (outcome.deleteStamp !== undefined) {
    state.deletesLogged = Math.max(state.deletesLogged ?? 0, outcome.deleteStamp) as Timestamp;
  }
  const baseRecord = { lsn, ballot, key, value, bytes, request };
  return withOptionalFields(baseRecord, outcome, captureOldImage(state, currentItem));
}

/**
 * Adds the optional fields. Common combinations are special-cased because every write takes this
 * path.
 */
function withOptionalFields(
  baseRecord: LogRecord,
  outcome: WriteOutcome,
  oldImage: Item | undefined,
): LogRecord {
  const { extras, deleteStamp, byService: isTtlDelete } = outcome;
  // TTL deletions can be numerous, and most have no other optional fields.
  if (isTtlDelete !== undefined && deleteStamp === undefined && extras === undefined) {
    return oldImage === undefined
      ? { byService: isTtlDelete, ...baseRecord }
      : { byService: isTtlDelete, before: oldImage, ...baseRecord };
  }
  if (deleteStamp !== undefined || isTtlDelete !== undefined) {
    const fields = { deleteStamp, byService: isTtlDelete, extras, before: oldImage };
    return { ...omitUndefined(fields), ...baseRecord };
  }
  if (extras === undefined)
    return oldImage === undefined ? baseRecord : { before: oldImage, ...baseRecord };
  return oldImage === undefined
    ? { extras, ...baseRecord }
    : { extras, before: oldImage, ...baseRecord };
}
