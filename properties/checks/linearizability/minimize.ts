/**
 * Removes as many items as possible while `holds` stays true, trying ever smaller chunks from the
 * front. If `holds` is monotonic (true for every superset of a passing set), the result is minimal.
 */
export function minimize<Item>(
  items: readonly Item[],
  holds: (some: readonly Item[]) => boolean,
): readonly Item[] {
  let remaining = items;
  for (let size = Math.max(1, items.length >> 1); size >= 1; size >>= 1) {
    let start = 0;
    while (start < remaining.length) {
      const fewer = [...remaining.slice(0, start), ...remaining.slice(start + size)];
      if (holds(fewer)) remaining = fewer;
      else start += size;
    }
  }
  return remaining;
}
