/**
 * Ballots for lightweight transactions. A write gets its ballot's timestamp, so it wins over writes
 * from earlier ballots. If two nodes propose with the same timestamp, each acceptor promises to the
 * one that it hears first.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import type { Cluster, NodeState } from "../state.ts";
import { nextTimestamp } from "../timestamps.ts";
import type { Ballot } from "./proposal.ts";

export const noBallot: Ballot = 0;

export const getBallotTimestamp = ({ members }: Cluster, ballot: Ballot): number =>
  Math.floor(ballot / members.length);

/**
 * Returns a ballot from this node's clock that is higher than `above`, even if the clock is behind.
 */
export function nextBallot(state: NodeState, above: Ballot, at: LocalTime): Ballot {
  const { clock, self, setup } = state;
  const { members } = setup.cluster;
  clock.last = Math.max(clock.last, getBallotTimestamp(setup.cluster, above));
  return nextTimestamp(clock, at) * members.length + members.indexOf(self);
}
