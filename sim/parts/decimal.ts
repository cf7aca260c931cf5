/** Parsing and canonical formatting of decimal numbers of any precision. */

/** A number without its spelling: `0.digits` times ten to the `exponent`; no digits: zero. */
export interface Decimal {
  readonly negative: boolean;
  /** Neither end is a zero. */
  readonly digits: string;
  readonly exponent: number;
}

const spelling = /^([+-]?)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d{1,9}))?$/;

/** The number that the text spells, of whatever size; undefined: it spells none. */
export function decimalOf(text: string): Decimal | undefined {
  const [, sign, whole = "", fraction = "", exponent = "0"] = spelling.exec(text) ?? [];
  if (sign === undefined || whole + fraction === "") return undefined;
  const leading = (whole + fraction).replace(/^0+/, "");
  const digits = withoutLastZeros(leading);
  if (digits === "") return { negative: false, digits, exponent: 0 };
  const point = whole.length - (whole.length + fraction.length - leading.length);
  return { negative: sign === "-", digits, exponent: Number(exponent) + point };
}

/** In one pass: a pattern would begin again at every zero. */
function withoutLastZeros(digits: string): string {
  let end = digits.length;
  while (digits[end - 1] === "0") end -= 1;
  return digits.slice(0, end);
}

/** The one spelling of a number: plain decimals, no zeros to trim, no "-0". The text spells one. */
export function canonicalNumber(text: string): string {
  const { negative, digits, exponent } = decimalOf(text) ?? {
    negative: false,
    digits: "",
    exponent: 0,
  };
  if (digits === "") return "0";
  const padded = exponent <= 0 ? "0".repeat(1 - exponent) + digits : digits.padEnd(exponent, "0");
  const point = Math.max(1, exponent);
  const fraction = padded.slice(point);
  return (negative ? "-" : "") + padded.slice(0, point) + (fraction === "" ? "" : `.${fraction}`);
}
