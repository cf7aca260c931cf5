/** Extrapolates a run's usage to a monthly cost, in both on-demand and provisioned mode. */

import {
  type Chargeable,
  commitments,
  computeBill,
  computeBreakEvenUtilization,
  computePrewarmingCost,
  freeCapacityUnits,
  northVirginia,
  type PriceList,
  toBilledGigabytes,
  toInfrequentAccessPrices,
} from "../../../../sim/parts/items/prices.ts";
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
  UsedUnits,
} from "../../../results/bills.ts";

export const defaultPrices: RegionalPrices = { region: "us-east-1", list: northVirginia };

/** The same value as in the AWS Pricing Calculator. */
const hoursPerMonth = 730;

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
  const { length, units, tableClass, prewarming, regions = 1 } = usage;
  const capacity = usage.steadyCapacity ?? usage.capacity;
  const prices = tableClass === undefined ? standard : toInfrequentAccessPrices(standard);
  const months = length / (secondsPerMonth * 1_000_000);
  const usedPerSecond = { read: 0, write: 0 };
  for (const { kind, units: run, expected = run } of units)
    usedPerSecond[kind] += expected / months / secondsPerMonth;
  const throughputLines = units.map((line) => {
    // Burst capacity lets a table briefly exceed its provisioned capacity at no extra cost.
    const paidShare = Math.min(1, capacity[line.kind] / usedPerSecond[line.kind]);
    return priceUnits(line, months, paidShare, prices);
  });
  const capacityCost = provisionedCost(capacity, prices);
  const storageAndStreamLines = listStorageAndStreamLines(usage, months, prices);
  const lines = [...throughputLines, ...storageAndStreamLines];
  const month = {
    onDemand: sumCost(lines, "onDemand"),
    provisioned: capacityCost + sumCost(storageAndStreamLines, "provisioned"),
  };
  const usedCost = provisionedCost(usedPerSecond, prices);
  const onDemandCost = sumCost(throughputLines, "onDemand");
  const freeUnits = {
    read: Math.min(capacity.read, freeCapacityUnits * regions),
    write: Math.min(capacity.write, freeCapacityUnits * regions),
  };
  return {
    lines,
    committed: applyCommitments({ ...usage, capacity }, month, storageAndStreamLines, prices),
    unused: Math.max(0, capacityCost - sumCost(throughputLines, "provisioned")),
    month,
    ...priceMonth12(usage, month, prices),
    ...(prewarming && {
      prewarming: { ...prewarming, dollars: computePrewarmingCost(prewarming, standard) },
    }),
    run: { onDemand: month.onDemand * months, provisioned: month.provisioned * months },
    capacity,
    use: {
      now: usedCost / capacityCost,
      breakEven:
        onDemandCost === 0 ? computeBreakEvenUtilization("write", prices) : usedCost / onDemandCost,
    },
    ...(tableClass === undefined
      ? { freeCapacity: provisionedCost(freeUnits, prices) }
      : { tableClass }),
    ...describeGrowth(usage.storageGrowth),
    ...(units.some(({ expected }) => expected !== undefined) && { atConfiguredRates: true }),
  };
}

/** @param paidShare the fraction of the units that provisioned capacity covers */
function priceUnits(
  { what, of, kind, units: run, expected = run }: UsedUnits,
  months: number,
  paidShare: number,
  prices: PriceList,
): MonthlyLine {
  const month = expected / months;
  const isReplicated = what === "other Regions" || what === "replicated TTL deletions";
  const onDemandPrice: Chargeable = isReplicated
    ? "replicated-write-unit"
    : `on-demand-${kind}-unit`;
  const paidPerSecond = month === 0 ? 0 : paidShare * (month / secondsPerMonth);
  return {
    what,
    ...(of === undefined ? {} : { of }),
    unit: `${kind} units`,
    run,
    month,
    onDemand: computeBill({ [onDemandPrice]: month }, prices).dollars,
    provisioned: provisionedCost({ [kind]: paidPerSecond }, prices),
    pricedBy: [onDemandPrice, `provisioned-${kind}-unit-hour`],
  };
}

/** Month 12 has the same traffic as the first month, but more data. */
function priceMonth12(
  usage: Usage,
  month: CostByMode,
  prices: PriceList,
): Pick<MonthlyBill, "month12"> {
  if (usage.storageGrowth?.month12 === undefined) return {};
  const first = listStorageLines(usage, computeMeanBytes, prices);
  const last = listStorageLines(usage, ({ month12 }) => month12!, prices);
  const added = (mode: keyof CostByMode) => sumCost(last, mode) - sumCost(first, mode);
  if (added("onDemand") < 0.01) return {};
  return {
    month12: {
      onDemand: month.onDemand + added("onDemand"),
      provisioned: month.provisioned + added("provisioned"),
    },
  };
}

/**
 * Applies the discount of each commitment: a savings plan, or capacity that is reserved in blocks.
 * Storage and streams (`otherLines`) are never discounted.
 */
function applyCommitments(
  { capacity, units, tableClass }: Usage,
  month: CostByMode,
  otherLines: readonly MonthlyLine[],
  prices: PriceList,
): readonly CommitmentCost[] {
  // Replicated write units cannot be reserved.
  const isGlobal = units.some(({ what }) => what === "other Regions");
  const discounted = (mode: keyof CostByMode) => month[mode] - sumCost(otherLines, mode);
  return commitments.flatMap(
    ({ name, off: discount, block: blockUnits }): readonly CommitmentCost[] => {
      const onDemand = month.onDemand - discount.onDemand * discounted("onDemand");
      let provisioned = month.provisioned - discount.provisioned * discounted("provisioned");
      if (blockUnits !== undefined) {
        // Reserved capacity is not available for Standard-IA (developer guide, reserved capacity).
        if (tableClass !== undefined) return [];
        provisioned = month.provisioned;
        for (const kind of ["read", "write"] as const) {
          if (kind === "write" && isGlobal) continue;
          const unitCost = provisionedCost({ [kind]: 1 }, prices);
          provisioned -=
            unitCost * computeSavedUnits(capacity[kind], blockUnits, discount.provisioned);
        }
      }
      const savesOnDemand = onDemand < month.onDemand;
      const savesProvisioned = provisioned < month.provisioned;
      if (!savesOnDemand && !savesProvisioned) return [];
      return [
        {
          what: name,
          ...(savesOnDemand && { onDemand }),
          ...(savesProvisioned && { provisioned }),
        },
      ];
    },
  );
}

/**
 * Returns the savings from the best number of reserved blocks, in units at the regular price. The
 * last block may be only partly used.
 */
function computeSavedUnits(capacity: number, blockUnits: number, discount: number): number {
  const savedBy = (blocks: number): number =>
    Math.min(capacity, blocks * blockUnits) - blocks * blockUnits * (1 - discount);
  return Math.max(
    savedBy(Math.floor(capacity / blockUnits)),
    savedBy(Math.ceil(capacity / blockUnits)),
  );
}

/** Returns the monthly cost in dollars of the given provisioned RCU and WCU. */
const provisionedCost = (
  { read = 0, write = 0 }: { readonly read?: number; readonly write?: number },
  prices: PriceList,
): number =>
  computeBill(
    {
      "provisioned-read-unit-hour": read * hoursPerMonth,
      "provisioned-write-unit-hour": write * hoursPerMonth,
    },
    prices,
  ).dollars;

export const secondsPerMonth = hoursPerMonth * 3_600;

function listStorageAndStreamLines(
  usage: Usage,
  months: number,
  prices: PriceList,
): readonly MonthlyLine[] {
  const { streamReads, streamReader } = usage;
  const calls = streamReads / months;
  return [
    ...listStorageLines(usage, computeMeanBytes, prices),
    ...createLineIfUsed(
      { what: "stream reads", unit: "calls", run: streamReads, month: calls },
      "streams-read",
      streamReader === "lambda" ? 0 : computeBill({ "streams-read": calls }, prices).dollars,
    ),
  ];
}

/** @param getBytes returns the mean size in the month that is priced */
function listStorageLines(
  usage: Usage,
  getBytes: (growth: StorageGrowth) => number,
  prices: PriceList,
): readonly MonthlyLine[] {
  const { storedBytes, storageGrowth, throttledStorageGrowth = storageGrowth } = usage;
  const price = (growth: StorageGrowth | undefined) =>
    priceStorage(usage, growth ? getBytes(growth) : storedBytes, prices);
  const throttled = price(throttledStorageGrowth);
  return price(storageGrowth).map((line, at) => ({
    ...line,
    provisioned: throttled[at]?.provisioned ?? 0,
  }));
}

function priceStorage(
  { storedBytes, regions = 1, recoveryShare = 0 }: Usage,
  meanBytes: number,
  prices: PriceList,
): readonly MonthlyLine[] {
  const [run, month] = [toBilledGigabytes(storedBytes), toBilledGigabytes(meanBytes)];
  const backupGigabytes = { run: run * recoveryShare, month: month * recoveryShare };
  return [
    ...createLineIfUsed(
      { what: "storage", unit: "GB", run, month },
      "storage-gigabyte-month",
      regions * computeBill({ "storage-gigabyte-month": month / regions }, prices).dollars,
    ),
    ...createLineIfUsed(
      { what: "point-in-time recovery", unit: "GB", ...backupGigabytes },
      "point-in-time-recovery-gigabyte-month",
      computeBill({ "point-in-time-recovery-gigabyte-month": backupGigabytes.month }, prices)
        .dollars,
    ),
  ];
}

const createLineIfUsed = (
  fields: Pick<MonthlyLine, "what" | "unit" | "run" | "month">,
  price: Chargeable,
  dollars: number,
): readonly MonthlyLine[] =>
  fields.run === 0 && fields.month === 0
    ? []
    : [{ ...fields, onDemand: dollars, provisioned: dollars, pricedBy: [price] }];

const computeFinalBytes = ({ start, perSecond, limit = Infinity }: StorageGrowth): number =>
  Math.max(start, Math.min(limit, start + perSecond * secondsPerMonth));

/** Storage is billed by its mean size. It grows linearly and then stays at its limit. */
function computeMeanBytes(growth: StorageGrowth): number {
  const final = computeFinalBytes(growth);
  const added = final - growth.start;
  if (added === 0) return final;
  const growingShare = added / growth.perSecond / secondsPerMonth;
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
    const { throttled, attempts, untold, assumesMoreItems } = usage!;
    const notes = { throttled, attempts, untold, ...(assumesMoreItems && { assumesMoreItems }) };
    return [{ case: result.name, ...bill, ...notes }];
  });
  const usedPrices = new Set(
    cases.flatMap(({ lines }) => lines.flatMap(({ pricedBy }) => pricedBy)),
  );
  const priceDates = [...usedPrices]
    .map((name) => list[name].asOf)
    .sort((one, other) => (one < other ? -1 : 1));
  const hasFreeStorage = cases.some(({ tableClass }) => tableClass === undefined);
  const free = [...usedPrices].filter(
    (name) => list[name].free > 0 && (hasFreeStorage || name !== "storage-gigabyte-month"),
  );
  const unpricedRegions = [
    ...new Set(recordings.flatMap(({ usage }) => usage?.regionNames ?? [])),
  ].filter((name) => name !== region);
  return {
    region,
    pricesFrom: priceDates[0] ?? "",
    pricesTo: priceDates.at(-1) ?? "",
    free: Object.fromEntries(free.map((name) => [name, list[name].free])),
    notIncluded: [
      usedPrices.has("point-in-time-recovery-gigabyte-month") ? "on-demand backups" : "backups",
      "data transfer",
    ],
    ...(unpricedRegions.length > 0 && { unpricedRegions }),
    cases,
  };
}
