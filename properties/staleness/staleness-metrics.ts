/**
 * Measures the staleness of eventually consistent reads relative to the writes acknowledged before
 * they began.
 */

import { isWeak, type Operation } from "../../sim/client/history.ts";
import { CountedValues } from "../../sim/parts/counted-values.ts";
import { splitHistoryByItem } from "../histories/by-item.ts";
import type { Measure } from "../result.ts";
import { createWriteIndex, findMissedWrites, type WriteIndex } from "./acknowledged-writes.ts";

/**
 * Computes the share of eventual reads that missed an acknowledged write, and how long before the
 * read that write was acknowledged (p50, p99). Returns no metrics if no eventual read identifies
 * the write that it returned.
 * @param operations the workload's operations, plus the deletes that the system made itself
 */
export function computeStalenessMetrics(operations: readonly Operation[]): Record<string, Measure> {
  return measureStaleness(operations, () => {});
}

/**
 * Like `computeStalenessMetrics`, but also passes each indexed part of the history to `onPart`, and
 * adds the age of each stale read to `ages`.
 */
export function measureStaleness(
  operations: readonly Operation[],
  onPart: (operations: readonly Operation[], index: WriteIndex) => void,
  ages = new CountedValues(),
): Record<string, Measure> {
  let reads = 0;
  for (const part of splitHistoryByItem({ operations })) {
    const index = createWriteIndex(part.operations);
    onPart(part.operations, index);
    const { acknowledged, resolveVersion, itemsWithoutPositions } = index;
    for (const read of part.operations) {
      if (!isEventual(read) || itemsWithoutPositions.has(read.key)) continue;
      reads += 1;
      const { since } = findMissedWrites(
        acknowledged.get(read.key),
        resolveVersion(read),
        read.invoked,
      );
      if (since !== undefined) ages.add(read.invoked - since);
    }
  }
  if (reads === 0) return {};
  const ageQuantile = (share: number): Measure => ({
    value: ages.quantile(share) / 1_000,
    unit: "ms",
  });
  return {
    staleShare: { value: ages.size / reads, unit: "share of eventual reads" },
    stalenessP50: ageQuantile(0.5),
    stalenessP99: ageQuantile(0.99),
  };
}

const isEventual = (operation: Operation): boolean =>
  operation.kind === "get" && isWeak(operation) && operation.outcome === "ok";
