/** What a node of Cassandra knows. All nodes are alike. */

import type { Delete, Get, Put, Query, RequestId } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { DuplicateFilter } from "../../parts/duplicate-filter.ts";
import type { PlacedHash } from "../../parts/merkle-tree.ts";
import type { Bug } from "./bugs.ts";
import type { Need, ReadLevel, SerialLevel, WriteLevel } from "./levels.ts";
import type { Ballot, Known, Proposal } from "./paxos/proposal.ts";
import type { KeyedRow, Row, Share } from "./rows.ts";
import type { Config } from "./settings.ts";
import type { StampingClock } from "./timestamps.ts";

/** Where a node stands. */
export interface NodePlace {
  readonly dataCentre: string;
  readonly rack: string;
}

/** What never changes of a cluster. One object for all of its nodes. */
export interface Cluster {
  readonly places: Readonly<Record<Address, NodePlace>>;
  readonly dataCentres: readonly string[];
  readonly members: readonly Address[];
  /** Those of them that are not on the ring from the start. */
  readonly joining: readonly Address[];
}

export interface NodeSetup {
  readonly cluster: Cluster;
  readonly config: Config;
}

/** Of a request that this node coordinates. */
interface Coordinated {
  readonly client: Address;
  readonly request: RequestId;
  readonly key: string;
  readonly since: LocalTime;
  /** Answers that the client still has to wait for. */
  needs: Need[];
}

export interface WriteCall extends Coordinated {
  readonly row: Row;
  readonly level: WriteLevel;
  /** Whether a hint is as good as a copy. */
  readonly isAny: boolean;
  /** The client has its answer; replicas that have not are waited for all the same. */
  isAnswered: boolean;
  /** Replicas that have not answered. */
  waiting: Address[];
}

export interface ReadCall extends Coordinated {
  readonly call: number;
  readonly level: ReadLevel;
  /** Digests first; full rows if these differ; then the replicas that lack something are written to. */
  stage: "digests" | "rows" | "repair";
  /** Who has been asked in this stage. */
  asked: readonly Address[];
  found: Answer[];
  /** What the rows say together, once they have been merged. */
  merged: Row | undefined;
  /** One replica more is asked from then on. Undefined: that has been done, or there is none. */
  slowAt: LocalTime | undefined;
}

export interface Answer {
  readonly from: Address;
  readonly digest: string;
  readonly row: Row | undefined;
}

/** What a replica remembers of the lightweight transactions of one key. */
export interface Acceptor {
  /** It obeys no lower ballot. */
  readonly promised: Ballot;
  /** The latest one of a write. */
  readonly promisedWrite: Ballot;
  /** Undefined: none since the latest that was committed. */
  readonly accepted: Proposal | undefined;
  readonly committed: Proposal | undefined;
}

/** A lightweight transaction, or a read as consistent as one, that this node coordinates. */
export interface PaxosCall {
  readonly client: Address;
  readonly request: Get | Put | Delete;
  readonly key: string;
  readonly serial: SerialLevel;
  /** How many copies of what was agreed on the client waits for. */
  readonly level: WriteLevel;
  readonly since: LocalTime;
  /** What this round's messages name; each round has a ballot of its own. */
  call: number;
  ballot: Ballot;
  /**
   * "repair": replicas get what was committed before, or what another coordinator has left half-done.
   * "waiting": another ballot has overtaken this one.
   */
  stage: "prepare" | "repair" | "read" | "propose" | "waiting";
  /** Who has a vote in this round, and how many of them must agree: the same throughout, whoever joins meanwhile. */
  voters: readonly Address[];
  needed: number;
  /** Those that were asked in this stage. */
  asked: readonly Address[];
  /** Who has answered in this stage. */
  heard: readonly Address[];
  promises: readonly Known[];
  /** How many have accepted the proposal. */
  accepts: number;
  /** Undefined: none yet, or nothing is to be written. */
  proposal: Row | undefined;
  /** Whether the round only finishes what another coordinator began. */
  isOthers: boolean;
  /** What was read. */
  row: Row | undefined;
  /** The latest ballot that it has heard of. */
  highest: Ballot;
  /** Of a waiting one: when it tries again. */
  triesAt: LocalTime;
}

/** A logged batch that this node writes. */
export interface BatchCall {
  readonly client: Address;
  readonly request: RequestId;
  readonly level: WriteLevel;
  readonly since: LocalTime;
  readonly writes: readonly KeyedRow[];
  /** Who keeps it, and who of them has not said so yet. */
  readonly log: readonly Address[];
  waiting: readonly Address[];
  /** Its writes that are not done, each as a request of this node to itself. */
  parts: readonly RequestId[];
  /** It is another coordinator's, from this node's log: under this name. */
  readonly replays?: string;
}

/** A query by a secondary index, that this node coordinates. */
export interface SearchCall {
  readonly client: Address;
  readonly request: Query & { readonly index: string };
  readonly level: ReadLevel;
  readonly since: LocalTime;
  /**
   * First nodes name the rows that match. Then those replicas of a row that have not named it say what they have, for
   * it may be newer. Then all that lack something get it.
   */
  stage: "search" | "compare" | "repair";
  /** The ring that defines the ranges, even if it changes during the query. */
  readonly ring: string;
  /** Which replicas are asked about each range, named by its last position. */
  readonly asked: ReadonlyMap<number, readonly Address[]>;
  /** Nodes that have not answered in this stage. */
  waiting: readonly Address[];
  /** By key, then by node. */
  readonly found: Map<string, Map<Address, Row>>;
}

/** "out": it has not been added yet. */
export type RingStatus = "out" | "joining" | "normal" | "leaving" | "left";

export interface Repair {
  readonly ranges: readonly number[];
  readonly replicas: readonly Address[];
  readonly trees: Map<Address, readonly PlacedHash[]>;
}

/** A write kept for another node. */
export interface KeptHint {
  readonly row: Row;
  /** When the first of its parts was kept. */
  readonly since: LocalTime;
}

/** What a node has heard of another one. */
export interface Peer {
  started: number;
  count: number;
  /** The status that came with this heartbeat. The ring adopts it only once it is flushed. */
  status?: RingStatus;
  heardAt: LocalTime;
  /** Times between signs of life: how many, and their sum. */
  intervals: number;
  total: number;
  /** Since when it is taken for dead; undefined: it is alive. */
  downSince: LocalTime | undefined;
}

export interface NodeState {
  readonly self: Address;
  readonly setup: NodeSetup;
  /** Where it is not what it was at the start. */
  readonly statuses: Map<Address, RingStatus>;
  /** Nodes on the ring, as far as this one has heard: their names in order. */
  ring: string;
  /** The same once those that are joining and leaving are done. */
  nextRing: string;
  /** Rows in bulk, from or to these nodes, that a change of the ring waits for. */
  streams: { readonly number: number; waiting: readonly Address[] } | undefined;
  /** When it started: later than all of its starts before. Gossip raises it if a lost disk hid a later one. */
  started: number;
  /** Names this node's counter shares. It changes on restart, because other replicas may have shares that this disk lacks. */
  readonly counterId: Address;
  heartbeats: number;
  readonly rows: Map<string, Row>;
  /** By column and value, then by key: the timestamp of what took its place. Absent: no row has left any value yet. */
  indexTombstones?: Map<string, Map<string, number>>;
  /** By the node that missed them, then by key. */
  readonly hints: Map<Address, Map<string, KeptHint>>;
  readonly peers: Map<Address, Peer>;
  /** For writes that no driver has stamped. */
  readonly clock: StampingClock;
  readonly received: DuplicateFilter;
  calls: number;
  /** In the order in which they began, and so in that of their time-outs. */
  readonly writes: Map<number, WriteCall>;
  readonly reads: Map<number, ReadCall>;
  /** Increments that this node coordinates, by the client's request. */
  readonly counts: Map<RequestId, { readonly client: Address; readonly since: LocalTime }>;
  isWatchingCounts: boolean;
  /** What this node has added to each counter, on its way to disk. */
  readonly shares: Map<string, Share>;
  readonly batches: Map<number, BatchCall>;
  isWatchingBatches: boolean;
  /** Batches kept for others, by coordinator and call. */
  readonly batchLog: Map<string, { readonly writes: readonly KeyedRow[]; readonly at: LocalTime }>;
  isReplaying: boolean;
  readonly searches: Map<number, SearchCall>;
  isWatchingSearches: boolean;
  /** By key. */
  readonly acceptors: Map<string, Acceptor>;
  readonly paxos: Map<number, PaxosCall>;
  /** When it looks after these again; infinity: never. */
  paxosAt: number;
  /** Repairs that wait for trees. */
  readonly repairs: Map<number, Repair>;
  isWatchingWrites: boolean;
  isWatchingReads: boolean;
  /** µs that the latest reads took. */
  latencies: number[];
  /** 99 of 100 reads take less. */
  slowRead: Duration;
  /** When it looks for slow reads; infinity: never. */
  looksAgainAt: number;
  /** When it last looked who is alive, and when it last found that it had been paused itself. */
  lookedAt: LocalTime;
  pausedAt: LocalTime | undefined;
}

export const buggy = ({ setup }: NodeState, bug: Bug): boolean =>
  setup.config.bugs.length > 0 && setup.config.bugs.includes(bug);

export const isDown = ({ peers }: NodeState, node: Address): boolean =>
  peers.get(node)?.downSince !== undefined;
