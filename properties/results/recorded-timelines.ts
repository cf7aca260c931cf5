/** The progress of stream consumers and the levels of token buckets, as reports draw them. */

/**
 * The progress of a consumer through a table's stream, as plain data for reports. Times are in
 * microseconds.
 */
export interface ConsumerProgress {
  readonly role: string;
  readonly machine: string;
  /** The consumer's position from each point in time onward, in time order. */
  readonly steps: readonly ConsumerPosition[];
  /** The intervals in which its machine was down. `until` is undefined if it never restarted. */
  readonly down: readonly { readonly from: number; readonly until: number | undefined }[];
}

export interface ConsumerPosition {
  readonly at: number;
  /** The total number of records read. */
  readonly read: number;
  /** The arrival time of the oldest unread record, or undefined if all records have been read. */
  readonly waitingSince: number | undefined;
}

/**
 * The token bucket levels of admission control over a run, as plain data for reports. Times are in
 * µs.
 */
export interface TokenTimeline {
  /** Tables first, then the partitions that had the fewest tokens left. */
  readonly buckets: readonly BucketLevels[];
  /** The number of other partitions that received requests but are not listed. */
  readonly hidden: number;
}

export interface BucketLevels {
  /** The name of a table, such as "orders", or of one of its partitions. */
  readonly name: string;
  /** Whether the bucket belongs to a table or to a partition. */
  readonly of: "table" | "partition";
  readonly side: "read" | "write";
  /** The refill rate in units per second, which is the sustainable throughput. */
  readonly perSecond: number;
  /** The bucket's burst capacity, in units. */
  readonly full: number;
  /** The available units over time. For a partition, this is the minimum across its replicas. */
  readonly levels: readonly (readonly [instant: number, units: number])[];
  /** The most requested partition key, and its share of the requests to this bucket. */
  readonly busiest?: { readonly key: string; readonly share: number };
}

/** How GSIs kept up with their tables over time. */
export interface IndexTimeline {
  /**
   * The queue between each partition and index. Each step gives a time in microseconds and the
   * queue length from then on.
   */
  readonly queues: readonly {
    /** A name such as "orders to orders/by-customer". */
    readonly name: string;
    /** The queue length at which writes are throttled. */
    readonly full: number;
    readonly steps: readonly (readonly [instant: number, entries: number])[];
  }[];
  /**
   * Evenly sampled lags in microseconds, in ascending order: from commit to the index, and from
   * commit to the last replica.
   */
  readonly indexLags: readonly number[];
  readonly replicaLags: readonly number[];
}
