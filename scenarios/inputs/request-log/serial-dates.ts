/** Tells spreadsheet serial dates, which count days since 1900, from numbers of seconds. */

import type { TimeUnit } from "./timestamp.ts";

/** True for a number that is a date from 2000 to 2099 in a spreadsheet. */
export function isSerialDate(text: string): boolean {
  if (!/^\d{5}(?:[.,]\d+)?$/.test(text)) return false;
  const days = Number.parseInt(text, 10);
  return days >= 36_526 && days < 73_051;
}

export interface InferredTimeUnit {
  readonly unit: TimeUnit | undefined;
  readonly remarks: readonly string[];
}

/**
 * Decides from the first timestamps of a log whether they are serial dates. The same numbers could
 * be seconds since midnight, but clocks print at most six decimals, and spreadsheets print more.
 *
 * @throws RangeError if both readings are plausible
 */
export function inferSerialDates(sample: readonly string[]): InferredTimeUnit {
  const texts = sample.filter((text) => /^\d/.test(text));
  if (texts.length === 0 || !texts.every(isSerialDate)) return { unit: undefined, remarks: [] };
  const longest = texts.reduce((one, other) => (other.length > one.length ? other : one));
  const decimals = longest.length - "46200.".length;
  const values = texts.map((text) => Number(text.replace(",", ".")));
  const isWithinADay = Math.max(...values) - Math.min(...values) < 1;
  if (decimals > 6 && isWithinADay) {
    const remark = `times such as ${longest} were read as spreadsheet dates; name the column time_s if they are seconds`;
    return { unit: "days", remarks: [remark] };
  }
  if (decimals <= 3) {
    const remark = `times such as ${longest} were read as seconds; name the column time_days if they are spreadsheet dates`;
    return { unit: undefined, remarks: [remark] };
  }
  throw new RangeError(
    `ambiguous time "${longest}": name the column time_s if it is in seconds, or time_days if it is a spreadsheet date`,
  );
}
