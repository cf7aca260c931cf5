import { countLeading } from "./binary-search.ts";

/**
 * An exact histogram of integers, for computing quantiles. Memory grows with the number of distinct
 * values, not the number of samples: a day of latencies in µs has only a few thousand distinct
 * values.
 */
export class CountedValues {
  size = 0;
  private counts = new Map<number, number>();
  /** The distinct values in ascending order, with cumulative counts. Undefined when stale. */
  private ranks:
    | { readonly values: Float64Array; readonly cumulativeCounts: Float64Array }
    | undefined;

  /** A negative count removes samples. */
  add(value: number, count = 1): void {
    this.size += count;
    this.counts.set(value, (this.counts.get(value) ?? 0) + count);
    this.ranks = undefined;
  }

  copy(): CountedValues {
    const copy = new CountedValues();
    copy.size = this.size;
    copy.counts = new Map(this.counts);
    return copy;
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
    this.ranks ??= this.computeRanks();
    const { values, cumulativeCounts } = this.ranks;
    return values[countLeading(cumulativeCounts, (count) => count <= index)] ?? 0;
  }

  private computeRanks() {
    const values = new Float64Array(this.counts.keys()).sort((one, other) => one - other);
    let total = 0;
    return { values, cumulativeCounts: values.map((value) => (total += this.counts.get(value)!)) };
  }
}
