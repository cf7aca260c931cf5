/**
 * Messages between storage nodes, from storage nodes to the control plane, and from replicas to
 * their nodes.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { Ballot } from "../../../parts/replication/ballot.ts";

/** Leader to its node: the size of the partition and the key that would split it in half. */
export interface PartitionSize {
  readonly kind: "partition-size";
  readonly partition: string;
  readonly bytes: number;
  /** Undefined if no key can split the partition. */
  readonly middle: string | undefined;
}

/** Storage node to control plane: requests a split of the partition at this key (ATC '22, §4.4). */
export interface SplitRequest {
  readonly kind: "split-wanted";
  readonly partition: string;
  readonly leader: Address;
  readonly at: string;
  readonly cause: "size" | "consumption" | "throughput";
}

/** A replica that an overloaded storage node proposes to move elsewhere. */
export interface MoveCandidate {
  readonly partition: string;
  /** Fraction of the node's capacity that the replica uses. */
  readonly share: number;
  /** Nodes that have a replica of the partition. */
  readonly nodes: readonly Address[];
}

/**
 * Storage node to control plane, periodically: the fraction of its capacity in use. After a
 * sustained overload, it also lists replicas that could be moved (ATC '22, §4.3).
 */
export interface NodeLoad {
  readonly kind: "node-load";
  readonly used: number;
  readonly offers: readonly MoveCandidate[];
}

/**
 * Storage node to storage node, periodically. It shows that the sender is alive and requests a
 * lease, starting at `asked`, for all groups that the sender leads and the receiver follows. One
 * node heartbeat replaces the heartbeats of thousands of groups.
 */
export interface Heartbeat {
  readonly kind: "beat";
  readonly asked: LocalTime;
  /**
   * The sender's incarnation number. A restart invalidates agreements made with earlier
   * incarnations.
   */
  readonly life: number;
  /** The number of the last reply that the sender received. */
  readonly heard: number;
  /** The receiver's `life` that `heard` refers to. Reply numbers start over after a restart. */
  readonly heardLife?: number;
}

export interface HeartbeatReply {
  readonly kind: "beat-reply";
  /** The requested start of the lease, copied from the heartbeat. */
  readonly asked: LocalTime;
  /** The incarnation number of the replying node. */
  readonly life: number;
  /** The reply's sequence number, which a later heartbeat acknowledges in `heard`. */
  readonly number: number;
  /**
   * Groups that the lease grant no longer covers, because their followers on this node have
   * withdrawn from it.
   */
  readonly takenBack: readonly string[];
}

/**
 * Follower to its node: use node heartbeats for the lease and failure detection of this group's
 * leader.
 */
export interface Follow {
  readonly kind: "follow";
  readonly partition: string;
  readonly leader: Address;
}

/** Follower to its node: cancels `Follow`. */
export interface Unfollow {
  readonly kind: "unfollow";
  readonly partition: string;
}

/** Leader to its node: the follower on node `by` now uses node heartbeats in this ballot. */
export interface FollowerCovered {
  readonly kind: "covered";
  readonly partition: string;
  readonly ballot: Ballot;
  readonly by: Address;
  /** The nodes of all followers. A majority of the group must grant the lease. */
  readonly peers: readonly Address[];
  /** When the leader sent the heartbeat to which the follower agreed. */
  readonly sent?: LocalTime | undefined;
}

/** Leader to its node: the replica is no longer the leader. */
export interface Uncover {
  readonly kind: "uncover";
  readonly partition: string;
}

/**
 * Storage node to control plane, periodically. The message has a constant size, however much the
 * node hosts.
 */
export interface NodeHealth {
  readonly kind: "node-health";
}
