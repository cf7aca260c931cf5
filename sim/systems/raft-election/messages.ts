/** Messages between Raft servers, and the record that they write to disk. */

import type { Address, Effects } from "../../kernel/role.ts";

/** A Raft term, which has at most one leader. It is 0 before the first election. */
export type Term = number & { readonly brand: "Term" };

export const nextTerm = (term: Term): Term => (term + 1) as Term;

/**
 * Candidate to all: requests a vote. A voter does not vote for a log that is shorter than its own.
 */
export interface RequestVote {
  readonly kind: "request-vote";
  readonly term: Term;
  readonly logLength: number;
}

/** Voter to candidate: the vote is granted and is on disk. */
export interface Vote {
  readonly kind: "vote";
  readonly term: Term;
}

/** Prospective candidate to all: asks whether they would vote for it in this term. */
export interface PreVote {
  readonly kind: "pre-vote";
  readonly term: Term;
  readonly logLength: number;
}

/** A positive response to a pre-vote. It is not binding. */
export interface PreVoteGranted {
  readonly kind: "pre-vote-given";
  readonly term: Term;
}

/** Leader to all: asserts leadership for this term. */
export interface Heartbeat {
  readonly kind: "heartbeat";
  readonly term: Term;
}

/** Response to a message with a stale term, giving the current term. */
export interface NewerTerm {
  readonly kind: "newer-term";
  readonly term: Term;
}

export type ServerMessage = RequestVote | Vote | PreVote | PreVoteGranted | Heartbeat | NewerTerm;

/** The server's vote in a term. Each record replaces the earlier ones. */
export interface VoteRecord {
  readonly kind: "voted";
  readonly term: Term;
  readonly candidate: Address;
}

export type ServerEffects = Effects<ServerMessage, VoteRecord>;
