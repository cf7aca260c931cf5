/** Messages between routers, shards and config servers. */

import type { Change } from "../documents.ts";
import type { ClusterMap } from "./cluster-map.ts";

/** To all config servers: requests the cluster map. */
export interface MapRequest {
  readonly kind: "ask-map";
  /**
   * The sender's shard and term, if it is a shard's primary. The term fences out the primaries of
   * earlier terms. Absent for a router.
   */
  readonly as?: { readonly shard: string; readonly term: number };
}

/** A cluster map that a majority of the config servers has. */
export interface MapResponse {
  readonly kind: "cluster-map";
  readonly map: ClusterMap;
}

/** Secondary to its shard's primary: another node has a newer map. */
export interface NewerMap {
  readonly kind: "newer-map";
  readonly version: number;
}

/** The balancer requests a shard's data size, and the shard's primary responds. */
interface ShardSizeRequest {
  readonly kind: "ask-size";
}

export interface ShardSizeResponse {
  readonly kind: "size";
  readonly shard: string;
  readonly bytes: number;
}

/**
 * Documents of a migrating range, from the donor's primary. The next part is sent once a majority
 * of the recipient has this one.
 */
export interface MovePart {
  readonly kind: "move-part";
  /** The ID of the migration. */
  readonly id: number;
  /** The part number, starting at 1. */
  readonly part: number;
  readonly changes: readonly Change[];
}

export interface MovePartResponse {
  readonly kind: "part-kept" | "part-refused";
  readonly id: number;
  readonly part: number;
}

/** The donor's primary asks the config servers to end a range migration. */
export interface MoveOver {
  readonly kind: "move-over";
  readonly id: number;
  readonly term: number;
  /** The end of the subrange that was migrated, or "nothing" if the migration was aborted. */
  readonly moved: "nothing" | { readonly until: string | undefined };
}

export type ClusterMessage =
  | MapRequest
  | MapResponse
  | NewerMap
  | ShardSizeRequest
  | ShardSizeResponse
  | MovePart
  | MovePartResponse
  | MoveOver;
