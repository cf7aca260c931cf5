/**
 * Finds increments to a global table that were acknowledged in one Region and then overwritten
 * from another. Last writer wins permits this, but the application loses those increments.
 */

import type { Operation } from "../../sim/client/history.ts";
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
