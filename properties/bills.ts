/** The bill of every case of a run, as plain data: what `--json` has of it. */

import type { Chargeable, PriceList } from "../sim/parts/prices.ts";

export interface RegionalPrices {
  readonly region: string;
  readonly list: PriceList;
}

export interface Bills {
  readonly region: string;
  /** When the prices were seen, the first and the last of them. */
  readonly pricesFrom: string;
  readonly pricesTo: string;
  /** Units of each month that cost an account nothing, taken off already; of what was used. */
  readonly free: { readonly [Name in Chargeable]?: number };
  /** Absent from all bills, for it is not simulated. */
  readonly notIncluded: readonly string[];
  /** Without those in which nothing was used. */
  readonly cases: readonly CaseBill[];
}

export interface CaseBill extends MonthlyBill, Pick<Usage, "throttled" | "attempts" | "untold"> {
  readonly case: string;
}

export interface MonthlyBill {
  readonly lines: readonly MonthlyLine[];
  /** Provisioned capacity that nobody used, $ a month. */
  readonly unused: number;
  /** $ */
  readonly month: BothWays;
  /** The run's share of the month, $. */
  readonly run: BothWays;
  /** The month for who commits to it, $; only what is cheaper than without. */
  readonly committed: readonly Committed[];
  readonly capacity: BoughtCapacity;
  /** Of provisioned capacity, by price: the share that is used, and that at which both ways cost the same. */
  readonly use: { readonly now: number; readonly breakEven: number };
}

export interface Committed {
  readonly what: string;
  /** Absent: it is not for tables on demand, or saves nothing. */
  readonly onDemand?: number;
  readonly provisioned?: number;
}

export interface BothWays {
  readonly onDemand: number;
  readonly provisioned: number;
}

/** Costs are of a month, $. */
export interface MonthlyLine extends BothWays {
  readonly what: Purpose | "storage" | "stream reads";
  /** The index that it is about; absent: a table, or several indexes. */
  readonly of?: string;
  readonly unit: "write units" | "read units" | "GB" | "calls";
  /** Units of the run; storage is what it left. */
  readonly run: number;
  readonly month: number;
  /** Names of the prices in it. */
  readonly pricedBy: readonly Chargeable[];
}

/** What one run has used of what is paid for, as plain data: `dynamodb/billing/monthly-bill.ts` says what it costs. */
export interface Usage {
  /** µs in which it was used: those of the load. */
  readonly length: number;
  /** In the order of a bill; only what was used. */
  readonly units: readonly UsedUnits[];
  /** At the end of the run, as storage is billed: in all Regions, with entries of indexes. */
  readonly storedBytes: number;
  /** Times that a stream was asked for records. */
  readonly streamReads: number;
  readonly capacity: BoughtCapacity;
  /** Units a second in the busiest minute, of each table and index that anything was asked of. */
  readonly busiest: readonly {
    readonly of: string;
    readonly read: number;
    readonly write: number;
  }[];
  /** Attempts that were throttled, of all: they cost nothing. */
  readonly throttled: number;
  readonly attempts: number;
  /** What is paid for and cannot be told from this run, in words. */
  readonly untold: readonly string[];
}

export interface UsedUnits {
  readonly what: Purpose;
  /** The index that it is about; absent: a table, or several indexes. */
  readonly of?: string;
  readonly kind: "read" | "write";
  readonly units: number;
}

export type Purpose =
  | "writes"
  | "reads"
  | "transactions, writes"
  | "transactions, reads"
  | "copies in indexes"
  | "other Regions";

/** Units a second, of all tables and indexes in all Regions. */
export interface BoughtCapacity {
  readonly read: number;
  readonly write: number;
  /**
   * "bought": tables are provisioned. "needed": they are on demand, and this is what their busiest
   * minutes would need. "both": some are, some are not.
   */
  readonly basis: "bought" | "needed" | "both";
}
