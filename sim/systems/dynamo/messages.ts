/** Dynamo's internode messages and disk records. */

import type { Address, Effects } from "../../kernel/role.ts";
import type { NodeHash } from "../../parts/replication/merkle-tree.ts";
import type { Request, RequestId, Response } from "../../parts/requests/operation.ts";
import type { Versions } from "./versions.ts";

/** A client request that is being forwarded to its coordinator. */
export interface Forward {
  readonly kind: "forward";
  readonly client: Address;
  readonly request: Request;
  /** The number of nodes that have forwarded it. */
  readonly hops: number;
  /** Set if an earlier coordinator did not respond and may already have written the value. */
  readonly mayBeTaken?: true;
}

/** Acknowledges a forwarded request to the node that forwarded it. */
interface ForwardAck {
  readonly kind: "taken";
  readonly request: RequestId;
}

/** Asks a node to store versions of a key. */
export interface Store {
  readonly kind: "store";
  /** The coordinator's call ID. */
  readonly call: number;
  readonly key: string;
  readonly versions: Versions;
  /** If set, the versions are a hint for this unavailable node. */
  readonly standsFor: Address | undefined;
}

/** Acknowledges that the versions are durable. */
interface StoreAck {
  readonly kind: "stored";
  readonly call: number;
}

export interface Read {
  readonly kind: "read";
  readonly call: number;
  readonly key: string;
}

interface ReadResponse {
  readonly kind: "found";
  readonly payloadBytes?: number | undefined;
  readonly call: number;
  readonly versions: Versions;
}

/** Versions that the receiver may lack, from read repair or anti-entropy. */
export interface Repair {
  readonly kind: "repair";
  readonly payloadBytes?: number | undefined;
  readonly items: readonly Item[];
}

export interface Item {
  readonly key: string;
  readonly versions: Versions;
}

/** Hinted versions that were stored for the receiver while it was unavailable. */
export interface HandOff extends Item {
  readonly kind: "hand-off";
}

export interface HandOffAck extends Item {
  readonly kind: "handed-off";
}

/** Hashes from the sender's Merkle trees, by key range. */
export interface Compare {
  readonly kind: "compare";
  readonly trees: readonly { readonly range: number; readonly hashes: readonly NodeHash[] }[];
}

/**
 * All of the sender's items under these leaves. The receiver responds with a repair for what the
 * sender lacks.
 */
export interface Leaves {
  readonly kind: "leaves";
  readonly leaves: readonly { readonly range: number; readonly leaf: number }[];
  readonly items: readonly Item[];
}

/** A liveness probe, sent by load balancers and to failed peers. */
interface Ping {
  readonly kind: "ping" | "pong";
}

/** The sorted, space-separated names of the nodes that the sender knows to have joined the ring. */
interface Gossip {
  readonly kind: "gossip";
  readonly joined: string;
}

export type DynamoMessage =
  | Gossip
  | Forward
  | ForwardAck
  | Store
  | StoreAck
  | Read
  | ReadResponse
  | Repair
  | HandOff
  | HandOffAck
  | Compare
  | Leaves
  | Ping
  | Request
  | Response;

export type DynamoRecord =
  /** The node's name in vector clocks. It takes a new name after losing its disk. */
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "joined"; readonly machines: string }
  | {
      readonly kind: "keep";
      readonly key: string;
      readonly versions: Versions;
      /** If set, the versions are a hint for this unavailable node. */
      readonly standsFor: Address | undefined;
      /** The message to send once the record is durable, and its recipient. */
      readonly tell: { readonly to: Address; readonly message: DynamoMessage } | undefined;
    }
  /** The hinted versions have been delivered to `to` and can be deleted. */
  | {
      readonly kind: "delivered";
      readonly to: Address;
      readonly key: string;
      readonly versions: Versions;
    };

export type DynamoEffects = Effects<DynamoMessage, DynamoRecord>;
