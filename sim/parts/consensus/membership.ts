/**
 * Who belongs to a group, by the rule of one member at a time (Ongaro 2014, §4.1): a membership counts
 * from the moment it is logged, and the next change waits until the last one is committed, by a leader
 * that has committed in its own ballot. Any majority of one membership then meets any majority of the
 * next.
 */

import type { LocalTime } from "../../kernel/time.ts";
import type { Lsn } from "../replicated-log.ts";
import { type Entry, membershipIn, opensBallot } from "./entry.ts";
import { buggy } from "./settings.ts";
import type { MemberState, Membership, Progress } from "./state.ts";

/** Why a leader may not change the membership now; undefined: it may. */
export function whyNotChange(state: MemberState<Entry>): "not-leader" | "not-settled" | undefined {
  if (state.role !== "leader") return "not-leader";
  const newest = state.memberships[state.memberships.length - 1]!;
  const settled = newest.lsn <= state.committed && state.committed >= state.ownFrom;
  return settled || buggy(state, "two-changes-at-once") ? undefined : "not-settled";
}

/** A record has taken its position in the log: a membership in it counts from now on. */
export function noteLogged(state: MemberState<Entry>, record: Entry): void {
  const { lsn } = record;
  const opens = opensBallot(record) && state.log.last === lsn;
  const newest = state.memberships[state.memberships.length - 1]!;
  // What stood there before is gone; behind a leader's first record everything is.
  if (newest.lsn === lsn || (opens && newest.lsn > lsn)) {
    state.memberships = state.memberships.filter(
      (known) => known.lsn < lsn || (!opens && known.lsn > lsn),
    );
  }
  const change = membershipIn(record);
  if (change !== undefined) {
    const { members, roster, logMembers = [] } = change;
    const others = state.memberships.filter((known) => known.lsn < lsn);
    const later = state.memberships.filter((known) => known.lsn > lsn);
    state.memberships = [...others, { lsn, members, roster, logMembers }, ...later];
  }
  followNewest(state);
}

/** A membership is committed: the ones before it will never count again. */
export function settleMembership(state: MemberState<Entry>, lsn: Lsn): void {
  const index = state.memberships.findIndex((known) => known.lsn === lsn);
  if (index > 0) state.memberships = state.memberships.slice(index);
}

/** Takes over a membership as a checkpoint or a copy has it. */
export function adoptMembership(state: MemberState<Entry>, membership: Membership): void {
  state.memberships = [membership];
  followNewest(state);
}

function followNewest(state: MemberState<Entry>): void {
  const { members, roster, logMembers = [] } = state.memberships[state.memberships.length - 1]!;
  const counted = buggy(state, "removed-replica-still-counts")
    ? [...new Set([...members, ...roster])]
    : members;
  state.members = members;
  state.roster = roster;
  state.logMembers = logMembers;
  state.peers = counted.filter((member) => member !== state.self);
}

/** The newest membership that is committed: what a checkpoint or a copy hands on. */
export function committedMembership(
  state: MemberState<Entry>,
  upTo: number = state.committed,
): Membership {
  let found = state.memberships[0]!;
  for (const known of state.memberships) if (known.lsn <= upTo) found = known;
  return found;
}

/** As leader: keeps progress of all peers and of nobody else. */
export function syncProgress(state: MemberState<Entry>, at: LocalTime): void {
  for (const known of state.progress.keys()) {
    if (!state.peers.includes(known)) state.progress.delete(known);
  }
  for (const peer of state.peers) {
    if (state.progress.has(peer)) continue;
    state.progress.set(peer, unknownProgress(state, state.heard));
    state.upkeep?.answered.set(peer, at);
  }
}

/** A follower of which nothing is known but that it should have what is committed. */
export const unknownProgress = (
  { committed }: Pick<MemberState<Entry>, "committed">,
  rewound: LocalTime,
): Progress => ({
  persisted: 0 as Lsn,
  next: (committed + 1) as Lsn,
  granted: undefined,
  rewound,
  stalledAt: 0 as Lsn,
  knows: 0 as Lsn,
});
