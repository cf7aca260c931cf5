/** Runs the capacity plan with one set of flags after another, and keeps the results. */

import type { CapacityPlan } from "../../properties/capacity-plan.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import { applyTableOverrides } from "../inputs/workload/table-overrides.ts";
import {
  parseWorkloadFlags,
  type WorkloadFlagValues,
} from "../inputs/workload/workload-flag-parser.ts";
import { type PlanOptions, planCapacity } from "./plan/plan.ts";

/** A change to the current configuration. */
export interface Change {
  /** A short description, such as "on-demand mode". */
  readonly what: string;
  /** The flags that the change sets. */
  readonly flags: WorkloadFlagValues;
  /** Set if the application must change too, as for write sharding. */
  readonly changesApplication?: true;
}

export interface Trial extends Change {
  /** All table and workload flags of the plan. */
  readonly load: WorkloadFlagValues;
  readonly plan: CapacityPlan;
}

export interface TrialRunner {
  readonly current: Trial;
  /** The current table, after flags were applied. */
  readonly table: Partial<DescribedTable>;
  /** True if flags can change the keys and the read consistency, which a request log fixes. */
  readonly isGenerated: boolean;
  /** The throttling target, as a fraction of requests. */
  readonly maxThrottled: number;
  run(change: Change): Trial;
  meetsTarget(trial: Trial): boolean;
}

export interface TrialOptions {
  /** The highest acceptable fraction of requests that are throttled after retries. */
  readonly maxThrottled: number;
  /** The plan of the current configuration, if it has already been computed. */
  readonly current?: CapacityPlan | undefined;
  /** Called with the description of each configuration before it is planned. */
  readonly onTrial?: ((what: string) => void) | undefined;
}

export function createTrialRunner(
  options: PlanOptions,
  { maxThrottled, current = planCapacity(options), onTrial }: TrialOptions,
): TrialRunner {
  const { load = {} } = options;
  const plans = new Map([[toCacheKey(load), current]]);
  return {
    current: { what: "current configuration", flags: {}, load, plan: current },
    table: applyTableOverrides(options.table ?? {}, parseWorkloadFlags(load).table),
    isGenerated: options.workload === undefined,
    maxThrottled,
    run(change) {
      const changed = applyFlags(load, change.flags);
      const key = toCacheKey(changed);
      if (!plans.has(key)) {
        onTrial?.(change.what);
        plans.set(key, planCapacity({ ...options, load: changed }));
      }
      return { ...change, load: changed, plan: plans.get(key)! };
    },
    meetsTarget: ({ plan }) => plan.throttledShare <= maxThrottled,
  };
}

/** Adds `second` to `first`. */
export const combineChanges = (first: Change | undefined, second: Change): Change => ({
  what: first === undefined ? second.what : `${first.what}, ${second.what}`,
  flags: { ...first?.flags, ...second.flags },
  ...((first?.changesApplication ?? second.changesApplication) && { changesApplication: true }),
});

export const toCacheKey = (load: WorkloadFlagValues): string =>
  JSON.stringify(Object.entries(load).sort(([one], [other]) => (one < other ? -1 : 1)));

const modeFlags = ["wcu", "rcu", "onDemand", "maxWcu", "maxRcu", "indexWcu", "indexRcu"];

/** Flags that choose a capacity mode replace all earlier capacity flags and scheduled changes. */
function applyFlags(load: WorkloadFlagValues, flags: WorkloadFlagValues): WorkloadFlagValues {
  const replaced = "wcu" in flags || "onDemand" in flags ? [...modeFlags, "updateTable"] : [];
  const kept = Object.entries(load).filter(([name]) => !replaced.includes(name));
  return { ...Object.fromEntries(kept), ...flags };
}
