/** What the check of lightweight transactions remembers about keys and rounds. */

import type { Address } from "../../../../sim/kernel/role.ts";
import type { RingView } from "./ring-tracker.ts";

/** A Paxos ballot, with the latest timestamp of the row that it wrote or read. */
export interface BallotRow {
  readonly ballot: number;
  readonly timestamp: number;
}

export interface KeyBallots {
  /** The data centers of the key's LOCAL_SERIAL rounds, and -1 for a quorum of all replicas. */
  readonly quorums: Set<number>;
  /** The latest commit when a ring change began, and the replicas that had accepted it on disk. */
  beforeChange?: { readonly ballot: number; readonly holders: number; readonly replicas: number };
  committed?: BallotRow;
  /** The latest proposal, with the row that its condition was evaluated on. */
  proposed?: BallotRow;
  /** The latest completed serial read, with the row that it returned. */
  read?: BallotRow;
  /** The highest ballot that any round for this key has used. */
  highest: number;
  /**
   * Rounds up to this ballot are not checked, because they may have relied on a lost promise or an
   * outdated ring.
   */
  exemptUpTo: number;
}

export interface Round extends RingView {
  /** The replicas that have accepted this round's proposal on disk. */
  readonly acceptors: Set<Address>;
  /** The number of replicas that can vote in this round. */
  readonly voters: number;
  /**
   * The first proposal of this round's write. It comes from an earlier round if this round only
   * completes another coordinator's proposal.
   */
  firstProposal?: BallotRow | undefined;
  isCommitted: boolean;
}
