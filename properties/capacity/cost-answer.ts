/** The sentences about cost in the answer of a plan, and the cost that `--max-cost` limits. */

import { freeCapacityUnits } from "../../sim/parts/items/prices.ts";
import { countText, dollarText } from "../../sim/parts/text/number-text.ts";
import type { CapacityTargets } from "../results/capacity-result.ts";
import { describeUnpricedRegions } from "./bill-text.ts";
import type { CapacityPlan, PlanCosts } from "./capacity-plan.ts";

/**
 * Returns the cost of the most expensive of the first 12 months. A table must not meet a cost limit
 * by throttling, so the cost is that of serving every request, unless throttling has its own limit.
 */
export function computeLimitedCost(plan: PlanCosts, { maxThrottled }: CapacityTargets): number {
  const { monthlyCost, month12Cost = monthlyCost, unthrottledCost } = plan;
  if (unthrottledCost === undefined || maxThrottled !== undefined) return month12Cost;
  return unthrottledCost.month12Dollars ?? unthrottledCost.dollars;
}

export const exceedsMaxCost = (plan: PlanCosts, limit: CapacityTargets): boolean =>
  limit.maxCost !== undefined && computeLimitedCost(plan, limit) > limit.maxCost;

export const isCostUnknown = (plan: CapacityPlan, { maxCost }: CapacityTargets): boolean =>
  maxCost !== undefined && plan.missingCosts !== undefined;

export function describeCost(plan: CapacityPlan, limit: CapacityTargets): readonly string[] {
  const { mode, monthlyCost, month12Cost = monthlyCost } = plan;
  const { maxCost = Number.POSITIVE_INFINITY } = limit;
  const aboveLimit = `, above the limit of ${dollarText(limit.maxCost ?? 0)}`;
  const showsMonth12 = growsMaterially(plan) || (month12Cost > maxCost && monthlyCost <= maxCost);
  const cost = showsMonth12
    ? `In ${mode} mode, it costs ${dollarText(monthlyCost)} in the first month and, as the table grows, ${dollarText(month12Cost)} in month 12`
    : `It costs ${dollarText(monthlyCost)} per month in ${mode} mode`;
  const sentences = [`${cost}${month12Cost > maxCost ? aboveLimit : ""}.`];
  if (month12Cost <= maxCost && exceedsMaxCost(plan, limit)) {
    const how =
      plan.unthrottledCost?.mode === "on-demand"
        ? "in on-demand mode"
        : "with capacity for the busiest minute";
    const period = plan.unthrottledCost?.month12Dollars ? "in month 12" : "per month";
    const dollars = dollarText(computeLimitedCost(plan, limit));
    sentences.push(`Serving every request ${how} would cost ${dollars} ${period}${aboveLimit}.`);
  }
  return [
    ...sentences,
    ...describeGrowingReads(plan, showsMonth12),
    ...describeRepetition(plan),
    ...(mode === "provisioned" ? describeFreeTier(plan) : []),
    ...describeOtherCharges(plan),
  ];
}

/** A smaller rise in RCU changes the monthly cost by less than about a dollar. */
const minReadIncrease = 5;

/**
 * Says why the month needs far more read capacity than the planned time shows. A cost for month 12
 * always needs this, because it leaves out the later growth.
 */
const describeGrowingReads = (
  { usage, resources, assumptions }: CapacityPlan,
  showsMonth12: boolean,
): readonly string[] =>
  (usage.growingReads ?? []).flatMap(({ of, kind, peak, exceedsCapacity }) => {
    const planned = resources.find((each) => each.name === of && each.kind === kind)!.read;
    const increase = peak - planned.peakRequested;
    const isSmall = increase < Math.max(minReadIncrease, 0.2 * planned.peakRequested);
    if (isSmall && !exceedsCapacity && !showsMonth12) return [];
    const keyCounts = assumptions.flatMap(({ flag, summary }) =>
      kind === "gsi" && flag === "--attributes" && summary ? `${summary} (${flag})` : [],
    );
    const basis = keyCounts.length === 0 ? "" : `, assuming ${keyCounts.join(" and ")}`;
    const demand = `As the table fills, reads of ${kind === "gsi" ? `GSI ${of}` : "the table"} grow to ${countText(Math.ceil(peak))} RCU in the first month${basis}.`;
    return exceedsCapacity
      ? `${demand} The provisioned capacity that is priced cannot serve them.`
      : `${demand} The cost includes that growth, but none in later months.`;
  });

const day = 86_400e6;
const minPeakToMean = 1.2;
/** In dollars. A cheaper workload is more likely a sample of steady traffic than a whole job. */
const minOccurrenceCost = 0.1;

/** A short workload with a varying rate or an end, such as a launch or an import, may happen only once. */
function describeRepetition({
  length,
  periods,
  isJob,
  resources,
  bill,
  mode,
}: CapacityPlan): readonly string[] {
  const varies = [resources[0]!.read, resources[0]!.write].some(
    ({ peakRequested, requestedUnits }) =>
      peakRequested > (minPeakToMean * 1e6 * requestedUnits) / length,
  );
  const runDollars = bill.run[mode === "on-demand" ? "onDemand" : "provisioned"];
  return (varies || isJob) &&
    periods.length === 1 &&
    length < day &&
    runDollars >= minOccurrenceCost
    ? [
        `The monthly cost assumes that this workload repeats. A single occurrence costs ${dollarText(runDollars)}.`,
      ]
    : [];
}

/** The free tier is not deducted, which decides the cost of a table that fits into it. */
export function describeFreeTier({ bill }: CapacityPlan): readonly string[] {
  const { capacity, freeCapacity } = bill;
  const fits = Math.max(capacity.read, capacity.write) <= freeCapacityUnits;
  return fits && freeCapacity !== undefined && freeCapacity >= 1
    ? [
        `The free tier covers ${dollarText(freeCapacity)} of provisioned mode's cost, unless other tables use its ${freeCapacityUnits} WCU and RCU.`,
      ]
    : [];
}

/** Lists what `monthlyCost` alone does not show, for an output that has no full cost sentence. */
export const listCostWarnings = (plan: CapacityPlan): readonly string[] => [
  ...(growsMaterially(plan)
    ? [
        `Costs are for the first month. As the table grows, ${dollarText(plan.monthlyCost)} becomes ${dollarText(plan.month12Cost!)} in month 12.`,
      ]
    : []),
  ...describeGrowingReads(plan, growsMaterially(plan)),
  ...describeRepetition(plan),
  ...describeOtherCharges(plan),
];

type Costs = Pick<CapacityPlan, "monthlyCost" | "month12Cost">;

export const describeCostRange = (costs: Costs): string =>
  growsMaterially(costs)
    ? `${dollarText(costs.monthlyCost)} in the first month and ${dollarText(costs.month12Cost!)} in month 12`
    : dollarText(costs.monthlyCost);

const growsMaterially = ({ monthlyCost, month12Cost = monthlyCost }: Costs): boolean =>
  month12Cost - monthlyCost >= Math.max(1, 0.1 * monthlyCost);

const describeOtherCharges = ({
  bill: { prewarming },
  pricing,
  missingCosts,
}: CapacityPlan): readonly string[] => [
  ...(prewarming ? [`Pre-warming costs about ${dollarText(prewarming.dollars)} once.`] : []),
  ...describeUnpricedRegions(pricing),
  ...(missingCosts ? [`The actual cost depends on ${missingCosts.join(", and ")}.`] : []),
];
