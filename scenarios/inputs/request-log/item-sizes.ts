import type { LogEntry } from "./log-entry.ts";

/**
 * Creates a function that returns an entry's item size. An entry without a size uses the first size
 * that the log gives for the same key, or the key's size if there is none. `hasGaps` is true if
 * some entries have no size.
 */
export function createItemSizeLookup(
  entries: Iterable<LogEntry>,
  hasGaps: boolean,
  getKeyIndex: (key: string) => number,
): (entry: LogEntry) => number {
  if (!hasGaps) return ({ bytes }) => bytes;
  const sizes: (number | undefined)[] = [];
  for (const { key, bytes, hasSize } of entries) {
    const keyIndex = getKeyIndex(key);
    // A size of 0 means that the item did not exist.
    if (hasSize && bytes > 0) sizes[keyIndex] ??= bytes;
    else if (keyIndex >= sizes.length) sizes.push(undefined);
  }
  return ({ key, bytes, hasSize }) => (hasSize ? bytes : (sizes[getKeyIndex(key)] ?? bytes));
}
