import type { Acceptor } from "../../../sim/systems/cassandra/state.ts";

/** A ballot is a timestamp and the place of whoever proposes among all nodes, in one number. */
export const timestampIn = (ballot: number, nodes: number): number =>
  (ballot - (ballot % nodes)) / nodes;

/** Whether a replica that has promised to obey `promised` may obey this one. */
export const isObeyed = (ballot: number, promised: number, nodes: number): boolean =>
  ballot === promised || timestampIn(ballot, nodes) > timestampIn(promised, nodes);

/** The latest ballot that a replica has accepted or seen committed, or 0. */
export const findLatestProposal = (acceptor: Acceptor | undefined): number =>
  Math.max(acceptor?.accepted?.ballot ?? 0, acceptor?.committed?.ballot ?? 0);
