/** The sentences that qualify capacity advice. */

import { describePlacementRisk } from "../../properties/capacity/capacity-answer.ts";
import {
  describeShortfall,
  formatLongTime,
} from "../../properties/capacity/capacity-limit-text.ts";
import type {
  Assumption,
  CapacityPlan,
  ReachedLimit,
} from "../../properties/capacity/capacity-plan.ts";
import { describeFreeTier, listCostWarnings } from "../../properties/capacity/cost-answer.ts";
import { describeLateConsumer } from "../../properties/capacity/stream-text.ts";
import { toShownFlag } from "../../sim/parts/text/flag-name.ts";
import { bytesText, countText, dollarText } from "../../sim/parts/text/number-text.ts";
import { listInputWarnings } from "../capacity/input-warnings.ts";
import type { PlanOptions } from "../capacity/plan/plan.ts";
import { listDimensions } from "./dimensions.ts";
import { needsCopies, needsTimeBuckets } from "./on-demand-search.ts";
import { isSingleJob, type Recommendation } from "./recommendation.ts";
import { type Change, hasLateConsumer, isCurrent, type TrialRunner } from "./trials.ts";
import { raisesWarmThroughput } from "./warm-throughput.ts";

export const formatAssumption = ({ text, flag }: Assumption): string =>
  `${text.replace(/\.$/, "")} (${toShownFlag(flag)}).`;

type Fix = Change & { readonly consumerFallsBehind?: true };

/** Says once whether the consumer falls behind now, with the recommendation or with another fix. */
export function describeConsumer(
  { current }: TrialRunner,
  recommended: Fix | undefined,
  rejected: readonly Fix[],
): readonly string[] {
  const remedy = "Try a larger batch or more parallel calls (--function).";
  if (hasLateConsumer(current.plan)) {
    if (current.plan.missingConsumers) return [];
    const outlook =
      recommended && !recommended.consumerFallsBehind
        ? "It keeps up with the recommended configuration."
        : `This advice does not fix that. ${remedy}`;
    return [`${describeLateConsumer(current.plan.stream!)} ${outlook}`];
  }
  if (recommended?.consumerFallsBehind)
    return [`With that change, the stream consumer falls behind. ${remedy}`];
  return rejected.some(({ consumerFallsBehind }) => consumerFallsBehind)
    ? ["Configurations with fewer shards were rejected, because the stream consumer falls behind."]
    : [];
}

export function listWarnings(
  recommendation: Recommendation,
  options: PlanOptions,
): readonly string[] {
  const { stressRunner, trial, onDemand, objections } = recommendation;
  const [plan] = trial.plans;
  const missed = trial.plans.find(
    ({ throttledShare }) => throttledShare > stressRunner.maxThrottled,
  );
  // Report a quota first, because it stays, whereas a hot partition eventually splits.
  const limit =
    missed &&
    ([...missed.limits, ...onDemand.plans[0]!.limits].find(({ kind }) => kind === "quota") ??
      missed.limits[0]);
  const { tableQuota } = stressRunner.config;
  const peaks = plan!.resources.flatMap(({ read, write }) => [read, write]);
  const isNearQuota = peaks.some(({ peakRequested }) => 2 * peakRequested > tableQuota);
  const needsCache =
    trial.changesApplication &&
    ["shards", "attributes", "sortKeys"].some((name) => name in trial.flags) &&
    onDemand.plan.hotKeys.some(
      (key) => 2 * key.peak > key.limit && needsCopies(stressRunner, key),
    ) &&
    onDemand.plan.limits.some(
      ({ kind, direction }) => kind === "partition" && direction === "read",
    );
  const current = stressRunner.current.plans[0]!;
  const { prewarming, ...bill } = plan!.bill;
  const isCharged = current.bill.prewarming ?? raisesWarmThroughput(stressRunner, trial);
  return [
    stressRunner.canHidePeak &&
      `Data points of ${formatLongTime(options.metrics!.period!)} can hide a peak, so they cannot justify leaving on-demand mode or giving up capacity. Export the metrics with a period of 1 or 5 minutes.`,
    isSingleJob(stressRunner) &&
      `The monthly costs assume that this workload of ${formatLongTime(current.length)} repeats without a pause, so it cannot justify provisioning capacity. In on-demand mode, a single occurrence costs ${dollarText(onDemand.plans[0]!.bill.run.onDemand)}. For a daily job, append ",0/s" to --rate and add --duration 24h.`,
    ...listInputWarnings(options, current),
    current.fullCollection &&
      "No table setting raises the limit on an item collection. Use more partition key values (such as one per day), delete old items with TTL, or move to a new table that has a GSI instead of the LSI.",
    needsTimeBuckets(stressRunner, Number(trial.flags.shards)) &&
      "The flag --shards simulates the buckets, and a query over a longer time reads several of them.",
    describeSplits(stressRunner, current),
    plan!.placementRisk && describePlacementRisk(plan!.placementRisk),
    limit &&
      `${missed === plan ? "The" : "With 20% more traffic, the"} remaining limit is that ${describeShortfall(limit)}.${describeRemedy(stressRunner, missed!, limit)}`,
    limit?.kind !== "quota" &&
      isNearQuota &&
      `The peak is over half of the table quota of ${countText(tableQuota)} units. ${quotaRemedy}`,
    needsCache &&
      "Sharding does not spread the reads of one item. The figures are for copies, which the flags simulate, without the writes that update them. A cache needs less read capacity, but has its own price and serves only eventually consistent reads.",
    // Objections are omitted if the current configuration throttles, which already justifies a
    // change.
    ...(stressRunner.meetsTarget(stressRunner.current) ? objections : []),
    describeUnsized(recommendation),
    prewarming &&
      !isCharged &&
      "The warm throughput in the flags is what the table already has, so it needs no request and costs nothing.",
    ...listCostWarnings(isCharged ? plan! : { ...plan!, bill }),
    "tableClass" in trial.flags &&
      plan!.monthlyCost > stressRunner.run(withoutClass(trial)).plans[0]!.monthlyCost &&
      "The table class saves money over 12 months, but not in the first. It can also be changed later.",
    [stressRunner.current.plans[0]!, plan!].flatMap(describeFreeTier)[0],
  ].filter((warning) => typeof warning === "string");
}

function withoutClass({ what, flags: { tableClass: _, ...flags } }: Change): Change {
  return { what, flags };
}

const quotaRemedy = "AWS can raise the quota on request (--set tableQuota=).";

function describeRemedy(
  runner: TrialRunner,
  { hotKeys }: CapacityPlan,
  { kind, direction, key, resource }: ReachedLimit,
): string {
  if (kind === "quota")
    return ` ${quotaRemedy} With that flag, advise also sizes the warm throughput and any shards.`;
  if (kind !== "partition" || key === undefined) return "";
  const hot = hotKeys.find((one) => one.resource === resource && one.direction === direction);
  if (hot !== undefined && needsCopies(runner, hot))
    return " Add a cache (DAX), or store copies of the item under several keys.";
  const shards = Math.max(2, hot === undefined ? 0 : Math.ceil(hot.peak / hot.limit));
  return ` Spread the ${direction}s of that key over at least ${countText(shards)} shards.`;
}

/** Says when throttling ends although the demand stays at its peak. */
function describeSplits({ maxThrottled }: TrialRunner, plan: CapacityPlan): string | undefined {
  const { limits, resources, length, throttledShare } = plan;
  const end = Math.max(...limits.map(({ until }) => until));
  const endsBySplit = ({ kind, resource, direction }: ReachedLimit): boolean => {
    const planned = resources.find(({ name }) => name === resource)!;
    const { requested, peakRequested } = planned[direction];
    const hasSplit = planned.partitions.end > planned.partitions.start;
    return kind === "partition" && hasSplit && requested.at(-1)! >= 0.99 * peakRequested;
  };
  return throttledShare > maxThrottled && end < 0.95 * length && limits.every(endsBySplit)
    ? `Without a change, partition splits end the throttling after ${formatLongTime(end)}.`
    : undefined;
}

function describeUnsized({ stressRunner, trial }: Recommendation): string | undefined {
  if (isCurrent(trial) || trial.plan.mode === "on-demand") return undefined;
  const dimensions = listDimensions(stressRunner, trial.plans[0]!);
  if (stressRunner.hasMetrics) {
    const isComplete = dimensions.every(({ isObserved }) => isObserved);
    return isComplete ? undefined : "Capacity without metrics keeps its current value.";
  }
  const unreadIndexes = dimensions.filter(
    ({ resource, direction, retained }) => resource > 0 && direction === "read" && retained,
  );
  if (unreadIndexes.length === 0) return undefined;
  const value = unreadIndexes[0]!.configured
    ? "keeps its current value"
    : "gets a wide auto scaling range";
  return `No index queries were given for ${unreadIndexes.map(({ name }) => name).join(", ")} (--index), so --index-rcu is not sized: it ${value}.`;
}

const hour = 3_600_000_000;

export function listNotes(
  { stressRunner, trial }: Recommendation,
  fixes: readonly (Change & { readonly role?: string })[],
) {
  const listed = fixes.filter(
    ({ role, changesApplication }) =>
      role !== undefined || (changesApplication && !trial.changesApplication),
  );
  const isFlagSet = (pattern: RegExp): boolean =>
    listed.some(({ flags }) => Object.keys(flags).some((name) => pattern.test(name)));
  const { resources, length, caveats, mode, hotKeys } = stressRunner.current.plans[0]!;
  const { read, write } = resources[0]!;
  const { untold, initialOverheadBytes } = trial.plans[0]!.usage;
  const unsizedText =
    mode === "on-demand" ? "gets a wide auto scaling range" : "keeps its current value";
  const isProvisioned = isFlagSet(/^wcu$/) && !stressRunner.hasMetrics;
  return [
    ...new Set([...caveats, ...trial.plans[0]!.caveats]),
    untold.length > 0 && `The costs leave out ${untold.join("; ")}.`,
    initialOverheadBytes !== undefined &&
      `Storage includes ${bytesText(initialOverheadBytes)} of billed overhead for the existing items.`,
    isProvisioned &&
      read.requestedUnits === 0 &&
      `The workload does not read the table, so --rcu ${unsizedText}.`,
    isProvisioned &&
      write.requestedUnits === 0 &&
      `The workload has no writes, so --wcu ${unsizedText}.`,
    trial.plans.length > 2 &&
      !isSingleJob(stressRunner) &&
      "The advice allows for a peak at any time. If the peak is predictable, scheduled scaling can cost less: test a schedule with plan --update-table.",
    length < hour &&
      "The workload is shorter than an hour, so burst capacity can hide throttling and auto scaling has little time to react (--duration).",
    listed.some((fix) => raisesWarmThroughput(stressRunner, fix)) &&
      "Monthly costs do not include the one-time charge for warm throughput.",
    isFlagSet(/^(shards|attributes|sortKeys)$/) &&
      !needsTimeBuckets(stressRunner, Number(trial.flags.shards)) &&
      (write.requestedUnits > 0 || !hotKeys.some((key) => needsCopies(stressRunner, key))) &&
      "A client that does not know an item's shard must read all shards. Those reads are not included.",
    isFlagSet(/^projection$/) &&
      "With KEYS_ONLY, a query must fetch other attributes from the table. Those reads are not included.",
  ].filter((note) => note !== false);
}
