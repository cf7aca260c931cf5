import type { Acceptor } from "../../../../sim/systems/cassandra/paxos/proposal.ts";

/**
 * Extracts a ballot's timestamp. A ballot encodes a timestamp and the proposer's node index in one
 * number.
 */
export const getBallotTimestamp = (ballot: number, nodes: number): number =>
  (ballot - (ballot % nodes)) / nodes;

/** Whether a replica that has promised ballot `promised` may accept `ballot`. */
export const mayAcceptBallot = (ballot: number, promised: number, nodes: number): boolean =>
  ballot === promised || getBallotTimestamp(ballot, nodes) > getBallotTimestamp(promised, nodes);

/** The latest ballot that a replica has seen committed, or 0. */
export const getCommitted = (acceptor: Acceptor | undefined): number =>
  acceptor?.committed?.ballot ?? 0;

/** The latest ballot that a replica has accepted or seen committed, or 0. */
export const findLatestProposal = (acceptor: Acceptor | undefined): number =>
  Math.max(acceptor?.accepted?.ballot ?? 0, getCommitted(acceptor));
