/** Generates the attributes that puts give their items, for use as index keys. */

import { type LocalTime, toSeconds } from "../../kernel/time.ts";
import { keyHash } from "../../parts/items/key-hash.ts";
import { type ItemKey, itemName, sortKeyBytes } from "../../parts/requests/item-key.ts";
import type { Attributes, SortKey } from "../../parts/requests/operation.ts";
import type { Call } from "../call.ts";
import { chooseKeyName, drawBelow, drawChance, type KeyChoice } from "./keys.ts";

/**
 * A time in whole seconds on the client's clock, uniformly between `from` and `below` seconds from
 * now.
 */
export interface RelativeTimeRange {
  readonly kind: "instants";
  readonly from: number;
  readonly below: number;
}

/** Describes one attribute: its values, and the fraction of items that have it. */
export interface AttributeChoice {
  readonly name: string;
  /** The values: strings chosen like keys, integers below a bound, or times for a TTL. */
  readonly values:
    | KeyChoice
    | { readonly kind: "numbers"; readonly below: number }
    | RelativeTimeRange;
  /** Fraction of puts that omit the attribute. Default 0. */
  readonly absent?: number;
  /** If true, the value is derived from the item's key, so no put changes it. Default false. */
  readonly stays?: boolean;
  /** Replaces the item's table in that derivation, so that all databases and Regions agree. */
  readonly seedTable?: string;
  /** If true, the attribute is not an index key, so preloaded items may have it. Default false. */
  readonly unindexed?: boolean;
  /**
   * If true, every item has this index key from its creation, also if it is preloaded or an update
   * creates it. By default only puts add it.
   */
  readonly onEveryItem?: boolean;
}

/** Adds attributes to a put or update, and adds their size to the item's. */
export function withAttributes(
  call: Call,
  choices: readonly AttributeChoice[],
  u32: () => number,
  at: LocalTime,
): Call {
  if (call.kind === "update") return withIndexKeys(call, choices);
  if (call.kind !== "put") return call;
  const attributes = drawAttributes(call, choices, u32, at);
  return Object.assign({}, call, { attributes, bytes: call.bytes + attributeBytes(attributes) });
}

/**
 * Makes an update set the index keys that every item has, in case it creates the item. An existing
 * item already has the same values.
 */
export function withIndexKeys<Update extends ItemKey & { bytes: number; sets?: Attributes }>(
  update: Update,
  choices: readonly AttributeChoice[],
): Update {
  const indexKeys = choices.filter(({ onEveryItem }) => onEveryItem === true);
  if (indexKeys.length === 0) return update;
  // A TTL attribute gets the value of a preloaded item, so that the update does not extend it.
  const sets = { ...drawInitialAttributes(update, indexKeys), ...update.sets };
  return { ...update, sets, bytes: update.bytes + attributeBytes(sets) };
}

/** Returns attributes that depend only on the item's key. */
export function drawInitialAttributes(
  item: ItemKey,
  choices: readonly AttributeChoice[],
): Attributes {
  const fixed = choices.map((choice) => ({ ...choice, stays: true }));
  return drawAttributes(item, fixed, () => 0, 0 as LocalTime);
}

export function drawAttributes(
  item: ItemKey,
  choices: readonly AttributeChoice[],
  u32: () => number,
  at: LocalTime,
): Attributes {
  const attributes: Record<string, SortKey> = {};
  for (const choice of choices) {
    const value = drawOptionalValue(choice, item, u32, at);
    if (value !== undefined) attributes[choice.name] = value;
  }
  return attributes;
}

function drawOptionalValue(
  choice: AttributeChoice,
  item: ItemKey,
  u32: () => number,
  at: LocalTime,
): SortKey | undefined {
  const { seedTable: table } = choice;
  const seedItem =
    table === undefined
      ? item
      : { table, key: item.key, ...(item.sort !== undefined && { sort: item.sort }) };
  const source =
    choice.stays === true ? createSeededSource(`${itemName(seedItem)} ${choice.name}`) : u32;
  return drawChance(choice.absent ?? 0, source) ? undefined : drawValue(choice, source, at);
}

export function drawValue(choice: AttributeChoice, u32: () => number, at: LocalTime): SortKey {
  const { values, unindexed } = choice;
  if (values.kind === "numbers") return drawBelow(values.below, u32);
  if (values.kind === "instants") {
    const { from, below } = values;
    return Math.floor(toSeconds(at)) + from + drawBelow(below - from, u32);
  }
  const purpose = { inserts: false, counter: false };
  // Sequential values of an index key follow the clock, like a timestamp.
  const next = unindexed ? 0 : Math.max(0, at);
  return chooseKeyName(values, { next, stride: 1 }, purpose, u32);
}

function createSeededSource(text: string): () => number {
  let draws = 0;
  return () => {
    draws += 1;
    return Number.parseInt(keyHash(`${text} ${draws}`).slice(0, 8), 16);
  };
}

/** Returns the total size of the attribute names and values, in bytes. */
export const attributeBytes = (attributes: Attributes): number =>
  Object.entries(attributes).reduce(
    (sum, [name, value]) => sum + name.length + sortKeyBytes(value),
    0,
  );
