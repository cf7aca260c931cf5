/**
 * Returns the length of the longest strictly increasing subsequence of `keys`, which measures how
 * sequential the accesses are. Uses patience sorting and takes O(n log n). For n keys in random
 * order, the result is about 2√n.
 */
export function measureLongestIncreasingRun(keys: readonly string[]): number {
  // `ends[k]` is the smallest key that ends an increasing subsequence of length k + 1.
  const ends: string[] = [];
  for (const key of keys) {
    let [low, high] = [0, ends.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (ends[middle]! < key) low = middle + 1;
      else high = middle;
    }
    ends[low] = key;
  }
  return ends.length;
}
