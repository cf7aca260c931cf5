/** The messages of admission control. Units are WCU or RCU, and one token pays for one unit. */

import type { Address } from "../../../kernel/role.ts";
import type { Duration } from "../../../kernel/time.ts";
import type { TableStep } from "../messages/tables.ts";
import type { Direction, Rates } from "./demand.ts";
import type { ExceededLimit } from "./throttles.ts";

/** A table's capacity after an update during the run. */
export interface TableRates extends Rates {
  /** Incremented on every update. */
  readonly version: number;
  /**
   * Set if the table is on-demand, in which case the rates are what it can serve immediately.
   * Otherwise they are provisioned.
   */
  readonly onDemand?: true;
  /** The number of partitions that the highest capacity so far requires. It never decreases. */
  readonly partitions: number;
}

/** Control plane to admission servers and storage nodes: a table's new capacity. */
export interface RatesChanged {
  readonly kind: "rates-changed";
  readonly table: string;
  readonly rates: TableRates;
}

/** Restarted admission server or storage node to control plane. */
export interface CapacityRequest {
  readonly kind: "ask-capacity";
  /** The sender's start time, by which it recognizes a response from before its restart. */
  readonly life: number;
}

/** The response to `CapacityRequest`: all changes of tables since the start of the run. */
export interface CurrentCapacity {
  readonly kind: "current-capacity";
  /** The start time from the request. */
  readonly life: number;
  readonly changes: readonly RatesChanged[];
  readonly steps: readonly TableStep[];
}

/** Replica to its storage node: its partition's number of splits, as restored from a snapshot. */
interface SplitCount {
  readonly kind: "split-count";
  readonly partition: string;
  readonly table: string;
  readonly splits: number;
}

/** A record on an admission server's disk: the previous peaks of an on-demand table. */
export interface PeakRecord extends Rates {
  readonly kind: "on-demand-peak";
  readonly table: string;
}

/**
 * One router's usage of one table. It holds running totals instead of deltas, so duplicate and lost
 * reports are harmless.
 */
export interface TokenReport {
  /** The units admitted since the router started. */
  readonly spent: number;
  /** The units that the router has throttled for lack of tokens since it started. */
  readonly refused: number;
  /** The remaining valid tokens. A negative value means that units were admitted on credit. */
  readonly left: number;
  /** The highest on-demand peak that the router knows of, for a server that has restarted. */
  readonly peak: number;
  /** The units needed by the requests that are waiting for this response, if any. */
  readonly wanted?: number;
  /** Set if the previous request got no response, so the router may have granted itself tokens. */
  readonly isRetry?: true;
}

/** Router to admission server: reports usage of a table and requests more tokens. */
export interface TokenRequest {
  readonly kind: "ask-tokens";
  readonly table: string;
  /** The sequence number of this router's token requests for this table. */
  readonly ask: number;
  /** The router's start time. A later value means that it has restarted and reset its totals. */
  readonly life: number;
  /** The router's Region, if the table spans Regions that each have their own read capacity. */
  readonly region?: string;
  readonly read: TokenReport;
  readonly write: TokenReport;
}

export interface TokenGrant {
  /** Echoes the report's `spent`. The router may admit units up to `spent + granted` in total. */
  readonly spent: number;
  readonly granted: number;
  /** The router's share of the table's capacity, in units per second. */
  readonly share: number;
  /** The limit to report if the router runs out of tokens. */
  readonly limit: ExceededLimit;
  /** For an on-demand table, its previous peak in units per second. Otherwise 0. */
  readonly peak: number;
  /** Whether the table has saved burst capacity. Omitted if it has none and no request waits. */
  readonly saved?: boolean;
  /** The time until the table has repaid overspent tokens. Set if they exceed one interval's. */
  readonly debtFor?: Duration;
}

/** The response to `TokenRequest`. These tokens replace the router's remaining ones. */
export interface TokenResponse {
  readonly kind: "tokens";
  readonly table: string;
  /** The sequence number of the `TokenRequest` that this message responds to. */
  readonly ask: number;
  readonly read: TokenGrant;
  readonly write: TokenGrant;
}

/** Storage node to its peers: its spare WCU (`write`), and the load that it replicates to each. */
export interface NodeSpareCapacity {
  readonly kind: "node-room";
  readonly write: number;
  /**
   * The WCU that leader replicas on the sender have replicated to the receiver, which charges them
   * to its own limit. It is a total since the sender started, so lost messages are harmless.
   */
  readonly led: number;
}

/** The mean rates of one partition on one node over a period. */
export interface PartitionUse {
  readonly partition: string;
  readonly table: string;
  /** The nodes that host a replica of the partition. */
  readonly nodes: readonly Address[];
  /** The partition's even share of the table's capacity. Adaptive capacity can allocate more. */
  readonly even: Rates;
  readonly allocation: Rates;
  readonly consumed: Rates;
  readonly throttled: Rates;
}

/** Storage node to control plane, for adaptive capacity: the recently active partitions. */
export interface CapacityReport {
  readonly kind: "capacity-report";
  readonly partitions: readonly PartitionUse[];
}

/** Control plane to storage node: new allocations for these partitions. */
export interface CapacitySet {
  readonly kind: "capacity-set";
  readonly allocations: readonly {
    readonly partition: string;
    readonly direction: Direction;
    readonly rate: number;
  }[];
}

export type AdmissionMessage =
  | TokenRequest
  | TokenResponse
  | NodeSpareCapacity
  | CapacityReport
  | CapacitySet
  | RatesChanged
  | SplitCount
  | CapacityRequest
  | CurrentCapacity;
