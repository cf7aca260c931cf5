/** Prices a plan: the first month, month 12, pre-warming, and the cost without throttling. */

import { describeUnpricedRegions } from "../../../properties/capacity/bill-text.ts";
import type { Assumption, CapacityPlan } from "../../../properties/capacity/capacity-plan.ts";
import type {
  BilledCapacity,
  RegionalPrices,
  UnitRates,
  Usage,
} from "../../../properties/results/bills.ts";
import {
  computeBills,
  priceUsage,
} from "../../../properties/systems/dynamodb/billing/monthly-bill.ts";
import { northVirginia } from "../../../sim/parts/items/prices.ts";
import { initialOnDemandPeaks } from "../../../sim/systems/dynamodb/partitions.ts";
import type { DescribedCapacity, DescribedTable } from "../../engine/described-table.ts";
import { computeCapacities } from "./billed-capacity.ts";
import type { PlanOptions } from "./options.ts";
import type { PlanState } from "./setup.ts";
import { sumBy } from "./timeline.ts";
import { computeExpiryRates, computeUsage, countBilledRegions } from "./usage.ts";

type PlanCosts = Pick<
  CapacityPlan,
  "monthlyCost" | "month12Cost" | "unthrottledCost" | "pricing" | "usage" | "bill"
>;

interface BillOptions {
  /** In seconds. */
  readonly length: number;
  readonly mode: CapacityPlan["mode"];
  readonly prices: RegionalPrices;
  /** The table before the flags are applied. */
  readonly described: Partial<DescribedTable>;
}

export function billPlan(
  state: PlanState,
  { length, mode, prices, described }: BillOptions,
): PlanCosts {
  const expiries = computeExpiryRates(state, length);
  const { sufficient, writtenShare, ...capacities } = computeCapacities(state, length, expiries);
  const prewarming = computePrewarming(state, described);
  const usage: Usage = {
    ...computeUsage(state, length, expiries, writtenShare),
    ...capacities,
    ...(prewarming.read + prewarming.write > 0 && { prewarming }),
  };
  const bill = priceUsage(usage, prices.list);
  const { cases: _, ...pricing } = computeBills([{ result: { name: "" }, usage }], prices);
  const column = mode === "on-demand" ? "onDemand" : "provisioned";
  const monthlyCost = bill.month[column];
  const month12Cost = bill.month12?.[column];
  const unthrottledCost = mode === "provisioned" && priceCheaperMode(usage, sufficient, prices);
  const savesByThrottling =
    unthrottledCost &&
    (unthrottledCost.month12Dollars ?? unthrottledCost.dollars) > (month12Cost ?? monthlyCost);
  return {
    monthlyCost,
    ...(month12Cost !== undefined && { month12Cost }),
    ...(savesByThrottling && { unthrottledCost }),
    pricing,
    usage,
    bill,
  };
}

function priceCheaperMode(
  { throttledStorageGrowth: _, ...usage }: Usage,
  steadyCapacity: BilledCapacity,
  { list }: RegionalPrices,
): NonNullable<CapacityPlan["unthrottledCost"]> {
  const { month, month12 } = priceUsage({ ...usage, steadyCapacity }, list);
  const column = month.onDemand < month.provisioned ? "onDemand" : "provisioned";
  return {
    dollars: month[column],
    ...(month12 && { month12Dollars: month12[column] }),
    mode: column === "onDemand" ? "on-demand" : "provisioned",
  };
}

/** Only an increase beyond the current warm throughput is charged, and it applies to every replica. */
function computePrewarming(state: PlanState, described: Partial<DescribedTable>): UnitRates {
  const { table } = state.input;
  const newAndOldCapacities = [
    [table.capacity, described.capacity],
    ...table.indexes.map(({ capacity }, at) => [capacity, described.indexes?.[at]?.capacity]),
  ] as readonly (readonly (DescribedCapacity | undefined)[])[];
  const sumIncreases = (direction: keyof UnitRates, warm: "warmRead" | "warmWrite"): number =>
    countBilledRegions(state) *
    sumBy(newAndOldCapacities, ([capacity, original]) => {
      if (capacity === undefined) return 0;
      const currentWarmThroughput = Math.max(
        (described.requestsPrewarming ? 0 : original?.[warm]) ?? 0,
        original?.[direction] ?? 0,
        described.capacity?.mode === "on-demand" ? 2 * initialOnDemandPeaks[direction] : 0,
        capacity[direction] ?? 2 * initialOnDemandPeaks[direction],
        capacity === table.capacity ? (state.traffic.previousPeak?.[direction] ?? 0) : 0,
      );
      return Math.max(0, (capacity[warm] ?? 0) - currentWarmThroughput);
    });
  return { read: sumIncreases("read", "warmRead"), write: sumIncreases("write", "warmWrite") };
}

export function listPriceAssumptions(
  { pricing, bill, usage, monthlyCost }: PlanCosts,
  { prices, load = {} }: PlanOptions,
): readonly Assumption[] {
  const free = pricing.free["storage-gigabyte-month"];
  const deduction = free ? `, and the free ${free} GB of storage per Region are deducted` : "";
  const unpriced = describeUnpricedRegions(pricing, "");
  const text = [`Prices are for ${pricing.region}${deduction}.`, ...unpriced].join(" ");
  const recoveryPriceName = "point-in-time-recovery-gigabyte-month";
  const gigabytes = bill.lines.find(({ what }) => what === "storage")?.month ?? 0;
  const recoveryCost = (gigabytes * northVirginia[recoveryPriceName].nanodollars) / 1e9;
  const hasRecovery = usage.recoveryShare !== undefined;
  return [
    {
      text,
      summary: `${pricing.region} prices${free ? ` with ${free} GB of free storage` : ""}`,
      flag: "--prices",
    },
    hasRecovery &&
      prices?.list[recoveryPriceName] === northVirginia[recoveryPriceName] &&
      prices.list !== northVirginia && {
        text: `The price file has no ${recoveryPriceName}, so that of us-east-1 is used.`,
        flag: "--prices",
      },
    !hasRecovery &&
      load.pitr === undefined &&
      recoveryCost >= Math.max(1, 0.01 * monthlyCost) && {
        text: "Point-in-time recovery is off.",
        summary: "no point-in-time recovery",
        flag: "--pitr",
      },
  ].filter((assumption) => assumption !== false);
}
