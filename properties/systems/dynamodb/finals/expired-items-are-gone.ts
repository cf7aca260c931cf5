import { type LocalTime, toSeconds } from "../../../../sim/kernel/time.ts";
import { listSortedEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { listReplicationGroups } from "../groups/replication-groups.ts";
import { getItemExpiry } from "../rules/item-expiry.ts";

/**
 * Checks that no replica still holds an item whose TTL deletion is overdue. The leader decides by
 * its own clock, and any replica can lead, so the slowest clock of the group counts.
 */
export const expiredItemsAreGone = defineFinalCheck({
  name: "expired-items-are-gone",
  label: "expired items are deleted",
  aspect: "other",
  violation: "expired items not deleted",
  statement: "TTL deletes every expired item from all replicas within the maximum deletion delay.",
  source: "developer guide, TTL (removed within a few days)",

  check(world, marks) {
    let checked = marks.get("expired-item-removed") ?? 0;
    for (const { views } of listReplicationGroups(world)) {
      const slowest = Math.min(...views.map(({ clock }) => clock)) as LocalTime;
      for (const { address, state } of views) {
        const { derived: derivedData, config } = state.setup;
        if (derivedData?.table.expiry === undefined) continue;
        const cutoff = computeExpiryCutoff(slowest, config, state.items.size);
        for (const [key, item] of listSortedEntries(state.items)) {
          const expiry = getItemExpiry(derivedData.table, item);
          if (item.value === undefined || expiry === undefined) continue;
          // TTL cannot delete an item that is prepared for a transaction, so such items are
          // skipped. `no-item-is-prepared-forever` checks them.
          if (item.extras?.transaction !== undefined) continue;
          checked += 1;
          if (expiry >= cutoff || expiry < cutoff - fiveYears) continue;
          const reason = `${address} still has ${key}, which expired at ${expiry} s`;
          return { verdict: "broken", checked, reason };
        }
      }
    }
    if (checked === 0) return { verdict: "unknown", checked, reason: "no item ever expired" };
    return {
      verdict: "holds",
      checked,
      reason: `checked ${counted(checked, "item")} with a TTL; no deletion is overdue`,
    };
  },
});

/** In seconds. TTL ignores expiry times that are more than five years in the past. */
const fiveYears = 157_680_000;
/** Extra seconds for the last write to reach every replica, and for clock skew. */
const grace = 2;

/**
 * Returns the time, in seconds, before which expired items must have been deleted. It allows for
 * the max deletion delay and a full TTL scan, which covers `ttlScanBatchSize` items per interval.
 */
function computeExpiryCutoff(
  clock: LocalTime,
  { maxTtlDeletionDelay, ttlScanInterval, ttlScanBatchSize }: Config,
  items: number,
): number {
  const scanRounds = Math.ceil((items + 1) / ttlScanBatchSize) + 1;
  const maxDelay = toSeconds(maxTtlDeletionDelay) + scanRounds * toSeconds(ttlScanInterval) + grace;
  return toSeconds(clock) - maxDelay;
}
