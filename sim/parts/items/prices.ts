/**
 * DynamoDB prices. They are in whole nanodollars (billionths of a dollar) per unit, so that sums
 * are exact. An on-demand write request unit costs 625, and any bill below nine million dollars is
 * an integer that a double holds exactly.
 */

/** A billable item. Each name includes its billing unit. */
export type Chargeable =
  | "on-demand-write-unit"
  | "on-demand-read-unit"
  | "replicated-write-unit"
  | "provisioned-write-unit-hour"
  | "provisioned-read-unit-hour"
  | "storage-gigabyte-month"
  | "point-in-time-recovery-gigabyte-month"
  | "restored-gigabyte"
  | "backup-gigabyte-month"
  | "exported-gigabyte"
  | "imported-gigabyte"
  | "streams-read"
  | "change-data-capture-unit";

export interface Price {
  /** The price of one unit, in whole nanodollars. */
  readonly nanodollars: number;
  /** The number of free units per month. */
  readonly free: number;
  /**
   * The date on which the price was observed, as precisely as is known: YYYY, YYYY-MM or
   * YYYY-MM-DD.
   */
  readonly asOf: string;
  readonly source: string;
}

export type PriceList = { readonly [Name in Chargeable]: Price };

const price = (nanodollars: number, asOf: string, source: string, free = 0): Price => ({
  nanodollars,
  free,
  asOf,
  source,
});

const calculatorSource = "constants of the cost calculator in aws/agent-toolkit-for-aws";
const provisionedSource = "aws.amazon.com/dynamodb/pricing/provisioned";
const page2023Source = "us-east-2 pricing page from 2023; needs rechecking";
const oregonSource = "AWS price list for us-west-2, which has the same list price";

/**
 * Prices for us-east-1 and the Standard table class. A read unit is one strongly consistent read;
 * an eventually consistent read is half a unit.
 */
export const northVirginia: PriceList = {
  "on-demand-write-unit": price(625, "2026-08-20", calculatorSource),
  "on-demand-read-unit": price(125, "2026-08-20", calculatorSource),
  "replicated-write-unit": price(
    625,
    "2024-11",
    "derived: the previous price of 1,875 reduced by the announced two thirds",
  ),
  "provisioned-write-unit-hour": price(650_000, "2026-10-03", provisionedSource),
  "provisioned-read-unit-hour": price(130_000, "2026-10-03", provisionedSource),
  "storage-gigabyte-month": price(250_000_000, "2026-08-20", calculatorSource, 25),
  "point-in-time-recovery-gigabyte-month": price(200_000_000, "2026-09-06", oregonSource),
  "restored-gigabyte": price(150_000_000, "2026-09-06", oregonSource),
  "backup-gigabyte-month": price(100_000_000, "2023", page2023Source),
  "exported-gigabyte": price(100_000_000, "2023", page2023Source),
  "imported-gigabyte": price(150_000_000, "2023", page2023Source),
  "streams-read": price(200, "2023", page2023Source, 2_500_000),
  "change-data-capture-unit": price(100, "2023", page2023Source),
};

/**
 * Standard-IA prices for us-east-1 in nanodollars, from the AWS price list of 2026-09-11 as quoted
 * in public repositories. Streams and backups cost the same in both table classes.
 */
const infrequentAccess: { readonly [Name in Chargeable]?: number } = {
  "on-demand-write-unit": 780,
  "on-demand-read-unit": 155,
  "replicated-write-unit": 780,
  "provisioned-write-unit-hour": 810_000,
  "provisioned-read-unit-hour": 160_000,
  "storage-gigabyte-month": 100_000_000,
};

/**
 * Converts Standard prices to the Standard-IA table class, which has no free storage. Other Regions
 * are assumed to have the same ratio between the two classes as us-east-1.
 */
export function toInfrequentAccessPrices(standard: PriceList): PriceList {
  const prices = { ...standard };
  for (const name of Object.keys(infrequentAccess) as Chargeable[]) {
    const nanodollars =
      (standard[name].nanodollars * infrequentAccess[name]!) / northVirginia[name].nanodollars;
    prices[name] = { ...standard[name], nanodollars, free: 0 };
  }
  return prices;
}

/**
 * The provisioned WCU, and the RCU, that the free tier covers for Standard tables in each Region
 * (aws.amazon.com/dynamodb/pricing). All tables of an account share them.
 */
export const freeCapacityUnits = 25;

/** A discount in exchange for a usage commitment. */
export interface Commitment {
  readonly name: string;
  /**
   * The discount on on-demand and provisioned throughput, as a fraction. 0 means that it does not
   * apply.
   */
  readonly off: { readonly onDemand: number; readonly provisioned: number };
  /**
   * Capacity is purchased in blocks of this many units. If omitted, the commitment is an amount of
   * money that applies to any usage.
   */
  readonly block?: number;
  readonly asOf: string;
  readonly source: string;
}

const reservedSource =
  "developer guide, reserved capacity: maximum discount, with a partial upfront payment";

/** The commitment discounts that AWS offers for DynamoDB throughput in the Standard table class. */
export const commitments: readonly Commitment[] = [
  {
    name: "a savings plan, 1 year",
    off: { onDemand: 0.18, provisioned: 0.12 },
    asOf: "2026-10",
    source:
      "aws.amazon.com/dynamodb/pricing, Database Savings Plans: maximum discount; read from a copy by api-evangelist",
  },
  {
    name: "reserved capacity, 1 year",
    off: { onDemand: 0, provisioned: 0.54 },
    block: 100,
    asOf: "2026-11",
    source: reservedSource,
  },
  {
    name: "reserved capacity, 3 years",
    off: { onDemand: 0, provisioned: 0.77 },
    block: 100,
    asOf: "2026-11",
    source: reservedSource,
  },
];

/** One account's usage in one month. Omitted items were not used. */
export type Consumption = { readonly [Name in Chargeable]?: number };

interface BillLine {
  readonly item: Chargeable;
  /** The units used, including free units. */
  readonly used: number;
  readonly nanodollars: number;
}

export interface Bill {
  /** The items that were used, in price list order. */
  readonly lines: readonly BillLine[];
  readonly nanodollars: number;
  readonly dollars: number;
}

/** Computes the bill for one month. Each line is rounded to a nanodollar. */
export function computeBill(used: Consumption, prices: PriceList = northVirginia): Bill {
  const items = Object.keys(prices) as Chargeable[];
  const lines = items.flatMap((item) => computeBillLine(item, used[item] ?? 0, prices[item]));
  const nanodollars = lines.reduce((total, line) => total + line.nanodollars, 0);
  return { lines, nanodollars, dollars: toDollars(nanodollars) };
}

function computeBillLine(item: Chargeable, used: number, { nanodollars, free }: Price): BillLine[] {
  if (used === 0) return [];
  return [{ item, used, nanodollars: Math.round(Math.max(0, used - free) * nanodollars) }];
}

const toDollars = (nanodollars: number): number => nanodollars / 1_000_000_000;

/**
 * Returns the one-time charge in dollars for raising warm throughput by these units per second.
 * The developer guide (warm throughput) says that an increase is charged. The rate, one hour of
 * provisioned Standard capacity per unit, is recalled from the AWS Database Blog's "Pre-warming
 * Amazon DynamoDB tables with warm throughput" (2024-11) and needs rechecking.
 */
export const computePrewarmingCost = (
  { read, write }: { readonly read: number; readonly write: number },
  standard: PriceList,
): number =>
  computeBill(
    { "provisioned-read-unit-hour": read, "provisioned-write-unit-hour": write },
    standard,
  ).dollars;

/** Sources disagree on whether a billed GB is 2^30 bytes, as in the quotas, or 10^9 bytes. */
export const binaryGigabyte = 1_073_741_824;

/** Converts bytes to billed gigabytes. See `storedBytes` for the billed size of an item. */
export const toBilledGigabytes = (bytes: number, gigabyte: number = binaryGigabyte): number =>
  bytes / gigabyte;

/** Returns the utilization at which provisioned capacity costs the same as on-demand capacity. */
export const computeBreakEvenUtilization = (
  kind: "read" | "write",
  prices: PriceList = northVirginia,
): number =>
  prices[`provisioned-${kind}-unit-hour`].nanodollars /
  (3_600 * prices[`on-demand-${kind}-unit`].nanodollars);
