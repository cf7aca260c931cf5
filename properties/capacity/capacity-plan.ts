/** The result of `quorate plan`, as plain data. Times are in µs from the start of the workload. */

import type { Bills, MonthlyBill, Usage } from "../results/bills.ts";
import type { Overload } from "../results/case-facts.ts";

export interface CapacityPlan {
  readonly table: string;
  readonly mode: "on-demand" | "provisioned";
  readonly seed: number;
  /** The length of the period that throttles most, which the requests, limits and resources describe. */
  readonly length: number;
  /** The stated period of the load, followed by a day if the load does not end. */
  readonly periods: readonly PlannedPeriod[];
  /** Set if the rate has an end of its own, as in `2500/s:5min`. */
  readonly isJob?: true;
  /** The requests that the application sent, without retries. */
  readonly requests: number;
  /** The requests that were still throttled after their last retry. */
  readonly throttledRequests: number;
  /** `throttledRequests` as a fraction of `requests`, or 0 if there were none. */
  readonly throttledShare: number;
  /** All throttled attempts, including those whose retry succeeded. */
  readonly throttledAttempts: number;
  /** The transactions that are canceled because another one is writing the same item. */
  readonly conflictedRequests?: number;
  /**
   * Dollars for the first month of the requested traffic, in the table's own capacity mode. The
   * month repeats the stated period or, unless the load ends, a day if that is longer.
   */
  readonly monthlyCost: number;
  /** The same with the storage of month 12. Absent if that costs less than a cent more. */
  readonly month12Cost?: number;
  /**
   * Present if provisioned capacity is too low for the traffic. These are the two costs above in
   * on-demand mode or with capacity for the busiest minute, whichever is cheaper.
   */
  readonly unthrottledCost?: {
    readonly dollars: number;
    readonly month12Dollars?: number;
    readonly mode: CapacityPlan["mode"];
  };
  /** The Region and dates of the prices, and the free tier that is deducted. */
  readonly pricing: Omit<Bills, "cases">;
  /** The limits that were reached, with the one that throttled the most attempts first. */
  readonly limits: readonly ReachedLimit[];
  /** The length of one point of every time series. */
  readonly window: number;
  /** The table, followed by its GSIs. */
  readonly resources: readonly PlannedResource[];
  /** The busiest partition keys, with the highest utilization first. */
  readonly hotKeys: readonly HotKey[];
  /** The share of key placements that overload a partition. Absent if nearly all or none do. */
  readonly placementRisk?: number;
  /** The GSIs whose backlog is growing when the load ends, but has not yet throttled the table. */
  readonly laggingIndexes?: readonly string[];
  /** Covers the longest period. Absent if the table has no stream consumer. */
  readonly stream?: StreamBacklog;
  /** The throttle events in the metrics, with the most first. Absent for any other workload. */
  readonly recordedThrottling?: readonly RecordedThrottling[];
  /** What the metrics and the table's definition do not show. The plan counts no use of it. */
  readonly unobserved?: readonly Unobserved[];
  /** The GSIs whose writes the metrics do not show, and that the plan derives from the table's. */
  readonly derivedIndexes?: readonly DerivedIndex[];
  /** Present if an item collection reaches the limit of a table with an LSI within 12 months. */
  readonly fullCollection?: FullCollection;
  readonly storedBytes: { readonly start: number; readonly end: number };
  readonly usage: Usage;
  readonly bill: MonthlyBill;
  readonly worstMoment: WorstMoment;
  readonly assumptions: readonly Assumption[];
  /** Sentences that say where this plan may disagree with the event simulation. */
  readonly caveats: readonly string[];
  /** The parts of the input that the plan leaves out. They make a Yes an unknown answer. */
  readonly unmodeled?: readonly string[];
  /** The resources that cannot sustain the load's lasting rate. */
  readonly finalOverloads?: readonly Overload[];
  /** Present if a request log has skipped lines, unless they are in `unmodeled`. */
  readonly withSkippedLines?: SkippedLinesOutcome;
  /** Set if `unmodeled` includes a value of the table's definition, so that a No is unknown too. */
  readonly isTableUnresolved?: true;
  /** With `isTableUnresolved`, the share that is throttled even at the highest possible capacity. */
  readonly minThrottledShare?: number;
  /** The values that the table's definition does not resolve, and that can change only the cost. */
  readonly missingCosts?: readonly string[];
  /** The readers and their settings that the plan leaves out, if they could decide whether the stream's consumers keep up. */
  readonly missingConsumers?: readonly string[];
  /** Set if a partition can be busy enough for the placement of keys to matter. */
  readonly dependsOnSeed?: true;
}

export interface PlannedPeriod extends Pick<CapacityPlan, "length" | "window" | "throttledShare"> {
  /** The highest age of an unprocessed stream record. */
  readonly streamWait?: number;
}

/** The outcome if each skipped line of a log is an average request. If it fails, a Yes is unknown. */
export interface SkippedLinesOutcome extends PlanCosts, PlanThrottling {
  readonly lines: number;
  readonly consumerFallsBehind: boolean;
}

export type PlanCosts = Pick<CapacityPlan, "monthlyCost" | "month12Cost" | "unthrottledCost">;
export type PlanThrottling = Pick<CapacityPlan, "throttledRequests" | "throttledShare">;

export interface DerivedIndex {
  readonly name: string;
  /** The fraction of the items that it has. If absent, the plan assumes that it has all of them. */
  readonly coverage?: number;
}

/** The item collection of the partition key with the most writes, if the workload repeats. */
export interface FullCollection {
  /** When it reaches the limit. This can be after the end of the plan. */
  readonly at: number;
  /** The limit, and the size that the collection would reach without it, in bytes. */
  readonly limit: number;
  readonly bytes: number;
}

export interface ReachedLimit {
  /** DynamoDB's throttling reason, such as "TableWriteProvisionedThroughputExceeded". */
  readonly reason: string;
  /** The name of the table or GSI. */
  readonly resource: string;
  readonly resourceKind: "table" | "gsi";
  readonly direction: "read" | "write";
  readonly kind: "provisioned" | "partition" | "previous-peak" | "maximum" | "quota";
  /** The partition key, if one key causes most of the load on a throttled partition. */
  readonly key?: string;
  /** The limit and the demand on it, in units per second, in the period that it throttles most. */
  readonly limit: number;
  readonly demand: number;
  /** When that period starts, unless it is the first. */
  readonly worstFrom?: number;
  /** The most that auto scaling can provision. Absent without auto scaling. */
  readonly scalingMaximum?: number;
  /** What AWS has measured instead of the documented `limit`, for eventually consistent reads. */
  readonly measuredLimit?: number;
  /** Set if single requests of this many units exhaust the units that the token bucket holds. */
  readonly largeRequest?: {
    readonly kind: "scan" | "query" | "read" | "write";
    readonly units: number;
    readonly available: number;
  };
  readonly from: number;
  readonly until: number;
  /** This is 0 if a tighter limit throttled the requests whenever this one was exceeded. */
  readonly throttledAttempts: number;
}

/**
 * - "capacity": the table or GSI had reached its capacity, which the plan simulates.
 * - "partition": it had spare capacity, so one partition was overloaded.
 * - "bursts": it ran out of capacity for a part of a data point.
 * - "unknown": the metrics alone do not show the cause.
 */
export type ThrottleCause = "capacity" | "partition" | "bursts" | "unknown";

export interface RecordedThrottling
  extends Pick<ReachedLimit, "resource" | "resourceKind" | "direction" | "from" | "until"> {
  readonly cause: ThrottleCause;
  readonly events: number;
  /**
   * The plan's throttled requests that are taken from these events instead of being simulated, and
   * the highest estimated ratio of demand to their limit. Both are 0 if they are simulated.
   */
  readonly throttledRequests: number;
  readonly utilization: number;
}

export interface Unobserved extends Pick<ReachedLimit, "resource" | "resourceKind"> {
  readonly dimension: "read" | "write" | "storage";
}

export interface PlannedResource {
  readonly name: string;
  readonly kind: "table" | "gsi";
  readonly partitions: { readonly start: number; readonly end: number };
  readonly read: CapacitySeries;
  readonly write: CapacitySeries;
}

/** Each list has one value per window. Capacity is the mean in units per second. */
export interface CapacitySeries {
  readonly requested: readonly number[];
  readonly consumed: readonly number[];
  /** Absent in on-demand mode. */
  readonly provisioned?: readonly number[];
  /** The most that an on-demand table or GSI can serve. Absent in provisioned mode. */
  readonly ceiling?: readonly number[];
  /** The number of throttled attempts. */
  readonly throttleEvents: readonly number[];
  /** Totals in units, and the highest demand of any minute in units per second. */
  readonly requestedUnits: number;
  readonly consumedUnits: number;
  readonly peakRequested: number;
}

export interface HotKey {
  readonly resource: string;
  readonly key: string;
  readonly direction: "read" | "write";
  /** The key's fraction of the resource's demand. */
  readonly share: number;
  /** The key's highest demand and the partition limit, in units per second. */
  readonly peak: number;
  readonly limit: number;
}

export interface StreamBacklog {
  readonly records: number;
  /** The unprocessed records at the end of each window. */
  readonly backlog: readonly number[];
  /** The highest age of an unprocessed record (Lambda's `IteratorAge`). */
  readonly maxAge: number;
  /** The part of `maxAge` that a throttled reader waits for its turn. Absent if none is throttled. */
  readonly readerWait?: number;
  /** The records that passed the stream's retention period before they were processed. */
  readonly expired: number;
  /** The records that exceeded a consumer's maximum record age. */
  readonly discarded?: number;
  /** When a consumer starts to fall behind for good, or so far that it loses records. */
  readonly fallsBehindAt?: number;
  /** The records per second that the most overloaded shard gets and sustains. */
  readonly worstShard?: Pick<Overload, "demand" | "supply" | "exceededTimeout">;
  /** That consumer has no growing backlog at the end. */
  readonly catchesUp?: true;
  /** When the longest backlog of a consumer that catches up starts, and ends if the plan shows that. */
  readonly delay?: { readonly from: number; readonly until?: number };
  /** Its name, if the table has several. */
  readonly consumer?: string;
}

/** The time with the most throttling, or else the highest utilization. */
export interface WorstMoment {
  readonly at: number;
  /**
   * The table and workload flags with which `run my-table` reproduces that moment in a few seconds.
   * They replace all of the plan's own flags and its workload file, but not its table file.
   */
  readonly load: Readonly<Record<string, string>>;
  /** Settings to add to the plan's own. */
  readonly changes: Readonly<Record<string, string>>;
}

export interface Assumption {
  readonly text: string;
  /** The same as a short phrase, such as "one day". Absent if the sentence is needed. */
  readonly summary?: string;
  /** The flag that changes it, such as "--item-bytes". */
  readonly flag: string;
}
