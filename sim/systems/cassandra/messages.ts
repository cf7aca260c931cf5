/** Cassandra's internode messages and disk records. `call` matches a response to its request. */

import type { Address, Effects } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { NodeHash } from "../../parts/replication/merkle-tree.ts";
import type { Request, Response } from "../../parts/requests/operation.ts";
import type { DriverMessage } from "./driver/driver-messages.ts";
import type { Acceptor, Ballot, Proposal, ReportedPaxosState } from "./paxos/proposal.ts";
import type { KeyedRow, Row } from "./rows.ts";
import type { BatchLogged, Count, Expiring, ForgetBatch, LogBatch } from "./write-messages.ts";

/** A client request that the driver forwards to a coordinator. */
export interface CoordinatorRequest {
  readonly kind: "ask";
  readonly payloadBytes?: number | undefined;
  readonly client: Address;
  readonly request: Request;
  /** The driver's write timestamp. If undefined, the coordinator assigns one. */
  readonly stamp: number | undefined;
}

/** A mutation to merge into a row, from a write or a read repair. */
export interface Write extends Expiring {
  readonly kind: "write";
  /** The coordinator's call ID. */
  readonly call: number;
  readonly key: string;
  readonly row: Row;
  /**
   * The ballot of the lightweight transaction that this write commits. Omitted for a plain write.
   */
  readonly ballot?: Ballot;
}

/** Acknowledges that a write is durable. */
export interface WriteAck {
  readonly kind: "written";
  readonly call: number;
}

export interface Read extends Expiring {
  readonly kind: "read";
  readonly call: number;
  readonly key: string;
  readonly isDigest: boolean;
}

export interface ReadResponse {
  readonly kind: "found";
  readonly call: number;
  readonly digest: string;
  /** Undefined if only the digest was requested. */
  readonly row: Row | undefined;
}

/** Paxos prepare: asks a replica to reject lower ballots for this key. */
export interface Prepare extends Expiring {
  readonly kind: "prepare";
  readonly call: number;
  readonly key: string;
  readonly ballot: Ballot;
  /** True for a conditional write, false for a serial read. */
  readonly isWrite: boolean;
  readonly wantsRow: boolean;
}

export interface PrepareResponse extends ReportedPaxosState {
  readonly kind: "promise";
  readonly call: number;
  readonly ballot: Ballot;
  /** True if the replica made the promise, false if it rejected the ballot. */
  readonly isGiven: boolean;
  /** The highest ballot that the sender has promised. */
  readonly highest: Ballot;
}

export interface Propose extends Expiring {
  readonly kind: "propose";
  readonly call: number;
  readonly key: string;
  readonly proposal: Proposal;
}

export interface Accept {
  readonly kind: "accept";
  readonly call: number;
  readonly ballot: Ballot;
  readonly isAccepted: boolean;
  readonly highest: Ballot;
}

/**
 * A secondary index query for the rows in `ranges` whose `column` has `value`. A range is
 * identified by its last position.
 */
export interface Search extends Expiring {
  readonly kind: "search";
  readonly call: number;
  readonly column: string;
  readonly value: string;
  readonly table: string | undefined;
  /** The coordinator's ring, which defines where the ranges begin. Defaults to the receiver's. */
  readonly ring?: string;
  readonly ranges: readonly number[];
}

/** Requests a replica's rows for these keys, to compare them with other replicas' index matches. */
export interface Compare extends Expiring {
  readonly kind: "compare";
  readonly call: number;
  readonly keys: readonly string[];
}

export interface IndexMatches {
  readonly kind: "matching";
  readonly call: number;
  /** The replica scanned too many tombstones and aborted the query. */
  readonly isOverwhelmed?: true;
  /** Set in the response to `Compare`. */
  readonly isComparison?: true;
  readonly rows: readonly KeyedRow[];
}

/** A write that the receiver missed. */
export interface Hint extends Expiring {
  readonly kind: "hint";
  readonly id: number;
  readonly key: string;
  readonly row: Row;
}

/** Acknowledges that a hint is durable. */
export interface Hinted extends Omit<Hint, "kind"> {
  readonly kind: "hinted";
}

/** The heartbeats that the sender knows, starting with its own. */
export interface Gossip {
  readonly kind: "gossip" | "gossip-back";
  readonly heartbeats: readonly Heartbeat[];
  /** See `Ping.reconnects`. */
  readonly reconnects?: true;
}

/**
 * A node's heartbeat state. Heartbeats of one node are ordered by `started` (the generation), then
 * by `count`.
 */
export interface Heartbeat {
  readonly node: Address;
  readonly started: number;
  readonly count: number;
  readonly status: RingStatus;
  /** Set until the node accepts clients, which Cassandra announces as RPC_READY. */
  readonly isStarting?: true;
}

export interface Stream {
  /** The stream ID, assigned by the node that joins or leaves. */
  readonly number: number;
  /** True if the receiver requested the rows (bootstrap), false if the sender is pushing them. */
  readonly isTaken: boolean;
}

/** Streamed rows for the receiver to merge. */
export interface Rows {
  readonly kind: "rows";
  readonly rows: readonly KeyedRow[];
  readonly stream: Stream | undefined;
  /** The Paxos state that is streamed with the rows. Defaults to none. */
  readonly acceptors?: readonly KeyedAcceptor[];
}

/** The Paxos state for one key, which is streamed to the key's new owner. */
export interface KeyedAcceptor {
  readonly key: string;
  readonly acceptor: Acceptor;
}

/** Acknowledges that streamed rows are durable. */
interface Streamed {
  readonly kind: "streamed";
  readonly stream: number;
}

/** A joining node's request for the data that it takes over from the receiver. */
export interface TakeOver {
  readonly kind: "take-over";
  readonly stream: number;
}

/** Requests a Merkle tree of these ranges, each identified by its last position. */
export interface Validate {
  readonly kind: "validate";
  readonly call: number;
  readonly ranges: readonly number[];
}

export interface Tree {
  readonly kind: "tree";
  readonly call: number;
  readonly hashes: readonly NodeHash[];
}

/** Instructs a replica to exchange the rows under these leaves with `partner`. */
export interface Synchronize {
  readonly kind: "synchronise";
  readonly partner: Address;
  readonly ranges: readonly number[];
  readonly leaves: readonly number[];
}

/** All of the sender's rows under these leaves. The receiver sends back what the sender lacks. */
export interface Leaves {
  readonly kind: "leaves";
  readonly ranges: readonly number[];
  readonly leaves: readonly number[];
  readonly rows: readonly KeyedRow[];
}

/** "out" means that the node has not been added to the ring yet. */
export type RingStatus = "out" | "joining" | "normal" | "leaving" | "left";

export type NodeMessage =
  | CoordinatorRequest
  | Write
  | Count
  | LogBatch
  | BatchLogged
  | ForgetBatch
  | WriteAck
  | Read
  | ReadResponse
  | Prepare
  | PrepareResponse
  | Propose
  | Accept
  | Search
  | Compare
  | IndexMatches
  | Hint
  | Hinted
  | Gossip
  | Rows
  | Streamed
  | TakeOver
  | Validate
  | Tree
  | Synchronize
  | Leaves
  | DriverMessage;

export type CassandraMessage = NodeMessage | Request | Response;

/**
 * A disk record. Where a record has a `tell` field, it names the node to notify once the record is
 * durable. `at` is the time of the write.
 */
export type CassandraRecord =
  /** The node's start time, which is greater than that of every earlier start. */
  | { readonly kind: "started"; readonly at: number }
  | {
      readonly kind: "row";
      readonly key: string;
      readonly row: Row;
      /** The coordinator to acknowledge once this record is durable, if any. */
      readonly tell: AckTarget | undefined;
      readonly at?: LocalTime;
      /**
       * The ballot of the lightweight transaction that this row commits. Omitted for a plain write.
       */
      readonly ballot?: Ballot;
    }
  | {
      readonly kind: "promised";
      readonly key: string;
      readonly ballot: Ballot;
      readonly isWrite: boolean;
      readonly at?: LocalTime;
      /** The recipient and fields of the response to send once this record is durable. */
      readonly tell: Pick<Prepare, "call" | "wantsRow"> &
        Pick<PrepareResponse, "before"> & { readonly to: Address };
    }
  | {
      readonly kind: "accepted";
      readonly key: string;
      readonly proposal: Proposal;
      readonly at?: LocalTime;
      readonly tell: { readonly to: Address; readonly call: number };
    }
  /** A hint: a write stored for a node that missed it. */
  | {
      readonly kind: "kept";
      readonly id: number;
      readonly to: Address;
      readonly key: string;
      readonly row: Row;
      readonly at: LocalTime;
      /** The call ID, if a hint is enough to acknowledge the write. */
      readonly call: number | undefined;
    }
  /** The hint has been delivered to `to`. */
  | ({ readonly kind: "delivered"; readonly to: Address } & Pick<Hint, "id" | "key" | "row">)
  /** The preceding hints with IDs above `after` have moved from memory to their files. */
  | { readonly kind: "hints-flushed"; readonly after: number }
  | {
      readonly kind: "rows";
      readonly rows: readonly KeyedRow[];
      readonly from: Address;
      readonly stream: Stream | undefined;
      readonly acceptors?: readonly KeyedAcceptor[];
    }
  /** A batch log entry for a batch that another node coordinates. */
  | {
      readonly kind: "logged";
      readonly from: Address;
      readonly call: number;
      readonly writes: readonly KeyedRow[];
      readonly at: LocalTime;
    }
  /** The commit log before this record was synced, or its unsynced part was lost in a crash. */
  | { readonly kind: "synced" | "truncated" }
  /** After a kill, the commit log was replayed and flushed, except for its last `lost` records. */
  | { readonly kind: "replayed"; readonly lost: number }
  | { readonly kind: "unlogged"; readonly batch: string; readonly at?: LocalTime }
  | { readonly kind: "status"; readonly node: Address; readonly status: RingStatus }
  /** Compaction purged the tombstones of these rows that are older than `before`. */
  | { readonly kind: "compacted"; readonly before: number; readonly keys: readonly string[] };

/** The node to notify once a row is durable: the coordinator of a call, or the sender of a hint. */
export interface AckTarget {
  readonly to: Address;
  /** Undefined if the row came from a hint. */
  readonly call: number | undefined;
  /** The ID of that hint. */
  readonly id?: number;
}

export type CassandraEffects = Effects<CassandraMessage, CassandraRecord>;
