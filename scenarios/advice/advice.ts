/** Turns the capacity search into advice: what to deploy, what is cheapest, and what was assumed. */

import type {
  Assumption,
  FullCollection,
  ReachedLimit,
  WorstMoment,
} from "../../properties/capacity/capacity-plan.ts";
import type { RegionalPrices } from "../../properties/results/bills.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import { type Duration, seconds } from "../../sim/kernel/time.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { applyLoad, type CaseOptions, planKeys } from "../capacity/plan/options.ts";
import type { PlanOptions } from "../capacity/plan/plan.ts";
import { buildTableScenario } from "../catalog/table-scenario.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import { shortenScenario } from "../engine/overrides/shorten-scenario.ts";
import { runScenario } from "../engine/run.ts";
import type { Metrics } from "../inputs/metrics/metrics-file.ts";
import {
  parseWorkloadFlags,
  type WorkloadFlagValues,
} from "../inputs/workload/workload-flag-parser.ts";
import { describeConsumer, formatAssumption, listNotes, listWarnings } from "./advice-notes.ts";
import { type AdviceOpposite, testAdviceOpposites } from "./advice-opposites.ts";
import { getHiddenPeakPlan, recommend } from "./recommendation.ts";
import { searchCapacity } from "./search.ts";
import { createTrialRunner, hasLateConsumer, isCurrent, type Trial, toCacheKey } from "./trials.ts";
import { dropNeedlessWarming } from "./warm-throughput.ts";

/** The result of planning the workload with one table configuration. */
export interface TrialOutcome {
  readonly requests: number;
  readonly served: number;
  /**
   * The p99 latency in ms, including retries, in a short event simulation of the worst moment.
   * Undefined if no request was served, or with `skipsLatency`.
   */
  readonly waited: number | undefined;
  /** The monthly cost in dollars, in the table's capacity mode. */
  readonly month: number | undefined;
  /** The fraction of requests that were still throttled after their last retry. */
  readonly throttledShare: number;
  /**
   * False if the plan's answer is No, or if there is a `fullCollection`. A stream consumer does not
   * count if it also falls behind with the current configuration.
   */
  readonly meetsTarget: boolean;
  readonly consumerFallsBehind?: true;
  /** Present if an item collection reaches its limit within 12 months. */
  readonly fullCollection?: FullCollection;
  /** The limit that throttles the most. Absent if no request is throttled. */
  readonly limit?: ReachedLimit;
  /** `throttledShare` with 20% more traffic. Absent for admission control that a plan does not model. */
  readonly withMoreTraffic?: number;
  /** The same with the peak moved to the quietest time. Also absent if the rate is constant. */
  readonly withMovedPeak?: number;
  /** `throttledShare` with a peak inside each data point. Present only for metrics that can hide one. */
  readonly withHiddenPeak?: number;
}

/** A possible fix, and the outcome of the workload with it. */
export interface TestedFix extends TrialOutcome {
  /** A short description of the fix, such as "on-demand mode". */
  readonly what: string;
  /** The flags that the fix sets. */
  readonly flags: WorkloadFlagValues;
  /** All workload and capacity flags of the plan with the fix. */
  readonly load: WorkloadFlagValues;
  /** Set if the application must change too, as for write sharding. */
  readonly changesApplication?: true;
  /** Set for the configuration to deploy, and for a cheaper one that only fits this workload. */
  readonly role?: "recommended" | "cheapest";
}

export interface CapacityAdvice<Fix = TestedFix> {
  /** The outcome of the workload without any fix. */
  readonly asItIs: TrialOutcome;
  /**
   * The recommendation, the cheapest fit, and the other fixes that serve more requests or, if the
   * table already meets the target, that meet it at a lower cost. If the recommendation is to change
   * nothing, it has no flags, and it is left out unless other fixes follow.
   */
  readonly cures: readonly Fix[];
  /** Fixes that were tried but brought no improvement. */
  readonly others: readonly Fix[];
  /** The throttling target, as a fraction of requests. */
  readonly maxThrottled: number;
  /** The period in which `asItIs` is measured, in µs. */
  readonly length: number;
  /** Sentences about assumptions and about what the advice does not cover. */
  readonly notes: readonly string[];
  /** Sentences that qualify the recommendation. */
  readonly warnings: readonly string[];
  /** The defaults that the recommendation rests on. */
  readonly assumptions: readonly Assumption[];
  /** The outcomes if a default is replaced by its plausible opposite. */
  readonly opposites: readonly AdviceOpposite[];
}

export interface AdviceOptions {
  /** As `Topology.placement`. Default: "random". */
  readonly placement?: "random" | "random-keys" | "fixed" | undefined;
  /** Default: an on-demand table without indexes. */
  readonly table?: Partial<DescribedTable> | undefined;
  /** The workload and capacity flags of `quorate advise`, in camel case: `{ rate: "30/s", wcu: "5" }`. */
  readonly load?: WorkloadFlagValues | undefined;
  /** CloudWatch metrics from `readMetrics`, which replace the request rate. */
  readonly metrics?: Metrics | undefined;
  /** A request log or preset, which replaces the generated workload. */
  readonly workload?: Workload | undefined;
  /** Multiplies the rates of `metrics`. Default: 1. */
  readonly scale?: number | undefined;
  /** Settings, as for `--set`. */
  readonly settings?: Readonly<Record<string, string>> | undefined;
  /** The highest acceptable fraction of requests that are throttled after retries. Default: 0.001. */
  readonly maxThrottled?: number | undefined;
  /** Default: 1. */
  readonly seed?: number | undefined;
  /** Default: the prices of us-east-1. */
  readonly prices?: RegionalPrices | undefined;
  /** Skips the event simulations that measure `waited`, which take most of the time. */
  readonly skipsLatency?: boolean | undefined;
  /** Called with the description of each configuration before it is planned. */
  readonly onTrial?: ((what: string) => void) | undefined;
}

/**
 * Recommends a configuration of a table that meets the throttling target with headroom, and searches
 * for the cheapest one that meets it.
 *
 * @throws InputError for an invalid flag, or RangeError for flags that do not fit the table
 */
export function adviseOnCapacity(options: AdviceOptions): CapacityAdvice {
  return adviseOnCase(options, () => true);
}

/** @param allows whether these flags also suit the scenario's other cases */
export function adviseOnCase(
  options: AdviceOptions,
  allows: (load: WorkloadFlagValues) => boolean,
): CapacityAdvice {
  validateOptions("adviseOnCapacity", options, {
    ...planKeys,
    maxThrottled: true,
    skipsLatency: true,
    onTrial: true,
  });
  const { maxThrottled, onTrial, skipsLatency, ...rest } = options;
  // A plan models only global admission control. The event simulation tests the other kinds.
  const { admission = "gac", ...settings } = rest.settings ?? {};
  const isSimulated = admission !== "gac";
  const planOptions: CaseOptions = { ...rest, settings };
  // The event simulation of the worst moment takes its workload from flags.
  const hasFlags = planOptions.demand === undefined || planOptions.stated !== undefined;
  if (isSimulated && !hasFlags)
    throw new RangeError(
      `advice for admission=${admission} needs a workload that flags can express`,
    );
  const runner = createTrialRunner(planOptions, { maxThrottled, onTrial });
  const skipped = new Set<string>();
  let isAboveQuota = false;
  const onSkipped = (sentence: string, isQuota = false): void => {
    skipped.add(sentence);
    isAboveQuota ||= isQuota;
  };
  const isAllowed = (trial: Trial): boolean => isCurrent(trial) || allows(trial.load);
  const recommendation = recommend(runner, onSkipped, isAllowed);
  const summarize = (trial: Trial): TrialOutcome => {
    const [plan, moreTrafficPlan, movedPeakPlan] = recommendation.stressRunner.run(trial).plans;
    const { requests, worstMoment, monthlyCost, limits, fullCollection } = plan!;
    const simulation =
      (skipsLatency || !hasFlags) && !isSimulated
        ? undefined
        : runWorstMoment(
            applyLoad({ ...rest, load: trial.load }),
            worstMoment,
            isSimulated ? 10_000 : 500,
          );
    const throttledShare = isSimulated ? simulation!.unservedShare : plan!.throttledShare;
    const plans = [
      { ...plan!, throttledShare, throttledRequests: Math.ceil(requests * throttledShare) },
    ];
    return {
      requests: Math.round(requests),
      served: Math.round(requests) - Math.round(requests * throttledShare),
      waited: simulation?.latency,
      month: monthlyCost,
      throttledShare,
      meetsTarget: runner.meetsTarget({ ...trial, plans }) && !fullCollection && isAllowed(trial),
      ...(hasLateConsumer(plan!) && { consumerFallsBehind: true }),
      ...(fullCollection && { fullCollection }),
      ...(throttledShare > 0 && !isSimulated && limits[0] && { limit: limits[0] }),
      ...(!isSimulated && { withMoreTraffic: moreTrafficPlan!.throttledShare }),
      ...(!isSimulated && movedPeakPlan && { withMovedPeak: movedPeakPlan.throttledShare }),
      ...(!isSimulated &&
        runner.canHidePeak && { withHiddenPeak: getHiddenPeakPlan(runner, trial).throttledShare }),
    };
  };
  const asItIs = summarize(runner.current);
  const { trial: best } = recommendation;
  const alternatives = searchCapacity(runner, { onSkipped })
    .map((trial) => dropNeedlessWarming(runner, trial))
    .filter(({ load }) => toCacheKey(load) !== toCacheKey(best.load));
  const fixes = [best, ...alternatives].map((trial): TestedFix => {
    const { plan: _, plans: __, ...change } = trial;
    return { ...change, ...(isCurrent(trial) ? asItIs : summarize(trial)) };
  });
  const { recommendations, others } = rankFixes(asItIs, fixes);
  const { assumptions } = best.plans[0]!;
  // If no change helps, the notes and warnings describe the current configuration.
  const { stressRunner } = recommendation;
  const shown =
    recommendations.length > 0
      ? recommendation
      : { ...recommendation, trial: stressRunner.current };
  return {
    asItIs,
    cures: recommendations,
    others,
    maxThrottled: runner.maxThrottled,
    length: runner.current.plan.length,
    notes: [
      ...assumptions.map(formatAssumption),
      ...skipped,
      ...(isSimulated
        ? [
            `With admission=${admission}, capacity is sized and priced for global admission control, and throttling is that of a short event simulation.`,
          ]
        : []),
      ...listNotes(shown, recommendations),
    ],
    warnings: [
      ...describeConsumer(runner, recommendations[0], others),
      ...listWarnings(shown, planOptions),
      ...(isAboveQuota && (recommendations[0] ?? asItIs).meetsTarget
        ? ["Provisioned mode may be cheaper, but it needs a higher quota."]
        : []),
    ],
    assumptions,
    opposites: isSimulated ? [] : testAdviceOpposites(planOptions, shown),
  };
}

/** A smaller saving is within the precision of the search. */
const maxCostRatio = 0.99;

const isCheaper = (one: TrialOutcome, other: TrialOutcome): boolean =>
  one.month! < other.month! * maxCostRatio;

/** @param fixes the recommendation, followed by the alternatives from best to worst */
function rankFixes(
  asItIs: TrialOutcome,
  fixes: readonly TestedFix[],
): Record<"recommendations" | "others", CapacityAdvice["cures"]> {
  const improves = (fix: TestedFix): boolean =>
    asItIs.meetsTarget
      ? fix.meetsTarget && (fix === fixes[0] || isCheaper(fix, asItIs))
      : (asItIs.fullCollection !== undefined && fix.meetsTarget) ||
        (fix.served > asItIs.served &&
          (fix.meetsTarget || fix.throttledShare < asItIs.throttledShare - 0.001));
  // If the recommendation lets a consumer keep up, an alternative must do so too.
  const keepsUp = fixes[0]!.meetsTarget && !fixes[0]!.consumerFallsBehind;
  const helps = (fix: TestedFix): boolean => improves(fix) && !(keepsUp && fix.consumerFallsBehind);
  const others = fixes.filter((fix) => !helps(fix) && !isCurrent(fix));
  const [first, ...rest] = fixes
    .filter(helps)
    .sort((one, other) => Number(other.meetsTarget) - Number(one.meetsTarget));
  if (first === undefined || (isCurrent(first) && rest.length === 0))
    return { recommendations: [], others };
  const cheapest = rest.find(
    (fix) =>
      fix.meetsTarget &&
      isCheaper(fix, first) &&
      // Only a change to the application that the target requires is part of the cheapest fit.
      (!fix.changesApplication || (first.changesApplication && "wcu" in fix.flags)),
  );
  return {
    recommendations: [
      { ...first, role: "recommended" },
      ...(cheapest === undefined ? [] : [{ ...cheapest, role: "cheapest" as const }]),
      ...rest.filter((fix) => fix !== cheapest),
    ],
    others,
  };
}

// Simulates a plan's worst moment message by message, for results that a plan cannot give.

interface MomentOutcome {
  /** The p99 latency in ms, including retries. Undefined if no request was served. */
  readonly latency: number | undefined;
  readonly unservedShare: number;
}

/** @param maxRequests ends the workload early, after about this many requests */
function runWorstMoment(
  { table = {}, settings, seed = 1, placement = "random" }: PlanOptions,
  moment: WorstMoment,
  maxRequests: number,
): MomentOutcome {
  const flags = parseWorkloadFlags(moment.load);
  const whole = buildTableScenario(table, { load: moment.load, quotas: settings });
  const peakRate = Math.max(...(flags.load.rate ?? []).map(({ to }) => to));
  const length = Math.ceil((seconds(1) * maxRequests) / peakRate) as Duration;
  const scenario = length > 0 && length < whole.duration ? shortenScenario(whole, length) : whole;
  const result = runScenario(scenario, {
    seed,
    settings: {
      "topology.placement": placement,
      ...settings,
      ...moment.changes,
    },
    mode: "fast",
    record: false,
  }).recording.result.cases[0]!;
  const latencies = ["write", "eventualRead", "strongRead"].flatMap(
    (kind) => result.measures[`${kind}LatencyP99`]?.value ?? [],
  );
  return {
    latency: latencies.length === 0 ? undefined : Math.max(...latencies),
    unservedShare: 1 - (result.measures.requestsServed?.value ?? 1),
  };
}
