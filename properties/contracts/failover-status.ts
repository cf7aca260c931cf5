/** The part of a role's status that explains outages. Time that no status explains is "unexplained". */

import type { OutageReason } from "../results/incident.ts";

export interface FailoverStatus {
  /**
   * Set on the winner of an election until it serves: what delays it, such as "waiting for the old
   * lease".
   */
  readonly afterElection?: string;
  /** Set on a replica that cannot vote until it has copied its data from another one. */
  readonly isEmpty?: true;
  /** Set on a leader whose requests wait for other replicas. */
  readonly awaitsReplicas?: true;
  /**
   * Why a leader does not acknowledge writes, or why a follower does not take over. The state
   * "electing" implies "election", and "recovering" implies "recovery".
   */
  readonly obstacle?: OutageReason | undefined;
  /** The addresses of the replicas that the obstacle concerns, such as the synchronous standbys. */
  readonly concerns?: readonly string[] | undefined;
  /** The replicas that a leader needs to commit, or a follower to take over, besides the voters. */
  readonly quorum?: ReplicaQuorum | undefined;
  readonly rules?: ElectionRules;
}

export interface ReplicaQuorum {
  readonly members: readonly string[];
  readonly size: number;
  /** The group also has a member that votes, but cannot acknowledge a write. */
  readonly hasArbiter?: boolean;
}

export interface ElectionRules {
  /** The addresses of which a leader needs a majority. */
  readonly voters: readonly string[];
  /** True if the voters are a separate lock service. */
  readonly hasLockService?: boolean;
  /** The longest time for which a follower's failure detector or the leader's lock runs, in µs. */
  readonly detectionTime: number;
}
