import type { LogEntry } from "./log-entry.ts";

/**
 * Creates a function that returns an entry's item size. An entry without a size uses the first size
 * that the log gives for the same item, or the key's size if there is none. `hasGaps` is true if
 * some entries have no size.
 */
export function createItemSizeLookup(
  entries: Iterable<LogEntry>,
  hasGaps: boolean,
  getKeyIndex: (key: string) => number,
): (entry: LogEntry) => number {
  if (!hasGaps) return ({ bytes }) => bytes;
  const sizes = new Map<number | string, number>();
  const identify = ({ key, sort }: LogEntry): number | string =>
    sort === undefined ? getKeyIndex(key) : `${getKeyIndex(key)}/${sort}`;
  for (const entry of entries) {
    const item = identify(entry);
    // A size of 0 means that the item did not exist.
    if (entry.hasSize && entry.bytes > 0 && !sizes.has(item)) sizes.set(item, entry.bytes);
  }
  return (entry) => (entry.hasSize ? entry.bytes : (sizes.get(identify(entry)) ?? entry.bytes));
}
