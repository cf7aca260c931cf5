/** Turns the capacity search into advice: which configurations are improvements, and what was assumed. */

import type { RegionalPrices } from "../../properties/bills.ts";
import type { CapacityPlan } from "../../properties/capacity-plan.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import { validateOptions } from "../../sim/parts/options.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import type { Metrics } from "../inputs/metrics/metrics-file.ts";
import type { WorkloadFlagValues } from "../inputs/workload/workload-flag-parser.ts";
import { planKeys } from "./plan/options.ts";
import { planCapacity } from "./plan/plan.ts";
import { defaultMaxThrottled, searchCapacity, type TriedConfiguration } from "./search.ts";
import { toCacheKey } from "./trials.ts";
import { runWorstMoment } from "./worst-moment-run.ts";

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
  readonly meetsTarget: boolean;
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
}

export interface CapacityAdvice<Fix = TestedFix> {
  /** The outcome of the workload without any fix. */
  readonly asItIs: TrialOutcome;
  /**
   * Fixes that serve more requests or, if the table already meets the target, that meet it at a
   * lower cost. The best is first.
   */
  readonly cures: readonly Fix[];
  /** Fixes that were tried but brought no improvement. */
  readonly others: readonly Fix[];
  /** The throttling target, as a fraction of requests. */
  readonly maxThrottled: number;
  /** The duration of the workload, in µs. */
  readonly length: number;
  /** Sentences about assumptions and about what the advice does not cover. */
  readonly notes: readonly string[];
}

export interface AdviceOptions {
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
  /** @deprecated Use `settings`. */
  readonly changes?: Readonly<Record<string, string>> | undefined;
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
 * Searches for the cheapest configuration of a table that meets the throttling target.
 *
 * @throws InputError for an invalid flag, or RangeError for flags that do not fit the table
 */
export function adviseOnCapacity(options: AdviceOptions): CapacityAdvice {
  validateOptions("adviseOnCapacity", options, {
    ...planKeys,
    maxThrottled: true,
    skipsLatency: true,
    onTrial: true,
  });
  const { maxThrottled = defaultMaxThrottled, onTrial, skipsLatency, settings, ...rest } = options;
  const given = { ...rest, changes: settings ?? rest.changes };
  // A plan models only global admission control. The event simulation tests the other kinds.
  const { admission = "gac", ...changes } = given.changes ?? {};
  const isSimulated = admission !== "gac";
  const planOptions = { ...given, changes };
  const current = planCapacity(planOptions);
  const skipped: string[] = [];
  const onSkipped = (sentence: string): void => void skipped.push(sentence);
  const summarize = (plan: CapacityPlan): TrialOutcome => {
    const moment =
      skipsLatency && !isSimulated
        ? undefined
        : runWorstMoment(given, plan.worstMoment, isSimulated ? 10_000 : 500);
    const throttledShare = isSimulated ? moment!.unservedShare : plan.throttledShare;
    return {
      requests: Math.round(plan.requests),
      served: Math.round(plan.requests) - Math.round(plan.requests * throttledShare),
      waited: moment?.latency,
      month: plan.monthlyCost,
      throttledShare,
      meetsTarget: throttledShare <= maxThrottled,
    };
  };
  const tried = searchCapacity(planOptions, { maxThrottled, onTrial, onSkipped, current })
    .map((trial) => {
      const outcome = summarize(trial.plan);
      return { ...trial, ...outcome, outcome };
    })
    .sort((one, other) => Number(other.meetsTarget) - Number(one.meetsTarget));
  const asItIs = summarize(current);
  const beatsCurrent = ({
    meetsTarget,
    monthlyCost,
    throttledShare,
  }: TriedConfiguration): boolean =>
    asItIs.meetsTarget
      ? meetsTarget && monthlyCost < current.monthlyCost * 0.99
      : meetsTarget || throttledShare < asItIs.throttledShare - 0.001;
  const helps = (one: TriedConfiguration): boolean =>
    beatsCurrent(one) && !hasCostlierClass(one, tried);
  const toFix = ({
    what,
    flags,
    load,
    changesApplication,
    outcome,
  }: (typeof tried)[number]): TestedFix => ({
    what,
    flags,
    load,
    ...(changesApplication && { changesApplication }),
    ...outcome,
  });
  return {
    asItIs,
    cures: tried.filter(helps).map(toFix),
    others: tried.filter((one) => !helps(one)).map(toFix),
    maxThrottled,
    length: current.length,
    notes: [
      ...current.assumptions.map(({ text, flag }) => `${text.replace(/\.$/, "")} (${flag}).`),
      ...current.caveats,
      ...skipped,
      ...(isSimulated
        ? [
            `With admission=${admission}, capacity is sized and priced for global admission control, and throttling is that of a short event simulation.`,
          ]
        : []),
      ...listNotes(current, tried),
    ],
  };
}

/** True if the same configuration costs less in the table's current class. */
function hasCostlierClass(
  { flags: { tableClass, ...rest }, monthlyCost }: TriedConfiguration,
  tried: readonly TriedConfiguration[],
): boolean {
  const key = toCacheKey(rest);
  return (
    tableClass !== undefined &&
    tried.some((other) => toCacheKey(other.flags) === key && other.monthlyCost < monthlyCost)
  );
}

const hour = 3_600_000_000;

function listNotes(
  { resources, length }: CapacityPlan,
  tried: readonly TriedConfiguration[],
): readonly string[] {
  const sets = (pattern: RegExp): boolean =>
    tried.some(({ flags }) => Object.keys(flags).some((name) => pattern.test(name)));
  const [table, ...indexes] = resources;
  const unread = indexes.filter(({ read }) => read.requestedUnits === 0).map(({ name }) => name);
  const unchanged = "keeps its current value, or is 1 if the table is on-demand now";
  return [
    unread.length > 0 &&
      `No index queries were given for ${unread.join(", ")} (--index), so --index-rcu is not sized: it ${unchanged}.`,
    table!.read.requestedUnits === 0 &&
      `The workload does not read the table, so --rcu ${unchanged}.`,
    table!.write.requestedUnits === 0 && `The workload has no writes, so --wcu ${unchanged}.`,
    tried.some(({ plan }) => plan.limits.some(({ kind }) => kind === "quota")) &&
      "The workload exceeds the table's throughput quota, which AWS can raise on request (--set tableQuota=).",
    length < hour &&
      "The workload is shorter than an hour, so burst capacity can hide throttling and auto scaling has little time to react (--length).",
    sets(/warm/i) && "The one-time charge for raising warm throughput is not included.",
    sets(/^(shards|attributes)$/) &&
      "A client that does not know an item's shard must read all shards. Those reads are not included.",
    sets(/^projection$/) &&
      "With KEYS_ONLY, a query must fetch other attributes from the table. Those reads are not included.",
  ].filter((note) => note !== false);
}
