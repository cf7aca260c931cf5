/** Deterministic downsampling of the data that charts draw. */

/**
 * Returns `kept` evenly spaced values, including the first. Returns all values if there are no more
 * than `kept`.
 */
export function sampleEvenly<T>(values: readonly T[], kept: number): readonly T[] {
  if (values.length <= kept) return values;
  return Array.from(
    { length: kept },
    (_, index) => values[Math.floor((index * values.length) / kept)] as T,
  );
}

/**
 * Returns the `kept` values with the smallest distance, in their original order. For a distance in
 * time, they form a contiguous interval.
 */
export function selectNearest<T>(
  values: readonly T[],
  kept: number,
  distance: (value: T) => number,
): readonly T[] {
  if (values.length <= kept) return values;
  const ranked = values
    .map((value, index) => ({ value, index, away: distance(value) }))
    .sort((one, other) => one.away - other.away || one.index - other.index)
    .slice(0, kept)
    .sort((one, other) => one.index - other.index);
  return ranked.map(({ value }) => value);
}

/**
 * The maximum number of values to keep (`room`), how values are grouped (`groupOf`), and how a
 * group is sampled (`pick`).
 */
export interface GroupSampling<T> {
  readonly room: number;
  readonly groupOf: (value: T) => string;
  readonly pick: (group: readonly T[], kept: number) => readonly T[];
}

/**
 * Returns at most `room` values in their original order. Every group gets an equal quota and passes
 * any unused quota to the others, so rare groups survive: all votes are kept while heartbeats are
 * sampled.
 */
export function sampleByGroup<T>(
  values: readonly T[],
  { room, groupOf, pick }: GroupSampling<T>,
): readonly T[] {
  if (values.length <= room) return values;
  const groups = new Map<string, T[]>();
  for (const value of values) {
    const group = groups.get(groupOf(value));
    if (group === undefined) groups.set(groupOf(value), [value]);
    else group.push(value);
  }
  const kept = new Set<T>();
  const smallestFirst = [...groups.values()].sort((one, other) => one.length - other.length);
  smallestFirst.forEach((group, index) => {
    const quota = Math.floor((room - kept.size) / (smallestFirst.length - index));
    for (const value of pick(group, quota)) kept.add(value);
  });
  return values.filter((value) => kept.has(value));
}
