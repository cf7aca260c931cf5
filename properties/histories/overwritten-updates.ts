/**
 * Counts increments to a global table that were acknowledged in one Region and then overwritten
 * from another. Last writer wins permits this, but the application loses those increments.
 */

import type { Operation } from "../../sim/client/history.ts";
import type { WrittenItem } from "./final-values.ts";

/**
 * Returns the minimum number of overwritten increments that explains the item's final value.
 * Returns undefined if the item was not incremented in several Regions, or if its last put
 * overlapped another write.
 */
export function countOverwrittenAdditions({
  writes,
  finalValues,
}: WrittenItem): number | undefined {
  const finalValue = finalValues.at(-1);
  if (finalValue === undefined || writes.every(({ key }) => key === writes[0]!.key))
    return undefined;
  const sums = listAdditions(writes.filter(({ outcome }) => outcome !== "fail"));
  return sums && countMinLost(sums.added, sums.total - Number(finalValue.values[0] ?? 0));
}

/** Returns the increments made in several Regions since the last put, and the expected total. */
function listAdditions(writes: readonly Operation[]) {
  const updates = writes.filter(({ kind }) => kind === "update");
  if (new Set(updates.map(({ key }) => key)).size < 2) return undefined;
  if (writes.some(({ outcome, kind }) => outcome === "info" || kind === "delete")) return undefined;
  const puts = writes.filter(({ kind }) => kind === "put");
  const lastPut = puts.reduce<Operation | undefined>(
    (one, other) => (one === undefined || other.invoked > one.invoked ? other : one),
    undefined,
  );
  const [putStart, putEnd] = [lastPut?.invoked ?? -1, lastPut?.completed ?? -1];
  // Initial data is put into every Region at the same time, so those puts count as one.
  const isSamePut = ({ kind, argument, completed }: Operation): boolean =>
    kind === "put" &&
    argument === lastPut?.argument &&
    completed !== undefined &&
    completed <= putEnd;
  const others = writes.filter((write) => write !== lastPut && !isSamePut(write));
  if (others.some(({ invoked, completed = 0 }) => invoked <= putEnd && completed >= putStart)) {
    return undefined;
  }
  const added = updates
    .filter(({ invoked }) => invoked > putEnd)
    .map((one) => Number(one.argument));
  if (added.some((amount) => !(amount > 0))) return undefined;
  return {
    added,
    total: added.reduce((sum, amount) => sum + amount, Number(lastPut?.argument ?? 0)),
  };
}

/** Returns the smallest number of increments whose amounts add up to at least `missing`. */
function countMinLost(added: readonly number[], missing: number): number {
  let remaining = missing;
  let count = 0;
  for (const amount of added.toSorted((one, other) => other - one)) {
    if (!(remaining > 0)) break;
    remaining -= amount;
    count += 1;
  }
  return count;
}
