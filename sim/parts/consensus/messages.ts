/** What members of a group say to one another, whatever store they replicate. */

import type { Effects } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../ballot.ts";
import type { Lsn } from "../replicated-log.ts";
import type { Entry } from "./entry.ts";

/** Leader to follower: records behind `previous`, which is of `previousBallot`. */
export interface Append<Record extends Entry> {
  readonly kind: "append";
  readonly ballot: Ballot;
  readonly previous: Lsn;
  readonly previousBallot: Ballot;
  readonly records: readonly Record[];
  readonly committed: Lsn;
}

/** Follower to leader: its disk holds the leader's log up to `upTo`. */
export interface AppendAck {
  readonly kind: "append-ack";
  readonly ballot: Ballot;
  readonly upTo: Lsn;
}

/** Follower to leader: the records do not fit behind what it has; send from `have` on. */
export interface AppendRefused {
  readonly kind: "append-refused";
  readonly ballot: Ballot;
  readonly have: Lsn;
}

/** Leader to follower: everything up to `committed` is committed, `last` is the end of my log. */
export interface Heartbeat {
  readonly kind: "heartbeat";
  readonly ballot: Ballot;
  readonly committed: Lsn;
  readonly last: Lsn;
  /** When the leader asked for its lease anew, on its own clock; undefined: it does not. */
  readonly renew: LocalTime | undefined;
  /** Leave lease and liveness to our machines from now on (`LeaseDelegation`). */
  readonly delegate?: boolean;
  /** With `delegate`: when the leader sent it, on its own clock. */
  readonly sent?: LocalTime;
}

/** Follower to leader: the lease asked for at `renew` is granted; `upTo` as in an append-ack. */
export interface HeartbeatAck {
  readonly kind: "heartbeat-ack";
  readonly ballot: Ballot;
  readonly renew: LocalTime | undefined;
  readonly upTo: Lsn;
  /** What the follower knows to be committed. */
  readonly committed: Lsn;
  readonly delegated?: boolean;
  /** With `delegated`: the `sent` time of the heartbeat. */
  readonly sent?: LocalTime | undefined;
}

/** Leader to follower, when no append is due soon: everything up to `committed` is committed. */
export interface CommitNotice {
  readonly kind: "commit-notice";
  readonly ballot: Ballot;
  readonly committed: Lsn;
}

/** Somebody of a higher ballot is known: step down. */
export interface Outdated {
  readonly kind: "outdated";
  readonly promised: Ballot;
}

/** Follower to its peers: can you talk to the leader? */
export interface AskLeaderHealth {
  readonly kind: "ask-leader-health";
}

export interface LeaderHealth {
  readonly kind: "leader-health";
  readonly healthy: boolean;
}

/** Candidate to all: promise me this ballot, and report what you hold above `committed`. */
export interface Prepare {
  readonly kind: "prepare";
  readonly ballot: Ballot;
  readonly committed: Lsn;
}

export interface Promised<Record extends Entry> {
  readonly kind: "promised";
  readonly ballot: Ballot;
  /** Records above the candidate's commit, oldest first. */
  readonly records: readonly Record[];
  readonly committed: Lsn;
  /** Leases this member has granted that still run: to which ballot, and for how long. */
  readonly leases: readonly { readonly ballot: Ballot; readonly left: Duration }[];
  /** Ballot of a lease that this member held itself and has given up; no ballot: none. */
  readonly released: Ballot;
}

/** Leader to its chosen successor: my lease of `released` is over, stand at once. */
export interface HandOver {
  readonly kind: "hand-over";
  readonly released: Ballot;
}

/** A member without its disk to its peers: what did I promise, who leads? */
export interface Recover {
  readonly kind: "recover";
}

export interface RecoverAnswer {
  readonly kind: "recover-answer";
  readonly promised: Ballot;
}

/** A member without its disk to the leader of `ballot`: give me a full copy. */
export interface AskCopy {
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

/** What a member must find on its disk again. */
export type GroupRecord<Record extends Entry> =
  | { readonly kind: "promise"; readonly ballot: Ballot }
  /**
   * Records that take the place of whatever was at their positions. Behind a leader's first record
   * nothing older counts. Everything up to `committed` is committed.
   */
  | { readonly kind: "records"; readonly records: readonly Record[]; readonly committed: Lsn };

/** What these parts ask of the machine that they run on. */
export type GroupEffects<Record extends Entry> = Pick<
  Effects<GroupMessage<Record>, GroupRecord<Record>>,
  "send" | "persist" | "setTimer" | "cancelTimer" | "mark"
>;
