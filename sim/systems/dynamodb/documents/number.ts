/**
 * Numbers of 38 decimal digits as texts in their one spelling: plain decimals without zeros to trim, as the
 * API gives them back. Texts equal as numbers are equal as texts.
 */

import { canonicalNumber, decimalOf } from "../../../parts/decimal.ts";

const plain = /^(?:0|-?[1-9]\d{0,37})$/;
/** Exact as a number of JavaScript, and so is the sum of two. */
const small = /^-?\d{1,15}$/;

export type Spelled =
  | { readonly kind: "number"; readonly text: string }
  | { readonly kind: "refused"; readonly message: string };

/** The one spelling of the number that `text` spells, or the API's reason to refuse it. */
export function spelledNumber(text: string): Spelled {
  if (plain.test(text)) return { kind: "number", text };
  const decimal = decimalOf(text);
  if (decimal === undefined) {
    const message =
      text === ""
        ? "The parameter cannot be converted to a numeric value"
        : `The parameter cannot be converted to a numeric value: ${text}`;
    return { kind: "refused", message };
  }
  const message = whyOutOfRange(decimal.digits.length, decimal.exponent);
  return message === undefined
    ? { kind: "number", text: canonicalNumber(text) }
    : { kind: "refused", message };
}

/** Of 0.digits times ten to the `exponent`. */
function whyOutOfRange(digits: number, exponent: number): string | undefined {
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

/** Below 0, 0 or above 0, as `sort` wants it. */
export function compareNumbers(left: string, right: string): number {
  if (left === right) return 0;
  const negative = left.startsWith("-");
  if (negative !== right.startsWith("-")) return negative ? -1 : 1;
  const greater = isLonger(left, right) ?? left > right;
  return greater === negative ? -1 : 1;
}

/** Of two numbers with one sign, whose magnitude has more digits before the point; undefined: neither's. */
function isLonger(left: string, right: string): boolean | undefined {
  const difference = wholeLength(left) - wholeLength(right);
  return difference === 0 ? undefined : difference > 0;
}

const wholeLength = (text: string): number => {
  const point = text.indexOf(".");
  return point === -1 ? text.length : point;
};

/** The sum, exact, or why it cannot be stored. */
export function addNumbers(left: string, right: string): Spelled {
  if (small.test(left) && small.test(right)) {
    return { kind: "number", text: String(Number(left) + Number(right)) };
  }
  const places = Math.max(placesOf(left), placesOf(right));
  const sum = scaled(left, places) + scaled(right, places);
  return spelledNumber(`${sum}e-${places}`);
}

export const negated = (text: string): string =>
  text === "0" ? text : text.startsWith("-") ? text.slice(1) : `-${text}`;

/** How many digits follow the point. */
const placesOf = (text: string): number => {
  const point = text.indexOf(".");
  return point === -1 ? 0 : text.length - point - 1;
};

/** The number times ten to the `places`, which are at least its own. */
const scaled = (text: string, places: number): bigint =>
  BigInt(text.replace(".", "") + "0".repeat(places - placesOf(text)));
