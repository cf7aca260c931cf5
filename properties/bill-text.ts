/** A bill in words and rows, for the terminal and for pages. */

import { binaryGigabyte, commitments } from "../sim/parts/prices.ts";
import type { Bills, CaseBill, Committed, MonthlyLine } from "./bills.ts";
import { bytesText, countOf, countText, dollarText, plainText } from "./number-text.ts";

export const billHeads = ["", "this run", "a month", "on demand", "provisioned"] as const;

/** As many cells as there are heads. */
export const billRows = ({
  lines,
  unused,
  month,
  run,
  committed,
}: CaseBill): readonly (readonly string[])[] => [
  ...lines.map((line) => [
    nameOf(line),
    ...amounts(line),
    dollarText(line.onDemand),
    dollarText(line.provisioned),
  ]),
  ["bought and not used", "", "", "–", dollarText(unused)],
  ["a month in all", "", "", dollarText(month.onDemand), dollarText(month.provisioned)],
  ...committed.map(committedRow),
  ["this run in all", "", "", dollarText(run.onDemand), dollarText(run.provisioned)],
];

function nameOf({ what, of }: MonthlyLine): string {
  if (of === undefined) return what;
  return what === "reads" ? `reads of ${of}` : `copies in ${of}`;
}

const committedRow = ({ what, onDemand, provisioned }: Committed): readonly string[] => [
  `with ${what}`,
  "",
  "",
  onDemand === undefined ? "–" : dollarText(onDemand),
  provisioned === undefined ? "–" : dollarText(provisioned),
];

/** Of the run and of the month; storage is held, not used up. */
const amounts = ({ unit, run, month }: MonthlyLine): readonly string[] =>
  unit === "GB"
    ? [bytesText(run * binaryGigabyte), ""]
    : [`${plainText(run)} ${unit}`, manyText(month)];

const manyText = (count: number): string =>
  count >= 1_000_000 ? `${plainText(count / 1_000_000)} million` : plainText(count);

export function aboutCapacity(bill: CaseBill): readonly string[] {
  const { capacity, use, throttled, attempts, untold } = bill;
  const units = `${plainText(capacity.write)} write and ${plainText(capacity.read)} read units a second`;
  return [
    `Provisioned: ${units}, ${origin[capacity.basis]}.`,
    `Provisioned is cheaper as long as more than ${percent(use.breakEven)} of it is used, by price: here ${percent(use.now)}.`,
    ...(throttled === 0
      ? []
      : [
          `${countText(throttled)} of ${countOf(attempts, "attempt")} were throttled, which costs nothing: the whole load would cost more.`,
        ]),
    ...untold.map((what) => `Not known: ${what}.`),
  ];
}

const origin = {
  bought: "as bought",
  needed: "what the busiest minute needs at 70 % use",
  both: "as bought or, on demand, as the busiest minute needs at 70 % use",
} as const;

export function aboutPrices(bills: Bills): readonly string[] {
  const { region, pricesFrom, pricesTo, free, notIncluded, cases } = bills;
  const seen = pricesFrom === pricesTo ? pricesTo : `${pricesFrom} to ${pricesTo}`;
  const has = (what: string): boolean =>
    cases.some(({ lines }) => lines.some((line) => line.what === what));
  const taken = [
    ...(free["storage-gigabyte-month"] ? [`${free["storage-gigabyte-month"]} GB of storage`] : []),
    ...(free["streams-read"] ? [`${countText(free["streams-read"])} stream reads`] : []),
  ];
  return [
    `A month has 730 hours like this run${has("storage") ? ", with the storage that it left" : ""}.`,
    `Prices of ${region}, ${seen}.`,
    ...(cases.some(({ committed }) => committed.length > 0)
      ? [`Who commits pays so much less at best, as AWS names it (${datesOf(commitments)}).`]
      : []),
    ...(taken.length === 0
      ? []
      : [`Free for an account each month, and taken off: ${taken.join(", ")}.`]),
    ...(has("stream reads") ? ["A Lambda function reads streams for nothing."] : []),
    `Not in it: ${notIncluded.join(", ")}.`,
  ];
}

/** "2025-12 and 2026-11" */
const datesOf = (all: readonly { readonly asOf: string }[]): string =>
  [...new Set(all.map(({ asOf }) => asOf))].join(" and ");

const percent = (share: number): string => `${plainText(share * 100)} %`;
