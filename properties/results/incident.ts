/** One thing that went wrong for the application. Times are in µs. */

import type { FailureCause } from "../../sim/client/request-classes.ts";
import type { LagFacts, ResourceName, ThrottlingFacts } from "./table-facts.ts";

/** "failures" are unserved requests outside any outage or throttling. A "violation" is any other failed check, but no broken limit. */
export type IncidentKind =
  "loss" | "violation" | "outage" | "throttling" | "failures" | "lag" | "stale-reads";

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
  /** The data does not identify all of them, as in a counter, so `count` differs from the listed requests. */
  readonly isUnidentified?: true;
  /** Those that were never served. Set for outages, throttling and failures. */
  readonly unserved?: number;
  /** The reads among them, if this is a write outage. */
  readonly reads?: number;
  /** Those that were in flight during a fault. Absent without faults, and if they are unidentified. */
  readonly duringFaults?: number;
  /** The extent and failover phases of an outage. It has a `series` if it stands for many short ones. */
  readonly outage?: OutageFacts;
  /** The IDs of a few affected requests. The first is the one that pictures follow. */
  readonly examples: readonly number[];
}

/** What was affected. A field that does not narrow the incident is absent. */
export interface IncidentScope {
  readonly access?: "read" | "write";
  /** The zones or Regions of the affected clients. */
  readonly places?: readonly string[];
  readonly side?: "minority";
  readonly failure?: FailureCause;
  /** Set for stale queries, scans and read transactions, but not for gets. */
  readonly source?: "index" | "table" | "transaction";
  /** Set for stale reads whose missed write was rolled back. */
  readonly missesRolledBackWrites?: true;
  readonly resource?: ResourceName;
  readonly lag?: Pick<LagFacts, "kind" | "name" | "max">;
  readonly loss?: LossKind;
  /** The name of the check that failed. A violation without one is increments applied twice. */
  readonly check?: string;
}

export interface IncidentCause {
  /** Absent if no rerun showed the cause. */
  readonly test?: CauseTest;
  /** An index in the case's `faults`: the first cause or, without a `test`, the first active fault. */
  readonly fault?: number;
  /** The other faults that were active during the incident. */
  readonly otherFaults?: readonly number[];
  /** The same also happened before the first fault, so `fault` is not its only cause. */
  readonly isAlsoOutsideFaults?: true;
  /** The index of the limit in the facts' `throttling`. */
  readonly limit?: number;
  /** The level or setting that permits the incident. */
  readonly mechanism?: string;
}

/** The result of repeating the run with faults disabled. */
export interface CauseTest {
  /**
   * "joint" faults are all needed, "partial" ones are needed but do not suffice, each "redundant"
   * one suffices, and with "none" no fault is needed. Faults suffice if at least half of the measured
   * harm remains with them alone. A fault is needed if less than half remains without it.
   */
  readonly relation: "single" | "joint" | "partial" | "redundant" | "none";
  /** The causes, as indexes in the case's `faults`. */
  readonly faults: readonly number[];
  /** What remains without each needed fault, without all redundant ones, or else without any fault. */
  readonly without: readonly Harm[];
  /** What remains with only the "partial" faults, or with only each "redundant" one. */
  readonly alone?: readonly Harm[];
}

export interface Harm {
  /** Of the similar incidents at that time: the longest outage or lag in µs, or else their total count. */
  readonly size: number;
  /** The harm may have been larger than the rerun shows. */
  readonly isLowerBound?: true;
  /** The size is the total length of a series of outages. */
  readonly isTotal?: true;
  /** There are similar incidents at other times. */
  readonly isElsewhere: boolean;
}

/** By incident ID, the attempt of each affected request that shows the incident. It may be a retry. */
export type IncidentRequests = Readonly<Record<string, readonly number[]>>;

/** The writes behind stale reads and losses, by the IDs in `IncidentRequests`. An unknown one is absent. */
export interface RelatedWrites {
  /** An acknowledged write that the stale read missed. For a get, it is the first one. */
  readonly missed: Readonly<Record<number, number>>;
  /** The write whose value was kept instead of the lost one. A rollback has none. */
  readonly replacedBy: Readonly<Record<number, number>>;
}

export interface StaleRequest extends Pick<Incident, "from" | "until"> {
  readonly request: number;
  readonly missed: number | undefined;
  /** A read of `readBack` that missed only other writes than its own. Only checks count it. */
  readonly isIncidental?: true;
  readonly source?: NonNullable<IncidentScope["source"]>;
}

export interface ReplacedWrite {
  readonly request: number;
  readonly replacedBy?: number | undefined;
}

/** The requests behind the counts of a system's own recorder. */
export interface IncidentEvidence {
  /** By the ID of a throttled attempt, its entry in the facts' `throttling`. */
  readonly limits?: ReadonlyMap<number, ThrottlingFacts>;
  readonly losses?: Partial<Record<LossKind, readonly ReplacedWrite[]>>;
}

/** A period in which writes were pending or failing, and none was served. */
export interface OutageFacts {
  readonly from: number;
  readonly until: number;
  /** The upper bound of the length, whose lower bound is `until - from`. Absent if there is none. */
  readonly maxLength?: number;
  /** The workload ended first, so the outage is at least this long. */
  readonly isUnfinished?: true;
  /** Too few writes were admitted to show when the outage began or ended, so it has no `phases`. */
  readonly isLowerBound?: true;
  /** Set if this is the longest of several outages. `total` is the sum of their lengths. */
  readonly series?: {
    readonly count: number;
    readonly total: number;
    readonly isLowerBound?: true;
  };
  /** The whole period, including this outage, in which requests were served only in brief bursts. */
  readonly intermittent?: { readonly from: number; readonly until: number };
  /** Set if the other partitions of the table served writes in the meantime. */
  readonly partitions?: { readonly affected: number; readonly total: number };
  /** Set if clients in other zones or Regions could write. */
  readonly places?: { readonly kind: "zone" | "region"; readonly names: readonly string[] };
  /** Set if a side of a network partition could still write to some keys. */
  readonly isPartial?: true;
  /** Set if another side of a network partition without a single majority served writes meanwhile. */
  readonly isOneSide?: true;
  /** With `isOneSide`, the number of sides that had an outage at that time, if there were several. */
  readonly sideCount?: number;
  /** Set if the run had a minority side, but not during this outage. */
  readonly isOutsidePartition?: true;
  /** Set if some writes were acknowledged in that time and later rolled back. */
  readonly hasRolledBackWrites?: true;
  /** Set for the write outages of a system with a leader. They cover the outage, in order. */
  readonly causes?: readonly OutageCause[];
  /** Set if a failover ended the outage. The phases are sums of `causes`, and add up to its length. */
  readonly phases?: FailoverPhases;
}

export interface OutageCause {
  readonly reason: OutageReason;
  readonly from: number;
  readonly until: number;
  /** The replicas that were missing or awaited. */
  readonly machines?: readonly string[];
  /** An arbiter could not take their place in a "write-quorum". */
  readonly hasArbiter?: true;
  /** What the winner of an election did during a "takeover", such as "waiting for the old lease". */
  readonly activity?: string;
}

export type OutageReason =
  /** A follower's failure detector was running. It is "leaderless" if the leader had stepped down. */
  | "detection"
  | "leaderless"
  | "lock-expiry"
  /** The leader was down or isolated, and returned before a failover. */
  | "leader-away"
  | "all-down"
  | "no-majority"
  /** Enough replicas were reachable, but some of them had lost their data and could not vote. */
  | "empty-replicas"
  | "lock-service"
  | "election"
  /** A candidate deferred to a server with a longer log. */
  | "yielding"
  /** Too few standbys were reachable to show that a candidate had every commit. */
  | "standby-quorum"
  /** These four say why no reachable follower was eligible. */
  | "recovery"
  | "lag"
  | "not-synchronous"
  | "never-promoted"
  | "takeover"
  | "handover"
  /** These four say what the leader's writes waited for. */
  | "write-quorum"
  | "synchronous-standby"
  | "replication"
  | "disk"
  /** A coordinator considered too few replicas alive, or too few responded to it. */
  | "replicas-down"
  | "replicas-silent"
  /** The missing replicas were back, but writes that they had not received were still waiting. */
  | "pending-timeout"
  /** Paxos requests for one key preempted or waited for one another. */
  | "contention"
  /** The leader acknowledged writes that were later rolled back. */
  | "rollback"
  | "client-isolation"
  /** A new leader was serving, but clients had not reached it yet. */
  | "retries"
  | "unexplained";

export interface FailoverPhases {
  /** While a failure detector or the leader's lock was running. */
  readonly detection: number;
  /** The part of `detection` after the old leader had stepped down. */
  readonly leaderless?: number;
  /** While crashes, pauses or network partitions left no majority of the replicas connected. */
  readonly withoutMajority?: number;
  readonly election: number;
  /** Until the winner served requests. */
  readonly takeover: number;
  /** What the winner did in that time, such as "waiting for the old lease". */
  readonly takeoverActivity: string;
  /** Until other replicas confirmed the new leader's first writes. Absent if none waited. */
  readonly replication?: number;
  /** Until a client's write reached the new leader and was acknowledged. */
  readonly retries: number;
  /** The time with any other reason, or without one. */
  readonly other?: number;
  /** The failover went on for this long after the last failed write, which ends the outage. */
  readonly remaining?: number;
  /** The retries failed because a network partition separated the clients from the new leader. */
  readonly areClientsIsolated?: true;
}

/**
 * "rolled-back" writes were discarded by a server after a failover. "missing" writes and
 * "undone-deletes" are not reflected in the final data. "lost-updates" are increments that a
 * counter lacks, and "overwritten" ones lost to another Region. "lost-additions" are set elements.
 * "conflicts" are puts and deletes that a concurrent write in another Region replaced. If they were
 * acknowledged and had a condition, they are "conditional-conflicts" instead, which count as lost.
 * "unread" writes remain on some replica, but the final reads did not return them.
 */
export type LossKind =
  | "rolled-back"
  | "missing"
  | "undone-deletes"
  | "lost-updates"
  | "overwritten"
  | "conflicts"
  | "conditional-conflicts"
  | "unread"
  | "lost-additions";
