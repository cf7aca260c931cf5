/**
 * Defines the bills for all cases of a run as plain data, which `--json` prints. A case is one
 * variant of a scenario.
 */

import type { Chargeable, PriceList } from "../sim/parts/prices.ts";

export interface RegionalPrices {
  readonly region: string;
  readonly list: PriceList;
}

export interface Bills {
  readonly region: string;
  /** The earliest and latest dates on which the prices were recorded. */
  readonly pricesFrom: string;
  readonly pricesTo: string;
  /** The monthly free tier for each price that was used. It is already deducted. */
  readonly free: { readonly [Name in Chargeable]?: number };
  /** Charges that no bill includes, because they are not simulated. */
  readonly notIncluded: readonly string[];
  /** Cases with no usage are omitted. */
  readonly cases: readonly CaseBill[];
}

export interface CaseBill extends MonthlyBill, Pick<Usage, "throttled" | "attempts" | "untold"> {
  readonly case: string;
}

export interface MonthlyBill {
  readonly lines: readonly MonthlyLine[];
  /** The monthly cost of unused provisioned capacity, in dollars. */
  readonly unused: number;
  /** The total cost per month, in dollars. */
  readonly month: CostByMode;
  /** The run's share of the monthly total, in dollars. */
  readonly run: CostByMode;
  /** The monthly total in dollars under each commitment that lowers the cost. */
  readonly committed: readonly CommitmentCost[];
  readonly capacity: BilledCapacity;
  /**
   * The utilization of provisioned capacity, weighted by price: the actual value, and the value at
   * which both modes cost the same.
   */
  readonly use: { readonly now: number; readonly breakEven: number };
}

/** The monthly cost in dollars under a commitment, such as a savings plan or reserved capacity. */
export interface CommitmentCost {
  /** The name of the commitment. */
  readonly what: string;
  /** Absent if the commitment does not apply to on-demand tables or saves nothing. */
  readonly onDemand?: number;
  readonly provisioned?: number;
}

export interface CostByMode {
  readonly onDemand: number;
  readonly provisioned: number;
}

/** Costs are in dollars per month. */
export interface MonthlyLine extends CostByMode {
  readonly what: UsageCategory | "storage" | "stream reads";
  /** The index that the line refers to. Absent for a table or for several indexes. */
  readonly of?: string;
  readonly unit: "write units" | "read units" | "GB" | "calls";
  /** The units consumed in the run. For storage, the size at the end of the run. */
  readonly run: number;
  /** The amount in `run`, extrapolated to a month. Storage is not scaled. */
  readonly month: number;
  /** The names of the prices that the line uses. */
  readonly pricedBy: readonly Chargeable[];
}

/**
 * The billable usage of one run, as plain data. `dynamodb/billing/monthly-bill.ts` converts it to a
 * cost.
 */
export interface Usage {
  /** The duration of the workload, in µs. */
  readonly length: number;
  /** In billing order. Categories without usage are omitted. */
  readonly units: readonly UsedUnits[];
  /** Billable storage at the end of the run, across all Regions and including index entries. */
  readonly storedBytes: number;
  /** The number of read requests to streams. */
  readonly streamReads: number;
  readonly capacity: BilledCapacity;
  /**
   * Units per second in the busiest minute, for each table and index that received requests. `of`
   * is the name of the table or index.
   */
  readonly busiest: readonly {
    readonly of: string;
    readonly read: number;
    readonly write: number;
  }[];
  /** The number of throttled attempts, out of `attempts`. Throttled attempts are free. */
  readonly throttled: number;
  readonly attempts: number;
  /** Descriptions of the charges that cannot be estimated from this run. */
  readonly untold: readonly string[];
}

export interface UsedUnits {
  readonly what: UsageCategory;
  /** The index that consumed the units. Omitted for a table or for several indexes. */
  readonly of?: string;
  readonly kind: "read" | "write";
  readonly units: number;
}

export type UsageCategory =
  | "writes"
  | "reads"
  | "transactions, writes"
  | "transactions, reads"
  | "copies in indexes"
  | "other Regions";

/** Units per second, summed over all tables and indexes in all Regions. */
export interface BilledCapacity {
  readonly read: number;
  readonly write: number;
  /**
   * "bought": the tables are provisioned. "needed": they are on-demand, and this is the capacity
   * that their busiest minutes would need. "both": the tables use a mix of both modes.
   */
  readonly basis: "bought" | "needed" | "both";
}
