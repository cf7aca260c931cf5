/** The state of a Raft server. It is plain data that the handlers in this folder modify. */

import type { Address } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import { majority } from "../../parts/replication/quorum.ts";
import type { Term } from "./messages.ts";

export interface ServerSetup {
  /** All members of the cluster, running or not, in the same order on every server. */
  readonly members: readonly Address[];
  /** The range of the random election timeout. */
  readonly electionTimer: { readonly min: Duration; readonly max: Duration };
  readonly heartbeatInterval: Duration;
  /**
   * The number of log records, all from one term. It is configured because nothing is replicated
   * here.
   */
  readonly logLength: number;
  /**
   * If true, the server starts an election as soon as it starts with an empty disk, so that a run
   * begins with a known leader.
   */
  readonly standsAtFirst: boolean;
  /**
   * Enables Pre-Vote (§9.6): the server first asks whether it would win, and servers that hear a
   * leader do not agree.
   */
  readonly preVote?: true;
}

export interface ServerState {
  readonly self: Address;
  readonly setup: ServerSetup;
  readonly peers: readonly Address[];
  role: "follower" | "candidate" | "leader";
  term: Term;
  /** The candidate that has this server's vote in `term`, if any. */
  votedFor: Address | undefined;
  /**
   * Candidate only: the servers that have voted for it, including itself once its vote is on disk.
   */
  votes: Address[];
  /** The servers that have granted a pre-vote for the next term. */
  preVoters: Address[];
  /** When it last heard from a leader, if ever. */
  heardAt: LocalTime | undefined;
}

export function createServerState(self: Address, setup: ServerSetup): ServerState {
  return {
    self,
    setup,
    peers: setup.members.filter((member) => member !== self),
    role: "follower",
    term: 0 as Term,
    votedFor: undefined,
    votes: [],
    preVoters: [],
    heardAt: undefined,
  };
}

/** True if the votes are a majority of all members, running or not. */
export const isElected = ({ votes, setup }: ServerState): boolean =>
  votes.length >= majority(setup.members.length);
