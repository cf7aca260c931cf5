/**
 * The checker's own implementation of Cassandra's last-write-wins merge rules. A cell's `stamp` is
 * its write timestamp, and `expiring.at` is its TTL expiry time. A counter cell has `shares`, one
 * subtotal per replica.
 */

import type { Address } from "../../../../sim/kernel/role.ts";
import type { Cell, Row, Shares } from "../../../../sim/systems/cassandra/rows.ts";

/**
 * The timestamp of the row's latest cell or tombstone, or negative infinity if the row is empty.
 */
export function getLatestTimestamp({ tombstone, cells }: Row): number {
  let latest = tombstone?.stamp ?? Number.NEGATIVE_INFINITY;
  for (const { stamp } of cells) if (stamp > latest) latest = stamp;
  return latest;
}

/** Describes why `row` is not a valid result of merging `written` into it, or returns undefined. */
export function findMergeError(row: Row, written: Row): string | undefined {
  const tombstoneTimestamp = row.tombstone?.stamp ?? Number.NEGATIVE_INFINITY;
  if (written.tombstone !== undefined && written.tombstone.stamp > tombstoneTimestamp) {
    return `the delete with timestamp ${written.tombstone.stamp} is missing`;
  }
  for (const { column, stamp, value, shares, expiring } of written.cells) {
    const stored = row.cells.find((cell) => cell.column === column);
    if (shares !== undefined) {
      const lost = row.tombstone === undefined ? findLostShare(stored, shares) : undefined;
      if (lost !== undefined) return lost;
      continue;
    }
    if (stored === undefined ? tombstoneTimestamp >= stamp : stored.stamp > stamp) continue;
    if (stored?.stamp === stamp && stored.value === value) continue;
    // If two writes have the same timestamp, all replicas must break the tie in the same way: the
    // later expiry wins, and then the larger value.
    const outlivesBy = (stored?.expiring?.at ?? 0) - (expiring?.at ?? 0);
    if (
      stored?.stamp === stamp &&
      (outlivesBy === 0 ? isLarger(stored.value, value) : outlivesBy > 0)
    )
      continue;
    return `${value} with timestamp ${stamp} was replaced by ${stored?.value ?? "no value"} with timestamp ${stored?.stamp ?? tombstoneTimestamp}`;
  }
  return undefined;
}

/**
 * A counter keeps each replica's latest share regardless of timestamps. A deleted counter stays
 * deleted.
 */
function findLostShare(stored: Cell | undefined, shares: Shares): string | undefined {
  for (const [node, { clock, count }] of Object.entries(shares)) {
    const storedShare = stored?.shares?.[node as Address];
    if ((storedShare?.clock ?? 0) < clock)
      return `the counter share of ${node}, with count ${count}, is missing`;
  }
  return undefined;
}

const isLarger = (
  one: string | number | undefined,
  other: string | number | undefined,
): boolean => {
  if (one === undefined || other === undefined) return one === undefined;
  if (typeof one === "number" && typeof other === "number") {
    const unsigned = (value: number): number => (value < 0 ? value + signBit : value);
    return unsigned(one) > unsigned(other);
  }
  return String(one) > String(other);
};

/** Added to negative numbers so that they sort above all others, as they do in byte order. */
const signBit = 0x20_0000_0000_0000;

/** Drops the tombstone and the expired cells whose grace period began earlier than `before`. */
export const dropPurgeable = ({ tombstone, cells }: Row, before: number): Row => ({
  tombstone: tombstone !== undefined && tombstone.since >= before ? tombstone : undefined,
  cells: cells.filter(({ expiring }) => (expiring?.at ?? before) >= before),
});
