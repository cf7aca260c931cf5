/** The expected number of items in a table, as writes create and delete them. */

import { exp, ln } from "../../../sim/kernel/random/exact-math.ts";
import type { KeyClass } from "./key-shares.ts";
import { sumBy } from "./timeline.ts";

export interface Population {
  readonly items: number;
  /** The probability that a request finds its item. */
  readonly found: number;
}

/** Items that are equally popular, and the fraction of them that exist at the start. */
export interface ItemClass extends KeyClass {
  readonly present: number;
}

/** The number of items that an average write request would create and delete. */
export interface Turnover {
  readonly creates: number;
  readonly deletes: number;
}

/** Marks the first `items` items as present. */
export function preload(classes: readonly KeyClass[], items: number): readonly ItemClass[] {
  let left = items;
  return classes.flatMap(({ count, share }) => {
    const present = Math.min(count, left);
    left -= present;
    return [
      { count: present, share, present: 1 },
      { count: count - present, share, present: 0 },
    ].filter((each) => each.count > 0);
  });
}

/** An item exists if its last write created it, or if it was preloaded and has had no write. */
export function computePopulation(
  classes: readonly ItemClass[],
  { creates, deletes }: Turnover,
  writes: number,
): Population {
  const changes = creates + deletes;
  const settled = changes === 0 ? 0 : creates / changes;
  let [items, found] = [0, 0];
  for (const { count, share, present } of classes) {
    const touches = share * changes * writes;
    const untouched = present === settled || touches > 40 ? 0 : exp(-touches);
    const existing = count * (settled + (present - settled) * untouched);
    items += existing;
    found += existing * share;
  }
  return { items, found: Math.min(1, found) };
}

/**
 * Returns the number of items if requests visit `keys` partition keys in order, so that no key
 * repeats before all have had their turn.
 *
 * @param writeShare the fraction of requests that are writes
 */
export function countSequentialItems(
  classes: readonly ItemClass[],
  { creates, deletes }: Turnover,
  writes: number,
  { keys, writeShare }: { readonly keys: number; readonly writeShare: number },
): number {
  const changes = creates + deletes;
  const settled = changes === 0 ? 0 : creates / changes;
  const passes = changes === 0 ? 0 : writes / writeShare / keys;
  const completed = Math.floor(passes);
  let [items, position] = [0, 0];
  for (const { count, share, present } of classes) {
    // This is the probability that one pass changes an item.
    const chance = Math.min(1, keys * share * changes * writeShare);
    const visited = Math.min(1, Math.max(0, (passes - completed - position) / (count * share)));
    const missed =
      completed === 0 ? 1 : chance === 1 ? 0 : exp(Math.max(-40, completed * ln(1 - chance)));
    items += count * (settled + (present - settled) * missed * (1 - visited * chance));
    position += count * share;
  }
  return items;
}

/** With generated keys, every insert adds an item, and other requests go to recent inserts. */
export function computeGeneratedPopulation(
  classes: readonly ItemClass[],
  { creates, deletes }: Turnover,
  writes: number,
): Population {
  const initial = sumBy(classes, ({ count, present }) => count * present);
  // A request misses if an earlier delete chose the same recent item.
  const found = creates === 0 ? Math.min(1, initial) : computeRecentHitChance(deletes / creates);
  return { items: Math.max(0, initial + (creates - deletes * found) * writes), found };
}

const computeRecentHitChance = (deletesPerInsert: number): number =>
  deletesPerInsert === 0 ? 1 : (1 - exp(-Math.min(40, deletesPerInsert))) / deletesPerInsert;
