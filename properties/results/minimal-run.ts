/** One line in the timeline of a failure. */
export interface FailureTimelineEntry {
  /** Simulated time in microseconds. */
  readonly at: number;
  /** "fault" includes operator steps. "evidence" is a request that the failed check cites. */
  readonly kind: "fault" | "status" | "request" | "evidence" | "failure";
  readonly text: string;
  /** An explanation for pages, such as the roles of a fault's machines or the meaning of a status. */
  readonly note?: string;
}

/** The smallest run found that still fails a check, with the requests, faults and settings it needs. */
export interface MinimalRun {
  readonly case: string;
  readonly property: string;
  readonly reason: string;
  /** What `quorate shrink` prints. Absent if shrinking did not finish, or the run is too large to follow. */
  readonly timeline?: readonly FailureTimelineEntry[];
  /** The required requests as text, such as "12.345 ms client-a-1 put key-4". */
  readonly requests: readonly string[];
  readonly faults: readonly string[];
  /** The changed settings, including injected bugs. */
  readonly settings: readonly { readonly text: string; readonly isNecessary: boolean }[];
  /**
   * True if removing any one request or fault makes the check pass. False if the budget ran out
   * before that was confirmed.
   */
  readonly isLeast: boolean;
  /** The size of the original run up to the failure. */
  readonly before: { readonly operations: number; readonly faults: number };
  /** The number of smaller runs that were tried. */
  readonly runs: number;
}
