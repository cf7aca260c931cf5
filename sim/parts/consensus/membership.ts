/**
 * Group membership, changed one member at a time (Ongaro 2014, §4.1). A membership takes effect as
 * soon as it is logged. The next change waits until the previous one is committed and the leader
 * has committed a record in its own ballot. Any majority of one membership therefore overlaps any
 * majority of the next.
 */

import type { LocalTime } from "../../kernel/time.ts";
import type { Lsn } from "../replication/replicated-log.ts";
import { type Entry, getMembershipChange, isLeaderNoOp } from "./entry.ts";
import { hasConsensusBug } from "./settings.ts";
import type { MemberState, Membership, Progress } from "./state.ts";

/** Returns the reason that this member cannot change the membership now, or undefined if it can. */
export function findMembershipChangeBlocker(
  state: MemberState<Entry>,
): "not-leader" | "not-settled" | undefined {
  if (state.role !== "leader") return "not-leader";
  const newest = state.memberships[state.memberships.length - 1]!;
  // `ownFrom` is the position of this leader's first record.
  const isSettled = newest.lsn <= state.committed && state.committed >= state.ownFrom;
  return isSettled || hasConsensusBug(state, "two-changes-at-once") ? undefined : "not-settled";
}

/**
 * Updates the membership after a record is stored in the log. A membership change takes effect
 * immediately.
 */
export function noteLogged(state: MemberState<Entry>, record: Entry): void {
  const { lsn } = record;
  const isNewLeaderRecord = isLeaderNoOp(record) && state.log.last === lsn;
  const newest = state.memberships[state.memberships.length - 1]!;
  // Discard any membership at this position. After a leader's first record, discard all later ones
  // too.
  if (newest.lsn === lsn || (isNewLeaderRecord && newest.lsn > lsn)) {
    state.memberships = state.memberships.filter(
      (existing) => existing.lsn < lsn || (!isNewLeaderRecord && existing.lsn > lsn),
    );
  }
  const change = getMembershipChange(record);
  if (change !== undefined) {
    const { members, roster, logMembers = [] } = change;
    const earlier = state.memberships.filter((existing) => existing.lsn < lsn);
    const later = state.memberships.filter((existing) => existing.lsn > lsn);
    state.memberships = [...earlier, { lsn, members, roster, logMembers }, ...later];
  }
  applyNewestMembership(state);
}

/** Discards the memberships that precede a newly committed one. */
export function settleMembership(state: MemberState<Entry>, lsn: Lsn): void {
  const index = state.memberships.findIndex((existing) => existing.lsn === lsn);
  if (index > 0) state.memberships = state.memberships.slice(index);
}

/** Replaces the membership with one from a checkpoint or snapshot. */
export function adoptMembership(state: MemberState<Entry>, membership: Membership): void {
  state.memberships = [membership];
  applyNewestMembership(state);
}

function applyNewestMembership(state: MemberState<Entry>): void {
  const { members, roster, logMembers = [] } = state.memberships[state.memberships.length - 1]!;
  const countedMembers = hasConsensusBug(state, "removed-replica-still-counts")
    ? [...new Set([...members, ...roster])]
    : members;
  state.members = members;
  state.roster = roster;
  state.logMembers = logMembers;
  state.peers = countedMembers.filter((member) => member !== state.self);
}

/** Returns the newest committed membership, which a checkpoint or snapshot stores. */
export function committedMembership(
  state: MemberState<Entry>,
  upTo: number = state.committed,
): Membership {
  let latest = state.memberships[0]!;
  for (const existing of state.memberships) if (existing.lsn <= upTo) latest = existing;
  return latest;
}

/** On the leader, adds and removes progress entries to match the current peers. */
export function syncProgress(state: MemberState<Entry>, at: LocalTime): void {
  for (const peer of state.progress.keys()) {
    if (!state.peers.includes(peer)) state.progress.delete(peer);
  }
  for (const peer of state.peers) {
    if (state.progress.has(peer)) continue;
    state.progress.set(peer, createInitialProgress(state, state.lastHeardAt));
    // Start the timeout after which an unresponsive member is replaced.
    state.maintenance?.answered.set(peer, at);
  }
}

/**
 * Creates the progress entry for a follower whose log is unknown. Replication starts after the
 * commit position.
 */
export const createInitialProgress = (
  { committed }: Pick<MemberState<Entry>, "committed">,
  rewound: LocalTime,
): Progress => ({
  persisted: 0 as Lsn,
  next: (committed + 1) as Lsn,
  granted: undefined,
  rewound,
  stalledAt: 0 as Lsn,
  knownCommit: 0 as Lsn,
});
