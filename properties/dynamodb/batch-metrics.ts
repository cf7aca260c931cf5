/** Metrics of batch requests and their unprocessed items. */

import type { Operation } from "../../sim/client/history.ts";
import type { RequestId } from "../../sim/client/operation.ts";
import type { Measure } from "../result.ts";

/**
 * `unprocessedItems` counts only items of partially successful batches, which are retried only if
 * the application checks for them. Returns no metrics for a workload without batches.
 */
export function computeBatchMetrics(operations: readonly Operation[]): Record<string, Measure> {
  const batches = new Map<RequestId, { done: number; left: number }>();
  for (const { batch, outcome, completed } of operations) {
    if (batch === undefined) continue;
    const counts = batches.get(batch) ?? { done: 0, left: 0 };
    batches.set(batch, counts);
    if (outcome === "ok") counts.done += 1;
    else if (completed !== undefined) counts.left += 1;
  }
  if (batches.size === 0) return {};
  const partial = [...batches.values()].filter(({ done, left }) => done > 0 && left > 0);
  const count = (value: number): Measure => ({ value, unit: "count" });
  return {
    batches: count(batches.size),
    batchesInPart: count(partial.length),
    unprocessedItems: count(partial.reduce((sum, { left }) => sum + left, 0)),
  };
}
