/**
 * The state of a Cassandra node. All nodes are peers. A "call" is a request that this node
 * coordinates, and its call ID matches the replicas' responses to it.
 */

import type { Address } from "../../kernel/role.ts";
import type { MembershipChange, Stored } from "../../kernel/system.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { DuplicateFilter } from "../../parts/collections/duplicate-filter.ts";
import type { SecondaryIndex } from "../../parts/items/secondary-index.ts";
import type { NodeHash } from "../../parts/replication/merkle-tree.ts";
import type { Delete, Get, Put, Query, RequestId } from "../../parts/requests/operation.ts";
import type { Bug } from "./bugs.ts";
import type { ReadLevel, RequiredResponses, SerialLevel, WriteLevel } from "./levels.ts";
import type { CassandraRecord, RingStatus } from "./messages.ts";
import type { Acceptor, Ballot, ReportedPaxosState } from "./paxos/proposal.ts";
import type { KeyedRow, Row, Share } from "./rows.ts";
import type { Config } from "./settings.ts";
import type { TimestampClock } from "./timestamps.ts";

export interface NodeLocation {
  readonly dataCentre: string;
  readonly rack: string;
}

/** The static cluster configuration. All nodes share one object. */
export interface Cluster {
  /** See `Plan.keySalt`. */
  readonly keySalt?: string | undefined;
  readonly places: Readonly<Record<Address, NodeLocation>>;
  readonly dataCentres: readonly string[];
  /** The replication factor of each data center. If omitted, it is `replicationFactor` everywhere. */
  readonly factors?: Readonly<Record<string, number>> | undefined;
  readonly members: readonly Address[];
  /** The members that start outside the ring. */
  readonly joining: readonly Address[];
  /** The joins and removals of named nodes. If omitted, the settings schedule them. */
  readonly changes?: readonly MembershipChange[];
}

/** The network's round trip without faults, in µs. */
export interface RoundTrip {
  readonly median: number;
  readonly p99: number;
}

export interface NodeSetup {
  /** From this node to each member. They stand for its measurements from before the run. */
  readonly roundTrips?: Readonly<Record<string, RoundTrip>> | undefined;
  readonly initialItems?: readonly Stored[];
  readonly indexes?: readonly SecondaryIndex[];
  readonly cluster: Cluster;
  readonly config: Config;
}

/** The fields common to requests that this node coordinates. */
interface CoordinatedRequest {
  readonly client: Address;
  readonly request: RequestId;
  readonly key: string;
  /** When this node started coordinating the request. */
  readonly since: LocalTime;
  /** The replica responses still required before the client gets a response. */
  requiredResponses: RequiredResponses[];
}

export interface WriteCall extends CoordinatedRequest {
  readonly row: Row;
  readonly level: WriteLevel;
  /** True at level ANY, where a hint counts as a replica. */
  readonly isAny: boolean;
  /** True once the client has its response. The coordinator still waits for other replicas. */
  isAnswered: boolean;
  /** The replicas that have not responded. */
  waiting: Address[];
}

export interface ReadCall extends CoordinatedRequest {
  readonly call: number;
  readonly level: ReadLevel;
  /** A read compares digests, requests full rows if they differ, and repairs stale replicas. */
  stage: "digests" | "rows" | "repair";
  /** The replicas contacted in this stage. */
  contacted: readonly Address[];
  /** The replicas' responses so far. */
  found: ReplicaReadResult[];
  /** The merged row, once reconciliation is done. */
  merged: Row | undefined;
  /** The time of the speculative retry. Undefined if it has been sent or no replica is left. */
  slowAt: LocalTime | undefined;
}

interface ReplicaReadResult {
  readonly from: Address;
  readonly digest: string;
  readonly row: Row | undefined;
}

/** A lightweight transaction or serial read that this node coordinates. */
export interface PaxosCall {
  readonly client: Address;
  readonly request: Get | Put | Delete;
  readonly key: string;
  readonly serial: SerialLevel;
  /** The consistency level of the commit phase. */
  readonly level: WriteLevel;
  readonly since: LocalTime;
  /** The call ID in this round's messages. Each round has its own ID and ballot. */
  call: number;
  ballot: Ballot;
  /**
   * "repair": the coordinator sends replicas an earlier commit, or completes another coordinator's
   * proposal. "waiting": a higher ballot preempted this one, and the coordinator is backing off.
   */
  stage: "prepare" | "repair" | "read" | "propose" | "waiting";
  /** The voters in this round. They stay fixed even if a node joins during the round. */
  voters: readonly Address[];
  /** The quorum size, which is also fixed for the round. */
  needed: number;
  /** The replicas contacted in this stage. */
  contacted: readonly Address[];
  /** The replicas that have responded in this stage. */
  responders: readonly Address[];
  promises: readonly ReportedPaxosState[];
  accepts: number;
  /** Undefined if there is no proposal yet or the proposal is empty. */
  proposal: Row | undefined;
  /** True if this round only completes another coordinator's proposal. */
  isForeignProposal: boolean;
  /** The row that was read. */
  row: Row | undefined;
  highest: Ballot;
  /** In the "waiting" stage, the time of the retry. */
  triesAt: LocalTime;
  /** The call ID of the write that commits the proposal. */
  commitCall?: number;
  hasWaitedForLock?: true;
}

/** A logged batch that this node coordinates. */
export interface BatchCall {
  readonly client: Address;
  readonly request: RequestId;
  readonly level: WriteLevel;
  readonly since: LocalTime;
  readonly writes: readonly KeyedRow[];
  /** The nodes that store the batch in their batch logs. */
  readonly log: readonly Address[];
  /** The batch log nodes that have not acknowledged yet. */
  waiting: readonly Address[];
  /** The IDs of the unfinished writes. Each is a request from this node to itself. */
  parts: readonly RequestId[];
  /** Set when replaying another coordinator's batch: its key in this node's batch log. */
  readonly replays?: string;
}

/** A secondary index query that this node coordinates. */
export interface SearchCall {
  readonly client: Address;
  readonly request: Query & { readonly index: string };
  readonly level: ReadLevel;
  readonly since: LocalTime;
  /**
   * In "search", nodes return their matching rows. In "compare", replicas that did not return a
   * matched row send their version, which may be newer. In "repair", stale replicas are updated.
   */
  stage: "search" | "compare" | "repair";
  /** The ring that defines the ranges, even if it changes during the query. */
  readonly ring: string;
  /** The replicas contacted for each range, keyed by the range's last position. */
  readonly contacted: ReadonlyMap<number, readonly Address[]>;
  /** The nodes that have not responded in this stage. */
  waiting: readonly Address[];
  /** The rows received, by key and then by node. */
  readonly found: Map<string, Map<Address, Row>>;
}

interface Repair {
  readonly ranges: readonly number[];
  readonly replicas: readonly Address[];
  readonly trees: Map<Address, readonly NodeHash[]>;
}

/** A write stored for another node. */
export interface StoredHint {
  readonly key: string;
  readonly row: Row;
  readonly since: LocalTime;
}

/** The progress of a node's hints, which are numbered in the order of their creation. */
export interface Handoff {
  lastId: number;
  /** Later hints are only in memory. */
  flushedId: number;
  bufferedBytes: number;
  /** By target, the last hint in a closed file. */
  readonly closedIds: Map<Address, number>;
  readonly dispatches: Map<Address, HintDispatch>;
}

/** The page of hints that a node is sending to one target. */
interface HintDispatch {
  /** The next hint is last. */
  unsent: number[];
  readonly unacknowledged: Set<number>;
  lastSentId: number;
  /** True if the whole page is sent, and the timer is its timeout. */
  isWaiting: boolean;
}

/** A coordinator's read latencies, as a histogram whose weights decay. */
interface ReadLatencies {
  readonly weights: number[];
  /** The gossip rounds since the last update. */
  rounds: number;
  /** True from time 0 until the first p99, while the usual round trips replace it. */
  isEstimated: boolean;
}

/** The response times of one replica, for the dynamic snitch. */
export interface ReplicaTimings {
  /** The recent samples, oldest first. */
  readonly samples: { readonly at: LocalTime; readonly milliseconds: number }[];
  /** When each read without a response was sent, by call ID. */
  readonly pending: Map<number, LocalTime>;
  score: number;
  isScoreOutdated: boolean;
}

/** The gossip and failure detector state for another node. */
export interface Peer {
  /** The peer's gossip generation (see `NodeState.started`). */
  started: number;
  /** The peer's latest heartbeat number in that generation. */
  count: number;
  /** The status that came with this heartbeat. The ring adopts it only once it is flushed. */
  status?: RingStatus;
  /** True if the peer does not accept clients yet. */
  isStarting?: true | undefined;
  heardAt: LocalTime;
  /** The number of sampled heartbeat intervals. */
  intervals: number;
  /** The sum of the sampled heartbeat intervals. */
  total: number;
  /** The time at which the node was marked down, or undefined if it is up. */
  downSince: LocalTime | undefined;
}

export interface NodeState {
  readonly self: Address;
  readonly setup: NodeSetup;
  /** The time of the event that is being handled. */
  now: LocalTime;
  /** Ring statuses that override the initial ones. */
  readonly statuses: Map<Address, RingStatus>;
  /** The space-separated names of the nodes on the ring, as this node knows it. */
  ring: string;
  /** The ring after pending joins and departures complete. */
  nextRing: string;
  /** The current streaming operation of a ring change, and the nodes that it is waiting for. */
  streams: { readonly number: number; waiting: readonly Address[] } | undefined;
  /**
   * The gossip generation: a start time later than every earlier one. Gossip raises it if a later
   * start was lost with the disk.
   */
  started: number;
  /**
   * Identifies this node's counter shares. It changes on restart, because other replicas may have
   * shares that this disk lacks.
   */
  readonly counterId: Address;
  heartbeats: number;
  /** A starting or draining node is only a replica. A drained node only finishes its disk writes. */
  phase: "starting" | "serving" | "draining" | "drained";
  readonly drivers: Set<Address>;
  /** True if the commit log has records that are not synced. */
  hasUnsynced: boolean;
  /** In group mode, the records whose responses wait for the next sync. */
  readonly awaitingSync: CassandraRecord[];
  readonly rows: Map<string, Row>;
  /**
   * The timestamps of index tombstones, by column and value and then by key. Created when an
   * indexed value first changes.
   */
  indexTombstones?: Map<string, Map<string, number>>;
  /** Hints by target node, then by ID. */
  readonly hints: Map<Address, Map<number, StoredHint>>;
  readonly handoff: Handoff;
  /** In Paxos v2, the requests for each key in order of arrival. The first holds the key's lock. */
  paxosQueues?: Map<string, PaxosCall[]>;
  readonly peers: Map<Address, Peer>;
  /** The clock for writes that have no client timestamp. */
  readonly clock: TimestampClock;
  readonly received: DuplicateFilter;
  /** The counter for call IDs. */
  calls: number;
  /** In start order, which is also timeout order. */
  readonly writes: Map<number, WriteCall>;
  readonly reads: Map<number, ReadCall>;
  /** The counter increments that this node coordinates, by client request ID. */
  readonly counts: Map<RequestId, { readonly client: Address; readonly since: LocalTime }>;
  /**
   * True while the timeout timer for counter increments is set. The other `isWatching` fields do
   * the same for their kinds of request.
   */
  isWatchingCounts: boolean;
  /** This node's share of each counter, including increments that are not yet durable. */
  readonly shares: Map<string, Share>;
  readonly batches: Map<number, BatchCall>;
  isWatchingBatches: boolean;
  /** The batches stored for other coordinators, by coordinator and call ID. */
  readonly batchLog: Map<string, { readonly writes: readonly KeyedRow[]; readonly at: LocalTime }>;
  /** True while the batch log replay timer is set. */
  isReplaying: boolean;
  /** `Survived.uptime`, which sets the phase of batch log replay. */
  readonly uptime?: number;
  readonly searches: Map<number, SearchCall>;
  isWatchingSearches: boolean;
  /** Paxos state by key. */
  readonly acceptors: Map<string, Acceptor>;
  readonly paxos: Map<number, PaxosCall>;
  /** The deadline of the Paxos timer, or Infinity if it is not set. */
  paxosAt: number;
  /** The repairs that are waiting for Merkle trees. */
  readonly repairs: Map<number, Repair>;
  isWatchingWrites: boolean;
  isWatchingReads: boolean;
  readonly readLatencies: ReadLatencies;
  readonly timings: Map<Address, ReplicaTimings>;
  /** When the dynamic snitch last updated its scores. */
  scoredAt: number;
  /** The p99 read latency, which is the threshold for speculative retry. */
  slowRead: Duration;
  /** The deadline of the speculative retry timer, or Infinity if it is not set. */
  speculativeRetryAt: number;
  /** The keys of the `reads` that may have a `slowAt`. In an outage, most reads are already past it. */
  readonly speculativeCalls: Set<number>;
  /** The time of the last failure detector run. */
  detectorRanAt: LocalTime;
  /** When the failure detector last detected a pause of this node. */
  pausedAt: LocalTime | undefined;
}

export const hasCassandraBug = ({ setup }: NodeState, bug: Bug): boolean =>
  setup.config.bugs.length > 0 && setup.config.bugs.includes(bug);

export const isDown = ({ peers }: NodeState, node: Address): boolean =>
  peers.get(node)?.downSince !== undefined;
