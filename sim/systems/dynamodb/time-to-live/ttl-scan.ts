/**
 * Deletes expired items. A partition's leader periodically scans a limited number of items and logs
 * a delete for each one that is due. These deletes consume no capacity and are marked as DynamoDB's
 * own in the stream (developer guide, TTL). Until it is deleted, an expired item can be read and
 * written normally, and writing a later expiry keeps it. The deletes from one scan are logged as
 * one batch.
 */

import type { ItemExpired } from "../../../client/facts.ts";
import { type Duration, type LocalTime, toSeconds, us } from "../../../kernel/time.ts";
import { entriesBetween, keepOrder, lookUp } from "../../../parts/collections/ordered-map.ts";
import { expiryUnits } from "../../../parts/items/capacity-units.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { assignGlobalVersion } from "../global-tables/last-writer-wins.ts";
import { createInternalRequestId } from "../internal-request-ids.ts";
import type { DeleteExpired } from "../messages/group.ts";
import type { Item, LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { findReasonNotToServe, isKeySplittingOff } from "../replication-group/lease.ts";
import { createLogRecord, logRecords } from "../replication-group/log-write.ts";
import { buggy, nextLsn, type ReplicaState } from "../replication-group/state.ts";
import {
  computeNextTimestamp,
  getTimestampContext,
} from "../replication-group/transactions/write-timestamps.ts";
import { computeWriteCharge } from "../replication-group/write-units.ts";
import { computeDeletionDelay, getDocumentExpiry, getItemExpiry, hasExpired } from "./expiry.ts";

/** Sets the scan timer if the table has TTL and this is not a log-only replica. */
export function scheduleTtlScan({ setup }: ReplicaState, effects: ReplicaEffects): void {
  if (setup.derived?.table.expiry === undefined || setup.kind === "log") return;
  const { ttlScanInterval } = setup.config;
  effects.setTimer("expiry", ttlScanInterval, ttlScanInterval);
}

/** Leader only: scans the next group of items. */
export function onExpiryTimer(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  scheduleTtlScan(state, effects);
  const { expiry } = state.setup.derived?.table ?? {};
  if (expiry === undefined || !mayDeleteExpiredItems(state, at)) return;
  const { ttlScanBatchSize: limit } = state.setup.config;
  keepOrder(state.items);
  const scannedItems = entriesBetween(state.items, state.expiryCursor ?? "", undefined, { limit });
  const last = scannedItems[scannedItems.length - 1];
  // Resume just after the last scanned key, or wrap around to the start ("") at the end of the
  // range.
  state.expiryCursor = scannedItems.length < limit || last === undefined ? "" : `${last[0]}\0`;
  deleteDueItems(state, scannedItems, state.setup.config.maxTtlDeletionDelay, at, effects);
}

export function onDeleteExpired(
  state: ReplicaState,
  { keys }: DeleteExpired,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (!mayDeleteExpiredItems(state, at)) return;
  const items = keys.flatMap((key) => {
    const item = lookUp(state.items, key);
    return item === undefined ? [] : [[key, item] as const];
  });
  deleteDueItems(state, items, us(0), at, effects);
}

function deleteDueItems(
  state: ReplicaState,
  items: readonly (readonly [key: string, committed: Item])[],
  maxDelay: Duration,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const records: LogRecord[] = [];
  for (const [key, committed] of items) {
    const item = getLatestVersion(state, key, committed);
    // Skip an item that a transaction has prepared, because the transaction must write first.
    if (isKeySplittingOff(state, key) || item.extras?.transaction !== undefined) continue;
    if (!isDue(state, key, item, maxDelay, at)) continue;
    const lsn = (nextLsn(state) + records.length) as Lsn;
    records.push(createDeleteRecord(state, { key, item, lsn }, at, effects));
  }
  if (records.length > 0) logRecords(state, records, effects);
}

/**
 * True if this replica may delete expired items, which it may do even without a lease. An idle
 * group delegates its lease to the nodes, so the leader may not know of a valid lease. A delete
 * does not need a lease, because it is a write, and a deposed leader's write cannot reach a quorum.
 */
function mayDeleteExpiredItems(state: ReplicaState, at: LocalTime): boolean {
  const reason = findReasonNotToServe(state, at);
  return reason === undefined || reason === "no-lease";
}

/** Returns the item's latest version, committed or not, so that an item renewed in time is kept. */
function getLatestVersion(state: ReplicaState, key: string, committed: Item): Item {
  const newest = state.uncommittedItems?.get(key);
  if (newest === undefined) return committed;
  const bug = newest.value === undefined ? "expired-item-removed-twice" : "renewed-item-removed";
  return buggy(state, bug) ? committed : newest;
}

function isDue(
  state: ReplicaState,
  key: string,
  item: Item,
  maxDelay: Duration,
  at: LocalTime,
): boolean {
  const { expiry: spec, documents: isDocument } = state.setup.derived?.table ?? {};
  if (spec === undefined) return false;
  const expiry = isDocument ? getDocumentExpiry(item, spec) : getItemExpiry(item, spec.attribute);
  if (expiry === undefined) return false;
  if (!hasExpired(expiry, at, buggy(state, "long-past-taken-for-expired"))) return false;
  return toSeconds(at) >= expiry + computeDeletionDelay(key, expiry, maxDelay);
}

function createDeleteRecord(
  state: ReplicaState,
  { key, item, lsn }: { readonly key: string; readonly item: Item; readonly lsn: Lsn },
  at: LocalTime,
  effects: ReplicaEffects,
): LogRecord {
  const timestampContext = getTimestampContext(state, key);
  const stamp =
    timestampContext === undefined
      ? {}
      : { deleteStamp: computeNextTimestamp(item, timestampContext) };
  const deletion = {
    kind: "write",
    value: undefined,
    bytes: 0,
    extras: undefined,
    ...stamp,
  } as const;
  const outcome = assignGlobalVersion(state, { ...deletion, byService: true }, item, at);
  state.ownRequests += 1;
  const request = createInternalRequestId(state.self, state.ownRequests);
  effects.mark("expired-item-removed");
  const deleteRequest = { kind: "delete", request, key, condition: undefined } as const;
  const { otherRegionUnits: remoteUnits } = computeWriteCharge(state, deleteRequest, item, outcome);
  const fact: ItemExpired = {
    kind: "item-expired",
    request,
    table: state.setup.table ?? "",
    key,
    units: expiryUnits,
    ...(remoteUnits === undefined ? {} : { otherRegionUnits: remoteUnits }),
  };
  effects.note(fact);
  return createLogRecord(state, { key, request }, outcome, item, lsn);
}
