/**
 * The data for a run's animation (its "film"), which summarizes the run in a few named steps. Times
 * are simulated, in microseconds.
 */

import type { DrawnMessage, StatusInterval } from "./diagram-data.ts";

export interface Animation {
  /**
   * The kind of event that the animation shows. "old value" is a stale read, and "refusal" is a
   * rejected request.
   */
  readonly about:
    | "violation"
    | "expected violation"
    | "fail-over"
    | "old value"
    | "refusal"
    | "requests";
  /** A title such as "How a follower took over after the leader crashed". */
  readonly title: string;
  readonly steps: readonly AnimationStep[];
  /** The participating roles, in placement order. */
  readonly roles: readonly AnimationRole[];
  /** The item whose replica values are shown. Absent if no step concerns an item. */
  readonly item?: string;
  /** The status of each role over time. */
  readonly statuses: readonly StatusInterval[];
  /** The changes to each role's value of the item, in time order. */
  readonly copies: readonly ReplicaValueChange[];
  /** The changes to each leader's lease expiration, in time order. */
  readonly leases: readonly LeaseChange[];
  /** The changes to each replica's log, in time order. Absent if the system has no log. */
  readonly logs?: readonly LogChange[];
  /** The network partitions. */
  readonly cuts: readonly PartitionInterval[];
}

export interface AnimationRole {
  readonly role: string;
  readonly machine: string;
  readonly zone: string;
  /**
   * The role's place in the animation. "keeper" is a replica or another role with a status.
   * "between" is any other role that is not a client, such as a router.
   */
  readonly part: "keeper" | "between" | "client";
  /** What the role is, such as "request router". Absent for replicas, which have a status. */
  readonly label?: string;
  /** What a replica stores, such as "table" or "GSI". Absent if all replicas store the same. */
  readonly stores?: string;
}

export interface AnimationStep {
  /** A name of a few words, such as "leader crashes". It is unique in the animation. */
  readonly name: string;
  /** A description of the step in one or two sentences. */
  readonly text: string;
  readonly from: number;
  readonly until: number;
  /** The time of the event that the name refers to, such as a timeout. Defaults to `from`. */
  readonly at?: number;
  /** The client that the text mentions. It is drawn even if none of its messages arrives. */
  readonly client?: string;
  readonly messages: readonly DrawnMessage[];
  /** A caption for each message and each change to a log, in time order. */
  readonly events?: readonly { readonly at: number; readonly text: string }[];
  /** The first attempts and retries that the step shows. */
  readonly requests: readonly number[];
  /** The write whose update the step follows to an index or another Region. */
  readonly propagatedWrite?: number;
  /** Set if the step shows the violation. */
  readonly isWrong?: true;
  /** Set on the step that best explains the result. The animation opens with it. */
  readonly isKey?: true;
}

export interface ReplicaValueChange {
  readonly at: number;
  readonly role: string;
  readonly text: string;
}

/** The newest entry that a replica has, that is on its disk, and that it knows to be committed. */
export interface LogPositions {
  readonly last: number;
  readonly durable: number;
  readonly committed: number;
  /** The replica's latest promise or vote, such as "promised ballot 2". */
  readonly vote: string;
}

export interface LogChange extends LogPositions {
  readonly at: number;
  readonly role: string;
  /** The ballots, terms or timelines of the last few entries, oldest first. 0 is unknown. */
  readonly epochs: readonly number[];
}

export interface LeaseChange {
  readonly at: number;
  readonly role: string;
  /** The lease's new expiration time. */
  readonly until: number;
}

export interface PartitionInterval {
  readonly from: number;
  readonly until: number;
  /**
   * The groups of roles that can still reach each other. A role that is in no group can reach all
   * roles.
   */
  readonly groups: readonly (readonly string[])[];
}
