/**
 * What an item weighs, and why it may be refused (developer guide, CapacityUnitCalculations and
 * ServiceQuotas; numbers and sets as measured on the service by the emulator dynoxide, 2026-08).
 */

import { decimalOf } from "./decimal.ts";
import { utf8Length } from "./utf8.ts";

/** 400 KB, names and values. */
export const itemSizeLimit = 409_600;
/** A value may lie in 31 lists and maps: it is itself the 32nd level. */
export const nestingLimit = 32;
export const keyLimits = { partition: 2_048, sort: 1_024 } as const;

/** Whether a text is too long for a key; of a table or of an index. */
export function isTooLongFor(role: keyof typeof keyLimits, text: string): boolean {
  const limit = keyLimits[role];
  // No sign takes more than three bytes for each unit of its length.
  return text.length * 3 > limit && utf8Length(text) > limit;
}

/**
 * What an update that sets one attribute is held against the limit of 400 KB with: `size` is the whole
 * item's, as it is left, `keySize` that of its key attributes, names included.
 */
export const updateSize = (size: number, keySize: number): number =>
  Math.max(size, size - keySize + 3 + 19);

/** Bytes that storage is billed for: 100 more per item or index entry, 148 in a global table. */
export const storedBytes = (size: number, inGlobalTable = false): number =>
  size + 100 + (inGlobalTable ? 48 : 0);

/**
 * One byte, one for a sign, and one for each two digits begun, on either side of the point for
 * itself. Zeros at the ends are trimmed: 100 has one digit, 0.001 has one, 100.5 has three and one.
 */
export function numberSize(text: string): number {
  const { negative, digits, exponent } = decimalOf(text) ?? {
    negative: false,
    digits: "",
    exponent: 0,
  };
  const whole = Math.min(Math.max(exponent, 0), digits.length);
  const fraction = digits.length - whole;
  return 1 + Math.ceil(whole / 2) + Math.ceil(fraction / 2) + (negative ? 1 : 0);
}
