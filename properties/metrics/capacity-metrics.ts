/** Metrics of consumed capacity, cost and throttling, for systems that bill in capacity units. */

import { consumesWriteUnits, type Operation } from "../../sim/client/history.ts";
import { toSeconds } from "../../sim/kernel/time.ts";
import type { ObservedRun } from "../contracts/system-checks.ts";
import type { Measures } from "../results/measure.ts";
import { computeThrottlingMetrics } from "./admission-metrics.ts";
import { measureConsumption } from "./cost-measures.ts";
import { listWorkloadOperations } from "./workload-operations.ts";

export function computeCapacityMetrics({ history }: Pick<ObservedRun, "history">): Measures {
  const operations = listWorkloadOperations(history.operations);
  return {
    ...sumConsumedUnits(operations),
    ...computeUnitRates(operations, history.scopes?.loadEnds),
    ...computeThrottlingMetrics(operations),
    ...measureConsumption(history),
  };
}

function sumConsumedUnits(operations: readonly Operation[]): Measures {
  let [read, write] = [0, 0];
  for (const operation of operations) {
    const { units = 0 } = operation;
    if (consumesWriteUnits(operation)) write += units;
    else read += units;
  }
  return { readUnits: { value: read, unit: "units" }, writeUnits: { value: write, unit: "units" } };
}

function computeUnitRates(operations: readonly Operation[], loadEnds = 0): Measures {
  if (loadEnds === 0) return {};
  const createTally = () => ({ total: 0, peak: 0, bySecond: new Map<number, number>() });
  const [read, write] = [createTally(), createTally()];
  for (const operation of operations) {
    const { units, completed } = operation;
    if (units === undefined || completed === undefined) continue;
    const tally = consumesWriteUnits(operation) ? write : read;
    const second = Math.floor(toSeconds(completed));
    const sum = (tally.bySecond.get(second) ?? 0) + units;
    tally.bySecond.set(second, sum);
    tally.peak = Math.max(tally.peak, sum);
    // Retries that succeed after the workload would raise the mean above any limit.
    if (completed < loadEnds) tally.total += units;
  }
  const toRate = (value: number) => ({ value, unit: "1/s" });
  return {
    writeUnitsPerSecond: toRate(write.total / toSeconds(loadEnds)),
    readUnitsPerSecond: toRate(read.total / toSeconds(loadEnds)),
    peakWriteUnitsPerSecond: toRate(write.peak),
    peakReadUnitsPerSecond: toRate(read.peak),
  };
}
