import type { Address } from "../../../sim/kernel/role.ts";
import type { Cell, Row, Shares } from "../../../sim/systems/cassandra/rows.ts";

/** The timestamp of the latest write that left something in this row; below all stamps if none did. */
export function latestStamp({ tombstone, cells }: Row): number {
  let latest = tombstone?.stamp ?? Number.NEGATIVE_INFINITY;
  for (const { stamp } of cells) if (stamp > latest) latest = stamp;
  return latest;
}

/** What must not be in `row` once `written` has been merged into it: a sentence, or undefined. */
export function wronglyKept(row: Row, written: Row): string | undefined {
  const deleted = row.tombstone?.stamp ?? Number.NEGATIVE_INFINITY;
  if (written.tombstone !== undefined && written.tombstone.stamp > deleted) {
    return `the delete of ${written.tombstone.stamp} is missing`;
  }
  for (const { column, stamp, value, shares, expiring } of written.cells) {
    const has = row.cells.find((cell) => cell.column === column);
    if (shares !== undefined) {
      const lost = row.tombstone === undefined ? lostShare(has, shares) : undefined;
      if (lost !== undefined) return lost;
      continue;
    }
    if (has === undefined ? deleted >= stamp : has.stamp > stamp) continue;
    if (has?.stamp === stamp && has.value === value) continue;
    // Two writes at one instant: everybody has to keep the same one.
    const outlivesBy = (has?.expiring?.at ?? 0) - (expiring?.at ?? 0);
    if (has?.stamp === stamp && (outlivesBy === 0 ? isLarger(has.value, value) : outlivesBy > 0))
      continue;
    return `${value} of ${stamp} lost to ${has?.value ?? "nothing"} of ${has?.stamp ?? deleted}`;
  }
  return undefined;
}

/** Of a counter each replica's latest share is kept, whatever the timestamps say; once deleted it is gone. */
function lostShare(has: Cell | undefined, shares: Shares): string | undefined {
  for (const [node, { clock, count }] of Object.entries(shares)) {
    const kept = has?.shares?.[node as Address];
    if ((kept?.clock ?? 0) < clock) return `the ${count} that ${node} has counted are missing`;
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

/** Puts numbers below 0 above all others, as their bytes are. */
const signBit = 0x20_0000_0000_0000;

/** Drops the tombstone and the expired cells if their grace period began before this time. */
export const dropPurgeable = ({ tombstone, cells }: Row, before: number): Row => ({
  tombstone: tombstone !== undefined && tombstone.since >= before ? tombstone : undefined,
  cells: cells.filter(({ expiring }) => (expiring?.at ?? before) >= before),
});
