/**
 * The event dispatch for a member of a replication group. Start reading the consensus code here.
 *
 * A protocol embeds a `MemberState` in its role's state, describes the replicated store
 * (`context.ts`), and forwards the group's messages, timers and disk write completions to these
 * functions.
 */

import { assertNever } from "../../kernel/assert.ts";
import type { Address } from "../../kernel/role.ts";
import type { Ballot } from "../replication/ballot.ts";
import { commit, sendCommitNotice } from "./commit.ts";
import type { Context } from "./context.ts";
import { onApplyTimer } from "./delayed-apply.ts";
import {
  dropDelegationTo,
  onAskLeaderHealth,
  onAskTimeout,
  onDetect,
  onElectionTimeout,
  onLeaderHealth,
  suspectIfUnableToRenew,
} from "./detection.ts";
import {
  onHandOver,
  onOutdated,
  onPrepare,
  onPromised,
  requestPromises,
  sendPromise,
} from "./election.ts";
import type { Entry } from "./entry.ts";
import { acknowledge, onAppend, onCommitNotice, onHeartbeat } from "./follower.ts";
import { onHandOverTimeout } from "./hand-over.ts";
import { onHeartbeatTimer, tryToServe } from "./lease.ts";
import { trackLeaseLapse } from "./lease-lapse.ts";
import { noteDurable } from "./log.ts";
import type { GroupMessage, GroupRecord } from "./messages.ts";
import { onAskCopy, onRecover, onRecoverAnswer, recover } from "./recovery.ts";
import { onAppendAck, onAppendRefused, onHeartbeatAck } from "./replies.ts";
import { isLeading } from "./state.ts";

export function onGroupMessage<Record extends Entry>(
  context: Context<Record>,
  from: Address,
  message: GroupMessage<Record>,
): void {
  switch (message.kind) {
    case "append":
      return onAppend(context, from, message);
    case "append-ack":
      return onAppendAck(context, from, message);
    case "append-refused":
      return onAppendRefused(context, from, message);
    case "heartbeat":
      trackLeaseLapse(context.state, message, context.at);
      suspectIfUnableToRenew(context);
      return onHeartbeat(context, from, message);
    case "heartbeat-ack":
      return onHeartbeatAck(context, from, message);
    case "commit-notice":
      return onCommitNotice(context, message);
    case "prepare":
      return onPrepare(context, from, message);
    case "promised":
      return onPromised(context, from, message);
    case "outdated":
      return onOutdated(context, message);
    case "ask-leader-health":
      return onAskLeaderHealth(context, from);
    case "leader-health":
      return onLeaderHealth(context, from, message);
    case "hand-over":
      return onHandOver(context, message);
    case "recover":
      // The sender has lost its disk, so stop treating it as the leader. A heartbeat sent before
      // the disk was lost can arrive after the restart and renew the delegation.
      dropDelegationTo(context, from);
      return onRecover(context.state, from, context.effects, message.nonce);
    case "recover-answer":
      return onRecoverAnswer(context.state, from, message, context.effects);
    case "ask-copy":
      return onAskCopy(context, from, message);
    default:
      return assertNever(message);
  }
}

/** Handles a timer. Returns false if it is not a consensus timer. */
export function onGroupTimer<Record extends Entry>(
  context: Context<Record>,
  timer: string,
): boolean {
  switch (timer) {
    case "detect":
      onDetect(context);
      return true;
    case "ask":
      onAskTimeout(context);
      return true;
    case "election":
      onElectionTimeout(context);
      return true;
    case "heartbeat":
      if (isLeading(context.state)) onHeartbeatTimer(context);
      return true;
    case "serve":
      tryToServe(context);
      return true;
    case "commit-notice":
      sendCommitNotice(context);
      return true;
    case "apply":
      onApplyTimer(context);
      return true;
    case "hand-over":
      onHandOverTimeout(context.state, context.effects);
      return true;
    case "recover":
      recover(context.state, context.effects);
      return true;
    default:
      return false;
  }
}

/** Handles a completed disk write and notifies the members that are waiting for it. */
export function onGroupPersisted<Record extends Entry>(
  context: Context<Record>,
  record: GroupRecord<Record>,
): void {
  if (record.kind === "promise") return onPromisePersisted(context, record.ballot);
  const { state, effects } = context;
  noteDurable(state, record.records);
  if (isLeading(state)) commit(context);
  else acknowledge(state, effects);
}

/**
 * Continues an election once a promise is durable: a candidate sends its prepares, and a voter
 * answers the prepare that it has been holding.
 */
function onPromisePersisted<Record extends Entry>(context: Context<Record>, ballot: Ballot): void {
  const { state } = context;
  if (ballot > state.promiseDurable) state.promiseDurable = ballot;
  if (ballot !== state.promised) return;
  if (state.role === "candidate") return requestPromises(context);
  const { heldPrepare } = state;
  if (heldPrepare?.ballot !== ballot) return;
  state.heldPrepare = undefined;
  sendPromise(context, heldPrepare.candidate, heldPrepare.committed);
}
