/** Plans one case of a scenario from its table, settings and resolved workloads. */

import type { CapacityPlan } from "../../properties/capacity/capacity-plan.ts";
import { crossRegionTimeouts } from "../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import type { CaseDemand } from "../engine/case-demand.ts";
import { omitDisabledChanges } from "../engine/timeline.ts";
import { InputError } from "../inputs/parsing.ts";
import type { CaseOptions } from "./plan/options.ts";
import { type Planner, type PlanOptions, planCapacity } from "./plan/plan.ts";

/** @param given its flags change the case, and its metrics or workload replace the case's clients */
export function toCaseOptions(
  { table: deployed, settings, placement, ...demand }: CaseDemand,
  { load, metrics, workload, scale, seed, prices }: PlanOptions,
): CaseOptions {
  const {
    workloadOptions: _,
    unplanned,
    isImplicit: __,
    stream,
    indexes,
    ...table
  } = omitDisabledChanges(deployed);
  // The deployment sets these itself, so a plan must not report them as the user's.
  const timeouts = table.strong ? ["client.timeout", ...Object.keys(crossRegionTimeouts)] : [];
  const implied = ["firstLeader", "bug", "client.maxConnections", ...timeouts];
  return {
    ...{ load, metrics, workload, scale, seed, prices, placement },
    table: {
      ...table,
      // A plan gives a stream one Lambda function, which says nothing about other consumers.
      ...(stream && !unplanned && { stream }),
      indexes: indexes.map(({ addedAt: _, ...index }) => index),
    },
    changes: Object.fromEntries(Object.entries(settings).filter(([it]) => !implied.includes(it))),
    ...(!(workload ?? metrics) && { demand }),
  };
}

/** Returns the error if a plan does not support the options. */
export function tryPlan(
  options: CaseOptions,
  planner: Planner = planCapacity,
): CapacityPlan | Error {
  try {
    return planner(options);
  } catch (error) {
    if (error instanceof RangeError || error instanceof InputError) return error;
    throw error;
  }
}
