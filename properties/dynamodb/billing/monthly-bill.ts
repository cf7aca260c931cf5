/** Extrapolates a run's usage to a monthly cost, in both on-demand and provisioned mode. */

import {
  type Chargeable,
  commitments,
  computeBill,
  computeBreakEvenUtilization,
  freeCapacityUnits,
  northVirginia,
  type PriceList,
  toBilledGigabytes,
  toInfrequentAccessPrices,
} from "../../../sim/parts/prices.ts";
import type {
  Bills,
  CaseBill,
  CommitmentCost,
  CostByMode,
  MonthlyBill,
  MonthlyLine,
  RegionalPrices,
  StorageGrowth,
  Usage,
} from "../../bills.ts";

export const defaultPrices: RegionalPrices = { region: "us-east-1", list: northVirginia };

/** The same value as in the AWS Pricing Calculator. */
const hoursOfMonth = 730;

/** Returns undefined if the run had no requests, no storage and no provisioned capacity. */
export function monthlyBill(usage: Usage, prices: PriceList): MonthlyBill | undefined {
  const { length, units, storedBytes, capacity } = usage;
  const isFree = units.length === 0 && storedBytes === 0 && capacity.basis === "needed";
  return isFree || length <= 0 ? undefined : priceUsage(usage, prices);
}

/**
 * Computes the monthly bill. Fields named `run` hold amounts for the simulated run, and fields
 * named `month` hold the same amounts scaled to a month.
 *
 * @param standard the prices of the Standard table class
 */
export function priceUsage(usage: Usage, standard: PriceList): MonthlyBill {
  const { length, units, capacity, tableClass, regions = 1 } = usage;
  const prices = tableClass === undefined ? standard : toInfrequentAccessPrices(standard);
  const months = length / (secondsOfMonth * 1_000_000);
  const used = { read: 0, write: 0 };
  for (const { kind, units: run, expected = run } of units)
    used[kind] += expected / months / secondsOfMonth;
  const throughputLines = units.map(({ what, of, kind, units: run, expected }): MonthlyLine => {
    const month = (expected ?? run) / months;
    const onDemandPrice: Chargeable =
      what === "other Regions" ? "replicated-write-unit" : `on-demand-${kind}-unit`;
    // `paid` is this line's units per second, scaled down if total usage exceeds the provisioned
    // capacity. Burst capacity lets a table briefly exceed its provisioned capacity at no extra
    // cost.
    const paid =
      month === 0 ? 0 : Math.min(1, capacity[kind] / used[kind]) * (month / secondsOfMonth);
    return {
      what,
      ...(of === undefined ? {} : { of }),
      unit: `${kind} units`,
      run,
      month,
      onDemand: computeBill({ [onDemandPrice]: month }, prices).dollars,
      provisioned: provisionedCost({ [kind]: paid }, prices),
      pricedBy: [onDemandPrice, `provisioned-${kind}-unit-hour`],
    };
  });
  const provisionedAmount = provisionedCost(capacity, prices);
  const otherLines = listStorageAndStreamLines(usage, months, prices);
  const lines = [...throughputLines, ...otherLines];
  const month = {
    onDemand: sumCost(lines, "onDemand"),
    provisioned: provisionedAmount + sumCost(otherLines, "provisioned"),
  };
  const usedCapacityCost = provisionedCost(used, prices);
  const onDemandCost = sumCost(throughputLines, "onDemand");
  const freeUnits = (kind: "read" | "write"): number =>
    Math.min(capacity[kind], freeCapacityUnits * regions);
  return {
    lines,
    committed: applyCommitments(usage, month, sumCost(otherLines, "onDemand"), prices),
    unused: Math.max(0, provisionedAmount - sumCost(throughputLines, "provisioned")),
    month,
    run: { onDemand: month.onDemand * months, provisioned: month.provisioned * months },
    capacity,
    use: {
      now: usedCapacityCost / provisionedAmount,
      breakEven:
        onDemandCost === 0
          ? computeBreakEvenUtilization("write", prices)
          : usedCapacityCost / onDemandCost,
    },
    ...(tableClass === undefined
      ? {
          freeCapacity: provisionedCost(
            { read: freeUnits("read"), write: freeUnits("write") },
            prices,
          ),
        }
      : { tableClass }),
    ...describeGrowth(usage.storageGrowth),
    ...(units.some(({ expected }) => expected !== undefined) && { atConfiguredRates: true }),
  };
}

/**
 * Applies the discount of each commitment (a savings plan or reserved capacity). `off` is the
 * discount as a fraction, and `block`, if set, is the number of units in which capacity is
 * reserved. Storage and streams (`otherCosts`) are never discounted.
 */
function applyCommitments(
  { capacity, units, tableClass }: Usage,
  month: CostByMode,
  otherCosts: number,
  prices: PriceList,
): readonly CommitmentCost[] {
  // Replicated write units cannot be reserved.
  const isGlobal = units.some(({ what }) => what === "other Regions");
  return commitments.flatMap(({ name, off, block }): readonly CommitmentCost[] => {
    const onDemand = month.onDemand - off.onDemand * (month.onDemand - otherCosts);
    let provisioned = month.provisioned - off.provisioned * (month.provisioned - otherCosts);
    if (block !== undefined) {
      // Reserved capacity is not available for Standard-IA (developer guide, reserved capacity).
      if (tableClass !== undefined) return [];
      provisioned = month.provisioned;
      for (const kind of ["read", "write"] as const) {
        if (kind === "write" && isGlobal) continue;
        const unit = provisionedCost({ [kind]: 1 }, prices);
        provisioned -= unit * unitsSaved(capacity[kind], block, off.provisioned);
      }
    }
    const [savesOnDemand, savesProvisioned] = [
      onDemand < month.onDemand,
      provisioned < month.provisioned,
    ];
    if (!savesOnDemand && !savesProvisioned) return [];
    return [
      { what: name, ...(savesOnDemand && { onDemand }), ...(savesProvisioned && { provisioned }) },
    ];
  });
}

/**
 * Returns the savings from the best number of reserved blocks, in units at the regular price. The
 * last block may be only partly used.
 */
function unitsSaved(provisionedAmount: number, block: number, off: number): number {
  const savedBy = (blocks: number): number =>
    Math.min(provisionedAmount, blocks * block) - blocks * block * (1 - off);
  return Math.max(
    savedBy(Math.floor(provisionedAmount / block)),
    savedBy(Math.ceil(provisionedAmount / block)),
  );
}

/** Returns the monthly cost in dollars of the given provisioned RCU and WCU. */
const provisionedCost = (
  { read = 0, write = 0 }: { readonly read?: number; readonly write?: number },
  prices: PriceList,
): number =>
  computeBill(
    {
      "provisioned-read-unit-hour": read * hoursOfMonth,
      "provisioned-write-unit-hour": write * hoursOfMonth,
    },
    prices,
  ).dollars;

const secondsOfMonth = hoursOfMonth * 3_600;

/** Returns the lines for storage and stream reads, which cost the same in both capacity modes. */
function listStorageAndStreamLines(
  { storedBytes, storageGrowth, regions = 1, streamReads, streamReader }: Usage,
  months: number,
  prices: PriceList,
): readonly MonthlyLine[] {
  const line = (
    fields: Pick<MonthlyLine, "what" | "unit" | "run" | "month">,
    price: Chargeable,
    dollars: number,
  ): readonly MonthlyLine[] =>
    fields.run === 0 && fields.month === 0
      ? []
      : [{ ...fields, onDemand: dollars, provisioned: dollars, pricedBy: [price] }];
  const stored = toBilledGigabytes(storageGrowth ? computeMeanBytes(storageGrowth) : storedBytes);
  const calls = streamReads / months;
  return [
    ...line(
      { what: "storage", unit: "GB", run: toBilledGigabytes(storedBytes), month: stored },
      "storage-gigabyte-month",
      regions * computeBill({ "storage-gigabyte-month": stored / regions }, prices).dollars,
    ),
    ...line(
      { what: "stream reads", unit: "calls", run: streamReads, month: calls },
      "streams-read",
      streamReader === "lambda" ? 0 : computeBill({ "streams-read": calls }, prices).dollars,
    ),
  ];
}

const computeFinalBytes = ({ start, perSecond, limit = Infinity }: StorageGrowth): number =>
  Math.max(start, Math.min(limit, start + perSecond * secondsOfMonth));

/** Storage is billed by its mean size. It grows linearly and then stays at its limit. */
function computeMeanBytes(growth: StorageGrowth): number {
  const final = computeFinalBytes(growth);
  const added = final - growth.start;
  if (added === 0) return final;
  const growingShare = added / growth.perSecond / secondsOfMonth;
  return final - (added * growingShare) / 2;
}

function describeGrowth(growth: StorageGrowth | undefined): Pick<MonthlyBill, "growth"> {
  if (growth === undefined) return {};
  const [from, to] = [growth.start, computeFinalBytes(growth)];
  return to > from ? { growth: { from: toBilledGigabytes(from), to: toBilledGigabytes(to) } } : {};
}

const sumCost = (lines: readonly CostByMode[], mode: keyof CostByMode): number =>
  lines.reduce((total, line) => total + line[mode], 0);

/** The data that a bill is computed from, for one case (one variant of a scenario). */
interface BillableCase {
  readonly result: { readonly name: string };
  readonly usage?: Usage;
}

export function computeBills(
  recordings: readonly BillableCase[],
  { region, list }: RegionalPrices,
): Bills {
  const cases = recordings.flatMap(({ result, usage }): readonly CaseBill[] => {
    const bill = usage && monthlyBill(usage, list);
    if (bill === undefined) return [];
    // `untold` lists the charges that cannot be estimated from the run.
    const { throttled, attempts, untold } = usage!;
    return [{ case: result.name, ...bill, throttled, attempts, untold }];
  });
  const used = new Set(cases.flatMap(({ lines }) => lines.flatMap(({ pricedBy }) => pricedBy)));
  const priceDates = [...used]
    .map((name) => list[name].asOf)
    .sort((one, other) => (one < other ? -1 : 1));
  const hasFreeStorage = cases.some(({ tableClass }) => tableClass === undefined);
  const free = [...used].filter(
    (name) => list[name].free > 0 && (hasFreeStorage || name !== "storage-gigabyte-month"),
  );
  return {
    region,
    pricesFrom: priceDates[0] ?? "",
    pricesTo: priceDates.at(-1) ?? "",
    free: Object.fromEntries(free.map((name) => [name, list[name].free])),
    notIncluded: ["backups", "data transfer"],
    cases,
  };
}
