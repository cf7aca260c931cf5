/**
 * Chooses the configuration to deploy. AWS must accept it, and it must meet the target with more
 * traffic and with the peak at another time, because a workload is only a sample.
 */

import type { CapacityPlan } from "../../properties/capacity/capacity-plan.ts";
import { countText, plainText } from "../../sim/parts/text/number-text.ts";
import type { Planner } from "../capacity/plan/plan.ts";
import { isJob } from "../engine/overrides/rate-schedule.ts";
import { type Dimension, isFixed, isWellAbove, listDimensions, toFlags } from "./dimensions.ts";
import { getPlacementRisk, raiseMaximum, searchOnDemand } from "./on-demand-search.ts";
import { type OnSkipped, searchAutoScaling } from "./provisioned-search.ts";
import { gradeThrottling, listApplicationChanges, switchTableClass } from "./search.ts";
import { growth, planHiddenPeak, planMoreTraffic, planMovedPeak } from "./traffic-variations.ts";
import {
  type Change,
  combineChanges,
  fillsCollection,
  getCost,
  getMeanCost,
  hasLateConsumer,
  isCurrent,
  type Trial,
  type TrialRunner,
} from "./trials.ts";
import { dropNeedlessWarming, warmsInVain, warmUp } from "./warm-throughput.ts";

export interface Recommendation {
  /** Its trials have a plan with more traffic and, if the rate varies, one with the peak moved too. */
  readonly stressRunner: TrialRunner;
  readonly trial: Trial;
  /** The best on-demand configuration that leaves the application as it is. */
  readonly onDemand: Trial;
  /** Sentences that say why the current configuration is unsafe, even if it meets the target. */
  readonly objections: readonly string[];
}

/** The acceptable share of key placements in which shards overload a partition together. */
const maxPlacementRisk = 0.1;

/** @param isAllowed whether a configuration also suits the scenario's other cases */
export function recommend(
  runner: TrialRunner,
  onSkipped: OnSkipped,
  isAllowed: (trial: Trial) => boolean,
): Recommendation {
  const variations = [planMoreTraffic, ...(isSteady(runner.current.plan) ? [] : [planMovedPeak])];
  const stressRunner = runner.withVariations(variations);
  const { trials: onDemandTrials, sharding } = searchOnDemand(stressRunner, maxPlacementRisk);
  const demandPlan = onDemandTrials.at(-1)!.plans[0]!;
  const dimensions = listDimensions(runner, demandPlan);
  const objections = listObjections(runner, dimensions);
  const slowScalingRunner = runner.withVariations(
    variations.map((one) => delayScaling(runner, one)),
  );
  const skipsAutoScaling =
    isSingleJob(runner) || (runner.canHidePeak && runner.current.plan.mode === "on-demand");
  const changes = [
    ...(objections.length === 0 ? [runner.current, ...listApplicationChanges(runner)] : []),
    raiseScalingMaximums(runner, dimensions),
    raiseMaximum(runner, demandPlan),
    ...onDemandTrials,
    ...(skipsAutoScaling
      ? []
      : searchAutoScaling(slowScalingRunner, { demand: demandPlan, sharding, onSkipped })),
  ];
  const compare = compareCandidates(stressRunner, isAllowed);
  const candidates = changes
    .flatMap((change) => (change === undefined ? [] : stressRunner.run(change)))
    .filter((trial) => !warmsInVain(runner, trial))
    .sort(compare);
  // The table class changes the price of requests, so it can also change which mode is better.
  const [best] = (["on-demand", "provisioned"] as const)
    .flatMap((mode) => candidates.find(({ plan }) => plan.mode === mode) ?? [])
    .map((trial) => {
      const otherClass = switchTableClass(runner, trial);
      const isCheaper = getMeanCost(otherClass) < discount(getMeanCost(trial), noChangePremium);
      return isCheaper ? stressRunner.run(otherClass) : trial;
    })
    .sort(compare);
  const application = [sharding, ...listApplicationChanges(runner)].find(
    (change) =>
      change && Object.entries(change.flags).every(([it, text]) => best!.flags[it] === text),
  );
  // A change to the application gives the table another workload, which gets the ordinary search.
  const sized =
    application && recommend(runner.withChange(application), onSkipped, isAllowed).trial;
  const finalists = [best!];
  if (sized && !sized.changesApplication) {
    const resized = isCurrent(sized) ? application : combineChanges(application, sized);
    // More partitions make it less likely that shards share one.
    const warmed = [2.5, 5]
      .flatMap((headroom) => warmUp(runner, demandPlan, resized, headroom) ?? [])
      .map((warm) => combineChanges(resized, warm));
    finalists.push(...[resized, ...warmed].map(stressRunner.run));
  }
  return {
    stressRunner,
    trial: dropNeedlessWarming(stressRunner, finalists.sort(compare)[0]!),
    onDemand: onDemandTrials.findLast(({ changesApplication }) => !changesApplication)!,
    objections,
  };
}

export const isSingleJob = ({ current, input }: TrialRunner): boolean =>
  isJob(input.overrides) && current.plans[0]!.length < 86_400e6;

const isSteady = ({ resources, length }: CapacityPlan): boolean =>
  resources.every(({ kind, read, write }) =>
    // The writes of a GSI follow those of the table, and vary only with the items that exist.
    (kind === "table" ? [read, write] : [read]).every(
      ({ requested, requestedUnits, peakRequested }) =>
        Math.max(peakRequested, ...requested) <= (1.001 * requestedUnits) / (length / 1e6) + 0.01,
    ),
  );

/** Auto scaling notices a spike up to a period later if it starts near the end of a period. */
const delayScaling =
  ({ config }: TrialRunner, planner: Planner): Planner =>
  ({ settings, ...options }) =>
    planner({
      ...options,
      settings: {
        ...settings,
        capacityUpdateDelay: `${config.capacityUpdateDelay + config.scalingPeriod}us`,
      },
    });

/**
 * The extra cost that is acceptable for a configuration: the greater of a share and dollars per
 * month.
 */
interface Premium {
  readonly share: number;
  readonly dollars: number;
}

/** On-demand mode needs no tuning, and serves a spike that the sample does not have. */
const onDemandPremium: Premium = { share: 0.2, dollars: 10 };

/** A small saving does not justify a change to a table that works. */
const noChangePremium: Premium = { share: 0.1, dollars: 1 };

const discount = (cost: number, { share, dollars }: Premium): number =>
  Math.min(cost / (1 + share), cost - dollars);

export const getHiddenPeakPlan = (runner: TrialRunner, change: Change): CapacityPlan =>
  runner.withVariations([planHiddenPeak]).run(change).plans[1]!;

function compareCandidates(
  stressRunner: TrialRunner,
  isAllowed: (trial: Trial) => boolean,
): (one: Trial, other: Trial) => number {
  const weighCost = (trial: Trial): number => {
    const isOnDemand = trial.plan.mode === "on-demand";
    // Both modes pay for the same growth, unless their table classes differ.
    const growthCost = getMeanCost(trial) - getCost(trial);
    const cost = isOnDemand ? discount(getCost(trial), onDemandPremium) : getCost(trial);
    const isKept = isCurrent(trial) || trial.what === higherMaximum;
    return growthCost + (isKept ? discount(cost, noChangePremium) : cost);
  };
  const gradeHiddenPeak = (trial: Trial): number =>
    stressRunner.canHidePeak
      ? gradeThrottling(stressRunner, getHiddenPeakPlan(stressRunner, trial))
      : 0;
  const criteria: readonly ((trial: Trial) => number)[] = [
    (trial) => Number(fillsCollection(trial)),
    ({ plans }) => gradeThrottling(stressRunner, plans[0]!),
    ({ plans }) => Number(hasLateConsumer(plans[0]!)),
    (trial) => Number(!stressRunner.meetsTarget({ ...trial, plans: trial.plans.slice(0, 1) })),
    (trial) => Number(!isAllowed(trial)),
    ({ plan }) => gradeThrottling(stressRunner, plan),
    (trial) => Number(!stressRunner.meetsTarget(trial)),
    // A change must not give up capacity that a peak within a data point may need.
    (trial) => Number(gradeHiddenPeak(trial) > gradeHiddenPeak(stressRunner.current)),
    ({ changesApplication }) => Number(changesApplication ?? false),
    // Reject a shard count that works only with this seed's placement.
    (trial) =>
      Number(trial.changesApplication === true && getPlacementRisk(trial) > maxPlacementRisk),
    weighCost,
  ];
  return (one, other) =>
    criteria.map((measure) => measure(one) - measure(other)).find((order) => order !== 0) ?? 0;
}

const lacksScaling = ({ mustScale, configured }: Dimension): boolean =>
  mustScale && configured !== undefined && isFixed(configured);

const hasLowMaximum = ({ config }: TrialRunner, { configured, peak }: Dimension): boolean =>
  configured !== undefined &&
  !isFixed(configured) &&
  !isWellAbove(configured.most, peak, config.tableQuota);

/** In a short workload, burst capacity hides this shortage. */
const isBelowDemand = ({ configured, mean }: Dimension): boolean =>
  configured !== undefined && isFixed(configured) && configured.most < growth * mean - 1e-6;

const isOutgrown = ({ configured, grows, peak }: Dimension): boolean =>
  grows && configured !== undefined && isFixed(configured) && configured.most < peak;

function listObjections(runner: TrialRunner, dimensions: readonly Dimension[]): readonly string[] {
  const lowMaximum = dimensions.find((one) => hasLowMaximum(runner, one));
  const short = dimensions.find(isBelowDemand);
  const outgrown = dimensions.find(isOutgrown);
  const describeUnits = ({ configured, direction, resource, name }: Dimension): string =>
    `${countText(configured!.most)} ${direction === "read" ? "RCU" : "WCU"} for ${resource === 0 ? "the table" : `GSI ${name}`}`;
  return [
    dimensions.some(lacksScaling) &&
      "AWS accepts a global table only in on-demand mode or with auto scaling for writes.",
    lowMaximum &&
      `The auto scaling maximum of ${describeUnits(lowMaximum)} is less than twice the peak of ${plainText(lowMaximum.peak)}.`,
    short &&
      `The fixed ${describeUnits(short)} leave no room for 20% more than the mean demand of ${plainText(short.mean)}.`,
    outgrown &&
      `The fixed ${describeUnits(outgrown)} cannot serve reads that grow to ${plainText(outgrown.peak)} in the first month.`,
    runner.table.updates && "Scheduled capacity changes depend on the time of the peak.",
  ].filter((sentence) => typeof sentence === "string");
}

const higherMaximum = "a higher auto scaling maximum";

/** Returns the current policies with higher maximums, if those are their only defect. */
function raiseScalingMaximums(
  runner: TrialRunner,
  dimensions: readonly Dimension[],
): Change | undefined {
  const isLow = (one: Dimension): boolean => hasLowMaximum(runner, one);
  if (!dimensions.some(isLow) || runner.table.updates) return undefined;
  if (dimensions.some((one) => lacksScaling(one) || isBelowDemand(one) || isOutgrown(one)))
    return undefined;
  const raised = dimensions.map((one) => ({
    ...one.configured!,
    ...(isLow(one) && { most: one.maximum }),
  }));
  return { what: higherMaximum, flags: toFlags(dimensions, raised) };
}
