/** Whole numbers as people and spreadsheets write them: 1300, "1,300", "1 300", 1300.0. */

const grouped = /^\d{1,3}(?:([ \u00a0\u202f'’_])\d{3})(?:\1\d{3})*$/;
const severalGroups = /^\d{1,3}([.,])\d{3}(?:\1\d{3})+$/;
const noFraction = /^(\d+)[.,]0+$/;

/**
 * The number, or why there is none. One point or comma before three digits may set thousands apart or
 * a fraction: where fields are set apart by semicolons, a comma is the decimal one and a point sets
 * thousands apart; elsewhere it is the comma that does.
 */
export function parseWhole(text: string, decimalComma: boolean): number | string {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  if (grouped.test(text) || severalGroups.test(text)) return Number(text.replace(/\D/g, ""));
  const [, whole = "", mark, thousandth = ""] = /^(\d{1,3})([.,])(\d{3})$/.exec(text) ?? [];
  if (mark !== undefined) {
    const thousands = Number(whole + thousandth);
    if (mark === (decimalComma ? "." : ",")) return thousands;
    return `"${text}" may be ${thousands} or a fraction: expected it without "${mark}"`;
  }
  const [, digits] = noFraction.exec(text) ?? [];
  if (digits !== undefined) return Number(digits);
  if (lostDigits(text)) return digitsAreLost(text);
  const written = exponential.test(text) ? Number(text.replace(",", ".")) : Number.NaN;
  return Number.isSafeInteger(written) ? written : "";
}

const exponential = /^\d(?:[.,](\d*))?e\+?(\d+)$/i;

/** "1.7975E+12" says nothing of its last eight digits. */
export function lostDigits(text: string): boolean {
  const [, fraction = "", exponent] = exponential.exec(text) ?? [];
  return exponent !== undefined && Number(exponent) > fraction.length;
}

export const digitsAreLost = (text: string): string =>
  `"${text}" has lost its last digits: expected the whole number, as a spreadsheet saves it from a column of type number`;
