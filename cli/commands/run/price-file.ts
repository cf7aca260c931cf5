/** Reads the prices of another Region or date from a user's file, for `--prices`. */

import { resolve } from "node:path";
import type { RegionalPrices } from "../../../properties/results/bills.ts";
import { defaultPrices } from "../../../properties/systems/dynamodb/billing/monthly-bill.ts";
import { isObject } from "../../../scenarios/inputs/parsing.ts";
import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { type Chargeable, northVirginia, type PriceList } from "../../../sim/parts/items/prices.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { parseJson } from "../../files/file-schemas.ts";
import { readText } from "../../files/text-file.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";

/** A price file must contain all of these, because a bill is incomplete without them. */
const requiredPrices = [
  "on-demand-write-unit",
  "on-demand-read-unit",
  "provisioned-write-unit-hour",
  "provisioned-read-unit-hour",
  "storage-gigabyte-month",
  "streams-read",
] as const satisfies readonly Chargeable[];

const recoveryPrice = "point-in-time-recovery-gigabyte-month";

const allowedPrices: readonly Chargeable[] = [
  ...requiredPrices,
  "replicated-write-unit",
  recoveryPrice,
];

/**
 * A price that differs from the built-in one by this factor or more is rejected. Prices do not vary
 * that much between Regions, so such a value must be for a different quantity, such as a million
 * units.
 */
const maxPriceRatio = 100;

/** @throws UsageError if the file is invalid or incomplete */
export function readPrices(io: Io, from: string): RegionalPrices {
  const { region, date, ...prices } = readPriceDocument(io, from);
  if (typeof region !== "string" || region === "") {
    throw new UsageError(
      `${from} has no "region": expected the Region that the prices apply to, such as eu-west-1`,
    );
  }
  if (typeof date !== "string" || !/^\d{4}-\d\d(-\d\d)?$/.test(date)) {
    throw new UsageError(
      `${from} has no valid "date": expected the date of the prices, such as 2026-12-01`,
    );
  }
  const unknown = Object.keys(prices).find(
    (name) => !(allowedPrices as readonly string[]).includes(name),
  );
  if (unknown !== undefined) {
    throw new UsageError(
      `${from} has an unknown price "${unknown}"${didYouMean(unknown, allowedPrices)}`,
    );
  }
  const missing = requiredPrices.filter((name) => prices[name] === undefined);
  if (missing.length > 0) {
    throw new UsageError(`${from} is missing required prices: ${joinWithAnd(missing)}`);
  }
  const list: Partial<Record<Chargeable, PriceList[Chargeable]>> = {};
  for (const name of allowedPrices) {
    if (name === recoveryPrice && prices[name] === undefined) continue;
    const price = prices[name] ?? prices["on-demand-write-unit"];
    const { free } = northVirginia[name];
    list[name] = {
      nanodollars: parseNanodollars(price, name, from),
      free,
      asOf: date,
      source: from,
    };
  }
  return { region, list: { ...northVirginia, ...list } };
}

function readPriceDocument(io: Io, from: string): Readonly<Record<string, unknown>> {
  let text: string;
  try {
    text = readText(resolve(io.directory, from));
  } catch (error) {
    throw new UsageError(
      `cannot read the price file ${from || '""'}: ${describeSystemError(error)}`,
    );
  }
  const document = parseJson(text, from);
  if (isObject(document)) return document;
  throw new UsageError(
    `${from} is not a price file: expected a JSON object with keys such as ${requiredPrices[0]}`,
  );
}

/** Accepts a number or a numeric string, as in AWS's price lists. */
function parseNanodollars(price: unknown, name: Chargeable, from: string): number {
  const dollars = typeof price === "string" && price.trim() !== "" ? Number(price) : price;
  const referencePrice = northVirginia[name].nanodollars;
  const hint = `which is about ${formatDollars(referencePrice)} in ${defaultPrices.region}`;
  if (typeof dollars !== "number" || !Number.isFinite(dollars) || dollars <= 0) {
    const got = JSON.stringify(price);
    throw new UsageError(
      `invalid price ${got} for ${name} in ${from}: expected dollars per unit, ${hint}`,
    );
  }
  const nanodollars = dollars * 1_000_000_000;
  if (nanodollars < referencePrice * maxPriceRatio && nanodollars > referencePrice / maxPriceRatio)
    return nanodollars;
  throw new UsageError(
    `implausible price ${dollars} $ for ${name} in ${from}: expected the price of a single unit, ${hint}`,
  );
}

/** Formats a price in decimal notation, without an exponent. */
const formatDollars = (nanodollars: number): string =>
  `${(nanodollars / 1_000_000_000).toFixed(9).replace(/\.?0+$/, "")} $`;
