/**
 * Messages sent to and by the members of a replication group, other than the consensus messages
 * (`sim/parts/consensus/messages.ts`).
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { Ballot } from "../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { GroupState, Item, LogRecord } from "./records.ts";

/** Control plane to leader: split the partition at this key. */
export interface SplitAt {
  readonly kind: "split-at";
  /** The first key of the child partition. */
  readonly at: string;
}

/** To a leader: delete those of these items that have expired, without the usual delay. */
export interface DeleteExpired {
  readonly kind: "delete-expired";
  readonly keys: readonly string[];
}

/**
 * A snapshot of the B-tree plus the log records after it, for a follower that is too far behind to
 * catch up from the log.
 */
export interface SnapshotMessage {
  readonly kind: "copy";
  readonly ballot: Ballot;
  readonly items: readonly (readonly [string, Item])[];
  /** The items reflect the log up to this position. */
  readonly upTo: Lsn;
  /** All records after `upTo`, committed or not. */
  readonly records: readonly LogRecord[];
  readonly group: GroupState;
  /**
   * Set if the snapshot replaces corrupted items. The follower installs it even if it is up to
   * date.
   */
  readonly rebuild?: boolean;
  /** Set if a recovering replica requested the snapshot: the nonce of that request. */
  readonly nonce?: number | undefined;
}

/**
 * Replica to its peers, during a quorum read: requests the log position of their last write to this
 * item.
 */
export interface AskLogPosition {
  readonly kind: "ask-log-position";
  readonly request: RequestId;
  readonly key: string;
}

/**
 * The response: a replica that has applied the log up to `upTo` reflects the sender's last write to
 * the item.
 */
export interface LogPosition {
  readonly kind: "log-position";
  readonly request: RequestId;
  readonly upTo: Lsn;
  /** The latest membership in the sender's log, committed or not. */
  readonly members: readonly Address[];
}

/**
 * Replica to router: this replica is not the leader, and `leader` is its best guess. The request
 * definitely had no effect.
 */
export interface NotLeader {
  readonly kind: "not-leader";
  readonly request: RequestId;
  readonly leader: Address | undefined;
  /** The number of the router's message that this responds to. A storage node replaces it. */
  readonly turn?: number | undefined;
}

/**
 * Control plane to replica: the machine is about to be updated, so transfer leadership and do not
 * start elections.
 */
export interface Drain {
  readonly kind: "drain";
  /** Sent by a storage node whose leaders are asked to step down. The replica can lead again. */
  readonly isStepDown?: true;
}

/**
 * Replica to its node: the key has moved to another partition. The request definitely had no
 * effect.
 */
export interface OutOfRange {
  readonly kind: "out-of-range";
  readonly request: RequestId;
}

/** Node to a leader that it hosts: node heartbeats no longer cover the follower on node `by`. */
export interface FollowerUncovered {
  readonly kind: "uncovered";
  readonly by: Address;
}

/**
 * Node to a follower that it hosts: the leader's node is unresponsive, and the lease granted to it
 * ends at `until`.
 */
export interface LeaderNodeSilent {
  readonly kind: "leader-node-silent";
  /** When the leader's node was last heard from. */
  readonly heard: LocalTime;
  readonly until: LocalTime;
}
