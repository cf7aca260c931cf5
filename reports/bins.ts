/** Divides a run into equal time bins for time-series charts. */

import type { Operation } from "../sim/client/history.ts";
import { getClientOutcome } from "../sim/client/request-classes.ts";
import { computeQuantiles, type Quantiles } from "./quantile.ts";

/** A time interval in µs, from `from` up to but excluding `until`. */
export interface Span {
  readonly from: number;
  readonly until: number;
}

/** The outcomes of the attempts in one time bin. */
export interface Bin extends Span {
  readonly attempted: number;
  readonly ok: number;
  readonly unknown: number;
  readonly failed: number;
  /** The latency of successful attempts, in µs. */
  readonly latency: Quantiles | undefined;
}

const widths = [1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 500_000];

/**
 * Returns the smallest round bin width, in µs, that divides the span into at most `maxBins` bins.
 */
export function chooseBinWidth({ from, until }: Span, maxBins: number): number {
  const length = Math.max(until - from, 1);
  for (let scale = 1; ; scale *= 1_000) {
    const width = widths.find((candidate) => candidate * scale * maxBins >= length);
    if (width !== undefined) return width * scale;
  }
}

/** A single attempt, or a request including all its attempts. */
export type TimedOutcome = Pick<Operation, "invoked" | "completed" | "outcome" | "neededHealing">;

/**
 * Returns the time at which an attempt ended for its client, or its start time if it never ended.
 */
export const getEndTime = ({ invoked, completed = invoked }: TimedOutcome): number => completed;

/**
 * Groups operations into bins. Bins start at multiples of `width`, so that a close-up lines up with
 * the whole run. `getTime` selects an operation's bin and defaults to its start time.
 */
export function groupIntoBins<Item extends TimedOutcome>(
  operations: readonly Item[],
  span: Span,
  width: number,
  getTime: (operation: Item) => number = ({ invoked }) => invoked,
): readonly Bin[] {
  const firstBinIndex = Math.floor(span.from / width);
  const count = Math.max(Math.ceil(span.until / width) - firstBinIndex, 1);
  const members = Array.from({ length: count }, (): Item[] => []);
  for (const operation of operations) {
    members[Math.floor(getTime(operation) / width) - firstBinIndex]?.push(operation);
  }
  return members.map((inside, index) =>
    summarizeBin(inside, (firstBinIndex + index) * width, width),
  );
}

function summarizeBin(operations: readonly TimedOutcome[], from: number, width: number): Bin {
  let [ok, unknown] = [0, 0];
  const latencies: number[] = [];
  for (const operation of operations) {
    const { invoked, completed } = operation;
    const outcome = getClientOutcome(operation);
    // The outcome "info" means that the result is unknown.
    if (outcome === "info") unknown += 1;
    if (outcome !== "ok") continue;
    ok += 1;
    if (completed !== undefined) latencies.push(completed - invoked);
  }
  return {
    from,
    until: from + width,
    attempted: operations.length,
    ok,
    unknown,
    failed: operations.length - ok - unknown,
    latency: computeQuantiles(latencies),
  };
}
