/** Prices of a Region and a date: those that are known, or a file of the user's. */

import { resolve } from "node:path";
import type { RegionalPrices } from "../../../properties/bills.ts";
import { didYouMean, oneOf } from "../../../sim/parts/nearest.ts";
import { type Chargeable, northVirginia, type PriceList } from "../../../sim/parts/prices.ts";
import type { Io } from "../../io.ts";
import { isObject, parseJson } from "../../reading/stored-parts.ts";
import { readText } from "../../reading/text-file.ts";
import { systemReason, UsageError } from "../../usage-error.ts";

export const usualPrices: RegionalPrices = { region: "us-east-1", list: northVirginia };

/** Without any of these there is no whole bill. */
const needed = [
  "on-demand-write-unit",
  "on-demand-read-unit",
  "provisioned-write-unit-hour",
  "provisioned-read-unit-hour",
  "storage-gigabyte-month",
  "streams-read",
] as const satisfies readonly Chargeable[];

const mayBe: readonly Chargeable[] = [...needed, "replicated-write-unit"];

/** No Region is so much dearer or cheaper than another: it is the price of another number of units. */
const likely = 100;

/** @throws UsageError for what is no list of prices, or not a whole one */
export function readPrices(io: Io, from: string): RegionalPrices {
  const { region, date, ...prices } = documentIn(io, from);
  if (typeof region !== "string" || region === "") {
    throw new UsageError(
      `${from} has no "region": expected whose prices they are, such as eu-west-1`,
    );
  }
  if (typeof date !== "string" || !/^\d{4}-\d\d(-\d\d)?$/.test(date)) {
    throw new UsageError(`${from} has no "date": expected when they held, such as 2026-12-01`);
  }
  const unknown = Object.keys(prices).find((name) => !(mayBe as readonly string[]).includes(name));
  if (unknown !== undefined) {
    throw new UsageError(`${from} has an unknown price "${unknown}"${didYouMean(unknown, mayBe)}`);
  }
  const missing = needed.filter((name) => prices[name] === undefined);
  if (missing.length > 0) {
    throw new UsageError(
      `${from} lacks a price: expected ${oneOf(missing).replace(/ or /, " and ")} too`,
    );
  }
  const list: Partial<Record<Chargeable, PriceList[Chargeable]>> = {};
  for (const name of mayBe) {
    const price = prices[name] ?? prices["on-demand-write-unit"];
    const { free } = northVirginia[name];
    list[name] = { nanodollars: nanodollarsOf(price, name, from), free, asOf: date, source: from };
  }
  return { region, list: { ...northVirginia, ...list } };
}

function documentIn(io: Io, from: string): Readonly<Record<string, unknown>> {
  let text: string;
  try {
    text = readText(resolve(io.directory, from));
  } catch (error) {
    throw new UsageError(`cannot read the prices ${from || '""'}: ${systemReason(error)}`);
  }
  const document = parseJson(text, from);
  if (isObject(document)) return document;
  throw new UsageError(
    `${from} has no prices: expected a JSON object with ${needed[0]} and others`,
  );
}

/** Numbers, or texts of them as in AWS's price lists. */
function nanodollarsOf(price: unknown, name: Chargeable, from: string): number {
  const given = typeof price === "string" && price.trim() !== "" ? Number(price) : price;
  const usual = northVirginia[name].nanodollars;
  const about = `some ${dollarText(usual)} in ${usualPrices.region}`;
  if (typeof given !== "number" || !Number.isFinite(given) || given <= 0) {
    const got = JSON.stringify(price);
    throw new UsageError(`${from} has ${got} for ${name}: expected $ for one, ${about}`);
  }
  const nanodollars = given * 1_000_000_000;
  if (nanodollars < usual * likely && nanodollars > usual / likely) return nanodollars;
  throw new UsageError(`${from} has ${given} $ for ${name}: expected the price of one, ${about}`);
}

/** Without an exponent, as people write prices. */
const dollarText = (nanodollars: number): string =>
  `${(nanodollars / 1_000_000_000).toFixed(9).replace(/\.?0+$/, "")} $`;
