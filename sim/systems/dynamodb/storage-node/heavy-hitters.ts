/**
 * Finds the keys with the most traffic using a fixed number of counters.
 *
 * Source: A. Metwally, D. Agrawal, A. El Abbadi, "Efficient computation of frequent and top-k
 * elements in data streams", ICDT 2005 (Space-Saving). A key without a counter takes over the
 * smallest counter and inherits its count as the possible error. Every key with a weight above
 * total / counters therefore has a counter, and `count - error` ≤ true count ≤ `count`.
 *
 * Weights are integers. Lookups scan all counters. With so few counters, this is as fast as the
 * paper's sorted list, and flat arrays are cheap to copy.
 */

export interface HeavyHitters {
  readonly counters: number;
  readonly keys: string[];
  readonly counts: number[];
  readonly errors: number[];
  /** Total weight of all accesses. */
  total: number;
}

export const createHeavyHitters = (counters: number): HeavyHitters => ({
  counters,
  keys: [],
  counts: [],
  errors: [],
  total: 0,
});

export function countAccess(hitters: HeavyHitters, key: string, weight: number): void {
  const { keys, counts, errors, counters } = hitters;
  hitters.total += weight;
  const existingIndex = keys.indexOf(key);
  if (existingIndex >= 0) {
    counts[existingIndex] = (counts[existingIndex] ?? 0) + weight;
  } else if (keys.length < counters) {
    keys.push(key);
    counts.push(weight);
    errors.push(0);
  } else {
    const smallest = indexOfSmallest(counts);
    const inherited = counts[smallest] ?? 0;
    keys[smallest] = key;
    counts[smallest] = inherited + weight;
    errors[smallest] = inherited;
  }
}

/** Halves all counts, so that recent accesses outweigh older ones. */
export function halveCounts(hitters: HeavyHitters): void {
  const { counts, errors } = hitters;
  hitters.total = Math.floor(hitters.total / 2);
  for (let index = 0; index < counts.length; index += 1) {
    counts[index] = Math.floor((counts[index] ?? 0) / 2);
    // Round the error up so that the lower bound stays valid.
    errors[index] = Math.ceil((errors[index] ?? 0) / 2);
  }
}

/**
 * Returns the key with the highest guaranteed weight, and that weight. Returns undefined if nothing
 * has been counted.
 */
export function findHottestKey(
  hitters: HeavyHitters,
): { readonly key: string; readonly weight: number } | undefined {
  let best: { key: string; weight: number } | undefined;
  hitters.keys.forEach((key, index) => {
    const weight = Math.max(0, (hitters.counts[index] ?? 0) - (hitters.errors[index] ?? 0));
    if (best === undefined || weight > best.weight) best = { key, weight };
  });
  return best;
}

function indexOfSmallest(counts: readonly number[]): number {
  let smallest = 0;
  let minCount = Number.POSITIVE_INFINITY;
  for (let index = 0; index < counts.length; index += 1) {
    const value = counts[index] ?? 0;
    if (value >= minCount) continue;
    smallest = index;
    minCount = value;
  }
  return smallest;
}
