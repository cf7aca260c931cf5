/** What one member of a group knows, whatever store it replicates. Plain data. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { type Ballot, noBallot, proposerOf } from "../ballot.ts";
import { type Lsn, type ReplicatedLog, recordAt } from "../replicated-log.ts";
import type { Entry, MembershipOrder } from "./entry.ts";
import type { ConsensusSettings } from "./settings.ts";

/** The log here, and how much of it is safe. */
export interface LogState<Record extends Entry> {
  log: ReplicatedLog<Record>;
  /** Everything up to here is on this member's disk, without a hole. */
  durable: Lsn;
  /** Everything up to here is known to be the same as in the log of the leader of `promised`. */
  matched: Lsn;
  /** Everything up to here is committed, and applied to the store. */
  committed: Lsn;
}

/** Who belongs to the group from a position of the log on. */
export interface Membership extends Omit<MembershipOrder, "kind"> {
  /** The record that made it so; 0: the group was born with it. */
  readonly lsn: Lsn;
}

/** Who counts: the newest membership in the log, committed or not. */
export interface MembershipState {
  readonly self: Address;
  members: readonly Address[];
  roster: readonly Address[];
  /** The other members. */
  peers: readonly Address[];
  /** Members that keep the log only. */
  logMembers: readonly Address[];
  /** Newest committed membership, and those logged after it, oldest first. */
  memberships: Membership[];
}

/**
 * `joining`: it is being built, and takes no part.
 * `recovering`: its disk was lost; it takes no part until it has learned what it promised.
 * `waiting`: elected; it replicates, but serves nobody until the old lease has run out.
 */
export type MemberRole =
  | "joining"
  | "recovering"
  | "follower"
  | "asking"
  | "candidate"
  | "waiting"
  | "leader";

/** What a member has promised, and to whom it listens. */
export interface BallotState<Record extends Entry> {
  role: MemberRole;
  /** Highest ballot promised: as acceptor it obeys nobody below it. */
  promised: Ballot;
  /** Highest ballot whose promise is on disk: only such a leader is granted a lease. */
  promiseDurable: Ballot;
  /** Highest ballot heard of; a new candidacy goes above it. */
  highest: Ballot;
  /** A candidate's prepare that is answered once the promise is on disk, and its commit. */
  owed: { ballot: Ballot; committed: Lsn } | undefined;
  /** The leader of `promised`, once heard from. */
  leader: Address | undefined;
  /** When the leader was last heard, on this machine's clock. */
  heard: LocalTime;
  candidacy: Candidacy<Record> | undefined;
  /** While asking: peers that have not answered. */
  unanswered: Address[];
  /** Its machine will be updated: it does not stand, and hands leadership over. */
  draining: boolean;
}

/** What a candidate has been promised. */
export interface Candidacy<Record extends Entry> {
  promises: Address[];
  /** Leases that still run, as promises report them. */
  leases: { until: LocalTime; ballot: Ballot }[];
  /** Leases of these ballots were given up by their holders: no need to wait for them. */
  released: Ballot[];
  /** Best record reported so far for each position above our commit. */
  reported: Map<number, Record>;
  /** The highest position that a voter could not report, because it had trimmed its log. */
  trimmed?: number;
  /** The highest commit of a voter that reported every record up to it. */
  confirmed?: number;
  /** Highest commit that a promise reported. */
  committed: Lsn;
}

export interface LeaseState {
  /** Leases this member has granted, by ballot; no ballot: to whom is not known any more. */
  grants: { ballot: Ballot; until: LocalTime }[];
  /** As leader: end of its own lease. It serves before this instant and not at it. */
  leaseEnd: LocalTime;
  lastRenewal: LocalTime;
  /** Ballot of a leadership that this member gave up itself. */
  released: Ballot;
}

/** What only a leader needs. */
export interface LeaderState {
  /** Its first record. It serves once that is committed, and so all before it. */
  ownFrom: Lsn;
  progress: Map<Address, Progress>;
  /** It serves nobody any more, and waits for this follower to catch up. */
  successor: Address | undefined;
  /** The last successor, until it starts its election. A draining one never does. */
  unresponsiveSuccessor?: Address | undefined;
  /** Followers have been told of the commit up to here. */
  told: Lsn;
  noticeDue: boolean;
  /** A heartbeat timer is running. Where machines beat, it runs only while needed. */
  beating: boolean;
  /** It was at rest, and has sent no heartbeat since. */
  isRoused: boolean;
}

/** What a leader knows of one follower. */
export interface Progress {
  /** The follower's disk holds the leader's log up to here. */
  persisted: Lsn;
  /** Next record to send. */
  next: Lsn;
  /** When the leader asked for the lease that this follower granted last; undefined: none. */
  granted: LocalTime | undefined;
  /** When records were last sent again from an earlier position. */
  rewound: LocalTime;
  /**
   * What the follower's last heartbeat answer said it had: no progress since means a loss. Undefined:
   * it is too soon to say.
   */
  stalledAt: Lsn | undefined;
  /** What the follower's last heartbeat answer said it knew to be committed. */
  knows: Lsn;
}

export interface MemberState<Record extends Entry>
  extends LogState<Record>,
    MembershipState,
    BallotState<Record>,
    LeaseState,
    LeaderState {
  readonly setup: {
    readonly config: ConsensusSettings;
    /** "log": it keeps the log only, and votes, but never leads. Absent: it may lead. */
    readonly kind?: string;
  };
  /** As follower: the ballot whose leader's lease and liveness is left to the machines. */
  delegated?: Ballot | undefined;
  /** While recovering: the promised ballots that peers report. */
  recovered?: Map<Address, Ballot> | undefined;
  /** Where somebody replaces silent members: when each answered last, or would have had to. */
  upkeep?: { answered: Map<Address, LocalTime> };
}

export const isLeading = ({ role }: Pick<MemberState<Entry>, "role">): boolean =>
  role === "leader" || role === "waiting";

/** Only a member that keeps the store may lead. */
export const mayStand = ({ self, role, setup, members }: MemberState<Entry>): boolean =>
  role !== "recovering" && role !== "joining" && setup.kind !== "log" && members.includes(self);

/** The member that proposed a ballot. */
export const memberOf = ({ roster }: MembershipState, ballot: Ballot): Address | undefined =>
  ballot === noBallot ? undefined : roster[proposerOf(ballot)];

export const nextLsn = ({ log }: LogState<Entry>): Lsn => (log.last + 1) as Lsn;

/** Ballot of the record at `lsn`; no ballot where the log does not reach. */
export const ballotAt = ({ log }: LogState<Entry>, lsn: number): Ballot =>
  recordAt(log, lsn)?.ballot ?? noBallot;
