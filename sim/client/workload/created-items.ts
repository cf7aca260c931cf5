/**
 * Tracks the items that a client created recently, for workloads with generated keys
 * (time-sortable, random or incrementing IDs). Such keys cannot be guessed, so reads choose among
 * the remembered items.
 */

import type { ItemKey } from "../../parts/requests/item-key.ts";

export interface CreatedItem extends ItemKey {
  /** True if the item holds a number. Updates go only to such items, and puts go to the others. */
  readonly counter: boolean;
}

/** Oldest first. Plain data. */
export type CreatedItems = CreatedItem[];

export const maxRemembered = 64;

/** Remembers an item, and forgets the oldest if there are too many. */
export function rememberCreatedItem(created: CreatedItems, item: CreatedItem): void {
  created.push(item);
  if (created.length > maxRemembered) created.shift();
}

/**
 * Picks a remembered item of the given kind uniformly at random. Returns undefined if there is
 * none.
 */
export function pickCreatedItem(
  created: CreatedItems | undefined,
  counter: boolean,
  u32: () => number,
): CreatedItem | undefined {
  const matching = (created ?? []).filter((item) => item.counter === counter);
  if (matching.length === 0) return undefined;
  return matching[Math.floor((u32() / 0x1_0000_0000) * matching.length)];
}
