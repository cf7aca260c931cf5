/** The state of a replica set member. */

import type { RequestId, Response } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Value } from "../../parts/condition.ts";
import type { KeyRange } from "../../parts/key-range.ts";
import type { ReplayWindow } from "../../parts/replay-window.ts";
import type { ReplicatedLog } from "../../parts/replicated-log.ts";
import type { Bug } from "./bugs.ts";
import type { WriteConcern } from "./concerns.ts";
import type { Change, Documents } from "./documents.ts";
import type { Entry, TermStart } from "./entry.ts";
import type {
  LastVote,
  MongoMessage,
  PrimarySeen,
  RollbackRecord,
  RoutedMongoRequest,
  Status,
} from "./messages.ts";
import type { OpTime } from "./optime.ts";
import type { Recipient } from "./responses.ts";
import type { Config } from "./settings.ts";
import type { ClusterMap, Move } from "./sharding/cluster-map.ts";
import type { MovePart } from "./sharding/messages.ts";

/** One member's entry in the replica set configuration. */
export interface MemberSpec {
  readonly address: Address;
  /**
   * A member with priority 0 never starts an election. A member with a higher priority than the
   * primary takes over.
   */
  readonly priority: number;
  /** An arbiter votes but has no data. */
  readonly isArbiter: boolean;
}

export interface MemberSetup {
  readonly members: readonly MemberSpec[];
  readonly configVersion: number;
  /** The member that starts an election immediately when the set is new. */
  readonly first: Address;
  readonly drivers: readonly Address[];
  readonly config: Config;
  /** Absent if the replica set is not part of a sharded cluster. */
  readonly cluster?: Cluster;
}

/** The sharded cluster that a replica set is part of. */
export interface Cluster {
  /** The set's shard name, or undefined if its members are the config servers. */
  readonly shard: string | undefined;
  readonly configServers: readonly Address[];
  readonly shards: readonly ShardSpec[];
}

export interface ShardSpec {
  readonly name: string;
  readonly members: readonly Address[];
}

/** Additional state of a member in a sharded cluster. */
export interface ClusterState {
  /** The parsed cluster map, and the optime of the document version that it came from. */
  map: ClusterMap | undefined;
  readAt: OpTime;
  /** Requests that wait for a newer map. */
  kept: readonly WaitingRequest[];
}

/** State that only a shard's primary has. */
export interface ShardPrimaryState {
  /** True once the primary has received the map from the config servers since its election. */
  isSure: boolean;
  /** The highest map version that another node is known to have. */
  wanted: number;
  /** The outgoing range migration, if any. */
  donation: OutgoingMigration | undefined;
  /** The incoming range migration, if any, and the number of parts received. */
  reception: { readonly move: Move; parts: number } | undefined;
  /** Ranges that may hold orphaned documents, which now belong to another shard, and since when. */
  leftovers: readonly OrphanedRange[];
}

export interface OrphanedRange extends KeyRange {
  readonly since: LocalTime;
}

export interface OutgoingMigration {
  readonly move: Move;
  /** The end of the part of the range that is migrated, which is limited by `rangeSize`. */
  readonly until: string | undefined;
  /**
   * Writes wait during "last-changes". Both reads and writes wait during "deciding", until the
   * config servers respond.
   */
  phase: "copying" | "last-changes" | "deciding" | "given-up";
  /**
   * Names of the documents that are still to be sent, and of those that changed during the
   * migration.
   */
  names: readonly string[];
  readonly changed: Set<string>;
  /** The last part sent, and when it was first sent. */
  part: MovePart | undefined;
  sentAt: LocalTime;
}

/** The latest status received from another member. */
export interface Peer extends Status {
  readonly heardAt: LocalTime;
}

/** A member that tails this member's oplog. */
export interface Tailer {
  /** The next position to send, and the last position that the tailer is known to have. */
  next: number;
  has: number;
  /** The commit point that was last sent to it. */
  told: OpTime;
  /** True if it has been sent anything since the last heartbeat round. */
  isFresh: boolean;
  /**
   * The position sent as of the last retransmission check, and the number of consecutive checks
   * that found it unacknowledged.
   */
  checked: number;
  misses: number;
}

/** A read that waits because its session has seen a later optime than this member has applied. */
export interface ParkedRead {
  readonly from: Address;
  readonly ask: RoutedMongoRequest;
  readonly since: LocalTime;
}

/**
 * A write that waits for a flow control ticket, or for a transaction that has written its document.
 */
export interface WaitingRequest {
  readonly from: Address;
  readonly ask: RoutedMongoRequest;
  readonly since: LocalTime;
}

/** A primary's write budget for the current second. */
export interface FlowControl {
  /** The tickets for this second, the number remaining, and when the second began. */
  permitted: number;
  left: number;
  since: LocalTime;
  /** The majority commit position at that time. */
  sustained: number;
  waiting: readonly WaitingRequest[];
}

/** A write or linearizable read that is waiting for its response to be sent. */
export interface Waiter {
  readonly upTo: OpTime;
  readonly to: Recipient;
  readonly response: Response;
}

export interface CountingWaiter extends Waiter {
  readonly concern: WriteConcern;
}

/** State that only a primary has. */
export interface PrimaryState {
  /** False while the primary is catching up or stepping down. */
  isWritable: boolean;
  readonly electedAt: LocalTime;
  /** When it stopped accepting writes for a planned step-down. */
  handingOverSince: LocalTime | undefined;
  /** Members that have not reported their position since the election. */
  readonly unheard: Set<Address>;
  /** When each member was last heard from, directly or through other members. */
  readonly heard: Map<Address, LocalTime>;
  /** The oplog position that each member has reported. */
  readonly positions: Map<Address, OpTime>;
  /** Requests waiting for a majority, in oplog order. */
  readonly waiting: Waiter[];
  /** Writes waiting for a number of members (w:N) or for the journal. */
  counting: CountingWaiter[];
  readonly flow: FlowControl;
  /** Open transactions by the ID of their first request, and the writes that wait for them. */
  readonly open: Map<RequestId, OpenTransaction>;
  blocked: readonly WaitingRequest[];
  /** Absent if the set is not a shard. */
  readonly shard?: ShardPrimaryState;
  /**
   * On the config servers' primary: the data size that each shard has reported in this balancer
   * round.
   */
  readonly sizes?: Map<string, number>;
  /** Messages to send once a majority has the given optime. Absent outside a sharded cluster. */
  readonly confirmations?: Confirmation[];
}

export interface Confirmation {
  readonly upTo: OpTime;
  readonly to: Address;
  readonly message: MongoMessage;
}

export interface OpenTransaction {
  /** The optime at which the transaction reads. */
  readonly snapshot: OpTime;
  readonly since: LocalTime;
  /** The pending change to each document, and the result of each write in order. */
  readonly changes: Map<string, Change>;
  readonly left: (Value | undefined)[];
}

/** State that only a candidate has. */
export interface CandidateState {
  readonly term: number;
  readonly isDryRun: boolean;
  readonly votes: Set<Address>;
}

export interface Journal {
  /** The position up to which writes have been requested, and the optime that is on disk. */
  asked: number;
  has: OpTime;
  isBusy: boolean;
  /** True if a flush was requested while the disk was busy. */
  isWanted: boolean;
  isTimed: boolean;
  sinceCheckpoint: number;
  /** How many checkpoints are being written. */
  checkpoints?: number;
}

export interface MemberState {
  readonly self: Address;
  readonly setup: MemberSetup;
  readonly spec: MemberSpec;
  /**
   * The time of the current event on a monotonic clock (`at`) and on the member's own clock
   * (`clock`).
   */
  at: LocalTime;
  clock: LocalTime;
  role: "primary" | "secondary" | "arbiter" | "rolling-back" | "initial-sync";
  term: number;
  vote: LastVote;
  log: ReplicatedLog<Entry>;
  terms: TermStart[];
  /** The newest optime that is logged here, applied here, and known to be majority-committed. */
  last: OpTime;
  applied: OpTime;
  committed: OpTime;
  documents: Documents;
  readonly journal: Journal;
  readonly peers: Map<Address, Peer>;
  /** The presumed primary, and when there was last evidence that it was alive. */
  primary: Address | undefined;
  primaryAt: LocalTime;
  /**
   * The sync source, when it was last heard from, and when missing entries were last requested
   * again.
   */
  source: Address | undefined;
  heardSourceAt: LocalTime;
  askedAgainAt: LocalTime;
  readonly tailers: Map<Address, Tailer>;
  leading: PrimaryState | undefined;
  standing: CandidateState | undefined;
  /** Whether the apply timer and the retransmission timer are set. */
  isApplying: boolean;
  isWatching: boolean;
  /** Initial sync has its data and waits for the checkpoint. */
  isCopied?: true;
  /** The reason for a scheduled takeover election, if any. */
  takeover: "priority" | "catch-up" | undefined;
  /** The member does not start an election before this time. */
  quietUntil: LocalTime;
  readonly rollbacks: RollbackRecord[];
  parked: readonly ParkedRead[];
  readonly turns: ReplayWindow;
  readonly cluster?: ClusterState;
}

export const buggy = ({ setup }: MemberState, bug: Bug): boolean => setup.config.bugs.includes(bug);

/** True if the client of a waiting write has not timed out yet. */
export const isAwaited = ({ at, setup }: MemberState, { since }: WaitingRequest): boolean =>
  at - since < setup.config.maxTime;

export const getPrimarySighting = ({
  leading,
  primary,
  at,
  primaryAt,
}: MemberState): PrimarySeen => ({
  member: primary,
  ago: leading === undefined ? at - primaryAt : 0,
});

export const isUp = ({ peers, setup, at }: MemberState, member: Address): boolean => {
  const peer = peers.get(member);
  return peer !== undefined && at - peer.heardAt < setup.config.heartbeatTimeout;
};

export const listOtherMembers = ({ setup, self }: MemberState): readonly MemberSpec[] =>
  setup.members.filter(({ address }) => address !== self);

/**
 * True for a new primary that is still fetching entries from others and does not accept writes yet.
 */
export const isCatchingUp = ({ leading }: MemberState): boolean =>
  leading !== undefined && !leading.isWritable && leading.handingOverSince === undefined;

export const hasLostData = ({ role, last, spec }: MemberState): boolean =>
  role === "initial-sync" && last === 0 && !spec.isArbiter;
