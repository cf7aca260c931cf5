/** The messages between members of a replication group, independent of the replicated store. */

import type { Effects } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../replication/ballot.ts";
import type { Lsn } from "../replication/replicated-log.ts";
import type { Entry, MembershipChange } from "./entry.ts";

/**
 * Leader to follower: the records after position `previous`, whose record has ballot
 * `previousBallot`.
 */
export interface Append<Record extends Entry> {
  readonly kind: "append";
  readonly ballot: Ballot;
  readonly previous: Lsn;
  readonly previousBallot: Ballot;
  readonly records: readonly Record[];
  readonly committed: Lsn;
}

/** Follower to leader: the leader's log is durable on the follower up to `upTo`. */
export interface AppendAck {
  readonly kind: "append-ack";
  readonly ballot: Ballot;
  readonly upTo: Lsn;
}

/** Follower to leader: the records do not continue its log, so resend those after `have`. */
export interface AppendRefused {
  readonly kind: "append-refused";
  readonly ballot: Ballot;
  /** The position up to which the follower's log is known to match the leader's. */
  readonly have: Lsn;
}

/** Leader to follower: the log is committed up to `committed` and ends at `last`. */
export interface Heartbeat {
  readonly kind: "heartbeat";
  readonly ballot: Ballot;
  readonly committed: Lsn;
  readonly last: Lsn;
  /** The leader's local time of the lease renewal request, or undefined if it is not renewing. */
  readonly renew: LocalTime | undefined;
  /** The leader's local time at which its lease expired, or undefined if it holds the lease. */
  readonly leaseExpiredAt?: LocalTime | undefined;
  /**
   * Asks the follower to delegate lease renewal and failure detection to the machines
   * (`LeaseDelegation`).
   */
  readonly delegate?: boolean;
  /** The leader's local send time. Set together with `delegate`. */
  readonly sent?: LocalTime;
}

/** Follower to leader: the lease requested at `renew` is granted. `upTo` is as in `AppendAck`. */
export interface HeartbeatAck {
  readonly kind: "heartbeat-ack";
  readonly ballot: Ballot;
  readonly renew: LocalTime | undefined;
  readonly upTo: Lsn;
  /** The follower's commit position. */
  readonly committed: Lsn;
  readonly delegated?: boolean;
  /** The `sent` time of the heartbeat. Set together with `delegated`. */
  readonly sent?: LocalTime | undefined;
}

/** Leader to follower: the log is committed up to `committed`. Sent when no append follows soon. */
export interface CommitNotice {
  readonly kind: "commit-notice";
  readonly ballot: Ballot;
  readonly committed: Lsn;
}

/** Tells a leader or candidate that a higher ballot has been promised, so it must step down. */
export interface Outdated {
  readonly kind: "outdated";
  readonly promised: Ballot;
}

/** Follower to its peers: asks whether they can reach the leader. */
interface AskLeaderHealth {
  readonly kind: "ask-leader-health";
}

export interface LeaderHealth {
  readonly kind: "leader-health";
  readonly healthy: boolean;
}

/** Candidate to all: requests a promise for this ballot and the records above `committed`. */
export interface Prepare {
  readonly kind: "prepare";
  readonly ballot: Ballot;
  readonly committed: Lsn;
}

export interface Promised<Record extends Entry> {
  readonly kind: "promised";
  readonly ballot: Ballot;
  /** The records above the candidate's commit position, oldest first. */
  readonly records: readonly Record[];
  readonly committed: Lsn;
  /** The unexpired leases that this member has granted, each with its ballot and remaining time. */
  readonly leases: readonly { readonly ballot: Ballot; readonly left: Duration }[];
  /** The ballot of a lease that this member held and has released, or `noBallot`. */
  readonly released: Ballot;
}

/**
 * Leader to its chosen successor: the lease for ballot `released` has ended, so start an election
 * now.
 */
export interface HandOver {
  readonly kind: "hand-over";
  readonly released: Ballot;
}

/** A request of a recovering member, or the response to one. */
export interface RecoveryMessage {
  /** The requester's `recoveryNonce`, which the response repeats. */
  readonly nonce?: number | undefined;
}

/**
 * From a member that lost its disk to its peers: asks for the highest ballot that each has
 * promised.
 */
interface Recover extends RecoveryMessage {
  readonly kind: "recover";
}

export interface RecoverAnswer extends RecoveryMessage {
  readonly kind: "recover-answer";
  readonly promised: Ballot;
  /** The sender's newest committed membership. */
  readonly membership?: (Omit<MembershipChange, "kind"> & { readonly lsn: Lsn }) | undefined;
}

/** From a member that lost its disk to the leader of `ballot`: requests a snapshot. */
export interface AskCopy extends RecoveryMessage {
  readonly kind: "ask-copy";
  readonly ballot: Ballot;
}

export type GroupMessage<Record extends Entry> =
  | Append<Record>
  | AppendAck
  | AppendRefused
  | Heartbeat
  | HeartbeatAck
  | CommitNotice
  | Outdated
  | AskLeaderHealth
  | LeaderHealth
  | Prepare
  | Promised<Record>
  | HandOver
  | Recover
  | RecoverAnswer
  | AskCopy;

export type GroupRecord<Record extends Entry> =
  | { readonly kind: "promise"; readonly ballot: Ballot }
  /**
   * Log records that replace any earlier ones at the same positions. A leader's first record also
   * invalidates older records after it. The log is committed up to `committed`.
   */
  | { readonly kind: "records"; readonly records: readonly Record[]; readonly committed: Lsn };

export type GroupEffects<Record extends Entry> = Pick<
  Effects<GroupMessage<Record>, GroupRecord<Record>>,
  "send" | "persist" | "setTimer" | "cancelTimer" | "mark"
>;
