/**
 * Finds the increments and conditional writes to a global table that were acknowledged in one
 * Region and then overwritten from another. Last writer wins permits this, but the application
 * loses them.
 */

import type { History, Operation } from "../../sim/client/history.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { findLostAdditions } from "./counter-bounds.ts";
import type { WrittenItem } from "./final-values.ts";

/** Returns undefined unless the item was incremented, and written in several Regions. */
export function findOverwrittenAdditions({ writes, finalValues }: WrittenItem) {
  const finalValue = finalValues.at(-1);
  if (finalValue === undefined || !isMultiRegionCounter(writes)) return undefined;
  const acknowledged = writes.filter(({ outcome }) => outcome === "ok");
  return findLostAdditions(writes, acknowledged, finalValue);
}

export const isMultiRegionCounter = (writes: readonly Operation[]): boolean =>
  writes.some(({ kind, outcome }) => kind === "update" && outcome !== "fail") &&
  writes.some(({ key }) => key !== writes[0]!.key) &&
  writes.every(({ kind, argument }) => kind === "delete" || typeof argument === "number");

/**
 * Returns a function that finds an item's acknowledged conditional writes that a Region replaced
 * before it had received them, each with the request that replaced it. Returns undefined if the
 * Regions had no conflict.
 */
export function indexReplacedConditionalWrites({ scopes }: History) {
  if (scopes?.regionConflicts === undefined) return undefined;
  const conflicts = groupBy(scopes.regionConflicts, ({ request }) => request as number);
  return ({ writes }: WrittenItem): ReadonlyMap<Operation, number | undefined> => {
    const replaced = new Map<Operation, number | undefined>();
    const requests = new Set<number>(writes.map(({ request }) => request));
    for (const write of writes) {
      if (write.outcome !== "ok" || write.condition === undefined) continue;
      // A transaction can have conflicts on its other items. A TTL delete has a negative ID.
      const conflict = conflicts
        .get(write.request)
        ?.find(({ replacedBy = -1 }) => replacedBy < 0 || requests.has(replacedBy));
      if (conflict) replaced.set(write, conflict.replacedBy);
    }
    return replaced;
  };
}
