/** The results of several systems under the same requests and faults, as plain data for reports. */

import type { Measures, Verdict } from "./property.ts";
import type { FaultBand } from "./result.ts";

export interface Comparison {
  readonly tool: string;
  readonly version: string;
  readonly scenario: string;
  readonly question: string;
  readonly seed: number;
  readonly requests: ComparedRequests;
  readonly faults: readonly FaultBand[];
  /** The time at which the workload ends, in microseconds. */
  readonly loadEnds: number;
  /**
   * A request counts as served if it completes within this many milliseconds, including retries.
   */
  readonly deadline: number;
  /** The length of one window of each system's time series, in microseconds. */
  readonly window: number;
  readonly systems: readonly ComparedSystem[];
}

/** The requests that every system received, including their clients and times. */
export interface ComparedRequests {
  readonly count: number;
  /**
   * A hash of the requests, which is the same for all systems. It is absent for a closed-loop
   * workload, whose clients send requests sooner to a faster system.
   */
  readonly hash?: string;
}

export interface ComparedSystem {
  /** "dynamodb", or "cassandra:ONE" if a consistency level was selected. */
  readonly name: string;
  /** The system's metrics by name. */
  readonly figures: Measures;
  readonly linearizable: LinearizabilityResult;
  /**
   * The request types that the system does not support and rejected. Its metrics cover only the
   * other requests.
   */
  readonly unsupported: readonly string[];
  /**
   * The scenario's checks of the client history, applied to this system. Linearizability is
   * reported separately.
   */
  readonly checks: readonly ComparedCheck[];
  /**
   * Machines that exist only in another system, so their faults did not affect this one. Absent if
   * there are none.
   */
  readonly lacks?: readonly string[];
  /**
   * Descriptions of the system's own guarantees that it violated, because of a bug or as the
   * scenario expects.
   */
  readonly broken: readonly string[];
  /** The outcomes of requests over time. */
  readonly course: readonly OutcomeSeries[];
}

export interface ComparedCheck {
  /** A check name such as "money-moves-once". */
  readonly name: string;
  readonly statement: string;
  readonly verdict: Verdict;
  readonly reason: string;
}

export interface OutcomeSeries {
  /** A label such as "minority side", or "writes" if there was no network partition. */
  readonly name: string;
  readonly windows: readonly OutcomeWindow[];
}

/** Request counts by send time. Requests that are neither fresh nor stale were not served. */
export interface OutcomeWindow {
  /** The number of requests sent in the window. */
  readonly asked: number;
  /** The number of requests that were served and were not stale. */
  readonly fresh: number;
  /** Reads that missed an acknowledged write. */
  readonly stale: number;
}

export interface LinearizabilityResult {
  readonly verdict: Verdict;
  readonly reason: string;
  /**
   * The two operations that contradict each other: the acknowledged one, then the one that
   * conflicts with it.
   */
  readonly operations: readonly ComparedOperation[];
}

export interface ComparedOperation {
  readonly request: number;
  readonly client: string;
  readonly kind: string;
  readonly key: string;
  /** The value written or read, or null if there was none. */
  readonly value: string | number | null;
  /** Times in microseconds. */
  readonly from: number;
  readonly until: number;
}

/** A comparison over many seeds. */
export interface ComparisonOverSeeds
  extends Pick<Comparison, "tool" | "version" | "scenario" | "question" | "deadline"> {
  readonly seeds: { readonly first: number; readonly last: number; readonly count: number };
  readonly systems: readonly SystemOverSeeds[];
}

export interface SystemOverSeeds {
  readonly name: string;
  /** The number of seeds with each verdict. */
  readonly linearizable: Readonly<Record<Verdict, number>>;
  /** The mean and confidence interval of each metric, by name. */
  readonly figures: Readonly<Record<string, Interval>>;
  /** The difference from the first system, paired by seed. Absent for the first system. */
  readonly differences?: Readonly<Record<string, Interval>>;
}

export interface Interval {
  readonly mean: number;
  /** The bounds of the 95% confidence interval. Absent for a single seed. */
  readonly low?: number;
  readonly high?: number;
  readonly unit: string;
  /** The number of seeds on which this metric was measured. */
  readonly seeds: number;
}

/** The results of the same requests with one zone isolated and with no faults. */
export interface TradeOffs
  extends Pick<Comparison, "tool" | "version" | "scenario" | "seed" | "requests" | "deadline"> {
  /** The network partition that isolates the zone. */
  readonly cut: FaultBand;
  readonly systems: readonly TradeOff[];
}

export interface TradeOff {
  readonly name: string;
  /** The results with the zone isolated. */
  readonly inCut: ComparedSystem;
  /** The results with no faults. */
  readonly otherwise: ComparedSystem;
  /** The system's published PACELC classification and its source, if there is one. */
  readonly classified?: string;
}
