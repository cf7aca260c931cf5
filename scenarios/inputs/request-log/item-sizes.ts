import type { LogEntry } from "./log-entry.ts";

/**
 * How large the item of each entry is. Where some have no size, it is the first that the log gives the
 * item elsewhere, and only where it never does, that of the key.
 */
export function itemSizes(
  entries: Iterable<LogEntry>,
  hasGaps: boolean,
  numberOf: (key: string) => number,
): (entry: LogEntry) => number {
  if (!hasGaps) return ({ bytes }) => bytes;
  const sizes: (number | undefined)[] = [];
  for (const { key, bytes, hasSize } of entries) {
    const number = numberOf(key);
    // A size of nothing says that there was no item.
    if (hasSize && bytes > 0) sizes[number] ??= bytes;
    else if (number >= sizes.length) sizes.push(undefined);
  }
  return ({ key, bytes, hasSize }) => (hasSize ? bytes : (sizes[numberOf(key)] ?? bytes));
}
