/**
 * Returns an item's size in bytes, including attribute names (developer guide,
 * CapacityUnitCalculations). Each list or map adds 3 bytes, plus 1 per element.
 */

import { utf8Length } from "../../../parts/items/utf8.ts";
import { base64Bytes } from "./binary.ts";
import type { AttributeValue, Document } from "./document.ts";

export function documentSize(document: Document): number {
  let bytes = 0;
  for (const name of Object.keys(document)) bytes += utf8Length(name) + valueSize(document[name]!);
  return bytes;
}

/** Returns the size of a value, excluding its attribute name. */
export function valueSize(value: AttributeValue): number {
  if ("S" in value) return utf8Length(value.S);
  if ("N" in value) return numberBytes(value.N);
  if ("B" in value) return base64Bytes(value.B);
  if ("M" in value) return containerBytes + Object.keys(value.M).length + documentSize(value.M);
  if ("L" in value) return containerBytes + value.L.length + sum(value.L, valueSize);
  if ("SS" in value) return sum(value.SS, utf8Length);
  if ("NS" in value) return sum(value.NS, numberBytes);
  if ("BS" in value) return sum(value.BS, base64Bytes);
  return 1;
}

/**
 * Like `numberSize`, but for a number in canonical form: one byte, plus one if it is negative, plus
 * one per two digits, rounded up on each side of the decimal point. Leading and trailing zeros are
 * excluded.
 */
function numberBytes(text: string): number {
  const signLength = text.startsWith("-") ? 1 : 0;
  const point = text.indexOf(".");
  if (point === -1) {
    let end = text.length;
    while (end > signLength && text.charCodeAt(end - 1) === zero) end -= 1;
    return 1 + signLength + countDigitPairs(end - signLength);
  }
  let firstFractionDigit = point + 1;
  const isBelowOne = text.charCodeAt(signLength) === zero;
  while (isBelowOne && text.charCodeAt(firstFractionDigit) === zero) firstFractionDigit += 1;
  const integerDigits = isBelowOne ? 0 : point - signLength;
  return (
    1 +
    signLength +
    countDigitPairs(integerDigits) +
    countDigitPairs(text.length - firstFractionDigit)
  );
}

const countDigitPairs = (digits: number): number => (digits + 1) >> 1;

const containerBytes = 3;
const zero = "0".charCodeAt(0);

function sum<Value>(values: readonly Value[], size: (value: Value) => number): number {
  let total = 0;
  for (const value of values) total += size(value);
  return total;
}
