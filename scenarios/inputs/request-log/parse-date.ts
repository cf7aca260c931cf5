/** Dates with times as spreadsheets, servers and people write them, in µs since 1970. */

import { daysSince1970 } from "./timestamp.ts";

/** Which of two numbers before a year is the day. */
export type DateOrder = "day-first" | "month-first";

const timeOfDay =
  /^(\d\d?):(\d\d)(?::(\d\d(?:[.,]\d+)?))?\s*(?:([ap])\.?m\.?)?\s*(?:Z|UTC|GMT|(?:UTC|GMT)?([+-])(\d\d):?(\d\d))?(?:\s*\(?UTC\)?)?$/i;

const yearFirst = /^(\d{4})([-/.])(\d\d?)\2(\d\d?)(?:T|,?\s+)(.*)$/i;
const yearLast = /^(\d\d?)([-/.])(\d\d?)\2(\d{4}|\d\d),?\s+(.*)$/;
const dayMonthYear =
  /^(?:[a-z]{3,9},?\s+)?(\d\d?)[-/ ]([a-z]{3,9})\.?,?[-/ ](\d{4}|\d\d)(?::|,?\s+)(.*)$/i;
const monthDayYear = /^(?:[a-z]{3,9},?\s+)?([a-z]{3,9})\.?\s+(\d\d?),?\s+(\d{4}),?\s+(.*)$/i;
/** As `date` prints it: the year comes last. */
const monthDayTimeYear =
  /^[a-z]{3}\s+([a-z]{3})\s+(\d\d?)\s+(\d\d:\d\d:\d\d)\s+(?:(UTC|GMT)\s+)?(\d{4})$/i;

const months = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const monthOf = (name: string): number => months.indexOf(name.slice(0, 3).toLowerCase()) + 1;

/**
 * The time, or why there is none; "" for what is no date with a time at all.
 *
 * @param order for dates such as 01/02/2024; undefined where nobody knows
 */
export function parseWrittenDate(text: string, order: DateOrder | undefined): number | string {
  let found = yearFirst.exec(text);
  if (found !== null) {
    return instant(Number(found[1]), Number(found[3]), Number(found[4]), found[5]!);
  }
  found = yearLast.exec(text);
  if (found !== null) return yearLastInstant(text, found, order);
  found = dayMonthYear.exec(text);
  if (found !== null) {
    return instant(fullYear(found[3]!), monthOf(found[2]!), Number(found[1]), found[4]!);
  }
  found = monthDayTimeYear.exec(text);
  if (found !== null) {
    return instant(Number(found[5]), monthOf(found[1]!), Number(found[2]), found[3]!);
  }
  found = monthDayYear.exec(text);
  if (found !== null) {
    return instant(Number(found[3]), monthOf(found[1]!), Number(found[2]), found[4]!);
  }
  return "";
}

function yearLastInstant(
  text: string,
  [, first = "", mark, second = "", year = "", time = ""]: readonly string[],
  order: DateOrder | undefined,
): number | string {
  const own = mark === "." ? "day-first" : orderIn(text);
  if (own === undefined && order === undefined && first !== second) {
    return `"${text}" may be the ${ordinal(first)} of month ${Number(second)} or the ${ordinal(second)} of month ${Number(first)}: expected dates such as ${fullYear(year)}-${second.padStart(2, "0")}-${first.padStart(2, "0")}`;
  }
  const [day, month] = (own ?? order) === "month-first" ? [second, first] : [first, second];
  return instant(fullYear(year), Number(month), Number(day), time);
}

const ordinal = (text: string): string => {
  const ends: Readonly<Record<string, string>> = { 1: "st", 2: "nd", 3: "rd" };
  return `${Number(text)}${ends[Number(text)] ?? "th"}`;
};

/** What a date says of its own order: "17/12/2026" cannot have the month first. */
export function orderIn(text: string): DateOrder | undefined {
  const [, first, mark, second] = yearLast.exec(text) ?? [];
  if (mark === undefined || mark === ".") return undefined;
  if (Number(first) > 12) return "day-first";
  return Number(second) > 12 ? "month-first" : undefined;
}

const fullYear = (text: string): number => Number(text) + (text.length === 2 ? 2_000 : 0);

function instant(year: number, month: number, day: number, time: string): number | string {
  const days = daysSince1970(year, month, day);
  const parts = timeOfDay.exec(time.trim());
  if (days === undefined || parts === null) return "";
  const [, hours, minute, seconds = "0", half, sign, eastHours = 0, eastMinutes = 0] = parts;
  const second = Number(seconds.replace(",", "."));
  const hour =
    half === undefined ? Number(hours) : (Number(hours) % 12) + (/p/i.test(half) ? 12 : 0);
  if (hour > 23 || Number(minute) > 59 || second >= 61) return "";
  const east = (sign === "-" ? -1 : 1) * (Number(eastHours) * 60 + Number(eastMinutes));
  const minutes = (days * 24 + hour) * 60 + Number(minute) - east;
  return minutes * 60_000_000 + Math.round(second * 1_000_000);
}
