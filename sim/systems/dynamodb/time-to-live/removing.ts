/**
 * Removal of expired items. The leader of a partition looks at its items from time to time, so many
 * at once, and removes those that are due, by a delete of its own in the log: free of capacity, and
 * marked as DynamoDB's in the stream (developer guide, TTL). Until then they are read and written as
 * all others; one that is written with a later expiry stays. What one look removes goes to the log together.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { toSeconds } from "../../../kernel/time.ts";
import { expiryUnits } from "../../../parts/capacity-units.ts";
import { entriesBetween, keepOrder } from "../../../parts/ordered-map.ts";
import type { Lsn } from "../../../parts/replicated-log.ts";
import { versioned } from "../global-tables/versioning.ts";
import type { Item, LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { ownRequestId } from "../own-request-ids.ts";
import { isLeaving, whyRefuse } from "../replication-group/lease.ts";
import { logAll, recordOf } from "../replication-group/log-write.ts";
import { buggy, nextLsn, type ReplicaState } from "../replication-group/state.ts";
import { nextTimestamp, stampingOf } from "../replication-group/transactions/stamping.ts";
import { chargeOf } from "../replication-group/write-units.ts";
import type { ExpirySpec } from "../tables.ts";
import { delayOf, expiryOf, expiryOfDocument, hasExpired } from "./expiry.ts";
import type { ItemExpired } from "./facts.ts";

export function armExpiry({ setup }: ReplicaState, effects: ReplicaEffects): void {
  if (setup.derived?.table.expiry === undefined || setup.kind === "log") return;
  const { expiryInterval } = setup.config;
  effects.setTimer("expiry", expiryInterval, expiryInterval);
}

/** As leader: looks at some more items. */
export function onExpiryTimer(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  armExpiry(state, effects);
  const { expiry } = state.setup.derived?.table ?? {};
  if (expiry === undefined || !mayRemove(state, at)) return;
  const { expiryItems: limit } = state.setup.config;
  keepOrder(state.items);
  const looked = entriesBetween(state.items, state.expiryCursor ?? "", undefined, { limit });
  const last = looked[looked.length - 1];
  state.expiryCursor = looked.length < limit || last === undefined ? "" : `${last[0]}\0`;
  const records: LogRecord[] = [];
  for (const [key, committed] of looked) {
    const item = seenBy(state, key, committed);
    // What waits for a transaction is its to write, first.
    if (isLeaving(state, key) || item.extras?.transaction !== undefined) continue;
    if (!isDue(state, key, item, expiry, at)) continue;
    const lsn = (nextLsn(state) + records.length) as Lsn;
    records.push(removalOf(state, { key, item, lsn }, at, effects));
  }
  if (records.length > 0) logAll(state, records, effects);
}

/**
 * A group that nobody writes to leaves its lease to the nodes, and knows of none of its own. A removal
 * needs none: it is a write, and one of a leader that has been deposed finds no quorum.
 */
function mayRemove(state: ReplicaState, at: LocalTime): boolean {
  const reason = whyRefuse(state, at);
  return reason === undefined || reason === "no-lease";
}

/** Its newest write, committed or not: who renews an item in time keeps it. */
function seenBy(state: ReplicaState, key: string, committed: Item): Item {
  const newest = state.tentative?.get(key);
  if (newest === undefined) return committed;
  const mistake =
    newest.value === undefined ? "expired-item-removed-twice" : "renewed-item-removed";
  return buggy(state, mistake) ? committed : newest;
}

function isDue(
  state: ReplicaState,
  key: string,
  item: Item,
  spec: ExpirySpec,
  at: LocalTime,
): boolean {
  const isDocument = state.setup.derived?.table.documents === true;
  const expiry = isDocument ? expiryOfDocument(item, spec) : expiryOf(item, spec.attribute);
  if (expiry === undefined) return false;
  if (!hasExpired(expiry, at, buggy(state, "long-past-taken-for-expired"))) return false;
  return toSeconds(at) >= expiry + delayOf(key, expiry, state.setup.config.expiryDelayMost);
}

/** The record that removes an item, to stand at `lsn`. */
function removalOf(
  state: ReplicaState,
  { key, item, lsn }: { readonly key: string; readonly item: Item; readonly lsn: Lsn },
  at: LocalTime,
  effects: ReplicaEffects,
): LogRecord {
  const stamping = stampingOf(state, key);
  const stamp = stamping === undefined ? {} : { deleteStamp: nextTimestamp(item, stamping) };
  const gone = { kind: "write", value: undefined, bytes: 0, extras: undefined, ...stamp } as const;
  const outcome = versioned(state, { ...gone, byService: true }, item, at);
  state.ownRequests += 1;
  const request = ownRequestId(state.self, state.ownRequests);
  effects.mark("expired-item-removed");
  const asked = { kind: "delete", request, key, condition: undefined } as const;
  const { otherRegionUnits: there } = chargeOf(state, asked, item, outcome);
  const fact: ItemExpired = {
    kind: "item-expired",
    request,
    table: state.setup.table ?? "",
    key,
    units: expiryUnits,
    ...(there === undefined ? {} : { otherRegionUnits: there }),
  };
  effects.note(fact);
  return recordOf(state, { key, request }, outcome, item, lsn);
}
