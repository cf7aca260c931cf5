/** Metrics of consumed capacity, cost and throttling, for systems that bill in capacity units. */

import { consumesWriteUnits, type Operation } from "../../sim/client/history.ts";
import type { Measures } from "../property.ts";
import type { ObservedRun } from "../system-checks.ts";
import { computeThrottlingMetrics } from "./admission-metrics.ts";
import { measureConsumption, provisionedBill } from "./cost-measures.ts";
import { listWorkloadOperations } from "./workload-operations.ts";

export function computeCapacityMetrics({ history }: Pick<ObservedRun, "history">): Measures {
  const operations = listWorkloadOperations(history.operations);
  return {
    ...sumConsumedUnits(operations),
    ...computeThrottlingMetrics(operations),
    ...measureConsumption(history),
    ...provisionedBill(history),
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
