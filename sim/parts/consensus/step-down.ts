/**
 * The transition to follower from the leader, candidate or asking role. A member in the asking role
 * suspects its leader and is checking with its peers.
 */

import { between, type Duration, type LocalTime } from "../../kernel/time.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import type { GroupEffects, Promised } from "./messages.ts";
import { hasConsensusBug } from "./settings.ts";
import { isLeading, type MemberState } from "./state.ts";

/**
 * Becomes a follower. A leader also releases its lease, so that the next leader need not wait for
 * it.
 */
export function stepDown<Record extends Entry>({
  state,
  at,
  effects,
  protocol,
}: Context<Record>): void {
  if (isLeading(state)) {
    effects.mark("stepped-down");
    state.released = state.promised;
    state.leaseEnd = at;
    protocol.store.onSteppedDown?.(state, effects);
    for (const timer of ["heartbeat", "serve", "commit-notice", "hand-over"]) {
      effects.cancelTimer(timer);
    }
    state.noticeDue = false;
    state.successor = undefined;
  }
  for (const timer of ["ask", "election"]) effects.cancelTimer(timer);
  state.role = "follower";
  state.candidacy = undefined;
  state.unanswered = [];
  state.leader = undefined;
  state.lastHeardAt = at;
  armDetection(state, effects);
}

/** Sets the timer that checks whether the leader has been silent long enough to be suspected. */
export function armDetection<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  const { failureDetectionTimeout, failureDetectionJitter } = state.setup.config;
  effects.setTimer(
    "detect",
    failureDetectionTimeout,
    (failureDetectionTimeout + failureDetectionJitter) as Duration,
  );
}

/**
 * Returns the unexpired leases that this member has granted, in the form used in a promise: each
 * with its remaining time.
 */
export const listUnexpiredLeases = (
  { grants }: MemberState<Entry>,
  at: LocalTime,
): Promised<Entry>["leases"] =>
  grants
    .filter(({ until }) => until > at)
    .map(({ ballot, until }) => ({ ballot, left: between(at, until) }));

/**
 * Implements the injected bug in which a leader keeps serving under a lease that it has released.
 */
export const keepsServingAfterRelease = (state: MemberState<Entry>, at: LocalTime): boolean =>
  hasConsensusBug(state, "hand-over-keeps-serving") && isLeading(state) && at < state.leaseEnd;
