/** What clients know about a system, as its driver or SDK would. Plain data. */

import type { LocalTime } from "../kernel/time.ts";
import type { Consistency, Request, RequestId, Response } from "../parts/requests/operation.ts";
import type { RetryPolicy } from "./retry-policy.ts";

export interface Driver {
  /** The writes that cannot have a condition, so that optimistic locking fails without a read. */
  readonly unconditionalWrites?: readonly ("put" | "update")[];
  /** Responses report consumed capacity units. A response without them consumed none. */
  readonly countsUnits?: true;
  /** The named read consistency levels and the guarantee of each. */
  readonly reads: ReadLevels;
  /** The read level of a workload that states none. Defaults to "strong". */
  readonly defaultReads?: Consistency;
  /**
   * The named write consistency levels. A write without a level uses the system's default. If
   * omitted, writes cannot specify a level.
   */
  readonly writes?: Readonly<Record<string, ConsistencyGuarantee>>;
  /**
   * Isolation levels of interactive transactions, where "linearizable" means strictly serializable.
   * If omitted, the system has no interactive transactions.
   */
  readonly isolation?: Readonly<Record<string, ConsistencyGuarantee>>;
  /** Interactive transactions can take write locks on the items that they read. */
  readonly locksReads?: true;
  /** The system would store all items of a partition key as one, so a workload cannot have sort keys. */
  readonly ignoresSortKeys?: true;
  /**
   * Servers respond directly to the client, but the entry point routes by the responses. Each
   * request therefore carries the outcomes since the previous one (`ReportingRequest`).
   */
  readonly reportsOutcomes?: true;
  /** The setting that lets other replicas than the primary serve reads, if there is one. */
  readonly readPreference?: {
    readonly setting: string;
    /** Omitted if the setting selects the primary. */
    readonly value?: string;
    /** The read levels that ignore the setting. */
    readonly primaryLevels: readonly string[];
  };
  /** Defaults to `plainRetries`. */
  readonly retries?: RetryPolicy;
}

/**
 * Every system offers its strongest read as "strong" and its cheapest as "eventual", even if they
 * are the same.
 */
export type ReadLevels = Readonly<Record<"strong" | "eventual", ConsistencyGuarantee>> &
  Readonly<Record<string, ConsistencyGuarantee>>;

/**
 * "linearizable" requests take effect in a single order, each between its invocation and its
 * response. A "weaker" write may become visible late or be lost, even after it is acknowledged.
 */
export type ConsistencyGuarantee = "linearizable" | "weaker";

export interface ReportedOutcome {
  readonly request: RequestId;
  /** A response that arrives after the timeout is reported as a second outcome. */
  readonly kind: Response["kind"] | "time-out";
  readonly at: LocalTime;
}

export interface OutcomeReport {
  readonly outcomes: readonly ReportedOutcome[];
  /** The client's clock, which need not agree with the driver's. */
  readonly sentAt: LocalTime;
}

export type ReportingRequest = Request & { readonly report?: OutcomeReport };

/** The default driver, for a system that does not define one. */
export const plainDriver: Driver = { reads: { strong: "linearizable", eventual: "weaker" } };

/**
 * Returns a level's guarantee, or undefined if its name implies it: "strong" is linearizable and
 * any other level is weaker.
 */
export function findExplicitGuarantee(
  driver: Driver,
  kind: string,
  consistency: Consistency,
): ConsistencyGuarantee | undefined {
  const isWrite = kind === "put" || kind === "update" || kind === "delete";
  const itemLevels = isWrite ? driver.writes : driver.reads;
  const levels = kind === "transaction" ? driver.isolation : itemLevels;
  const promised = levels?.[consistency] ?? "weaker";
  return (consistency === "strong") === (promised === "linearizable") ? undefined : promised;
}

/** A server that can serve requests responds to `health-check` with `healthy`. */
export type HealthMessage = { readonly kind: "health-check" } | { readonly kind: "healthy" };
