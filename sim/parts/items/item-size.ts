/**
 * Item size calculation and validation. Sources: the developer guide (CapacityUnitCalculations and
 * ServiceQuotas) and, for numbers and sets, measurements of the service by the dynoxide emulator
 * project (2026-08).
 */

import { parseDecimal, zeroDecimal } from "./decimal.ts";
import { utf8Length } from "./utf8.ts";

/** 400 KB, including attribute names and values. */
export const itemSizeLimit = 409_600;
/** A value can be nested in up to 31 lists and maps. The value itself is the 32nd level. */
export const nestingLimit = 32;
export const keyLimits = { partition: 2_048, sort: 1_024 } as const;

/** Returns true if a string is too long to be a key of a table or index. */
export function isKeyTooLong(role: keyof typeof keyLimits, text: string): boolean {
  const limit = keyLimits[role];
  // One UTF-16 code unit takes at most three bytes in UTF-8.
  return text.length * 3 > limit && utf8Length(text) > limit;
}

/**
 * Returns the size that is compared with the 400 KB limit for an update that sets one attribute.
 * `size` is the size of the updated item, and `keySize` is the size of its key attributes,
 * including their names.
 *
 * The result is the larger of two sizes: the item itself, and the item without its key plus an
 * overhead of 3 bytes for the update and 19 bytes for the attribute that it sets.
 */
export const updateSize = (size: number, keySize: number): number =>
  Math.max(size, size - keySize + 3 + 19);

/**
 * Returns the billed storage size. Each item or index entry adds 100 bytes of overhead, or 148 in a
 * global table.
 */
export const storedBytes = (size: number, inGlobalTable = false): number =>
  size + 100 + (inGlobalTable ? 48 : 0);

/**
 * Returns the size of a number: one byte, plus one if it is negative, plus one per two digits,
 * rounded up separately on each side of the decimal point. Leading and trailing zeros are trimmed,
 * so 100 and 0.001 each have one digit. 100.5 has three digits before the point and one after it.
 */
export function numberSize(text: string): number {
  const { negative, digits, exponent } = parseDecimal(text) ?? zeroDecimal;
  const whole = Math.min(Math.max(exponent, 0), digits.length);
  const fraction = digits.length - whole;
  return 1 + Math.ceil(whole / 2) + Math.ceil(fraction / 2) + (negative ? 1 : 0);
}
