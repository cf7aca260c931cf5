/**
 * The leader's handling of follower responses: durable positions, lease grants and rejected
 * appends.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../replication/ballot.ts";
import type { Lsn } from "../replication/replicated-log.ts";
import { commit } from "./commit.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { handOverIfReady } from "./hand-over.ts";
import { onGrant, tryToServe } from "./lease.ts";
import { getFollowerProgress, noteProgress, resendFrom, sendBatch } from "./log-sender.ts";
import type { AppendAck, AppendRefused, HeartbeatAck } from "./messages.ts";
import { hasConsensusBug } from "./settings.ts";
import { isLeading, type Progress } from "./state.ts";

export function onAppendAck<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { ballot, upTo }: AppendAck,
): void {
  const { state } = context;
  if (!acceptResponse(context, from, ballot)) return;
  noteProgress(state, from, upTo);
  commit(context);
  const progress = state.progress.get(from);
  if (progress !== undefined && progress.next <= state.log.last) sendBatch(context, from);
  // Check a pending handover even if nothing new committed, because the successor may be the last
  // member to persist records that are already committed.
  handOverIfReady(context);
}

/**
 * Records that the follower is alive. Returns false for a response from a removed member, or for an
 * earlier ballot, whose records may since have been replaced.
 */
function acceptResponse<Record extends Entry>(
  { state, at }: Context<Record>,
  from: Address,
  ballot: Ballot,
): boolean {
  if (!isLeading(state) || ballot !== state.promised || !state.progress.has(from)) return false;
  state.maintenance?.answered.set(from, at);
  return true;
}

/**
 * The follower is missing earlier records, so resend from its position, subject to a rate limit.
 */
export function onAppendRefused<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { ballot, have: matchedUpTo }: AppendRefused,
): void {
  if (acceptResponse(context, from, ballot)) resendFrom(context, from, matchedUpTo);
}

/**
 * Handles a heartbeat response. If `leaseRequestedAt` is set, the follower has granted the lease
 * requested at that time. If `delegated` is true, it has agreed to rely on its machine's heartbeats
 * from now on.
 */
export function onHeartbeatAck<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { ballot, renew: leaseRequestedAt, upTo, committed, delegated, sent }: HeartbeatAck,
): void {
  const { state, at, effects, protocol } = context;
  if (!acceptResponse(context, from, ballot)) return;
  noteProgress(state, from, upTo);
  const progress = getFollowerProgress(state, from);
  if (leaseRequestedAt !== undefined) {
    onGrant(
      state,
      progress,
      hasConsensusBug(state, "lease-from-receipt") ? at : leaseRequestedAt,
      at,
    );
  }
  commit(context);
  if (state.role === "waiting") tryToServe(context);
  // The follower is behind and made no progress between two heartbeats, so a message was lost.
  if (upTo < state.log.last && upTo === progress.stalledAt) resendFrom(context, from, upTo);
  progress.stalledAt = upTo;
  noteKnownCommit(progress, committed, sent);
  if (delegated === true) protocol.delegation?.noteCovered(state, from, effects, sent);
  handOverIfReady(context);
}

/**
 * A restart can lower a follower's commit position, so the response to the latest heartbeat counts
 * even if its position is lower. Only a response that delegates the lease has a `sent` time.
 */
function noteKnownCommit(progress: Progress, committed: Lsn, sent: LocalTime | undefined): void {
  const { knownCommit, knowsSince: knownCommitAt } = progress;
  if (sent !== undefined && sent >= (knownCommitAt ?? sent)) {
    progress.knownCommit = committed;
    progress.knowsSince = sent;
  } else if (knownCommitAt === undefined && committed > knownCommit)
    progress.knownCommit = committed;
}
