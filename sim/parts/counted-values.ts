/**
 * An exact histogram of integers, for computing quantiles. Memory grows with the number of distinct
 * values, not the number of samples: a day of latencies in µs has only a few thousand distinct
 * values.
 */
export class CountedValues {
  size = 0;
  private readonly counts = new Map<number, number>();
  /** The distinct values in ascending order, with cumulative counts. Undefined when stale. */
  private ranks: readonly (readonly [value: number, upTo: number])[] | undefined;

  add(value: number): void {
    this.size += 1;
    this.counts.set(value, (this.counts.get(value) ?? 0) + 1);
    this.ranks = undefined;
  }

  /**
   * Returns the smallest value that is greater than or equal to the fraction `share` of the
   * samples, or 0 if there are none.
   */
  quantile(share: number): number {
    return this.atPlace(Math.max(1, Math.ceil(share * this.size)) - 1);
  }

  /** Returns the sample at this zero-based index in ascending order. */
  atPlace(index: number): number {
    this.ranks ??= this.ranked();
    let [low, high] = [0, this.ranks.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.ranks[middle]![1] > index) high = middle;
      else low = middle + 1;
    }
    return this.ranks[low]?.[0] ?? 0;
  }

  private ranked(): readonly (readonly [number, number])[] {
    let upTo = 0;
    return [...this.counts]
      .sort(([one], [other]) => one - other)
      .map(([value, count]) => {
        upTo += count;
        return [value, upTo] as const;
      });
  }
}
