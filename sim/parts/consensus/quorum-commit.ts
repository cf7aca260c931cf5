/** The commit rule: a record is committed once it is durable on a quorum (ATC '22, §3). */

import { majority, positionReachedBy } from "../replication/quorum.ts";
import type { Lsn } from "../replication/replicated-log.ts";
import type { Entry } from "./entry.ts";
import { hasConsensusBug } from "./settings.ts";
import { ballotAt, type MemberState } from "./state.ts";

const earlyCountBug = "log-replica-counts-before-it-has-the-log";

/**
 * On the leader, returns the new commit position, or undefined if it has not advanced. The leader's
 * disk counts like any other, so followers alone can form a quorum when the leader's disk is slow.
 */
export function findNewCommitPosition(state: MemberState<Entry>): Lsn | undefined {
  const quorum = getWriteQuorum(state);
  // Fast path: most acknowledgments do not advance the commit position.
  if (countMembersAhead(state) < quorum && !hasConsensusBug(state, earlyCountBug)) return undefined;
  const durablePositions = [state.durable as number];
  for (const [peer, { persisted, next }] of state.progress) {
    const countsUnacknowledged =
      state.logMembers.includes(peer) && hasConsensusBug(state, earlyCountBug);
    durablePositions.push(countsUnacknowledged ? next - 1 : persisted);
  }
  const target = Math.min(positionReachedBy(quorum, durablePositions), state.log.last) as Lsn;
  // Only a record of the current ballot proves that a quorum follows this leader.
  const isProven = target > state.committed && ballotAt(state, target) === state.promised;
  return isProven ? target : undefined;
}

/**
 * Returns the number of members on which a record must be durable. It is a majority unless a
 * setting or injected bug overrides it.
 */
function getWriteQuorum(state: MemberState<Entry>): number {
  const { members, setup } = state;
  if (hasConsensusBug(state, "ack-before-quorum")) return 1;
  if (hasConsensusBug(state, "half-of-an-even-group-is-a-majority"))
    return Math.ceil(members.length / 2);
  const configured = setup.config.writeQuorum;
  // The default value 2 (of three) stands for a majority, whatever the group's current size.
  return configured === 2 ? majority(members.length) : Math.min(configured, members.length);
}

/** Counts the members whose durable position is beyond the commit position. */
function countMembersAhead({ durable, committed, progress }: MemberState<Entry>): number {
  let ahead = durable > committed ? 1 : 0;
  for (const { persisted } of progress.values()) if (persisted > committed) ahead += 1;
  return ahead;
}
