/** What a run's use costs in a month at the same load, on demand and with capacity bought ahead. */

import {
  billOf,
  type Chargeable,
  commitments,
  gigabytesOf,
  northVirginia,
  type PriceList,
} from "../../../sim/parts/prices.ts";
import type {
  Bills,
  BothWays,
  CaseBill,
  Committed,
  MonthlyBill,
  MonthlyLine,
  RegionalPrices,
  Usage,
} from "../../bills.ts";

export const usualPrices: RegionalPrices = { region: "us-east-1", list: northVirginia };

/** As AWS's own calculator has it. */
const hoursOfMonth = 730;

/** Absent: nothing was used, so there is no load to go on with. */
export function monthlyBill(usage: Usage, prices: PriceList): MonthlyBill | undefined {
  const { length, units, capacity } = usage;
  if (units.length === 0 || length <= 0) return undefined;
  const months = length / (secondsOfMonth * 1_000_000);
  const used = { read: 0, write: 0 };
  for (const { kind, units: run } of units) used[kind] += run / months / secondsOfMonth;
  const spent = units.map(({ what, of, kind, units: run }): MonthlyLine => {
    const month = run / months;
    const asked: Chargeable =
      what === "other Regions" ? "replicated-write-unit" : `on-demand-${kind}-unit`;
    // Saved capacity lets a table use more than it has bought for a while: it pays for no more.
    const paid = Math.min(1, capacity[kind] / used[kind]) * (month / secondsOfMonth);
    return {
      what,
      ...(of === undefined ? {} : { of }),
      unit: `${kind} units`,
      run,
      month,
      onDemand: billOf({ [asked]: month }, prices).dollars,
      provisioned: ahead({ [kind]: paid }, prices),
      pricedBy: [asked, `provisioned-${kind}-unit-hour`],
    };
  });
  const bought = ahead(capacity, prices);
  const others = otherLines(usage, months, prices);
  const lines = [...spent, ...others];
  const month = {
    onDemand: sumOf(lines, "onDemand"),
    provisioned: bought + sumOf(others, "provisioned"),
  };
  const inUse = ahead(used, prices);
  return {
    lines,
    committed: committedTo(usage, month, sumOf(others, "onDemand"), prices),
    unused: Math.max(0, bought - sumOf(spent, "provisioned")),
    month,
    run: { onDemand: month.onDemand * months, provisioned: month.provisioned * months },
    capacity,
    use: { now: inUse / bought, breakEven: inUse / sumOf(spent, "onDemand") },
  };
}

/** Storage and streams are the same for everybody. */
function committedTo(
  { capacity, units }: Usage,
  month: BothWays,
  others: number,
  prices: PriceList,
): readonly Committed[] {
  // Replicated write units cannot be reserved.
  const isGlobal = units.some(({ what }) => what === "other Regions");
  return commitments.flatMap(({ name, off, block }): readonly Committed[] => {
    const onDemand = month.onDemand - off.onDemand * (month.onDemand - others);
    let provisioned = month.provisioned - off.provisioned * (month.provisioned - others);
    if (block !== undefined) {
      provisioned = month.provisioned;
      for (const kind of ["read", "write"] as const) {
        if (kind === "write" && isGlobal) continue;
        const unit = ahead({ [kind]: 1 }, prices);
        provisioned -= unit * unitsSaved(capacity[kind], block, off.provisioned);
      }
    }
    const [isLess, isLessAhead] = [onDemand < month.onDemand, provisioned < month.provisioned];
    if (!isLess && !isLessAhead) return [];
    return [{ what: name, ...(isLess && { onDemand }), ...(isLessAhead && { provisioned }) }];
  });
}

/** As many blocks as pay: the last may be more than is needed. In units at the usual price. */
function unitsSaved(bought: number, block: number, off: number): number {
  const savedBy = (blocks: number): number =>
    Math.min(bought, blocks * block) - blocks * block * (1 - off);
  return Math.max(savedBy(Math.floor(bought / block)), savedBy(Math.ceil(bought / block)));
}

/** $ of so many units a second, bought for a month. */
const ahead = (
  { read = 0, write = 0 }: { readonly read?: number; readonly write?: number },
  prices: PriceList,
): number =>
  billOf(
    {
      "provisioned-read-unit-hour": read * hoursOfMonth,
      "provisioned-write-unit-hour": write * hoursOfMonth,
    },
    prices,
  ).dollars;

const secondsOfMonth = hoursOfMonth * 3_600;

/** They cost the same whatever the capacity mode. */
function otherLines(
  { storedBytes, streamReads }: Usage,
  months: number,
  prices: PriceList,
): readonly MonthlyLine[] {
  const gigabytes = gigabytesOf(storedBytes);
  const line = (
    about: Pick<MonthlyLine, "what" | "unit" | "run" | "month">,
    price: Chargeable,
  ): readonly MonthlyLine[] => {
    if (about.run === 0) return [];
    const { dollars } = billOf({ [price]: about.month }, prices);
    return [{ ...about, onDemand: dollars, provisioned: dollars, pricedBy: [price] }];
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

const sumOf = (lines: readonly BothWays[], way: keyof BothWays): number =>
  lines.reduce((total, line) => total + line[way], 0);

/** Of a case's recording, what its bill is made from. */
interface Used {
  readonly result: { readonly name: string };
  readonly usage?: Usage;
}

export function billsOf(recordings: readonly Used[], { region, list }: RegionalPrices): Bills {
  const cases = recordings.flatMap(({ result, usage }): readonly CaseBill[] => {
    const bill = usage && monthlyBill(usage, list);
    if (bill === undefined) return [];
    const { throttled, attempts, untold } = usage!;
    return [{ case: result.name, ...bill, throttled, attempts, untold }];
  });
  const used = new Set(cases.flatMap(({ lines }) => lines.flatMap(({ pricedBy }) => pricedBy)));
  const seen = [...used]
    .map((name) => list[name].asOf)
    .sort((one, other) => (one < other ? -1 : 1));
  const free = [...used].filter((name) => list[name].free > 0);
  return {
    region,
    pricesFrom: seen[0] ?? "",
    pricesTo: seen.at(-1) ?? "",
    free: Object.fromEntries(free.map((name) => [name, list[name].free])),
    notIncluded: ["backups", "data transfer"],
    cases,
  };
}
