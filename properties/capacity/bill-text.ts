/** Formats a bill as rows and sentences, for the terminal and for reports. */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { binaryGigabyte, commitments, freeCapacityUnits } from "../../sim/parts/items/prices.ts";
import {
  bytesText,
  countOf,
  countText,
  dollarText,
  plainText,
} from "../../sim/parts/text/number-text.ts";
import type {
  Bills,
  CaseBill,
  CommitmentCost,
  CostByMode,
  MonthlyLine,
  UnitRates,
} from "../results/bills.ts";

/** What was measured, and is extrapolated to a month. */
export type BillBasis = "this run" | "this plan";

export const listBillHeads = (basis: BillBasis): readonly string[] => [
  "",
  basis,
  "per month",
  "on demand",
  "provisioned",
];

/** Returns the rows of the bill's table, with one cell per heading of `listBillHeads`. */
export const billRows = (
  { lines, unused, month, month12, prewarming, run, committed }: CaseBill,
  basis: BillBasis,
): readonly (readonly string[])[] => [
  ...lines.map((line) => [
    formatLineName(line),
    ...formatAmounts(line),
    dollarText(line.onDemand),
    dollarText(line.provisioned),
  ]),
  ["unused capacity", "", "", "–", dollarText(unused)],
  formatTotal("total per month", month),
  ...committed.map((each) => formatTotal(`with ${each.what}`, each)),
  ...(month12 ? [formatTotal("total in month 12", month12)] : []),
  formatTotal(`total for ${basis}`, run),
  ...(prewarming
    ? [
        formatTotal("pre-warming, once", {
          onDemand: prewarming.dollars,
          provisioned: prewarming.dollars,
        }),
      ]
    : []),
];

const formatTotal = (name: string, costs: CostByMode | CommitmentCost): readonly string[] => [
  name,
  "",
  "",
  ...[costs.onDemand, costs.provisioned].map((it) => (it === undefined ? "–" : dollarText(it))),
];

/** Names a line by its usage category (`what`), or by the index (`of`) if it refers to one. */
function formatLineName({ what, of }: MonthlyLine): string {
  if (of === undefined) return what;
  return what === "reads" ? `reads from ${of}` : `writes to ${of}`;
}

/**
 * Formats the amounts for the run and the month. Storage has an amount for the month only if its
 * mean size differs from its size in the run.
 */
const formatAmounts = ({ unit, run, month }: MonthlyLine): readonly string[] =>
  unit === "GB"
    ? [formatGigabytes(run), month === run ? "" : formatGigabytes(month)]
    : [`${plainText(run)} ${unit}`, formatLargeCount(month)];

const formatGigabytes = (gigabytes: number): string => bytesText(gigabytes * binaryGigabyte);

const formatLargeCount = (count: number): string =>
  count >= 1_000_000 ? `${plainText(count / 1_000_000)} million` : plainText(count);

/**
 * Returns sentences about provisioned capacity, utilization, throttling and the charges that cannot
 * be estimated from the run (`untold`).
 */
export function describeBillCapacity(bill: CaseBill): readonly string[] {
  const { capacity, use, throttled, attempts, untold, freeCapacity, growth, tableClass } = bill;
  const { prewarming, atConfiguredRates } = bill;
  const throttlingNote = atConfiguredRates
    ? "The monthly units and the on-demand cost count every request as served."
    : "They are not billed, so serving the whole workload would cost more.";
  return [
    `Provisioned: ${formatUnits(capacity)}, ${capacity.isMean ? "on average" : capacityBasisText[capacity.basis]}.`,
    `Provisioned mode is cheaper above ${percent(use.breakEven)} utilization (weighted by price). This load's utilization is ${percent(use.now)}${use.now > 1 ? ", so the provisioned cost is for too little capacity" : ""}.`,
    ...(freeCapacity === undefined
      ? []
      : [
          `The free tier's ${freeCapacityUnits} WCU and ${freeCapacityUnits} RCU per Region are not deducted. Unless other tables use them, they lower the provisioned cost by ${dollarText(Math.round(freeCapacity * 100 + 1e-6) / 100)}.`,
        ]),
    ...(tableClass === undefined
      ? []
      : ["The table class is Standard-IA, which has no free tier."]),
    ...(growth === undefined || formatGigabytes(growth.from) === formatGigabytes(growth.to)
      ? []
      : [
          `Storage grows from ${formatGigabytes(growth.from)} to ${formatGigabytes(growth.to)} in the first month, which is billed by its mean size.`,
        ]),
    ...(throttled === 0
      ? []
      : [
          `${countText(throttled)} of ${countOf(attempts, "attempt")} were throttled. ${throttlingNote}`,
        ]),
    ...(prewarming === undefined
      ? []
      : [
          `Pre-warming by ${formatUnits(prewarming)} is charged once, and is in no total. Warm throughput that the table has already reached is free.`,
        ]),
    ...(bill.assumesMoreItems
      ? [
          "The monthly units assume that requests find their items, although this run did not preload all of them. --items sets how many exist.",
        ]
      : []),
    ...untold.map((what) => `Unknown: ${what}.`),
  ];
}

const formatUnits = ({ read, write }: UnitRates): string =>
  `${plainText(write)} WCU and ${plainText(read)} RCU`;

const capacityBasisText = {
  bought: "as configured",
  needed: "enough for the busiest minute at 70 % utilization",
  both: "as configured or, for on-demand tables, enough for the busiest minute at 70 % utilization",
} as const;

export function describeBillPrices(bills: Bills, basis: BillBasis): readonly string[] {
  const { region, pricesFrom, pricesTo, free, notIncluded, cases } = bills;
  const priceDates = pricesFrom === pricesTo ? pricesTo : `${pricesFrom} to ${pricesTo}`;
  const hasLine = (what: string): boolean =>
    cases.some(({ lines }) => lines.some((line) => line.what === what));
  const source = cases.some(({ atConfiguredRates }) => atConfiguredRates)
    ? "the configured request rates"
    : basis;
  const hasFixedStorage = hasLine("storage") && cases.every(({ growth }) => growth === undefined);
  const freeTier = [
    ...(free["storage-gigabyte-month"]
      ? [`${free["storage-gigabyte-month"]} GB of storage per Region`]
      : []),
    ...(free["streams-read"] ? [`${countText(free["streams-read"])} stream reads`] : []),
  ];
  return [
    `Monthly costs extrapolate ${source} to 730 hours${hasFixedStorage ? `, with the storage size at the end of ${basis.replace("this", "the")}` : ""}.`,
    `Prices are for ${region}, as of ${priceDates}.`,
    ...describeUnpricedRegions(bills),
    ...(cases.some(({ committed }) => committed.length > 0)
      ? [`Commitment discounts are the maximum that AWS advertises (${formatDates(commitments)}).`]
      : []),
    ...(freeTier.length === 0
      ? []
      : [`The account's monthly free tier is deducted: ${freeTier.join(", ")}.`]),
    ...(hasLine("stream reads") ? ["Stream reads by a Lambda function are free."] : []),
    `Not included: ${notIncluded.join(", ")}.`,
  ];
}

export function describeUnpricedRegions(
  { region, unpricedRegions }: Pick<Bills, "region" | "unpricedRegions">,
  hint = " (--prices)",
): readonly string[] {
  if (unpricedRegions === undefined) return [];
  const names = joinWithAnd(unpricedRegions);
  return [`The table has charges in ${names}, but all prices here are those of ${region}${hint}.`];
}

/** Lists the distinct dates, such as "2025-12 and 2026-11". */
const formatDates = (all: readonly { readonly asOf: string }[]): string =>
  [...new Set(all.map(({ asOf }) => asOf))].join(" and ");

const percent = (share: number): string => `${plainText(share * 100)} %`;
