/** Computes the bill of a run. For a user's table, a capacity plan adds what the run is too short to show. */

import type { Bills } from "../../../properties/results/bills.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import {
  computeBills,
  defaultPrices,
} from "../../../properties/systems/dynamodb/billing/monthly-bill.ts";
import { tryPlan } from "../../../scenarios/capacity/case-plan.ts";
import { measureWorkers } from "../../../scenarios/capacity/load.ts";
import { applyLoad } from "../../../scenarios/capacity/plan/options.ts";
import { listRegionNames } from "../../../scenarios/capacity/plan/usage.ts";
import { completeRunUsage, hasUnscannedBytes } from "../../../scenarios/capacity/run-usage.ts";
import { isUserTable } from "../../../scenarios/engine/case-demand.ts";
import type { Case } from "../../../scenarios/engine/scenario.ts";
import type { Workload } from "../../../sim/client/workload/workload.ts";
import { bytesText } from "../../../sim/parts/text/number-text.ts";
import { hasCapacityAnswer, listCaseOptions } from "../../options/workload/file-plan.ts";
import { toPlanOptions } from "./plan-options.ts";
import type { RunRequest } from "./run-request.ts";

export function billRun(request: RunRequest, cases: readonly CaseRecording[]): Bills {
  const { scenario, prices = defaultPrices } = request;
  const planned = hasCapacityAnswer(scenario)
    ? listCaseOptions(toPlanOptions(request), scenario)
    : [];
  const completed = cases.map((recording, position) => {
    const { usage, operations } = recording;
    const scenarioCase = scenario.cases[position];
    const table = scenarioCase?.table;
    if (usage === undefined || table === undefined) return recording;
    const options = isUserTable(table) ? planned[position] : undefined;
    if (options === undefined)
      return { ...recording, usage: { ...usage, regionNames: listRegionNames(table) } };
    const demand = options.demand && measureWorkers(options.demand, recording.result);
    const plan = tryPlan({ ...applyLoad(options), demand });
    const isPlanned = !(plan instanceof Error || plan.unmodeled);
    const run = { table, workloads: listWorkloads(request, scenarioCase!), operations, usage };
    return {
      ...recording,
      usage: completeRunUsage({ ...run, planned: isPlanned ? plan.usage : undefined }),
    };
  });
  return computeBills(completed, prices);
}

/** Returns a summary line if the run's scans skip the table's existing data. */
export function describeUnscannedBytes(
  request: RunRequest,
): readonly (readonly [string, string])[] {
  const table = request.scenario.cases.find(
    (each) => each.table && hasUnscannedBytes(each.table, listWorkloads(request, each)),
  )?.table;
  if (table === undefined) return [];
  return [
    [
      "not scanned",
      `Scans read only the simulated items, not the ${bytesText(table.bytes!)} that existed before the run, so their units are far too low.`,
    ],
  ];
}

function listWorkloads({ scenario, input }: RunRequest, own: Case): readonly Workload[] {
  if (input !== undefined) return [input.workload];
  const { tenants = [], workload } = { ...scenario, ...own };
  return tenants.length === 0 ? [workload!] : tenants.map((each) => each.workload);
}
