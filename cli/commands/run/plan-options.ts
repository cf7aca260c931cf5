import type { RegionalPrices } from "../../../properties/results/bills.ts";
import type { PlanOptions } from "../../../scenarios/capacity/plan/plan.ts";
import type { RunParameters } from "../../formats/run-types.ts";
import type { MetricsInput, WorkloadInput } from "../../options/workload-input.ts";

interface PlannedRun {
  readonly parameters: RunParameters;
  readonly input: WorkloadInput | MetricsInput | undefined;
  readonly prices?: RegionalPrices | undefined;
}

/** Returns the options with which `planCapacity` plans the table and workload of a run. */
export function toPlanOptions({ parameters, input, prices }: PlannedRun): PlanOptions {
  const { table, load = {}, changes, seed } = parameters;
  const options = {
    load,
    settings: changes,
    seed,
    ...(table && { table: table.described }),
    ...(prices && { prices }),
  };
  if (input === undefined) return options;
  const { scale } = input.source;
  if ("metrics" in input) return { ...options, metrics: input.metrics, scale };
  const { sourceMetrics: metrics, workload } = input;
  return { ...options, ...(metrics === undefined ? { workload } : { metrics, scale }) };
}
