/** What followers answer: how far their disks are, whether they grant the lease, what they lack. */

import type { Address } from "../../kernel/role.ts";
import type { Ballot } from "../ballot.ts";
import { commit } from "./commit.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { handOverIfReady } from "./hand-over.ts";
import { onGrant, tryToServe } from "./lease.ts";
import type { AppendAck, AppendRefused, HeartbeatAck } from "./messages.ts";
import { noteProgress, progressOf, rewind, sendBatch } from "./sending.ts";
import { buggy } from "./settings.ts";
import { isLeading } from "./state.ts";

/** The follower's disk holds this leader's log up to `upTo`. */
export function onAppendAck<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { ballot, upTo }: AppendAck,
): void {
  const { state } = context;
  if (!hears(context, from, ballot)) return;
  noteProgress(state, from, upTo);
  commit(context);
  const progress = state.progress.get(from);
  if (progress !== undefined && progress.next <= state.log.last) sendBatch(context, from);
  // The successor may be the last to have what the others have committed.
  handOverIfReady(context);
}

/**
 * Notes a sign of life. False for an answer that is meant for an earlier leadership, as the records that
 * it speaks of may have been replaced since, and for one of a member that is gone.
 */
function hears<Record extends Entry>(
  { state, at }: Context<Record>,
  from: Address,
  ballot: Ballot,
): boolean {
  if (!isLeading(state) || ballot !== state.promised || !state.progress.has(from)) return false;
  state.upkeep?.answered.set(from, at);
  return true;
}

/** The follower lacks what comes before: start again behind what it has, not too often. */
export function onAppendRefused<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { ballot, have }: AppendRefused,
): void {
  if (hears(context, from, ballot)) rewind(context, from, have);
}

export function onHeartbeatAck<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  { ballot, renew, upTo, committed, delegated, sent }: HeartbeatAck,
): void {
  const { state, at, effects, protocol } = context;
  if (!hears(context, from, ballot)) return;
  noteProgress(state, from, upTo);
  const progress = progressOf(state, from);
  if (renew !== undefined) {
    onGrant(state, progress, buggy(state, "lease-from-receipt") ? at : renew);
  }
  commit(context);
  if (state.role === "waiting") tryToServe(context);
  // No step forward between two heartbeats, and yet behind: something was lost on the way.
  if (upTo < state.log.last && upTo === progress.stalledAt) rewind(context, from, upTo);
  progress.stalledAt = upTo;
  if (committed > progress.knows) progress.knows = committed;
  if (delegated === true) protocol.delegation?.noteCovered(state, from, effects, sent);
  handOverIfReady(context);
}
