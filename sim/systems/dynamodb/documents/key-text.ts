/**
 * Key attributes as texts in the keys' order, so that storage sorts and compares texts alone. Strings stay
 * as they are; of other types no text is read back: the item has the value.
 */

import { assertNever } from "../../../kernel/assert.ts";
import { decimalOf } from "../../../parts/decimal.ts";
import { orderedText } from "../../../parts/ordered-text.ts";
import { hexOf } from "./binary.ts";
import type { AttributeValue } from "./document.ts";

/** Of a value of type S, N or B: no other can be a key. Prefixes of binary values are prefixes here. */
export function keyText(value: AttributeValue): string {
  if ("S" in value) return value.S;
  if ("N" in value) return numberText(value.N);
  if ("B" in value) return hexOf(value.B);
  return assertNever(value as never);
}

/** Of a key of several attributes, as those of global indexes may be, in the order of the first, then the second... */
export const keyTexts = (values: readonly AttributeValue[]): string =>
  values.length === 1
    ? keyText(values[0]!)
    : values.map((value) => orderedText(keyText(value))).join("\0");

/** Sign, exponent in three digits, digits; of a negative number each of them turned, and an end. */
function numberText(text: string): string {
  const { negative, digits, exponent } = decimalOf(text)!;
  if (digits === "") return "1";
  if (!negative) return `2${exponent + 500}${digits}`;
  // Of two that begin alike the longer is the lesser: ":" follows "9".
  return `0${499 - exponent}${digits.replace(/\d/g, (digit) => String(9 - Number(digit)))}:`;
}
