/**
 * Determines from an item's TTL attribute when it expires and when it is deleted (developer guide,
 * TTL).
 */

import { type Duration, type LocalTime, toSeconds } from "../../../kernel/time.ts";
import { keyHash } from "../../../parts/items/key-hash.ts";
import type { Document } from "../documents/document.ts";
import { getAttribute } from "../documents/path.ts";
import type { Item } from "../messages/records.ts";
import type { ExpirySpec } from "../tables.ts";

/** Timestamps more than five years in the past are ignored. */
const maxAgeSeconds = 5 * 365 * 86_400;

/** Returns the expiry time in seconds, or undefined if the item never expires. */
export function getItemExpiry(
  { value, extras }: Pick<Item, "value" | "extras">,
  attribute: string,
): number | undefined {
  const ttlValue = extras?.attributes?.[attribute];
  return value === undefined || typeof ttlValue !== "number" ? undefined : ttlValue;
}

/**
 * Returns a document's expiry time, converted from Unix seconds to simulation seconds. `began` is
 * the Unix time at which the simulation started.
 */
export function getDocumentExpiry(
  { value }: Pick<Item, "value">,
  { attribute, began = 0 }: ExpirySpec,
): number | undefined {
  if (value === undefined) return undefined;
  const ttlValue = getAttribute(JSON.parse(String(value)) as Document, attribute);
  return ttlValue !== undefined && "N" in ttlValue ? Number(ttlValue.N) - began : undefined;
}

/** @param ignoresAgeLimit injects a bug that also expires timestamps more than five years old */
export function hasExpired(expiry: number, now: LocalTime, ignoresAgeLimit = false): boolean {
  const age = toSeconds(now) - expiry;
  return age > 0 && (ignoresAgeLimit || age <= maxAgeSeconds);
}

/**
 * Returns the seconds from an item's expiry until its deletion is due, uniform from 0 to
 * `maxDelay`. It is derived from the item, so every leader computes the same delay.
 */
export function computeDeletionDelay(key: string, expiry: number, maxDelay: Duration): number {
  // Map the first 32 bits of the hash to [0, 1).
  const fraction = Number.parseInt(keyHash(`${key} ${expiry}`).slice(0, 8), 16) / 0x1_0000_0000;
  return fraction * toSeconds(maxDelay);
}
