/** The state of a replica set member. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { ReplayWindow } from "../../parts/collections/replay-window.ts";
import type { KeyRange } from "../../parts/items/key-range.ts";
import type { ReplicatedLog } from "../../parts/replication/replicated-log.ts";
import type { Value } from "../../parts/requests/condition.ts";
import type { RequestId, Response } from "../../parts/requests/operation.ts";
import type { Bug } from "./bugs.ts";
import type { WriteConcern } from "./concerns.ts";
import type { Change, Documents } from "./documents.ts";
import type { Entry, TermStart } from "./entry.ts";
import type { MemberSetup, MemberSpec } from "./member-setup.ts";
import type {
  LastVote,
  MongoMessage,
  PrimarySeen,
  Recipient,
  RollbackRecord,
  RoutedMongoRequest,
  Status,
} from "./messages.ts";
import type { OpTime } from "./optime.ts";
import type { ClusterMap, Move } from "./sharding/cluster-map.ts";
import type { MovePart } from "./sharding/messages.ts";

/** Additional state of a member in a sharded cluster. */
interface ClusterState {
  /** The parsed cluster map, and the optime of the document that it was parsed from. */
  map: ClusterMap | undefined;
  readAt: OpTime;
  /** Requests that wait for a newer map. */
  awaitingMap: readonly WaitingRequest[];
}

interface ShardPrimaryState {
  /** True once the primary has received the map from the config servers since its election. */
  hasCurrentMap: boolean;
  /** The highest map version that another node is known to have. */
  highestKnownVersion: number;
  /** The outgoing range migration, if any. */
  donation: OutgoingMigration | undefined;
  /** The incoming range migration, if any, and the number of document batches received. */
  reception: { readonly move: Move; parts: number } | undefined;
  /** Ranges that may hold orphaned documents, which now belong to another shard, and since when. */
  leftovers: readonly OrphanedRange[];
}

export interface OrphanedRange extends KeyRange {
  readonly since: LocalTime;
}

export interface OutgoingMigration {
  readonly move: Move;
  /**
   * The hash at which the migrated subrange ends. It can be before the end of the range, because
   * `rangeSize` limits how much data moves.
   */
  readonly until: string | undefined;
  /**
   * Writes wait during "last-changes". Both reads and writes wait during "deciding", until the
   * config servers respond.
   */
  phase: "copying" | "last-changes" | "deciding" | "given-up";
  /** The names of the documents that have not been sent yet. */
  names: readonly string[];
  /** The names of the documents that changed during the migration and must be sent again. */
  readonly changed: Set<string>;
  /** The last batch of documents sent. `sentAt` is when it was first sent. */
  part: MovePart | undefined;
  sentAt: LocalTime;
}

/** The latest status received from another member. */
interface Peer extends Status {
  readonly heardAt: LocalTime;
  /** Set if a heartbeat or the oplog fetcher has failed to reach the member since. */
  isDown?: true;
}

interface PendingHeartbeat {
  readonly sentAt: LocalTime;
  retries: number;
}

/** A member that tails this member's oplog. */
export interface Tailer {
  /** The next oplog position to send. */
  next: number;
  /** The commit point that was last sent to the tailer. */
  sentCommitPoint: OpTime;
  /** When the last batch was sent. */
  sentAt: LocalTime;
}

/**
 * A read that waits for the optime that its session has seen, a write that waits for a flow control
 * ticket or a transaction, or any request that waits for a newer cluster map.
 */
export interface WaitingRequest {
  readonly from: Address;
  readonly routed: RoutedMongoRequest;
  readonly since: LocalTime;
}

/** A primary's write budget for the current second. */
export interface FlowControl {
  /**
   * `permitted` is the number of write tickets for this second, `left` is the number remaining, and
   * `since` is when the second began.
   */
  permitted: number;
  ticketsLeft: number;
  since: LocalTime;
  /** The majority commit position when the second began. */
  sustained: number;
  waiting: WaitingRequest[];
}

/** A write or linearizable read that is waiting for its response to be sent. */
export interface Waiter {
  readonly upTo: OpTime;
  readonly to: Recipient;
  readonly response: Response;
  /** When the wait for the write concern times out. Absent without a `wtimeout`. */
  readonly deadline?: LocalTime;
  readonly isRead?: true;
}

export interface CountingWaiter extends Waiter {
  readonly concern: WriteConcern;
}

export interface PrimaryState {
  /** False while the primary is catching up or stepping down. */
  isWritable: boolean;
  readonly electedAt: LocalTime;
  /** When the primary stopped accepting writes for a planned step-down. */
  handingOverSince: LocalTime | undefined;
  /** Members to which no heartbeat has succeeded or failed since the election. */
  readonly awaitedMembers: Set<Address>;
  /** When each member was last heard from, directly or through other members. */
  readonly lastHeardAt: Map<Address, LocalTime>;
  /** The oplog position that each member has reported. */
  readonly positions: Map<Address, OpTime>;
  /** The oplog position up to which each member has reported both logging and applying. */
  readonly appliedPositions: Map<Address, OpTime>;
  /** Requests waiting for a majority, in oplog order. */
  waiting: Waiter[];
  /** Writes waiting for a number of members (w:N) or for the journal. */
  counting: CountingWaiter[];
  /** True while the `wtimeout` timer is set. */
  isTimingWaiters?: boolean;
  readonly flow: FlowControl;
  /** Open transactions, by the ID of their first request. */
  readonly open: Map<RequestId, OpenTransaction>;
  /** Writes that wait for an open transaction to end. */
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
  /** The pending change to each document. */
  readonly changes: Map<string, Change>;
  /** The value that each write produced, in order. */
  readonly writtenValues: (Value | undefined)[];
}

interface CandidateState {
  readonly term: number;
  readonly isDryRun: boolean;
  /** When a dry run began. Only the member's status reads it. */
  readonly startedAt?: LocalTime;
  readonly votes: Set<Address>;
}

interface Journal {
  /** The oplog position up to which entries have been submitted to the disk. */
  submittedUpTo: number;
  /** The newest optime that is on disk. */
  durableUpTo: OpTime;
  isBusy: boolean;
  /** True if a flush was requested while the disk was busy. */
  isWanted: boolean;
  /** True while the journal flush timer is set. */
  isTimed: boolean;
  /** The number of entries journaled since the last checkpoint. */
  sinceCheckpoint: number;
  /** How many checkpoints are being written. */
  checkpoints?: number;
}

export interface MemberState {
  /** `Survived.uptime`, which sets the phase of flow control. */
  readonly uptime?: number;
  readonly self: Address;
  readonly setup: MemberSetup;
  readonly spec: MemberSpec;
  readonly startedAt: LocalTime;
  isShuttingDown?: true;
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
  /** True after a restart, while `committed` is only the position of the last checkpoint. */
  isCommitPointUnknown?: boolean;
  documents: Documents;
  readonly journal: Journal;
  readonly peers: Map<Address, Peer>;
  readonly heartbeats: Map<Address, PendingHeartbeat>;
  /** The presumed primary. `primaryAt` is the time of the latest evidence that it was alive. */
  primary: Address | undefined;
  primaryAt: LocalTime;
  /** When this member last learned of a later term, which restarts its election timeout. */
  termAt: LocalTime | undefined;
  /** The sync source, which is the member that this one replicates from. */
  source: Address | undefined;
  /** The sync source that `startsChained` assigns to this member. */
  firstSource?: Address | undefined;
  /** True once the sync source has sent a batch. */
  isStreamOpen: boolean;
  /** When the sync source was last heard from. */
  sourceHeardAt: LocalTime;
  /** When the oplog fetcher retried its source after an error, if no batch has arrived since. */
  refetchedAt: LocalTime | undefined;
  /** Position reports are blocked `until` this time by one sent `to` a silent former source. */
  blockedReport: { readonly to: Address; readonly until: number } | undefined;
  /** When missing entries were last requested again from the sync source. */
  lastRefetchAt: LocalTime;
  readonly tailers: Map<Address, Tailer>;
  /** Set only while this member is the primary. */
  primaryState: PrimaryState | undefined;
  /** Set only while this member is a candidate in an election. */
  candidacy: CandidateState | undefined;
  /** True while the apply timer is set. */
  isApplying: boolean;
  /** Set when initial sync has copied the data and is waiting for the checkpoint. */
  isCopied?: true;
  /** The reason for a scheduled takeover election, if any. */
  takeover: "priority" | "catch-up" | undefined;
  /** The member does not start an election before this time. */
  quietUntil: LocalTime;
  readonly rollbacks: RollbackRecord[];
  /** The reads whose sessions have seen a later optime than this member has applied. */
  parked: readonly WaitingRequest[];
  /** Tracks the sequence numbers of received requests, so that duplicates are ignored. */
  readonly replayWindow: ReplayWindow;
  readonly cluster?: ClusterState;
}

export const buggy = ({ setup }: MemberState, bug: Bug): boolean => setup.config.bugs.includes(bug);

/** True if a waiting request has not exceeded `maxTime`. */
export const isAwaited = ({ at, setup }: MemberState, { since }: WaitingRequest): boolean =>
  at - since < setup.config.maxTime;

export const getPrimarySighting = ({
  primaryState,
  primary,
  at,
  primaryAt,
}: MemberState): PrimarySeen => ({
  member: primary,
  ago: primaryState === undefined ? at - primaryAt : 0,
});

export const isUp = ({ peers }: MemberState, member: Address): boolean =>
  peers.has(member) && peers.get(member)!.isDown === undefined;

export function markDown({ peers }: MemberState, member: Address): void {
  const peer = peers.get(member);
  if (peer !== undefined) peer.isDown = true;
}

export const listOtherMembers = ({ setup, self }: MemberState): readonly MemberSpec[] =>
  setup.members.filter(({ address }) => address !== self);

/** True for a new primary that is still fetching entries and does not accept writes yet. */
export const isCatchingUp = ({ primaryState }: MemberState): boolean =>
  primaryState !== undefined &&
  !primaryState.isWritable &&
  primaryState.handingOverSince === undefined;

export const hasLostData = ({ role, last, spec }: MemberState): boolean =>
  role === "initial-sync" && last === 0 && !spec.isArbiter;
