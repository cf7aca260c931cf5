/** One thing that went wrong for the application. Times are in µs. */

import type { LossKind } from "./case-facts.ts";
import type { LagFacts, ResourceName } from "./table-facts.ts";

/** "failures" are unserved requests outside any outage or throttling. A "violation" is any other failed check. */
export type IncidentKind =
  | "loss"
  | "violation"
  | "outage"
  | "throttling"
  | "failures"
  | "lag"
  | "stale-reads";

export interface Incident {
  /** Unique in its case, and numbered by time within its kind, such as "outage-2". */
  readonly id: string;
  readonly kind: IncidentKind;
  readonly from: number;
  readonly until: number;
  /** The incident may have been longer or larger than the run shows. */
  readonly isLowerBound?: true;
  readonly scope: IncidentScope;
  readonly cause: IncidentCause;
  /** The number of affected requests. */
  readonly count: number;
  /** The IDs of a few affected requests. The first is the one that pictures follow. */
  readonly examples: readonly number[];
}

/** What was affected. A field that does not narrow the incident is absent. */
export interface IncidentScope {
  readonly access?: "read" | "write";
  /** The zones or Regions of the affected clients. */
  readonly places?: readonly string[];
  readonly resource?: ResourceName;
  readonly lag?: Pick<LagFacts, "kind" | "name" | "max">;
  readonly loss?: LossKind;
  /** The name of the check that failed. */
  readonly check?: string;
}

export interface IncidentCause {
  /** The index in the case's `faults` of the fault that was active or had just ended. */
  readonly fault?: number;
  /** The limit, level or setting that permits the incident. */
  readonly mechanism?: string;
}

/** The IDs of all affected requests, by incident ID. */
export type IncidentRequests = Readonly<Record<string, readonly number[]>>;
