/** Extrapolates a run's usage to a monthly cost, in both on-demand and provisioned mode. */

import {
  type Chargeable,
  commitments,
  computeBill,
  northVirginia,
  type PriceList,
  toBilledGigabytes,
} from "../../../sim/parts/prices.ts";
import type {
  Bills,
  CaseBill,
  CommitmentCost,
  CostByMode,
  MonthlyBill,
  MonthlyLine,
  RegionalPrices,
  Usage,
} from "../../bills.ts";

export const defaultPrices: RegionalPrices = { region: "us-east-1", list: northVirginia };

/** The same value as in the AWS Pricing Calculator. */
const hoursOfMonth = 730;

/**
 * Computes the monthly bill. Fields named `run` hold amounts for the simulated run, and fields
 * named `month` hold the same amounts scaled to a month. Returns undefined if the run had no usage
 * to extrapolate.
 */
export function monthlyBill(usage: Usage, prices: PriceList): MonthlyBill | undefined {
  const { length, units, capacity } = usage;
  if (units.length === 0 || length <= 0) return undefined;
  const months = length / (secondsOfMonth * 1_000_000);
  const used = { read: 0, write: 0 };
  for (const { kind, units: run } of units) used[kind] += run / months / secondsOfMonth;
  const throughputLines = units.map(({ what, of, kind, units: run }): MonthlyLine => {
    const month = run / months;
    const onDemandPrice: Chargeable =
      what === "other Regions" ? "replicated-write-unit" : `on-demand-${kind}-unit`;
    // `paid` is this line's units per second, scaled down if total usage exceeds the provisioned
    // capacity. Burst capacity lets a table briefly exceed its provisioned capacity at no extra
    // cost.
    const paid = Math.min(1, capacity[kind] / used[kind]) * (month / secondsOfMonth);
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
  return {
    lines,
    committed: applyCommitments(usage, month, sumCost(otherLines, "onDemand"), prices),
    unused: Math.max(0, provisionedAmount - sumCost(throughputLines, "provisioned")),
    month,
    run: { onDemand: month.onDemand * months, provisioned: month.provisioned * months },
    capacity,
    use: {
      now: usedCapacityCost / provisionedAmount,
      breakEven: usedCapacityCost / sumCost(throughputLines, "onDemand"),
    },
  };
}

/**
 * Applies the discount of each commitment (a savings plan or reserved capacity). `off` is the
 * discount as a fraction, and `block`, if set, is the number of units in which capacity is
 * reserved. Storage and streams (`otherCosts`) are never discounted.
 */
function applyCommitments(
  { capacity, units }: Usage,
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
  { storedBytes, streamReads }: Usage,
  months: number,
  prices: PriceList,
): readonly MonthlyLine[] {
  const gigabytes = toBilledGigabytes(storedBytes);
  const line = (
    fields: Pick<MonthlyLine, "what" | "unit" | "run" | "month">,
    price: Chargeable,
  ): readonly MonthlyLine[] => {
    if (fields.run === 0) return [];
    const { dollars } = computeBill({ [price]: fields.month }, prices);
    return [{ ...fields, onDemand: dollars, provisioned: dollars, pricedBy: [price] }];
  };
  return [
    ...line(
      { what: "storage", unit: "GB", run: gigabytes, month: gigabytes },
      "storage-gigabyte-month",
    ),
    ...line(
      { what: "stream reads", unit: "calls", run: streamReads, month: streamReads / months },
      "streams-read",
    ),
  ];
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
  const free = [...used].filter((name) => list[name].free > 0);
  return {
    region,
    pricesFrom: priceDates[0] ?? "",
    pricesTo: priceDates.at(-1) ?? "",
    free: Object.fromEntries(free.map((name) => [name, list[name].free])),
    notIncluded: ["backups", "data transfer"],
    cases,
  };
}
