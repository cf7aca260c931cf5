/**
 * The expected items of a table, as writes create and delete them and TTL removes them. Storage,
 * index writes and TTL deletions all follow from this one population.
 */

import { maxRemembered } from "../../../sim/client/workload/created-items.ts";
import { exp, ln } from "../../../sim/kernel/random/exact-math.ts";
import { clientsPerRegion } from "../../engine/table-topology.ts";
import type { PlanInput } from "./input.ts";
import { sumBy } from "./timeline.ts";
import type { KeyClass } from "./traffic/key-shares.ts";

export interface Population {
  readonly items: number;
  /** The probability that the next request finds its item. */
  readonly hitRate: number;
  /** The number of items that TTL deletes per write request. */
  readonly expiries: number;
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

/** How requests choose their items. */
export type KeyOrder =
  | { readonly kind: "random" }
  /** Every insert has a new key, and other requests go to recent inserts. */
  | { readonly kind: "generated" }
  /** No key repeats before all have had their turn. `writeShare` is the fraction of writes. */
  | { readonly kind: "sequential"; readonly keys: number; readonly writeShare: number };

export interface PopulationRules {
  readonly order: KeyOrder;
  readonly turnover: Turnover;
  /** The seconds from an item's last write until TTL deletes it. Infinite without TTL. */
  readonly lifetime: number;
}

/** Beyond this, `exp(-x)` is negligible. */
const maxExponent = 40;

const power = (chance: number, exponent: number): number =>
  chance === 0 ? 0 : exp(Math.max(-maxExponent, exponent * ln(chance)));

/** Marks the first `items` items as present. */
export function preload(classes: readonly KeyClass[], items: number): readonly ItemClass[] {
  let remaining = items;
  return classes.flatMap(({ count, share }) => {
    const present = Math.min(count, remaining);
    remaining -= present;
    return [
      { count: present, share, present: 1 },
      { count: count - present, share, present: 0 },
    ].filter((each) => each.count > 0);
  });
}

/** An expired item is stored, and can be overwritten, until the background deletion reaches it. */
export function computeItemLifetime({ table, workload, config }: PlanInput): number {
  const values = workload.attributes?.find(({ name }) => name === table.expiry)?.values;
  return values?.kind === "instants"
    ? values.from + config.maxTtlDeletionDelay / 2e6
    : Number.POSITIVE_INFINITY;
}

/** Returns the population after `writes` write requests at an even rate over `seconds`. */
export function computePopulation(
  classes: readonly ItemClass[],
  { order, turnover, lifetime }: PopulationRules,
  writes: number,
  seconds: number,
): Population {
  // After one lifetime, the initial items have expired, and only the recent writes matter.
  const hasExpiry = seconds > lifetime;
  const initial = hasExpiry
    ? classes.map(({ count, share }) => ({ count, share, present: 0 }))
    : classes;
  const recentWrites = hasExpiry ? (writes * lifetime) / seconds : writes;
  const { items, hitRate } =
    order.kind === "generated"
      ? countGeneratedItems(initial, turnover, recentWrites)
      : order.kind === "sequential"
        ? countSequentialItems(initial, turnover, recentWrites, order)
        : countRandomItems(initial, turnover, recentWrites);
  // The number of items is then constant, so TTL deletes as many as the requests add.
  const inserts = turnover.creates * (order.kind === "generated" ? 1 : 1 - hitRate);
  const expiries = hasExpiry ? Math.max(0, inserts - turnover.deletes * hitRate) : 0;
  return { items, hitRate, expiries };
}

/** An item's last write decides whether it exists. In the long run, it does with `steadyChance`. */
function countRandomItems(
  classes: readonly ItemClass[],
  { creates, deletes }: Turnover,
  writes: number,
) {
  const changes = creates + deletes;
  const steadyChance = changes === 0 ? 0 : creates / changes;
  let [items, hitRate] = [0, 0];
  for (const { count, share, present } of classes) {
    const writesPerItem = share * changes * writes;
    const unchanged =
      present === steadyChance || writesPerItem > maxExponent ? 0 : exp(-writesPerItem);
    const existing = count * (steadyChance + (present - steadyChance) * unchanged);
    items += existing;
    hitRate += existing * share;
  }
  return { items, hitRate: Math.min(1, hitRate) };
}

function countSequentialItems(
  classes: readonly ItemClass[],
  { creates, deletes }: Turnover,
  writes: number,
  { keys, writeShare }: Extract<KeyOrder, { kind: "sequential" }>,
) {
  const changes = creates + deletes;
  const steadyChance = creates / changes;
  const passes = writes / writeShare / keys;
  const fullPasses = Math.floor(passes);
  let [items, hitRate, position] = [0, 0, 0];
  for (const { count, share, present } of classes) {
    // A pass is one turn through all keys. It changes an item with this probability.
    const changeChance = Math.min(1, keys * share * changes * writeShare);
    const progress = (passes - fullPasses - position) / (count * share);
    const visitedShare = Math.min(1, Math.max(0, progress));
    const unchanged = fullPasses === 0 ? 1 : power(1 - changeChance, fullPasses);
    items +=
      count *
      (steadyChance + (present - steadyChance) * unchanged * (1 - visitedShare * changeChance));
    if (progress >= 0) hitRate = steadyChance + (present - steadyChance) * unchanged;
    position += count * share;
  }
  return { items, hitRate };
}

function countGeneratedItems(
  classes: readonly ItemClass[],
  { creates, deletes }: Turnover,
  writes: number,
) {
  const initial = sumBy(classes, ({ count, present }) => count * present);
  // A request misses if an earlier delete chose the same recent item.
  const hitRate =
    creates === 0
      ? Math.min(1, initial)
      : computeRecentHitChance(deletes / creates, creates * writes);
  return { items: Math.max(0, initial + (creates - deletes * hitRate) * writes), hitRate };
}

/** The clients of the event simulation together remember about this many recent inserts. */
const recentItems = clientsPerRegion * maxRemembered;

function computeRecentHitChance(deletesPerInsert: number, inserts: number): number {
  if (deletesPerInsert === 0) return 1;
  // Until the clients forget old inserts, the deletes fall on fewer items.
  const early = 1 / (1 + deletesPerInsert);
  const steadyChance = (1 - exp(-Math.min(maxExponent, deletesPerInsert))) / deletesPerInsert;
  return early + (steadyChance - early) * Math.min(1, Math.max(0, inserts / recentItems - 1));
}
