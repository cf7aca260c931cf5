/**
 * Detects a leader that can send but cannot renew its lease, usually because the followers'
 * responses do not reach it. Its heartbeats would otherwise prevent an election indefinitely.
 *
 * ATC '22 does not cover this case. In Raft, such a leader steps down (Ongaro 2014, §6.2; etcd's
 * CheckQuorum). Here its heartbeats report the expired lease and the followers replace it, so a
 * leader that no member can replace resumes as soon as it hears from a quorum again.
 */

import { between, type LocalTime } from "../../kernel/time.ts";
import type { Entry } from "./entry.ts";
import type { Heartbeat } from "./messages.ts";
import { hasConsensusBug } from "./settings.ts";
import type { MemberState } from "./state.ts";

/** Starts, extends or ends the follower's record of the lapse. */
export function trackLeaseLapse(
  state: MemberState<Entry>,
  { ballot, leaseExpiredAt: expiredAt }: Heartbeat,
  at: LocalTime,
): void {
  if (ballot < state.promised) return;
  const lapse = state.leaseLapse;
  if (expiredAt === undefined || hasConsensusBug(state, "followers-ignore-expired-lease")) {
    if (lapse !== undefined) state.leaseLapse = undefined;
    return;
  }
  const continues =
    lapse?.ballot === ballot &&
    lapse.expiredAt === expiredAt &&
    between(lapse.last, at) < state.setup.config.failureDetectionTimeout;
  state.leaseLapse = { ballot, expiredAt, first: continues ? lapse.first : at, last: at };
}

/** True if the current leader is still sending, but has had no lease for the detection timeout. */
export function isLeaderUnableToRenew(
  { leaseLapse: lapse, promised, setup }: MemberState<Entry>,
  at: LocalTime,
): boolean {
  if (lapse === undefined || lapse.ballot !== promised) return false;
  const { failureDetectionTimeout } = setup.config;
  return (
    between(lapse.first, lapse.last) >= failureDetectionTimeout &&
    between(lapse.last, at) < failureDetectionTimeout
  );
}
