/** The capacity that tables and partitions were asked for and served over time, as plain data. */

export interface DemandTimeline {
  /** The length of one interval in µs. The intervals cover the workload, starting at 0. */
  readonly interval: number;
  /** One entry for the reads and one for the writes of each table or GSI that received any. */
  readonly resources: readonly ResourceDemand[];
  /** True if transactions were retried. Their retries cannot be told apart from new demand. */
  readonly includesRetries: boolean;
}

/** Capacity units per second, with one value per interval. A request counts where it arrived. */
export interface DemandSeries {
  /** First attempts only. The cost of a request that did not run is estimated. */
  readonly requested: readonly number[];
  /** Includes retries, so it can exceed `requested`. */
  readonly consumed: readonly number[];
  /** All throttled attempts, whichever limit throttled them. */
  readonly throttled: readonly number[];
  /** The sustained limit. Absent without admission control. */
  readonly limit?: readonly number[];
}

/** In capacity units per second. */
export interface PartitionLoad {
  /** The mean over the workload, of first attempts only. */
  readonly requested: number;
  /** The sustained limit when the workload ends. Absent if it has none or received no request. */
  readonly limit?: number;
}

/** The table's or GSI's own limit, the limit of one of its partitions, or GSI back pressure. */
export type ThrottlingCause = "resource" | "partition" | "back-pressure";

export interface ResourceDemand {
  /** A table such as "orders", or a GSI such as "orders/by-status". */
  readonly name: string;
  readonly kind: "table" | "gsi";
  readonly direction: "read" | "write";
  /** Absent if the capacity mode changed during the run, or if there is no limit. */
  readonly mode?: "provisioned" | "on-demand";
  /** True if unused capacity is retained for bursts. */
  readonly hasBurst: boolean;
  readonly total: DemandSeries;
  /**
   * The busiest and the second busiest partition of each interval. A partition that was throttled
   * at its own limit ranks first.
   */
  readonly busiest: readonly DemandSeries[];
  /** The number of partitions that received requests. */
  readonly partitions: number;
  /** One entry for each partition, including the idle ones. */
  readonly loads?: readonly PartitionLoad[];
  /** The time of the first request, in µs. */
  readonly firstRequestAt: number;
  /** The mean units per served request. Absent if none was served. */
  readonly meanCost?: number;
  /** The number of attempts that were retries. */
  readonly retries: number;
  /** The limits that were hit, in the order of their first throttled attempt. */
  readonly throttling: readonly {
    readonly cause: ThrottlingCause;
    readonly from: number;
    readonly attempts: number;
  }[];
  /** The most requested key of the most throttled partition, with its share of the attempts. */
  readonly hotKey?: { readonly key: string; readonly share: number };
}
