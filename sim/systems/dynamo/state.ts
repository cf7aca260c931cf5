/** The state of a Dynamo node. All nodes are peers. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { DuplicateFilter } from "../../parts/collections/duplicate-filter.ts";
import type { MerkleTree } from "../../parts/replication/merkle-tree.ts";
import type { Request, RequestId, Response } from "../../parts/requests/operation.ts";
import type { Bug } from "./bugs.ts";
import type { Config } from "./settings.ts";
import type { Version, Versions } from "./versions.ts";

export interface NodeSetup {
  /** See `Plan.keySalt`. */
  readonly keySalt?: string | undefined;
  /** All nodes, including this one. These are the possible gossip partners. */
  readonly machines: readonly Address[];
  /** The nodes that are on the ring from the start. */
  readonly members: readonly Address[];
  /** The times at which named nodes join. Any other node joins at the time of its setting. */
  readonly joinTimes?: Readonly<Record<string, number>>;
  readonly config: Config;
  /** True if the network can duplicate a request, which a connection never does. */
  readonly usesDatagrams?: boolean;
}

interface StoredKey {
  /** The key's position on the ring. */
  readonly position: number;
  readonly versions: Versions;
}

/** A node that should store a replica. */
export interface Target {
  readonly node: Address;
  /** The unavailable node for which this one substitutes, if any. */
  readonly standsFor: Address | undefined;
}

export interface ContactedNode extends Target {
  status: "asked" | "answered" | "given-up";
}

export interface CoordinatedRequest {
  readonly client: Address;
  readonly request: RequestId;
  readonly key: string;
  readonly since: LocalTime;
  /** The nodes contacted so far. */
  readonly contacted: ContactedNode[];
  /** The version being written, or undefined for a read. */
  readonly written: Versions | undefined;
  /** A read's responses, in arrival order. */
  readonly found: { readonly from: Address; readonly versions: Versions }[];
  /** True once the client has its response. Later replica responses are still processed. */
  isAnswered: boolean;
}

/** A forwarded request that has not been acknowledged. */
interface ForwardedRequest {
  readonly client: Address;
  readonly request: Request;
  readonly hops: number;
  readonly to: Address;
}

export interface SentResponse {
  readonly client: Address;
  readonly response: Response;
}

export interface NodeState {
  readonly self: Address;
  readonly setup: NodeSetup;
  /**
   * The sorted, space-separated names of the nodes that this node knows to have joined the ring
   * since the start.
   */
  joined: string;
  /** This node's name in vector clocks. */
  name: string;
  /** The number of versions that this node has created. */
  count: number;
  /**
   * For each key, the latest version under each name that this node has used. Set only with
   * `dottedVersionVectors`.
   */
  createdVersions?: Map<string, readonly Pick<Version, "node" | "count">[]>;
  readonly keys: Map<string, StoredKey>;
  /** Hinted replicas, by target node and then by key. */
  readonly hints: Map<Address, Map<string, Versions>>;
  /** Merkle trees, keyed by the last position of each range. */
  readonly trees: Map<number, MerkleTree>;
  /** The peers that this node considers failed. Other nodes may disagree. */
  readonly failed: Set<Address>;
  /** Recent request IDs, used to ignore network duplicates. */
  readonly received: DuplicateFilter;
  /** The latest responses, in two generations. A reset of their connection may lose them. */
  readonly responses: { recent: SentResponse[]; older: SentResponse[]; rotatedAt: number };
  /** The last call ID. A call is one client request that this node coordinates. */
  calls: number;
  /** The requests that this node is coordinating, by call ID. */
  readonly coordinated: Map<number, CoordinatedRequest>;
  /** The requests that this node has forwarded and that have not been acknowledged. */
  readonly passedOn: Map<RequestId, ForwardedRequest>;
}

export const hasDynamoBug = ({ setup }: NodeState, bug: Bug): boolean =>
  setup.config.bugs.includes(bug);
