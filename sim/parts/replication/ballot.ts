/**
 * Multi-Paxos ballots. They are totally ordered, and no two members propose the same one. A ballot
 * is the integer `round * 64 + member`, so ballots compare as numbers.
 */

/** The value 0 means that no ballot has been promised. */
export type Ballot = number & { readonly brand: "Ballot" };

const maxMembers = 64;

export const noBallot = 0 as Ballot;

/** `member` is the proposer's index in its group, from 0 to 63. `round` starts at 1. */
export const createBallot = (round: number, member: number): Ballot =>
  (round * maxMembers + member) as Ballot;

export const getBallotRound = (ballot: Ballot): number => Math.floor(ballot / maxMembers);
export const getBallotProposer = (ballot: Ballot): number => ballot % maxMembers;

/** Returns `member`'s ballot in the round after that of `ballot`. */
export const createNextBallot = (ballot: Ballot, member: number): Ballot =>
  createBallot(getBallotRound(ballot) + 1, member);

/** Formats a ballot. For example, "3.b" is round 3, proposed by the second member. */
export const formatBallot = (ballot: Ballot): string =>
  ballot === noBallot
    ? "none"
    : `${getBallotRound(ballot)}.${String.fromCharCode(97 + getBallotProposer(ballot))}`;
