/**
 * The leader's lease: it serves writes and strong reads while a quorum has promised to let no other
 * leader serve (ATC '22, §3). A new leader waits until the old lease has run out (§6.2).
 *
 * How a lease is granted is ours: a follower grants `leaderLease` from the arrival of the request,
 * on its own clock; the leader counts from the moment it asked, on its own clock, and stops
 * `clockBound` earlier. It holds the lease while the members that grant it, itself included, make a
 * quorum: any candidate needs a promise from one of them, and learns from it how long to wait.
 */

import { after, between, type Duration, type LocalTime } from "../../kernel/time.ts";
import { noBallot } from "../ballot.ts";
import { majority } from "../quorum.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import type { GroupEffects } from "./messages.ts";
import { buggy } from "./settings.ts";
import type { MemberState, Progress } from "./state.ts";

/** A leader acts only inside its lease, and only once it has all that its predecessors committed. */
export function whyRefuse(
  state: MemberState<Entry>,
  at: LocalTime,
): "not-leader" | "no-lease" | "handing-over" | undefined {
  if (state.role !== "leader") return "not-leader";
  if (state.successor !== undefined) return "handing-over";
  if (at >= state.leaseEnd) return "no-lease";
  return undefined;
}

/** Until when it serves on its clock, unless its lease is renewed; undefined: it serves nobody. */
export function servesUntil(state: MemberState<Entry>): LocalTime | undefined {
  if (state.role !== "leader" || state.successor !== undefined) return undefined;
  const noEnd = Number.MAX_SAFE_INTEGER as LocalTime;
  return buggy(state, "read-without-lease") ? noEnd : state.leaseEnd;
}

/** Tells followers that the leader is there; asks for the lease anew when that is due. */
export function sendHeartbeats<Record extends Entry>({
  state,
  at,
  effects,
  protocol: { delegation },
}: Context<Record>): void {
  const { heartbeat, leaseRenewal } = state.setup.config;
  const due = at >= after(state.lastRenewal, leaseRenewal) || at >= state.leaseEnd;
  if (due) state.lastRenewal = at;
  const renew = due ? at : undefined;
  const { promised: ballot, committed } = state;
  const { last } = state.log;
  state.told = committed;
  const beat = { kind: "heartbeat", ballot, committed, last, renew } as const;
  const message = delegation?.mayDelegate(state) ? { delegate: true, sent: at, ...beat } : beat;
  state.beating = false;
  state.isRoused = false;
  for (const peer of state.peers) {
    if (delegation?.isQuiet(state, peer)) continue;
    state.beating = true;
    effects.send(peer, message);
  }
  if (state.beating) effects.setTimer("heartbeat", heartbeat, heartbeat);
}

/** As leader: something was logged, or a follower is on its own: somebody needs to hear of it. */
export function wakeHeartbeats<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  if (state.beating) return;
  state.beating = true;
  state.isRoused = true;
  const { heartbeat } = state.setup.config;
  effects.setTimer("heartbeat", heartbeat, heartbeat);
}

/** Notes that a follower granted the lease asked for at `asked`. */
export function onGrant(state: MemberState<Entry>, progress: Progress, asked: LocalTime): void {
  if (progress.granted === undefined || asked > progress.granted) progress.granted = asked;
  extendLease(state);
}

/** The lease runs from the request that enough followers, with the leader itself, have granted. */
function extendLease(state: MemberState<Entry>): void {
  const { leaderLease, clockBound } = state.setup.config;
  const granted: LocalTime[] = [];
  for (const progress of state.progress.values()) {
    if (progress.granted !== undefined) granted.push(progress.granted);
  }
  granted.sort((left, right) => right - left);
  const asked = granted[majority(state.members.length) - 2];
  if (asked === undefined) return;
  const end = after(asked, (leaderLease - clockBound) as Duration);
  if (end > state.leaseEnd) state.leaseEnd = end;
}

/** Begins to serve when the old lease is over, its own is granted, and it has caught up. */
export function tryToServe<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects, protocol } = context;
  if (state.role !== "waiting") return;
  const caughtUp = state.committed >= state.ownFrom || buggy(state, "serve-before-own-ballot");
  if (!caughtUp || at >= state.leaseEnd) return;
  const wait = between(at, oldLeaseEnd(state));
  if (wait > 0 && !buggy(state, "no-lease-wait")) {
    effects.setTimer("serve", wait, wait);
    return;
  }
  state.role = "leader";
  effects.mark("leader-serves");
  protocol.store.onServing?.(state, at, effects);
  if (protocol.delegation?.mayDelegate(state)) sendHeartbeats(context);
}

/** When the last lease ends that somebody else may still hold, as far as promises told. */
function oldLeaseEnd({ heard, candidacy }: MemberState<Entry>): LocalTime {
  let end = heard;
  if (candidacy === undefined) return end;
  for (const { until, ballot } of candidacy.leases) {
    const isReleased = ballot !== noBallot && candidacy.released.includes(ballot);
    if (until > end && !isReleased) end = until;
  }
  return end;
}
