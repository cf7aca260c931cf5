/** Computes the bill of a run. For `my-table`, a capacity plan adds what the run is too short to show. */

import type { Bills, RegionalPrices, Usage } from "../../../properties/capacity/bills.ts";
import { bytesText } from "../../../properties/outcome/number-text.ts";
import type { CaseRecording } from "../../../properties/result.ts";
import {
  computeBills,
  defaultPrices,
} from "../../../properties/systems/dynamodb/billing/monthly-bill.ts";
import { type PlanOptions, planCapacity } from "../../../scenarios/capacity/plan/plan.ts";
import {
  completeRunUsage,
  hasUnscannedBytes,
  withTableCharges,
} from "../../../scenarios/capacity/run-usage.ts";
import type { DescribedTable } from "../../../scenarios/engine/described-table.ts";
import { InputError } from "../../../scenarios/inputs/parsing.ts";
import { applyTableOverrides } from "../../../scenarios/inputs/workload/table-overrides.ts";
import { parseWorkloadFlags } from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { Workload } from "../../../sim/client/workload/workload.ts";
import type { MetricsInput, WorkloadInput } from "../../options/workload-input.ts";
import type { RunParameters } from "../../run-store/replay-command.ts";
import type { RunRequest } from "./run-request.ts";

export function billRun(request: RunRequest, cases: readonly CaseRecording[]): Bills {
  const { scenario, parameters, input, prices = defaultPrices } = request;
  if (scenario.about === undefined) {
    const described = cases.map(({ result, usage }, position) => {
      const table = scenario.cases[position]?.table;
      return { result, ...(usage && { usage: table ? withTableCharges(usage, table) : usage }) };
    });
    return computeBills(described, prices);
  }
  const options = toPlanOptions(request);
  const completed = cases.map((recording) => {
    const { usage, operations } = recording;
    if (usage === undefined) return recording;
    // A workload file has its own length, and --for can end a workload before its phases do.
    const length = (input ?? parameters.for) === undefined ? { length: `${usage.length}us` } : {};
    const load = { ...length, ...options.load };
    const planned = planUsage({ ...options, load });
    const run = { table: resolveTable(parameters), workloads: listWorkloads(request), operations };
    return { ...recording, usage: completeRunUsage({ ...run, usage, planned }) };
  });
  return computeBills(completed, prices);
}

/** Returns undefined for a run that a plan cannot model, such as one with older admission control. */
function planUsage(options: PlanOptions): Usage | undefined {
  try {
    return planCapacity(options).usage;
  } catch (error) {
    if (error instanceof RangeError || error instanceof InputError) return undefined;
    throw error;
  }
}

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
    changes,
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

/** Returns a summary line if the run's scans skip the table's existing data. */
export function describeUnscannedBytes(
  request: RunRequest,
): readonly (readonly [string, string])[] {
  if (request.scenario.about === undefined) return [];
  const table = resolveTable(request.parameters);
  if (!hasUnscannedBytes(table, listWorkloads(request))) return [];
  return [
    [
      "not scanned",
      `Scans read only the simulated items, not the ${bytesText(table.bytes!)} that existed before the run, so their units are far too low.`,
    ],
  ];
}

const resolveTable = ({ table, load = {} }: RunParameters): Partial<DescribedTable> =>
  applyTableOverrides(table?.described ?? {}, parseWorkloadFlags(load).table);

function listWorkloads({
  scenario: { workload, tenants = [] },
  input,
}: RunRequest): readonly Workload[] {
  if (input !== undefined) return [input.workload];
  return workload === undefined ? tenants.map((tenant) => tenant.workload) : [workload];
}
