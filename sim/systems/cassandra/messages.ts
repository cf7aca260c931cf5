/** What nodes of Cassandra say to one another, and what they write to disk. */

import type { Request, Response } from "../../client/operation.ts";
import type { Address, Effects } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { PlacedHash } from "../../parts/merkle-tree.ts";
import type { Ballot, Known, Proposal } from "./paxos/proposal.ts";
import type { KeyedRow, Row } from "./rows.ts";
import type { Acceptor, RingStatus } from "./state.ts";
import type { BatchLogged, Count, ForgetBatch, LogBatch } from "./write-messages.ts";

/** A client's request, on its way from its driver to a coordinator. */
export interface Ask {
  readonly kind: "ask";
  readonly client: Address;
  readonly request: Request;
  /** The driver's timestamp of a write. Undefined: the coordinator stamps it. */
  readonly stamp: number | undefined;
}

/** Merge this into the row: a write, or what a read found missing. */
export interface Write {
  readonly kind: "write";
  /** Of the coordinator. */
  readonly call: number;
  readonly key: string;
  readonly row: Row;
  /** Of the lightweight transaction that this write commits. Absent: it is a plain one. */
  readonly ballot?: Ballot;
}

/** It is on disk. */
export interface Written {
  readonly kind: "written";
  readonly call: number;
}

export interface Read {
  readonly kind: "read";
  readonly call: number;
  readonly key: string;
  /** Whether a digest will do. */
  readonly isDigest: boolean;
}

export interface Found {
  readonly kind: "found";
  readonly call: number;
  readonly digest: string;
  /** Undefined: only the digest was asked for. */
  readonly row: Row | undefined;
}

/** Promise to obey no lower ballot for this key. */
export interface Prepare {
  readonly kind: "prepare";
  readonly call: number;
  readonly key: string;
  readonly ballot: Ballot;
  /** Whether it may propose something, and is not a read. */
  readonly isWrite: boolean;
  readonly wantsRow: boolean;
}

export interface PromiseGiven extends Known {
  readonly kind: "promise";
  readonly call: number;
  readonly ballot: Ballot;
  readonly isGiven: boolean;
  /** The latest ballot that the sender has promised to obey. */
  readonly highest: Ballot;
}

export interface Propose {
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

/** Which of your rows in these ranges, each named by its last position, have this value in this column? */
export interface Search {
  readonly kind: "search";
  readonly call: number;
  readonly column: string;
  readonly value: string;
  readonly table: string | undefined;
  /** The coordinator's ring, which defines where the ranges begin. Default: the receiver's. */
  readonly ring?: string;
  readonly ranges: readonly number[];
}

/** What do you have under these keys? */
export interface Compare {
  readonly kind: "compare";
  readonly call: number;
  readonly keys: readonly string[];
}

export interface Matching {
  readonly kind: "matching";
  readonly call: number;
  /** It came by too many tombstones, and gave up. */
  readonly isOverwhelmed?: true;
  /** Set in the response to `Compare`. */
  readonly isComparison?: true;
  readonly rows: readonly KeyedRow[];
}

/** A write that the receiver missed. */
export interface Hint {
  readonly kind: "hint";
  readonly key: string;
  readonly row: Row;
}

export interface Hinted extends Omit<Hint, "kind"> {
  readonly kind: "hinted";
}

/** Whom the sender has heard of, itself first. */
export interface Gossip {
  readonly kind: "gossip" | "gossip-back";
  readonly heartbeats: readonly Heartbeat[];
}

/** A sign of life: of two from one node, the one with the later start, then the higher count, is newer. */
export interface Heartbeat {
  readonly node: Address;
  readonly started: number;
  readonly count: number;
  readonly status: RingStatus;
}

/** A change of the ring that waits for rows. */
export interface Stream {
  /** Of the node that joins or leaves. */
  readonly number: number;
  /** Whether the receiver has asked for them, and not the sender to be rid of them. */
  readonly isTaken: boolean;
}

/** Rows in bulk: merge them. */
export interface Rows {
  readonly kind: "rows";
  readonly rows: readonly KeyedRow[];
  readonly stream: Stream | undefined;
  /** Absent: none. */
  readonly acceptors?: readonly KeyedAcceptor[];
}

/** What the sender remembers of a key's lightweight transactions, for whoever takes its place. */
export interface KeyedAcceptor {
  readonly key: string;
  readonly acceptor: Acceptor;
}

/** They are on disk. */
export interface Streamed {
  readonly kind: "streamed";
  readonly stream: number;
}

/** Send me what I keep from now on in your place. */
export interface TakeOver {
  readonly kind: "take-over";
  readonly stream: number;
}

/** Make a Merkle tree of these ranges, each named by its last position. */
export interface Validate {
  readonly kind: "validate";
  readonly call: number;
  readonly ranges: readonly number[];
}

export interface Tree {
  readonly kind: "tree";
  readonly call: number;
  readonly hashes: readonly PlacedHash[];
}

/** Exchange with `partner` what lies under these leaves. */
export interface Synchronise {
  readonly kind: "synchronise";
  readonly partner: Address;
  readonly ranges: readonly number[];
  readonly leaves: readonly number[];
}

/** All that the sender has there; what it lacks is to be sent back. */
export interface Leaves {
  readonly kind: "leaves";
  readonly ranges: readonly number[];
  readonly leaves: readonly number[];
  readonly rows: readonly KeyedRow[];
}

/** Are you there? Asked by drivers, and of nodes that were down. */
export interface Ping {
  readonly kind: "ping" | "pong";
}

export type NodeMessage =
  | Ask
  | Write
  | Count
  | LogBatch
  | BatchLogged
  | ForgetBatch
  | Written
  | Read
  | Found
  | Prepare
  | PromiseGiven
  | Propose
  | Accept
  | Search
  | Compare
  | Matching
  | Hint
  | Hinted
  | Gossip
  | Rows
  | Streamed
  | TakeOver
  | Validate
  | Tree
  | Synchronise
  | Leaves
  | Ping;

export type CassandraMessage = NodeMessage | Request | Response;

export type CassandraRecord =
  /** When the node started: later than all of its starts before. */
  | { readonly kind: "started"; readonly at: number }
  | {
      readonly kind: "row";
      readonly key: string;
      readonly row: Row;
      readonly tell: Told | undefined;
      /** As in `Write`. */
      readonly ballot?: Ballot;
    }
  | {
      readonly kind: "promised";
      readonly key: string;
      readonly ballot: Ballot;
      readonly isWrite: boolean;
      /** What its answer says, beside what is remembered by then. */
      readonly tell: Pick<Prepare, "call" | "wantsRow"> &
        Pick<PromiseGiven, "before"> & { readonly to: Address };
    }
  | {
      readonly kind: "accepted";
      readonly key: string;
      readonly proposal: Proposal;
      readonly tell: { readonly to: Address; readonly call: number };
    }
  /** A write kept for a node that missed it. */
  | {
      readonly kind: "kept";
      readonly to: Address;
      readonly key: string;
      readonly row: Row;
      readonly at: LocalTime;
      /** The call of a write that is content with a hint. */
      readonly call: number | undefined;
    }
  /** `to` has it now. */
  | { readonly kind: "delivered"; readonly to: Address; readonly key: string; readonly row: Row }
  | {
      readonly kind: "rows";
      readonly rows: readonly KeyedRow[];
      readonly from: Address;
      readonly stream: Stream | undefined;
      readonly acceptors?: readonly KeyedAcceptor[];
    }
  /** A batch that another node coordinates. */
  | {
      readonly kind: "logged";
      readonly from: Address;
      readonly call: number;
      readonly writes: readonly KeyedRow[];
      readonly at: LocalTime;
    }
  | { readonly kind: "unlogged"; readonly batch: string }
  | { readonly kind: "status"; readonly node: Address; readonly status: RingStatus }
  /** These rows forgot their deletes. */
  | { readonly kind: "compacted"; readonly before: number; readonly keys: readonly string[] };

/** Who is told once a row is on disk: the coordinator of a call, or whoever kept the row for this node. */
export interface Told {
  readonly to: Address;
  /** Undefined: it was a hint. */
  readonly call: number | undefined;
}

export type CassandraEffects = Effects<CassandraMessage, CassandraRecord>;
