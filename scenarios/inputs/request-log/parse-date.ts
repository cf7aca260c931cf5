/**
 * Parses dates with times, in the formats that spreadsheets, servers and people use, to µs since
 * 1970.
 */

import { toUtcMidnight } from "./timestamp.ts";

/** Whether the day or the month comes first in a date that ends with the year. */
export type DateOrder = "day-first" | "month-first";

const timeOfDay =
  /^(\d\d?):(\d\d)(?::(\d\d(?:[.,]\d+)?))?\s*(?:([ap])\.?m\.?)?\s*(?:Z|UTC|GMT|(?:UTC|GMT)?([+-])(\d\d):?(\d\d))?(?:\s*\(?UTC\)?)?$/i;

const yearFirst = /^(\d{4})([-/.])(\d\d?)\2(\d\d?)(?:T|,?\s+)(.*)$/i;
const yearLast = /^(\d\d?)([-/.])(\d\d?)\2(\d{4}|\d\d),?\s+(.*)$/;
const dayMonthYear =
  /^(?:[a-z]{3,9},?\s+)?(\d\d?)[-/ ]([a-z]{3,9})\.?,?[-/ ](\d{4}|\d\d)(?::|,?\s+)(.*)$/i;
const monthDayYear = /^(?:[a-z]{3,9},?\s+)?([a-z]{3,9})\.?\s+(\d\d?),?\s+(\d{4}),?\s+(.*)$/i;
/** The output format of `date`, with the year last. */
const monthDayTimeYear =
  /^[a-z]{3}\s+([a-z]{3})\s+(\d\d?)\s+(\d\d:\d\d:\d\d)\s+(?:(UTC|GMT)\s+)?(\d{4})$/i;

const months = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const parseMonth = (name: string): number => months.indexOf(name.slice(0, 3).toLowerCase()) + 1;

/**
 * Returns the time in µs, an error message if the date is ambiguous, or "" if the text is not a
 * date with a time.
 *
 * @param order how to read dates such as 01/02/2024, or undefined if unknown
 */
export function parseWrittenDate(text: string, order: DateOrder | undefined): number | string {
  let match = yearFirst.exec(text);
  if (match !== null) {
    return toEpochMicros(Number(match[1]), Number(match[3]), Number(match[4]), match[5]!);
  }
  match = yearLast.exec(text);
  if (match !== null) return parseYearLastDate(text, match, order);
  match = dayMonthYear.exec(text);
  if (match !== null) {
    return toEpochMicros(fullYear(match[3]!), parseMonth(match[2]!), Number(match[1]), match[4]!);
  }
  match = monthDayTimeYear.exec(text);
  if (match !== null) {
    return toEpochMicros(Number(match[5]), parseMonth(match[1]!), Number(match[2]), match[3]!);
  }
  match = monthDayYear.exec(text);
  if (match !== null) {
    return toEpochMicros(Number(match[3]), parseMonth(match[1]!), Number(match[2]), match[4]!);
  }
  return "";
}

function parseYearLastDate(
  text: string,
  [, first = "", separator, second = "", year = "", time = ""]: readonly string[],
  order: DateOrder | undefined,
): number | string {
  const impliedOrder = separator === "." ? "day-first" : inferDateOrder(text);
  if (impliedOrder === undefined && order === undefined && first !== second) {
    return `ambiguous date "${text}": it could be the ${ordinal(first)} of month ${Number(second)} or the ${ordinal(second)} of month ${Number(first)}; use a format such as ${fullYear(year)}-${second.padStart(2, "0")}-${first.padStart(2, "0")}`;
  }
  const [day, month] =
    (impliedOrder ?? order) === "month-first" ? [second, first] : [first, second];
  return toEpochMicros(fullYear(year), Number(month), Number(day), time);
}

const ordinal = (text: string): string => {
  const suffixes: Readonly<Record<string, string>> = { 1: "st", 2: "nd", 3: "rd" };
  return `${Number(text)}${suffixes[Number(text)] ?? "th"}`;
};

/** Infers the order from the date itself. For example, "17/12/2026" must have the day first. */
export function inferDateOrder(text: string): DateOrder | undefined {
  const [, first, separator, second] = yearLast.exec(text) ?? [];
  if (separator === undefined || separator === ".") return undefined;
  if (Number(first) > 12) return "day-first";
  return Number(second) > 12 ? "month-first" : undefined;
}

const fullYear = (text: string): number => Number(text) + (text.length === 2 ? 2_000 : 0);

function toEpochMicros(year: number, month: number, day: number, time: string): number | string {
  const midnight = toUtcMidnight(year, month, day);
  const parts = timeOfDay.exec(time.trim());
  if (midnight === undefined || parts === null) return "";
  const [, hours, minute, seconds = "0", meridiem, sign, eastHours = 0, eastMinutes = 0] = parts;
  const second = Number(seconds.replace(",", "."));
  const hour =
    meridiem === undefined ? Number(hours) : (Number(hours) % 12) + (/p/i.test(meridiem) ? 12 : 0);
  if (hour > 23 || Number(minute) > 59 || second >= 61) return "";
  const utcOffset = (sign === "-" ? -1 : 1) * (Number(eastHours) * 60 + Number(eastMinutes));
  const minutes = midnight / 60_000 + hour * 60 + Number(minute) - utcOffset;
  return minutes * 60_000_000 + Math.round(second * 1_000_000);
}
