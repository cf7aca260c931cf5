/**
 * Arithmetic on 38-digit decimal numbers. They are stored as strings in the canonical form that the
 * API returns: plain decimals with no redundant zeros. Equal numbers therefore have equal strings.
 */

import { canonicalNumber, parseDecimal } from "../../../parts/items/decimal.ts";

const canonicalInteger = /^(?:0|-?[1-9]\d{0,37})$/;
/** Matches integers that a double represents exactly, as it does the sum of any two. */
const smallInteger = /^-?\d{1,15}$/;

export type ParsedNumber =
  | { readonly kind: "number"; readonly text: string }
  | { readonly kind: "refused"; readonly message: string };

/**
 * Returns the canonical form of the number in `text`, or the API's error message if it is invalid.
 */
export function normalizeNumber(text: string): ParsedNumber {
  if (canonicalInteger.test(text)) return { kind: "number", text };
  const decimal = parseDecimal(text);
  if (decimal === undefined) {
    const message =
      text === ""
        ? "The parameter cannot be converted to a numeric value"
        : `The parameter cannot be converted to a numeric value: ${text}`;
    return { kind: "refused", message };
  }
  const message = findRangeError(decimal.digits.length, decimal.exponent);
  return message === undefined
    ? { kind: "number", text: canonicalNumber(text) }
    : { kind: "refused", message };
}

/**
 * Returns the API's error message if a number is out of range. The number is 0.ddd * 10^`exponent`,
 * and `digits` is its count of significant digits.
 */
function findRangeError(digits: number, exponent: number): string | undefined {
  if (digits === 0) return undefined;
  if (digits > 38) return "Attempting to store more than 38 significant digits in a Number";
  if (exponent > 126) {
    return "Number overflow. Attempting to store a number with magnitude larger than supported range";
  }
  if (exponent < -129) {
    return "Number underflow. Attempting to store a number with magnitude smaller than supported range";
  }
  return undefined;
}

/** A comparator for `sort`: returns a negative number, 0 or a positive number. */
export function compareNumbers(left: string, right: string): number {
  if (left === right) return 0;
  const negative = left.startsWith("-");
  if (negative !== right.startsWith("-")) return negative ? -1 : 1;
  const hasGreaterMagnitude = isLonger(left, right) ?? left > right;
  return hasGreaterMagnitude === negative ? -1 : 1;
}

/**
 * For two numbers with the same sign, returns whether `left` has more digits before the decimal
 * point, or undefined if they have equally many.
 */
function isLonger(left: string, right: string): boolean | undefined {
  const difference = wholeLength(left) - wholeLength(right);
  return difference === 0 ? undefined : difference > 0;
}

const wholeLength = (text: string): number => {
  const point = text.indexOf(".");
  return point === -1 ? text.length : point;
};

/** Returns the exact sum, or the reason that it cannot be stored. */
export function addNumbers(left: string, right: string): ParsedNumber {
  if (smallInteger.test(left) && smallInteger.test(right)) {
    return { kind: "number", text: String(Number(left) + Number(right)) };
  }
  const places = Math.max(countDecimalPlaces(left), countDecimalPlaces(right));
  const sum = toScaledInteger(left, places) + toScaledInteger(right, places);
  return normalizeNumber(`${sum}e-${places}`);
}

export const negateNumber = (text: string): string =>
  text === "0" ? text : text.startsWith("-") ? text.slice(1) : `-${text}`;

const countDecimalPlaces = (text: string): number => {
  const point = text.indexOf(".");
  return point === -1 ? 0 : text.length - point - 1;
};

/** Returns the number times 10^`places`. `places` must be at least its number of decimal places. */
const toScaledInteger = (text: string, places: number): bigint =>
  BigInt(text.replace(".", "") + "0".repeat(places - countDecimalPlaces(text)));
