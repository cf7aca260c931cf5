/**
 * The only file of the capacity model that scenario files and the catalog import.
 * The runner reaches the model through the table (`engine/case-demand.ts`).
 */

import type { Workload } from "../../sim/client/workload/workload.ts";
import type { Demand } from "../engine/case-demand.ts";
import { type CapacityModel, capacityModel, isUserTable } from "../engine/case-demand.ts";
import type { DeployedTable, DescribedTable } from "../engine/described-table.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import { findHiddenOverloads, findOverloads } from "./overloads.ts";
import { findObstacle } from "./plan/demand.ts";
import {
  hasAutoScaling,
  withStartingBurst,
  withStartingCapacity,
} from "./plan/starting-capacity.ts";
import { evaluateCapacity } from "./run-answer.ts";

/** Returns a table whose runs report overloads, and have a capacity answer unless it is implicit. */
export function withCapacityModel(table: DeployedTable, isHeadline = false): DeployedTable {
  const model: CapacityModel = {
    isHeadline,
    evaluate: evaluateCapacity,
    findOverloads,
    findHiddenOverloads,
  };
  return { ...table, ...{ [capacityModel]: model } };
}

/** Returns undefined if auto scaling decides the capacity, but a plan cannot model the workload. */
export function findStartingCapacity(
  table: DescribedTable,
  demand: Demand,
  settings: Readonly<Record<string, string>>,
): DescribedTable | undefined {
  if (table.start !== "new" && hasAutoScaling(table) && demand.groups.some(findObstacle))
    return undefined;
  return withStartingCapacity(table, { demand }, settings);
}

/**
 * Gives the tables of a file the burst capacity that its workload leaves, after flags have changed it.
 *
 * @param replacement a request log or preset
 */
export function restartTables(scenario: Scenario, replacement?: Workload): Scenario {
  const restart = (each: Case): Case => {
    const { table, workload = scenario.workload, tenants = scenario.tenants ?? [] } = each;
    if (table === undefined || !isUserTable(table)) return each;
    const groups = [...(workload ? [{ workload }] : []), ...tenants].map((group) => ({
      ...{ from: 0, until: Number.POSITIVE_INFINITY, clients: [] },
      workload: group.workload,
    }));
    const demand = { groups, length: each.duration ?? scenario.duration };
    const { updates: _, ...initial } = table;
    const settings = Object.fromEntries(each.system.settings.map((it) => [it.name, it.value]));
    const started = withStartingBurst(
      initial,
      replacement ? { workload: replacement } : { demand },
      settings,
    );
    return JSON.stringify(started) === JSON.stringify(initial)
      ? each
      : {
          ...each,
          table: {
            ...table,
            capacity: started.capacity,
            indexes: started.indexes,
            isRestarted: true,
          },
        };
  };
  const { cases, compared } = scenario;
  return {
    ...scenario,
    cases: cases.map(restart),
    ...(compared && { compared: restart(compared) }),
  };
}
