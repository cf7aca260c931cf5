/**
 * Single-item reads. The leader serves strongly consistent reads while it holds its lease. Any
 * storage replica serves eventually consistent reads from the records it has applied (ATC '22, §3).
 *
 * The lease can expire while the page is being fetched from disk. This is safe: the lease was valid
 * at one instant between request and response, and at that instant the replica had every committed
 * write. Checking the lease again after the fetch made no difference to any checker's result.
 *
 * A ticket identifies a disk fetch, and `state.uncommittedItems` holds the leader's uncommitted writes.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { lookUp } from "../../../parts/collections/ordered-map.ts";
import { readUnits } from "../../../parts/items/capacity-units.ts";
import { contains } from "../../../parts/items/key-range.ts";
import type { Done, Get, Rejected } from "../../../parts/requests/operation.ts";
import type { Item } from "../messages/records.ts";
import type { ReadPart, Timestamp } from "../messages/transactions.ts";
import type { ReplicaEffects } from "../messages.ts";
import { findReasonNotToServe, isKeySplittingOff, rejectAsNotLeader } from "./lease.ts";
import { missingItem } from "./log-write.ts";
import { sendPage } from "./pages.ts";
import { buggy, type ReplicaState } from "./state.ts";
import type { PendingRead } from "./state-types.ts";
import { reportIfStalled } from "./transactions/inline-recovery.ts";
import { listPreparedParts } from "./transactions/prepared-parts.ts";
import { isFromTheFuture, recordReadTimestamp } from "./transactions/read-timestamps.ts";
import {
  getLastWriteTimestamp,
  getTimestampContext,
  getValueLsn,
} from "./transactions/write-timestamps.ts";

export function onRead(
  state: ReplicaState,
  from: Address,
  { request, key, consistency, batch }: Get,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  // The router needs item sizes to limit the size of the batch response.
  const sizeFlag = batch === undefined ? {} : { includesSize: true as const };
  startRead(state, from, { request, key, consistency, ...sizeFlag }, at, effects);
}

/**
 * Serves one item of a read transaction. It is like a strongly consistent read, but fails if a
 * transaction has prepared the item. If reads have timestamps, it fails only for an earlier
 * transaction.
 */
export function onReadPart(
  state: ReplicaState,
  from: Address,
  { request, key, stamp }: ReadPart,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const pendingRead = { request, key, consistency: "strong", isPart: true } as const;
  if (stamp === undefined) return startRead(state, from, pendingRead, at, effects);
  if (isFromTheFuture(state, stamp, at))
    return effects.send(from, createConflictResponse(pendingRead));
  startRead(state, from, { stamp, ...pendingRead }, at, effects);
}

function startRead(
  state: ReplicaState,
  from: Address,
  pendingRead: Omit<PendingRead, "from">,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { request, key, consistency } = pendingRead;
  const cannotServe =
    consistency === "strong"
      ? cannotServeStrongRead(state, at) || isKeySplittingOff(state, key)
      : state.role === "recovering";
  if (cannotServe) return rejectAsNotLeader(state, from, request, effects);
  if (!contains(state.range, key)) return effects.send(from, { kind: "out-of-range", request });
  const ticket = state.nextTicket;
  state.nextTicket += 1;
  state.reads ??= new Map();
  state.reads.set(ticket, { from, ...pendingRead });
  effects.fetch(ticket);
}

export function onFetched(
  state: ReplicaState,
  ticket: number,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const page = state.pages?.get(ticket);
  if (page !== undefined) {
    state.pages?.delete(ticket);
    return sendPage(state, page, effects);
  }
  const read = state.reads?.get(ticket);
  if (read === undefined) return;
  state.reads?.delete(ticket);
  // The partition may have been split during the fetch.
  if (!contains(state.range, read.key)) {
    return effects.send(read.from, { kind: "out-of-range", request: read.request });
  }
  // Reject a timestamped read if this replica stepped down during the fetch. It no longer tracks
  // uncommitted writes, which may be ordered before this read. If it is elected again, it knows
  // those writes only once they are committed, which is when it starts serving.
  if (read.stamp !== undefined && state.role !== "leader") {
    return rejectAsNotLeader(state, read.from, read.request, effects);
  }
  const item = getVisibleItem(state, read.key);
  if (item?.extras?.transaction !== undefined) reportIfStalled(state, read, item, at, effects);
  if (hasReadConflict(state, read, item)) {
    const units = readUnits(item?.bytes ?? 0, read.consistency);
    return effects.send(read.from, { ...createConflictResponse(read), units });
  }
  if (read.stamp !== undefined && !buggy(state, "readers-leave-no-stamp")) {
    recordReadTimestamp(state, read.key, read.stamp);
  }
  const response = createReadResponse(read, item);
  if (read.isPart !== true && read.includesSize !== true) return effects.send(read.from, response);
  effects.send(read.from, { itemBytes: item?.bytes ?? 0, ...response });
}

function cannotServeStrongRead(state: ReplicaState, at: LocalTime): boolean {
  const reason = findReasonNotToServe(state, at);
  if (reason === "no-lease" && buggy(state, "read-without-lease")) return false;
  return reason !== undefined;
}

/**
 * True if the read conflicts with a write in progress. Eventually consistent reads, and by default
 * strongly consistent ones, ignore prepared transactions. A read transaction conflicts with them,
 * and also with uncommitted single writes (developer guide, transactions: it conflicts with ongoing
 * puts, updates and deletes).
 */
function hasReadConflict(state: ReplicaState, read: PendingRead, item: Item | undefined): boolean {
  const { setup, uncommittedItems } = state;
  const { key, consistency, isPart, stamp } = read;
  if (isPart === true && isBeingWritten(uncommittedItems?.get(key))) return true;
  if (stamp !== undefined) return violatesTimestampOrder(state, key, stamp, item);
  if (item?.extras?.transaction === undefined || consistency === "eventual") return false;
  return isPart === true || !setup.config.readsBypassPrepared;
}

/**
 * True if the item has an uncommitted write. An uncommitted prepare does not count, because the
 * read is ordered before it.
 */
const isBeingWritten = (uncommitted: Item | undefined): boolean =>
  uncommitted !== undefined && uncommitted.extras?.transaction === undefined;

/**
 * True if the read would see a write with a later timestamp, or miss a pending write with an
 * earlier one.
 */
function violatesTimestampOrder(
  state: ReplicaState,
  key: string,
  stamp: Timestamp,
  item: Item = missingItem,
): boolean {
  const timestampContext = getTimestampContext(state, key);
  if (timestampContext === undefined) return false;
  const hasEarlierPrepare = listPreparedParts(item.extras).some((part) => part.stamp < stamp);
  return (
    state.uncommittedItems?.has(key) === true ||
    hasEarlierPrepare ||
    getLastWriteTimestamp(item, timestampContext) > stamp
  );
}

const createConflictResponse = ({ request }: Pick<PendingRead, "request">): Rejected => ({
  kind: "rejected",
  request,
  reason: "transaction-conflict",
});

export function createReadResponse(
  { request, consistency }: Pick<PendingRead, "request" | "consistency">,
  item: Item | undefined,
): Done {
  return {
    kind: "done",
    request,
    value: item?.value,
    version: item?.value === undefined ? 0 : getValueLsn(item),
    units: readUnits(item?.bytes ?? 0, consistency),
    payloadBytes: item?.bytes ?? 0,
  };
}

/** Returns the committed and applied version of the item. */
function getVisibleItem(state: ReplicaState, key: string): Item | undefined {
  const uncommitted = state.uncommittedItems?.get(key);
  if (uncommitted !== undefined && buggy(state, "read-uncommitted")) {
    const { value, bytes, lsn } = uncommitted;
    return value === undefined ? undefined : { value, bytes, lsn };
  }
  return lookUp(state.items, key);
}
