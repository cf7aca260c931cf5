/**
 * Defines the bills for all cases of a run as plain data, which `--json` prints. A case is one
 * variant of a scenario.
 */

import type { Chargeable, PriceList } from "../../sim/parts/items/prices.ts";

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
  /** The table's Regions to which these prices may not apply. Absent if there are none. */
  readonly unpricedRegions?: readonly string[];
  /** Cases with no usage are omitted. */
  readonly cases: readonly CaseBill[];
}

export interface CaseBill
  extends MonthlyBill,
    Pick<Usage, "throttled" | "attempts" | "untold" | "assumesMoreItems"> {
  readonly case: string;
}

export interface MonthlyBill {
  readonly lines: readonly MonthlyLine[];
  /** The monthly cost of unused provisioned capacity, in dollars. */
  readonly unused: number;
  /** The total cost per month, in dollars. For a growing table, this is the first month. */
  readonly month: CostByMode;
  /** The total with the storage of month 12. Absent if that costs less than a cent more. */
  readonly month12?: CostByMode;
  /** A one-time charge in dollars, which is not part of any total. */
  readonly prewarming?: UnitRates & { readonly dollars: number };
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
  /** Absent for the Standard table class. */
  readonly tableClass?: "standard-ia";
  /**
   * The monthly cost in dollars of the provisioned capacity that the free tier can cover. It is not
   * deducted, because other tables may use it. Absent for Standard-IA, which has no free tier.
   */
  readonly freeCapacity?: number;
  /** The GB stored at the start and at the end of the month. Absent if storage does not grow. */
  readonly growth?: { readonly from: number; readonly to: number };
  /** Set if the month follows the configured request rates instead of the requests of the run. */
  readonly atConfiguredRates?: true;
}

/** Read and write units per second. */
export interface UnitRates {
  readonly read: number;
  readonly write: number;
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
  readonly what: UsageCategory | "storage" | "point-in-time recovery" | "stream reads";
  /** The index that the line refers to. Absent for a table or for several indexes. */
  readonly of?: string;
  readonly unit: "write units" | "read units" | "GB" | "calls";
  /** The units consumed in the run. For storage, the size at the end of the run. */
  readonly run: number;
  /** The amount in `run`, extrapolated to a month. For storage, the mean size in the month. */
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
  /** Absent if the table stays at `storedBytes` for the whole month. */
  readonly storageGrowth?: StorageGrowth;
  /** Replaces `storageGrowth` in provisioned mode, if the capacity cannot serve every write. */
  readonly throttledStorageGrowth?: StorageGrowth;
  /** The part of `storedBytes` that is the billed overhead of the items that existed at the start. */
  readonly initialOverheadBytes?: number;
  /** The number of Regions that share the storage equally. Each has a free tier. Defaults to 1. */
  readonly regions?: number;
  /** The names of the table's Regions, as far as they are known. */
  readonly regionNames?: readonly string[];
  /**
   * The fraction of the storage that point-in-time recovery is billed for: the table and its LSIs,
   * in the Regions in which it is enabled.
   */
  readonly recoveryShare?: number;
  /** The increase in warm throughput, summed over the table and its GSIs in all Regions. */
  readonly prewarming?: UnitRates;
  /** Absent for the Standard table class. */
  readonly tableClass?: "standard-ia";
  /** The number of read requests to streams. */
  readonly streamReads: number;
  /** Set if the stream consumer is a Lambda function, whose reads are free. */
  readonly streamReader?: "lambda";
  readonly capacity: BilledCapacity;
  /**
   * The capacity if the requested traffic keeps repeating. If present, the month is priced with it
   * instead of `capacity`, which includes the time that auto scaling needed to settle.
   */
  readonly steadyCapacity?: BilledCapacity;
  /**
   * The table and GSIs whose queries or scans read more as the table fills. The month's units and
   * `steadyCapacity` both include that growth.
   */
  readonly growingReads?: readonly {
    readonly of: string;
    readonly kind: "table" | "gsi";
    /** The RCU that the busiest minute of the first month requests. */
    readonly peak: number;
    /** True if the mean demand outgrows the fixed capacity or the auto scaling maximum. */
    readonly exceedsCapacity: boolean;
  }[];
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
  /** Set if the month's units are for requests that find items which a run does not preload. */
  readonly assumesMoreItems?: true;
  /** Descriptions of the charges that cannot be estimated from this run. */
  readonly untold: readonly string[];
}

/** Billable storage over the month, in bytes, across all Regions and including index entries. */
export interface StorageGrowth {
  /** The size at the start of the month. */
  readonly start: number;
  readonly perSecond: number;
  /** The size at which growth stops, because every key exists or because items expire. */
  readonly limit?: number;
  /** The mean size in month 12. */
  readonly month12?: number;
}

export interface UsedUnits {
  readonly what: UsageCategory;
  /** The index that consumed the units. Omitted for a table or for several indexes. */
  readonly of?: string;
  readonly kind: "read" | "write";
  readonly units: number;
  /**
   * The units that the configured request rates consume on average in the same time. If present,
   * the month is extrapolated from this value, which depends neither on the requests drawn nor on
   * throttling.
   */
  readonly expected?: number;
}

export type UsageCategory =
  | "writes"
  | "reads"
  | "transactions, writes"
  | "transactions, reads"
  | "copies in indexes"
  | "other Regions"
  | "replicated TTL deletions";

/** Units per second, summed over all tables and indexes in all Regions. */
export interface BilledCapacity extends UnitRates {
  /**
   * "bought": the tables are provisioned. "needed": they are on-demand, and this is the capacity
   * that their busiest minutes would need. "both": the tables use a mix of both modes.
   */
  readonly basis: "bought" | "needed" | "both";
  /** Set if auto scaling or an update changes the capacity. */
  readonly isMean?: true;
}
