/**
 * Encodes key attributes as order-preserving strings, so that storage compares only strings. String
 * keys are unchanged. Other types are never decoded, because the item holds the original value.
 */

import { assertNever } from "../../../kernel/assert.ts";
import { parseDecimal } from "../../../parts/items/decimal.ts";
import { encodeOrderedText } from "../../../parts/items/ordered-text.ts";
import { base64ToHex } from "./binary.ts";
import type { AttributeValue } from "./document.ts";

/** Encodes a key of type S, N or B. The encoding of binary values preserves prefixes. */
export function encodeKeyAttribute(value: AttributeValue): string {
  if ("S" in value) return value.S;
  if ("N" in value) return encodeNumberKey(value.N);
  if ("B" in value) return base64ToHex(value.B);
  return assertNever(value as never);
}

/**
 * Encodes a multi-attribute GSI key so that it sorts by the first attribute, then the second, and
 * so on.
 */
export const encodeKeyAttributes = (values: readonly AttributeValue[]): string =>
  values.length === 1
    ? encodeKeyAttribute(values[0]!)
    : values.map((value) => encodeOrderedText(encodeKeyAttribute(value))).join("\0");

/**
 * Encodes the sign ("0" for negative, "1" for zero, "2" for positive), the exponent and the digits.
 * The exponent is offset by 500 so that it always has three digits. For a negative number, the
 * exponent and digits are complemented and a terminator is added.
 */
function encodeNumberKey(text: string): string {
  const { negative, digits, exponent } = parseDecimal(text)!;
  if (digits === "") return "1";
  if (!negative) return `2${exponent + 500}${digits}`;
  // Of two negative numbers with a common prefix, the longer is smaller, so the terminator ":"
  // sorts after "9".
  return `0${499 - exponent}${digits.replace(/\d/g, (digit) => String(9 - Number(digit)))}:`;
}
