/** Parsing and canonical formatting of decimal numbers of any precision. */

/** A normalized decimal number with the value `0.digits` * 10^`exponent`. Zero has no digits. */
export interface Decimal {
  readonly negative: boolean;
  /** The significant digits, without leading or trailing zeros. */
  readonly digits: string;
  readonly exponent: number;
}

export const zeroDecimal: Decimal = { negative: false, digits: "", exponent: 0 };

const numberPattern = /^([+-]?)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d{1,9}))?$/;

/** Parses a decimal number of any size. Returns undefined if the text is not a number. */
export function parseDecimal(text: string): Decimal | undefined {
  const [, sign, whole = "", fraction = "", exponent = "0"] = numberPattern.exec(text) ?? [];
  if (sign === undefined || whole + fraction === "") return undefined;
  const withoutLeadingZeros = (whole + fraction).replace(/^0+/, "");
  const digits = trimTrailingZeros(withoutLeadingZeros);
  if (digits === "") return zeroDecimal;
  const point = whole.length - (whole.length + fraction.length - withoutLeadingZeros.length);
  return { negative: sign === "-", digits, exponent: Number(exponent) + point };
}

/** Uses a loop because a regular expression would restart at every zero and take quadratic time. */
function trimTrailingZeros(digits: string): string {
  let end = digits.length;
  while (digits[end - 1] === "0") end -= 1;
  return digits.slice(0, end);
}

/**
 * Returns the canonical form of a valid number: plain decimal notation, with no redundant zeros and
 * no "-0".
 */
export function canonicalNumber(text: string): string {
  const { negative, digits, exponent } = parseDecimal(text) ?? zeroDecimal;
  if (digits === "") return "0";
  const padded = exponent <= 0 ? "0".repeat(1 - exponent) + digits : digits.padEnd(exponent, "0");
  const point = Math.max(1, exponent);
  const fraction = padded.slice(point);
  return (negative ? "-" : "") + padded.slice(0, point) + (fraction === "" ? "" : `.${fraction}`);
}
