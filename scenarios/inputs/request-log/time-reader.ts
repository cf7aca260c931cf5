import { type DateOrder, inferDateOrder, parseWrittenDate } from "./parse-date.ts";
import { formatLostDigitsError, hasLostDigits } from "./parse-number.ts";
import { parseTimestamp, type TimeUnit } from "./timestamp.ts";

/** Returns µs since the log's time origin, or an error message. */
export type TimeReader = (text: string, unit: TimeUnit | undefined) => number | string;

/**
 * Creates a parser for the timestamps of one log. Whether "01/02/2024" has the day or the month
 * first is inferred from other lines: first from `sample`, and then from each timestamp that is
 * parsed.
 */
export function createTimeReader(
  decimalComma: boolean,
  sample: readonly string[] = [],
): TimeReader {
  let order: DateOrder | undefined;
  for (const text of sample) order ??= inferDateOrder(text.trim());
  return (text, unit) => {
    if (hasLostDigits(text)) return formatLostDigitsError(text);
    const time = parseTimestamp(text, unit);
    if (time !== undefined) return time;
    if (/^\d+,\d+$/.test(text)) return parseTimeWithComma(text, unit, decimalComma);
    order ??= inferDateOrder(text);
    const parsedDate = parseWrittenDate(text, order);
    // An empty string means that the text is not a date. Any other string is an error message.
    if (parsedDate !== "") return parsedDate;
    if (/^\d\d?:\d\d/.test(text)) return `the time "${text.slice(0, 40)}" has no date`;
    const shown = text.length > 40 ? `${text.slice(0, 40)}…` : text;
    if (/^\d{4}-\d\d-\d\d/.test(text)) return `"${shown}" is not a valid date and time`;
    return `expected a number or an ISO 8601 time, got "${shown}"`;
  };
}

/** "1,300" could mean 1.3 or 1300, but "1,5" and "0,300" clearly have a decimal comma. */
function parseTimeWithComma(text: string, unit: TimeUnit | undefined, decimalComma: boolean) {
  if (!decimalComma && /^[1-9]\d{0,2},\d{3}$/.test(text)) {
    return `ambiguous time "${text}": it could be ${text.replace(",", "")} or ${text.replace(",", ".")}; write it without ","`;
  }
  return parseTimestamp(text.replace(",", "."), unit) ?? `expected a time, got "${text}"`;
}
