/** A metric as a result stores it. */

export interface Measure {
  readonly value: number;
  /** A unit such as "µs", "ms", "count", "share", "1/s" or "units". */
  readonly unit: string;
  /** The bounds of a metric that the run could not fully observe. Both are absent otherwise. */
  readonly lower?: number;
  /** Null if there is no upper bound, as for an outage that had not ended. */
  readonly upper?: number | null;
}

/** A case's metrics by name; see `metrics/measures.ts`. */
export type Measures = Readonly<Record<string, Measure>>;
