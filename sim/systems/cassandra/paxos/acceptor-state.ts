/** A replica's per-key Paxos state. */

import type { NodeState } from "../state.ts";
import { noBallot } from "./ballots.ts";
import type { Acceptor, Ballot, Proposal } from "./proposal.ts";

const emptyAcceptor: Acceptor = {
  promised: noBallot,
  promisedWrite: noBallot,
  accepted: undefined,
  committed: undefined,
};

export const getAcceptorState = ({ acceptors }: NodeState, key: string): Acceptor =>
  acceptors.get(key) ?? emptyAcceptor;

/**
 * The four update functions below are idempotent and order-independent, because they are also
 * replayed from disk after a restart.
 */
export function notePromise(state: NodeState, key: string, ballot: Ballot, isWrite: boolean): void {
  const current = getAcceptorState(state, key);
  state.acceptors.set(key, {
    ...current,
    promised: Math.max(current.promised, ballot),
    promisedWrite: isWrite ? Math.max(current.promisedWrite, ballot) : current.promisedWrite,
  });
}

export function noteAccepted(state: NodeState, key: string, proposal: Proposal): void {
  const current = getAcceptorState(state, key);
  const { ballot } = proposal;
  const latest = Math.max(
    current.accepted?.ballot ?? noBallot,
    current.committed?.ballot ?? noBallot,
  );
  state.acceptors.set(key, {
    ...current,
    promised: Math.max(current.promised, ballot),
    accepted: ballot > latest ? proposal : current.accepted,
  });
}

export function noteCommitted(state: NodeState, key: string, proposal: Proposal): void {
  const current = getAcceptorState(state, key);
  const { ballot } = proposal;
  if (ballot <= (current.committed?.ballot ?? noBallot)) return;
  const isSuperseded = (current.accepted?.ballot ?? noBallot) <= ballot;
  state.acceptors.set(key, {
    ...current,
    accepted: isSuperseded ? undefined : current.accepted,
    committed: proposal,
  });
}

/** Merges the Paxos state of a replica that this node replaces. */
export function noteTakenOver(
  state: NodeState,
  key: string,
  { promised, promisedWrite, accepted, committed }: Acceptor,
): void {
  notePromise(state, key, promised, false);
  notePromise(state, key, promisedWrite, true);
  if (committed !== undefined) noteCommitted(state, key, committed);
  if (accepted !== undefined) noteAccepted(state, key, accepted);
}
