/** What a member of a replica set knows. */

import type { RequestId, Response } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Value } from "../../parts/condition.ts";
import type { KeyRange } from "../../parts/key-range.ts";
import type { ReplayWindow } from "../../parts/replay-window.ts";
import type { ReplicatedLog } from "../../parts/replicated-log.ts";
import type { Recipient } from "./answers.ts";
import type { Bug } from "./bugs.ts";
import type { WriteConcern } from "./concerns.ts";
import type { Change, Documents } from "./documents.ts";
import type { Entry, TermStart } from "./entry.ts";
import type { Ask, LastVote, MongoMessage, PrimarySeen, Status, Undone } from "./messages.ts";
import type { OpTime } from "./optime.ts";
import type { Config } from "./settings.ts";
import type { ClusterMap, Move } from "./sharding/cluster-map.ts";
import type { MovePart } from "./sharding/messages.ts";

/** One line of the replica set's configuration. */
export interface MemberSpec {
  readonly address: Address;
  /** 0: it never stands. Who has a higher one than the primary takes over from it. */
  readonly priority: number;
  /** It votes, and has no data. */
  readonly isArbiter: boolean;
}

export interface MemberSetup {
  readonly members: readonly MemberSpec[];
  readonly configVersion: number;
  /** Who stands at once when the set is new. */
  readonly first: Address;
  readonly drivers: readonly Address[];
  readonly config: Config;
  /** Absent: the set stands alone. */
  readonly cluster?: Cluster;
}

/** The sharded cluster that a replica set is part of. */
export interface Cluster {
  /** What the set is called as a shard; undefined: its members are the config servers. */
  readonly shard: string | undefined;
  readonly configServers: readonly Address[];
  readonly shards: readonly ShardSpec[];
}

export interface ShardSpec {
  readonly name: string;
  readonly members: readonly Address[];
}

/** What a member of a sharded cluster knows besides. */
export interface ClusterState {
  /** The map, and the entry from which it was read. */
  map: ClusterMap | undefined;
  readAt: OpTime;
  /** Requests that wait for a newer map. */
  kept: readonly KeptWrite[];
}

/** What only a shard's primary has. */
export interface LeadingShard {
  /** Whether it has the map from the config servers since it was elected. */
  isSure: boolean;
  /** Somebody knows this version of the map. */
  wanted: number;
  /** A range on its way to another shard. */
  donation: Donation | undefined;
  /** One on its way here: how many parts have come. */
  reception: { readonly move: Move; parts: number } | undefined;
  /** Ranges whose documents are another shard's by now, and since when. */
  leftovers: readonly Leftover[];
}

export interface Leftover extends KeyRange {
  readonly since: LocalTime;
}

export interface Donation {
  readonly move: Move;
  /** How much of the move's range goes: as much as the balancer moves at a time. */
  readonly until: string | undefined;
  /** Writes wait while the last changes are sent, and reads, too, until the config servers have decided. */
  phase: "copying" | "last-changes" | "deciding" | "given-up";
  /** Names of documents that are still to be sent, and of those that have changed in the meantime. */
  names: readonly string[];
  readonly changed: Set<string>;
  /** The part that was sent last, and when it was first sent. */
  part: MovePart | undefined;
  sentAt: LocalTime;
}

/** What a member has last heard of another one. */
export interface Peer extends Status {
  readonly heardAt: LocalTime;
}

/** A member that reads this one's oplog. */
export interface Tailer {
  /** The next position to be sent to it, and the last that it is known to have. */
  next: number;
  has: number;
  /** What it was last told to be committed. */
  told: OpTime;
  /** Whether it was sent anything since the last heartbeats. */
  isFresh: boolean;
  /** What was on its way when it was last looked whether anything got lost, and how often that was so. */
  checked: number;
  misses: number;
}

/** A read whose session has seen more of the oplog than this member shows. */
export interface ParkedRead {
  readonly from: Address;
  readonly ask: Ask;
  readonly since: LocalTime;
}

/** A write that waits for a ticket, or for the transaction that has written its document. */
export interface KeptWrite {
  readonly from: Address;
  readonly ask: Ask;
  readonly since: LocalTime;
}

/** How many writes a primary takes in this second. */
export interface FlowControl {
  /** Tickets of this second, how many of them are left, and when it began. */
  permitted: number;
  left: number;
  since: LocalTime;
  /** How far a majority had the oplog then. */
  sustained: number;
  waiting: readonly KeptWrite[];
}

/** A write, or a linearizable read, that is not yet answered. */
export interface Waiter {
  readonly upTo: OpTime;
  readonly to: Recipient;
  readonly response: Response;
}

export interface CountingWaiter extends Waiter {
  readonly concern: WriteConcern;
}

/** What only a primary has. */
export interface Leading {
  /** False while it catches up with what others have. */
  isWritable: boolean;
  readonly electedAt: LocalTime;
  /** Since when it takes no more writes, so that a secondary can take over. */
  handingOverSince: LocalTime | undefined;
  /** Who has not yet said how far he is, since the election. */
  readonly unheard: Set<Address>;
  /** When somebody was last heard, also by way of others. */
  readonly heard: Map<Address, LocalTime>;
  /** How much of the oplog the others have, as far as they said. */
  readonly positions: Map<Address, OpTime>;
  /** For a majority, in the order of the oplog. */
  readonly waiting: Waiter[];
  /** For so many copies, or for the journal. */
  counting: CountingWaiter[];
  readonly flow: FlowControl;
  /** Transactions, by the request that began them; and writes that wait until one of them is over. */
  readonly open: Map<RequestId, OpenTransaction>;
  blocked: readonly KeptWrite[];
  /** Absent: the set is no shard. */
  readonly shard?: LeadingShard;
  /** Of the primary of the config servers: how much data each shard has, as far as it has said in this round. */
  readonly sizes?: Map<string, number>;
  /** To be sent once a majority has so much of the oplog; absent: the set stands alone. */
  readonly confirmations?: Confirmation[];
}

export interface Confirmation {
  readonly upTo: OpTime;
  readonly to: Address;
  readonly message: MongoMessage;
}

export interface OpenTransaction {
  /** Up to where in the oplog it sees. */
  readonly snapshot: OpTime;
  readonly since: LocalTime;
  /** By document, what it will be; and in their order what all writes have left. */
  readonly changes: Map<string, Change>;
  readonly left: (Value | undefined)[];
}

/** What only a candidate has. */
export interface Standing {
  readonly term: number;
  readonly isDryRun: boolean;
  readonly votes: Set<Address>;
}

export interface Journal {
  /** Up to which position it was asked to write, and what it has on disk. */
  asked: number;
  has: OpTime;
  isBusy: boolean;
  /** Whether somebody waits for what came while it was busy. */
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
  /** When it handles this event, by a clock that never goes back; and what its own clock says. */
  at: LocalTime;
  clock: LocalTime;
  role: "primary" | "secondary" | "arbiter" | "rolling-back" | "initial-sync";
  term: number;
  vote: LastVote;
  log: ReplicatedLog<Entry>;
  terms: TermStart[];
  /** The newest entry: written here, shown to readers, and on a majority as far as this member knows. */
  last: OpTime;
  applied: OpTime;
  committed: OpTime;
  documents: Documents;
  readonly journal: Journal;
  readonly peers: Map<Address, Peer>;
  /** Whom it takes for the primary, and when it last had a sign of him. */
  primary: Address | undefined;
  primaryAt: LocalTime;
  /** Whose oplog it reads, when it last heard of it, and when it last asked for what got lost. */
  source: Address | undefined;
  heardSourceAt: LocalTime;
  askedAgainAt: LocalTime;
  readonly tailers: Map<Address, Tailer>;
  leading: Leading | undefined;
  standing: Standing | undefined;
  /** Whether timers run: to show readers what was logged, and to look for what its readers lack. */
  isApplying: boolean;
  isWatching: boolean;
  /** Initial sync has its data and waits for the checkpoint. */
  isCopied?: true;
  /** Why it waits to stand against the primary. */
  takeover: "priority" | "catch-up" | undefined;
  /** It does not stand before. */
  quietUntil: LocalTime;
  readonly rollbacks: Undone[];
  parked: readonly ParkedRead[];
  readonly turns: ReplayWindow;
  readonly cluster?: ClusterState;
}

export const buggy = ({ setup }: MemberState, bug: Bug): boolean => setup.config.bugs.includes(bug);

/** Whether the client of a write that had to wait is still there. */
export const isAwaited = ({ at, setup }: MemberState, { since }: KeptWrite): boolean =>
  at - since < setup.config.maxTime;

export const primarySeenBy = ({ leading, primary, at, primaryAt }: MemberState): PrimarySeen => ({
  member: primary,
  ago: leading === undefined ? at - primaryAt : 0,
});

export const isUp = ({ peers, setup, at }: MemberState, member: Address): boolean => {
  const peer = peers.get(member);
  return peer !== undefined && at - peer.heardAt < setup.config.heartbeatTimeout;
};

export const otherMembers = ({ setup, self }: MemberState): readonly MemberSpec[] =>
  setup.members.filter(({ address }) => address !== self);

/** A new primary that fetches what others have, and takes no writes yet. */
export const isCatchingUp = ({ leading }: MemberState): boolean =>
  leading !== undefined && !leading.isWritable && leading.handingOverSince === undefined;

export const hasLostData = ({ role, last, spec }: MemberState): boolean =>
  role === "initial-sync" && last === 0 && !spec.isArbiter;
