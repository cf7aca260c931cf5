/** Parses the values of a metrics table, which a spreadsheet may have formatted. */

import { parseWholeNumber } from "../request-log/parse-number.ts";

export type DecimalMark = "." | ",";

/** Finds the decimal mark from a value in which it cannot be a thousands separator. */
export function inferDecimalMark(values: Iterable<string>): DecimalMark | undefined {
  for (const value of values) {
    const match = /([.,])(?:\d{1,2}|\d{4,})$|(?:^0|\d{4}|\d\D\d{3})([.,])\d{3}$/.exec(value);
    const mark = match?.[1] ?? match?.[2];
    // A mark that occurs twice, as in "1,200,000", separates thousands.
    if (mark !== undefined && value.indexOf(mark) === value.lastIndexOf(mark)) {
      return mark as DecimalMark;
    }
  }
  return undefined;
}

/**
 * Returns the value or an error message.
 *
 * @param mark the file's decimal mark, if one of its values shows it
 * @param hasSemicolons true if semicolons separate the cells, which suggests a decimal comma
 */
export function parseMetricValue(
  text: string,
  mark: DecimalMark | undefined,
  hasSemicolons: boolean,
): number | string {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  // Rounding a sum to the digits of scientific notation changes it very little.
  if (/^\d(?:[.,]\d+)?e[+-]?\d\d?$/i.test(text)) return Number(text.replace(",", "."));
  const at = mark === undefined ? -1 : text.lastIndexOf(mark);
  const fraction = at < 0 ? "0" : text.slice(at + 1);
  const decimalComma = mark === undefined ? hasSemicolons : mark === ",";
  const whole = parseWholeNumber(at < 0 ? text : text.slice(0, at), decimalComma);
  if (whole === "" || !/^\d+$/.test(fraction)) {
    return `expected a number of at least 0, got "${text.slice(0, 40)}"`;
  }
  return typeof whole === "string" ? whole : whole + Number(`0.${fraction}`);
}
