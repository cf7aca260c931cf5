import { type DateOrder, orderIn, parseWrittenDate } from "./parse-date.ts";
import { digitsAreLost, lostDigits } from "./parse-number.ts";
import { parseTimestamp, type TimeUnit } from "./timestamp.ts";

/** µs since an origin that is the log's own affair, or why there are none. */
export type TimeReader = (text: string, unit: TimeUnit | undefined) => number | string;

/**
 * Reads the times of one log. Which of the numbers in "01/02/2024" is the day, a log says in another
 * line: `sample` are some of its times, and every one that is read tells more.
 */
export function timeReader(decimalComma: boolean, sample: readonly string[] = []): TimeReader {
  let order: DateOrder | undefined;
  for (const text of sample) order ??= orderIn(text.trim());
  return (text, unit) => {
    if (lostDigits(text)) return digitsAreLost(text);
    const time = parseTimestamp(text, unit);
    if (time !== undefined) return time;
    if (/^\d+,\d+$/.test(text)) return withComma(text, unit, decimalComma);
    order ??= orderIn(text);
    const written = parseWrittenDate(text, order);
    if (written !== "") return written;
    if (/^\d\d?:\d\d/.test(text)) return `the time "${text.slice(0, 40)}" has no date`;
    const shown = text.length > 40 ? `${text.slice(0, 40)}…` : text;
    return `expected a number or an ISO 8601 time, got "${shown}"`;
  };
}

/** "1,300" may be 1.3 or 1300; "1,5" and "0,300" have a decimal comma. */
function withComma(text: string, unit: TimeUnit | undefined, decimalComma: boolean) {
  if (!decimalComma && /^[1-9]\d{0,2},\d{3}$/.test(text)) {
    return `"${text}" may be ${text.replace(",", "")} or ${text.replace(",", ".")}: expected it without ","`;
  }
  return parseTimestamp(text.replace(",", "."), unit) ?? `expected a time, got "${text}"`;
}
