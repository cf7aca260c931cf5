/** Runs the capacity plan with one set of flags after another, and keeps the results. */

import { formatPlanAnswer } from "../../properties/capacity/capacity-answer.ts";
import type { CapacityPlan } from "../../properties/capacity/capacity-plan.ts";
import { omitUnknownStream } from "../../properties/capacity/capacity-verdict.ts";
import type { Config } from "../../sim/systems/dynamodb/config.ts";
import type { PlanInput } from "../capacity/plan/input.ts";
import { resolveOptions } from "../capacity/plan/options.ts";
import { type Planner, type PlanOptions, planCapacity } from "../capacity/plan/plan.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import type { WorkloadFlagValues } from "../inputs/workload/workload-flag-parser.ts";
import { canHidePeak } from "./traffic-variations.ts";

export interface Change {
  /** A short description, such as "on-demand mode". */
  readonly what: string;
  readonly flags: WorkloadFlagValues;
  /** Set if the application must change too, as for write sharding. */
  readonly changesApplication?: true;
}

export interface Trial extends Change {
  /** All table and workload flags of the plan. */
  readonly load: WorkloadFlagValues;
  /** The plan of the workload as it was given, followed by one for each of the runner's variations. */
  readonly plans: readonly CapacityPlan[];
  /** The one of `plans` that throttles most. */
  readonly plan: CapacityPlan;
}

export interface TrialRunner {
  readonly current: Trial;
  /** The current table, after flags were applied. */
  readonly table: Partial<DescribedTable>;
  readonly config: Config;
  /** The current workload, or that of the first tenant, and the values that the user chose. */
  readonly input: Pick<PlanInput, "workload" | "overrides">;
  /** True if flags can change the keys and the read consistency, which a request log fixes. */
  readonly isGenerated: boolean;
  readonly hasMetrics: boolean;
  /** True if the data points of the metrics are too long to show a peak. */
  readonly canHidePeak: boolean;
  /** The throttling target, as a fraction of requests. */
  readonly maxThrottled: number;
  run(change: Change): Trial;
  /** True if the answer to each plan is Yes, apart from what no capacity setting is to blame for. */
  meetsTarget(trial: Trial): boolean;
  /** Returns a runner whose current configuration already has this change. */
  withChange(change: Change): TrialRunner;
  /** Returns a runner whose trials must also meet the target under these variations. */
  withVariations(planners: readonly Planner[]): TrialRunner;
}

export interface TrialOptions {
  /** The highest acceptable fraction of requests that are throttled after retries. Default: 0.001. */
  readonly maxThrottled?: number | undefined;
  /** The plan of the current configuration, if it has already been computed. */
  readonly current?: CapacityPlan | undefined;
  /** Called with the description of each configuration before it is planned. */
  readonly onTrial?: ((what: string) => void) | undefined;
}

/** 0.1%: low enough for most applications, while a rare spike need not be provisioned for. */
export const defaultMaxThrottled = 0.001;

/** @throws InputError for an invalid flag, or RangeError for flags that do not fit the table */
export function createTrialRunner(
  options: PlanOptions,
  { maxThrottled = defaultMaxThrottled, current = planCapacity(options), onTrial }: TrialOptions,
): TrialRunner {
  if (!(maxThrottled >= 0 && maxThrottled <= 1)) {
    throw new RangeError(`invalid maxThrottled ${maxThrottled}: expected a fraction from 0 to 1`);
  }
  const { load = {} } = options;
  const input = resolveOptions(options);
  const cache = new Map([
    [toCacheKey(load), new Map<Planner, CapacityPlan>([[planCapacity, current]])],
  ]);
  const isCurrentYes = formatPlanAnswer(omitUnknownStream(current), { maxThrottled }).isYes;
  const withVariations = (planners: readonly Planner[]): TrialRunner => {
    const run = ({ what, flags, changesApplication }: Change): Trial => {
      const changedLoad = applyFlags(load, flags);
      const key = toCacheKey(changedLoad);
      if (!cache.has(key)) onTrial?.(what);
      const known = cache.get(key) ?? new Map<Planner, CapacityPlan>();
      cache.set(key, known);
      const plans = [planCapacity, ...planners].map((planner) => {
        if (!known.has(planner)) known.set(planner, planner({ ...options, load: changedLoad }));
        return known.get(planner)!;
      });
      const plan = plans.reduce((worst, one) =>
        one.throttledShare > worst.throttledShare ? one : worst,
      );
      const change = { what, flags, ...(changesApplication && { changesApplication }) };
      return { ...change, load: changedLoad, plans, plan };
    };
    return {
      get current() {
        return run(noChange);
      },
      table: input.table,
      config: input.config,
      input,
      isGenerated: options.workload === undefined,
      hasMetrics: options.metrics !== undefined,
      canHidePeak: canHidePeak(options),
      maxThrottled,
      run,
      meetsTarget: ({ plans }) =>
        plans.every((plan, at) =>
          // A variation moves the peak, so its end does not show the lasting rate.
          isAcceptable(at === 0 ? plan : { ...plan, finalOverloads: [] }, maxThrottled, {
            mustBeCertain: isCurrentYes && at === 0,
            wasLate: hasLateConsumer(plan) && hasLateConsumer(run(noChange).plans[at]!),
          }),
        ),
      withChange: ({ flags }) =>
        createTrialRunner({ ...options, load: applyFlags(load, flags) }, { maxThrottled, onTrial }),
      withVariations,
    };
  };
  return withVariations([]);
}

/** A workload is only a sample, so it counts if a consumer catches up only after its end. */
export const hasLateConsumer = ({ stream, periods }: CapacityPlan): boolean =>
  stream?.fallsBehindAt !== undefined ||
  (stream?.delay !== undefined && (stream.delay.until ?? Infinity) > periods.at(-1)!.length);

/**
 * Returns whether the answer of `plan` is Yes. A consumer that `wasLate` before the change does not
 * count. Unless the answer `mustBeCertain`, neither do the gaps that make it unknown.
 */
export function isAcceptable(
  plan: CapacityPlan,
  maxThrottled: number,
  { wasLate, mustBeCertain = false }: { wasLate: boolean; mustBeCertain?: boolean },
): boolean {
  const { stream, missingConsumers, unmodeled, withSkippedLines, ...rest } = plan;
  const checked = mustBeCertain ? omitUnknownStream(plan) : rest;
  const keepsUp = wasLate || !hasLateConsumer(plan);
  return keepsUp && formatPlanAnswer(checked, { maxThrottled }).isYes;
}

const noChange: Change = { what: "current configuration", flags: {} };

export const isCurrent = ({ flags }: Change): boolean => Object.keys(flags).length === 0;

export const fillsCollection = ({ plans }: Trial): boolean =>
  plans.some(({ fullCollection }) => fullCollection !== undefined);

/** Returns the monthly cost of the workload as it was given. */
export const getCost = ({ plans }: Trial): number => plans[0]!.monthlyCost;

/** Returns the mean of the 12 months, in which storage can grow. */
export const getMeanCost = (trial: Trial): number =>
  (getCost(trial) + (trial.plans[0]!.month12Cost ?? getCost(trial))) / 2;

export const combineChanges = (first: Change | undefined, second: Change): Change => ({
  what: [first && !isCurrent(first) && first.what, second.what].filter(Boolean).join(", "),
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
