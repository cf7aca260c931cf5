/** Parses the timestamps of request logs to whole µs since the log's time origin. */

/** "days" is a spreadsheet's serial date. */
export type TimeUnit = "s" | "ms" | "us" | "ns" | "days";

const microsPerUnit: Readonly<Record<Exclude<TimeUnit, "days">, number>> = {
  s: 1_000_000,
  ms: 1_000,
  us: 1,
  ns: 0.001,
};

const serialDateOf1970 = 25_569;

const numberPattern = /^\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i;

/**
 * Parses a number in the given unit, or an ISO 8601 date and time such as "2026-11-22T10:11:12.5Z"
 * (UTC if it has no offset). Returns undefined for anything else. A number without a unit is in
 * seconds, unless it is too large for that, in which case it is ms, µs or ns since 1970.
 */
export function parseTimestamp(text: string, unit: TimeUnit | undefined): number | undefined {
  if (!numberPattern.test(text)) return parseDateTime(text);
  const value = Number(text);
  const micros =
    unit === "days"
      ? Math.round((value - serialDateOf1970) * 86_400_000) * 1_000
      : Math.round(value * microsPerUnit[unit ?? inferUnit(value)]);
  return Number.isSafeInteger(micros) ? micros : undefined;
}

/**
 * Infers the unit from the magnitude: 10^11 s after 1970 is the year 5138, while 10^11 ms is 1973,
 * and likewise for smaller units.
 */
function inferUnit(value: number): keyof typeof microsPerUnit {
  if (value < 1e11) return "s";
  if (value < 1e14) return "ms";
  return value < 1e17 ? "us" : "ns";
}

const dateTime =
  /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):(\d\d(?:[.,]\d+)?)(?:Z|([+-])(\d\d):?(\d\d))?$/i;

function parseDateTime(text: string): number | undefined {
  const parts = dateTime.exec(text);
  if (parts === null) return undefined;
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0] = parts.slice(1, 6).map(Number);
  const second = Number((parts[6] ?? "").replace(",", "."));
  const midnight = toUtcMidnight(year, month, day);
  if (midnight === undefined || hour > 23 || minute > 59 || second >= 61) return undefined;
  const utcOffset =
    (parts[7] === "-" ? -1 : 1) * (Number(parts[8] ?? 0) * 60 + Number(parts[9] ?? 0));
  const minutes = midnight / 60_000 + hour * 60 + minute - utcOffset;
  return minutes * 60_000_000 + Math.round(second * 1_000_000);
}

/** Returns the ms from 1970 to the start of the date, or undefined if the date is invalid. */
export function toUtcMidnight(year: number, month: number, day: number): number | undefined {
  const time = Date.UTC(year, month - 1, day);
  // `Date.UTC` turns February 30 into a day in March, and the year 99 into 1999.
  const date = new Date(time);
  return date.getUTCFullYear() === year && date.getUTCMonth() === month - 1 ? time : undefined;
}
