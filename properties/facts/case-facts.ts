/**
 * What the clients of one case experienced, as plain data. The terminal, the page, `compare`, the
 * JSON and the exit code only format these facts. Times are in µs.
 */

import type { Failure } from "../../sim/client/request-classes.ts";
import type { Incident } from "./incident.ts";
import type {
  LagFacts,
  RepairFacts,
  SideFacts,
  SplitFacts,
  ThrottlingFacts,
} from "./table-facts.ts";

/** The facts that only a system's own recorders know. An empty list is omitted. */
export interface SystemFacts {
  readonly lags?: readonly LagFacts[];
  /** The limit that throttled the most attempts of clients comes first. */
  readonly throttling?: readonly ThrottlingFacts[];
  readonly splits?: readonly SplitFacts[];
  readonly repairs?: readonly RepairFacts[];
}

export interface CaseFacts extends SystemFacts {
  /** In order of time. Absent if there was none. */
  readonly incidents?: readonly Incident[];
  /** Absent if the workload sent no request. */
  readonly requests?: RequestFacts;
  /** The longest write outage, apart from isolated clients. Absent if there was none. */
  readonly outage?: OutageFacts;
  /** The longest write outage of clients that a network partition separated from the majority. */
  readonly minorityOutage?: OutageFacts;
  /** The longest write outage of a zone or Region outside a minority side, if clearly longer than `outage`. */
  readonly localOutage?: OutageFacts & Pick<SideFacts, "places">;
  /** The longest read outage, apart from isolated clients. Absent if a write outage covers it. */
  readonly readOutage?: OutageFacts;
  /** Writes outside a minority side were still failing at the end, so no limit on outages is met. */
  readonly endsInOutage?: true;
  /** The length of a write outage that the run cannot rule out, if it exceeds the measured one. */
  readonly possibleOutage?: number;
  /** The sides of the network partitions that have clients. Absent unless there are two or three. */
  readonly sides?: readonly SideFacts[];
  /** Absent for a leaderless system. */
  readonly leadership?: LeadershipFacts;
  readonly writes: WriteFacts;
  /** Absent if the staleness of reads was not measured. */
  readonly staleness?: StalenessFacts;
  /** Absent if no query, scan or read transaction succeeded. */
  readonly queries?: readonly QueryFacts[];
  /** The number of the scenario's faults that would have started after the workload ended. */
  readonly missedFaults?: number;
  /** The table of a scenario file fails its workload in this run, or later if the load continues. */
  readonly failsCapacity?: "now" | "later";
}

/** Requests are counted once, by the result of their last attempt. */
export interface RequestFacts {
  readonly total: number;
  readonly served: number;
  /** An estimate of the requests that stopped clients did not send. They are not part of `total`. */
  readonly notSent?: number;
  /** The most frequent failure comes first. */
  readonly failures: readonly FailureCount[];
  /** The unserved requests that had attempts left, but whose client's retry quota was empty. */
  readonly retriesDenied?: number;
  /** The retries that failed their condition after an earlier attempt had taken effect. */
  readonly ownWriteConflicts?: number;
  /** The attempts that were throttled, even if a retry succeeded. */
  readonly throttledAttempts: number;
  /** The longest time from a request's first attempt to its last response. */
  readonly longestWait: number;
  /** Set if that wait followed a fault, and was noticeably longer than any before the first fault. */
  readonly isDelayedByFault?: true;
}

export interface FailureCount extends Failure {
  readonly access: "read" | "write";
  readonly count: number;
}

/** A period in which writes were pending or failing, and none was served. */
export interface OutageFacts {
  readonly from: number;
  readonly until: number;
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
  /** Set if a failover ended the outage. The phases add up to its length. */
  readonly phases?: FailoverPhases;
}

export interface FailoverPhases {
  /** Until a replica suspected the leader. */
  readonly detection: number;
  /** While at least half of the replicas were down. Absent if a majority was up. */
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
  /** The retries failed because a network partition separated the clients from the new leader. */
  readonly areClientsIsolated?: true;
}

export interface LeadershipFacts {
  /** The system's own term, such as "leader" or "primary". */
  readonly title: string;
  /** The machines that led at the start. A partitioned table has several. */
  readonly first: readonly string[];
  /** Each later time during the workload that a machine started to serve as leader. */
  readonly takeovers: readonly { readonly machine: string; readonly at: number }[];
  /** The takeovers by another machine than the previous leader. */
  readonly failovers: number;
}

export interface WriteFacts {
  readonly acknowledged: number;
  /** The acknowledged writes whose loss the run could have detected. */
  readonly checked: number;
  /** The largest count comes first. */
  readonly losses: readonly Loss[];
  /** A lower bound, because a lost increment hides a repeated one. Absent without counters. */
  readonly appliedTwice?: number;
}

/**
 * "rolled-back" writes were discarded by a server after a failover. "missing" writes and
 * "undone-deletes" are not reflected in the final data. "lost-updates" are increments that a
 * counter lacks, and "overwritten" ones lost to another Region. "lost-additions" are set elements.
 * "conflicts" are puts and deletes that a concurrent write in another Region replaced.
 * "unread" writes remain on some replica, but the final reads did not return them.
 */
export type LossKind =
  | "rolled-back"
  | "missing"
  | "undone-deletes"
  | "lost-updates"
  | "overwritten"
  | "conflicts"
  | "unread"
  | "lost-additions";

export interface Loss {
  readonly kind: LossKind;
  readonly count: number;
  readonly isLowerBound?: true;
  /** The mechanism or setting that permits the loss, if it is known. */
  readonly cause?: string;
}

/** Counts successful reads of several items. All pages of a query or scan count as one. */
export interface QueryFacts {
  readonly source: "index" | "table" | "transaction";
  readonly total: number;
  /** Those that are `outdated`, `incomplete` or both. */
  readonly stale: number;
  /** Those that returned an item that an acknowledged write had changed, moved or deleted. */
  readonly outdated: number;
  /** Those that omitted an item whose write had been acknowledged. */
  readonly incomplete: number;
  /** The incomplete ones that omitted an item of their own client. */
  readonly withoutOwnWrite: number;
  /** Those whose omissions cannot be known, such as the segments of a parallel scan. */
  readonly unchecked: number;
}

export interface StalenessFacts {
  /** The fraction of reads that missed an acknowledged write. */
  readonly share: number;
  /** The reads that the share is of. */
  readonly reads: "all" | "eventual";
  /** Set if a strongly consistent read was stale, as is possible across Regions. */
  readonly includesStrong?: true;
  /** The level or setting that permits stale reads. Absent if none was stale. */
  readonly cause?: string;
}
