/** Finds the items that time to live (TTL) may delete. All times are milliseconds since the run started. */

import type { LocalTime } from "../../sim/kernel/time.ts";
import { listSortedEntries } from "../../sim/parts/collections/ordered-map.ts";
import type { Item } from "../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaState } from "../../sim/systems/dynamodb/replication-group/state.ts";
import { getDocumentExpiry, hasExpired } from "../../sim/systems/dynamodb/time-to-live/expiry.ts";

const never = Number.POSITIVE_INFINITY;

export class ExpiredItemFinder {
  /** Each write creates a new `Item`, so an item that is written again starts a new delay. */
  private readonly delayStartByItem = new WeakMap<Item, number>();

  /**
   * Lists the keys of the items that have been both stored and expired for `delayMs`. An item counts
   * as stored from the first search that sees it, so one that is written with a past expiry time
   * still gets the whole delay.
   */
  listDueKeys(replica: ReplicaState, nowMs: number, delayMs: number): string[] {
    return listSortedEntries(replica.items)
      .filter(([, item]) => nowMs >= this.getDelayStart(replica, item, nowMs) + delayMs)
      .map(([key]) => key);
  }

  private getDelayStart({ setup }: ReplicaState, item: Item, nowMs: number): number {
    const ttlSpec = setup.derived?.table.expiry;
    if (ttlSpec === undefined) return never;
    let start = this.delayStartByItem.get(item);
    if (start === undefined) {
      start = computeDelayStart(getDocumentExpiry(item, ttlSpec) ?? never, nowMs);
      this.delayStartByItem.set(item, start);
    }
    return start;
  }
}

function computeDelayStart(expirySeconds: number, firstSeenMs: number): number {
  const firstExpiredMs = expirySeconds * 1_000 + 1;
  const startMs = Math.max(firstSeenMs, firstExpiredMs);
  if (!Number.isFinite(startMs)) return never;
  // DynamoDB ignores an expiry time that is more than five years in the past.
  return hasExpired(expirySeconds, (startMs * 1_000) as LocalTime) ? startMs : never;
}
