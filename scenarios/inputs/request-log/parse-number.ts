/**
 * Parses whole numbers in the formats that people and spreadsheets use: 1300, "1,300", "1 300",
 * 1300.0.
 */

const groupedBySpaceOrQuote = /^\d{1,3}(?:([ \u00a0\u202f'’_])\d{3})(?:\1\d{3})*$/;
const groupedByPointOrComma = /^\d{1,3}([.,])\d{3}(?:\1\d{3})+$/;
const zeroFraction = /^(\d+)[.,]0+$/;

/**
 * Returns the number, an error message, or "" if the text is not a whole number. A single point or
 * comma before three digits could be a thousands separator or a decimal mark. In
 * semicolon-separated files the thousands separator is the point, and elsewhere it is the comma.
 */
export function parseWholeNumber(text: string, decimalComma: boolean): number | string {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  if (groupedBySpaceOrQuote.test(text) || groupedByPointOrComma.test(text))
    return Number(text.replace(/\D/g, ""));
  const [, whole = "", separator, lastDigits = ""] = /^(\d{1,3})([.,])(\d{3})$/.exec(text) ?? [];
  if (separator !== undefined) {
    const thousands = Number(whole + lastDigits);
    if (separator === (decimalComma ? "." : ",")) return thousands;
    return `ambiguous number "${text}": it could be ${thousands} or a decimal fraction; write it without "${separator}"`;
  }
  const [, digits] = zeroFraction.exec(text) ?? [];
  if (digits !== undefined) return Number(digits);
  if (hasLostDigits(text)) return formatLostDigitsError(text);
  const value = exponential.test(text) ? Number(text.replace(",", ".")) : Number.NaN;
  return Number.isSafeInteger(value) ? value : "";
}

const exponential = /^\d(?:[.,](\d*))?e\+?(\d+)$/i;

/**
 * True if scientific notation has dropped digits. For example, "1.7975E+12" lacks its last eight.
 */
export function hasLostDigits(text: string): boolean {
  const [, fraction = "", exponent] = exponential.exec(text) ?? [];
  return exponent !== undefined && Number(exponent) > fraction.length;
}

export const formatLostDigitsError = (text: string): string =>
  `"${text}" lost its last digits in scientific notation: format the spreadsheet column as a number and export it again`;
