import type { Operation } from "../../sim/client/history.ts";

/**
 * The smallest run found that still fails a check or misses a limit, with the requests, faults and
 * settings it needs. Times are in microseconds.
 */
export interface MinimalRun {
  readonly case: string;
  readonly property: string;
  readonly reason: string;
  /** A rerun without the injected bug, or without the faults and operator steps, did not fail. */
  readonly cause?: "bug" | "timeline";
  /** The requests and responses, including the reads that exposed the failure. */
  readonly operations: readonly Operation[];
  /** The request numbers of the operations that contradict each other. */
  readonly shows: readonly number[];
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
