/** Like `Map.groupBy`, which Node 20 lacks. The groups are in the order of their first items. */
export function groupBy<Item, Key>(
  items: Iterable<Item>,
  getKey: (item: Item) => Key,
): ReadonlyMap<Key, readonly Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = getKey(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** Returns 0 if no value is positive. */
export const findMax = (values: readonly number[]): number =>
  values.reduce((max, value) => Math.max(max, value), 0);

export const sum = (values: readonly number[]): number =>
  values.reduce((total, value) => total + value, 0);
