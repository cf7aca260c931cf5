/**
 * Commit handling: applies committed records to the store, responds to waiting clients and notifies
 * followers.
 */

import { InvariantViolation } from "../../kernel/assert.ts";
import { type Lsn, recordAt } from "../replication/replicated-log.ts";
import type { Context } from "./context.ts";
import { type Entry, getMembershipChange } from "./entry.ts";
import { handOverIfReady } from "./hand-over.ts";
import { sendHeartbeats, tryToServe } from "./lease.ts";
import { settleMembership } from "./membership.ts";
import type { GroupEffects } from "./messages.ts";
import { findNewCommitPosition } from "./quorum-commit.ts";
import { hasConsensusBug } from "./settings.ts";
import { isLeading, type MemberState } from "./state.ts";

/** On the leader, commits the records that are durable on a quorum. */
export function commit<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects, protocol } = context;
  const target = isLeading(state) ? findNewCommitPosition(state) : undefined;
  if (target === undefined) return;
  const before = state.committed;
  applyUpTo(context, target);
  protocol.store.answer(state, effects);
  protocol.readers?.onCommitted(state, at, effects);
  announceCommit(state, effects);
  if (state.role === "waiting") tryToServe(context);
  handOverIfReady(context);
  protocol.store.snapshots?.checkpointIfDue(state, before, at, effects);
}

/** Applies all records up to `target`, which must be committed and present in the log. */
export function applyUpTo<Record extends Entry>(
  { state, effects, protocol }: Omit<Context<Record>, "at">,
  target: Lsn,
): void {
  for (let lsn = state.committed + 1; lsn <= target; lsn += 1) {
    const record = recordAt(state.log, lsn);
    if (record === undefined && hasConsensusBug(state, "follower-accepts-a-hole")) continue;
    if (record === undefined) {
      throw new InvariantViolation(
        `${state.self} cannot apply record ${lsn}: it is missing from its log`,
      );
    }
    state.committed = record.lsn;
    protocol.store.apply(state, record, effects);
    if (getMembershipChange(record) !== undefined) settleMembership(state, record.lsn);
  }
}

/**
 * Schedules a commit notice, unless one is already scheduled. Followers learn of the commit from
 * the next append, or from this notice if no append follows soon.
 */
function announceCommit<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  if (state.noticeDue) return;
  state.noticeDue = true;
  const { commitNotificationDelay } = state.setup.config;
  effects.setTimer("commit-notice", commitNotificationDelay, commitNotificationDelay);
}

/** Sends the commit position to the followers if it is beyond the last one sent. */
export function sendCommitNotice<Record extends Entry>(context: Context<Record>): void {
  const { state, effects, protocol } = context;
  state.noticeDue = false;
  const { announcedCommit: lastAnnounced, hasJustWoken } = state;
  if (!isLeading(state) || lastAnnounced >= state.committed) return;
  if (hasJustWoken && protocol.delegation?.mayDelegate(state))
    return announceCommitByHeartbeat(context);
  const { promised: ballot, committed } = state;
  state.announcedCommit = committed;
  for (const peer of state.peers) effects.send(peer, { kind: "commit-notice", ballot, committed });
}

/**
 * Announces the commit with a heartbeat. The group is usually idle afterward, and the heartbeat's
 * acknowledgment lets it go quiet again.
 */
function announceCommitByHeartbeat<Record extends Entry>(context: Context<Record>): void {
  // Suspend the detection of lost messages for this round. The heartbeat closely follows the
  // records, so a follower that lacks them has a slow disk and has not lost a message.
  for (const progress of context.state.progress.values()) progress.stalledAt = undefined;
  sendHeartbeats(context);
}
