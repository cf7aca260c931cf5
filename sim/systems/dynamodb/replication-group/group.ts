/**
 * A partition's replication group: DynamoDB's store, what follows its log, and leases left to storage
 * nodes, on the consensus of `sim/parts/consensus`.
 */

import type { RequestId } from "../../../client/operation.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type {
  Context,
  LeaseDelegation,
  LogReaders,
  Store,
} from "../../../parts/consensus/context.ts";
import type { Lsn } from "../../../parts/replicated-log.ts";
import { isFedFirst } from "../index-propagation/propagation.ts";
import { stopPropagating } from "../index-propagation/sending-entries.ts";
import type { LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { announceRoute } from "./announce.ts";
import { answerPending } from "./answers.ts";
import { applyRecord, checkpointIfDue } from "./apply.ts";
import {
  endDelegatedLease,
  isQuiet,
  leaveToNodes,
  mayDelegate,
  noteCovered,
  takeBack,
} from "./delegation.ts";
import { followLog } from "./following-the-log.ts";
import { sendCopy } from "./healing/copying.ts";
import { reportSize } from "./partition-size.ts";
import type { ReplicaState } from "./state.ts";
import { closeBefore } from "./transactions/read-timestamps.ts";
import { unfinished } from "./transactions/single-partition-transaction.ts";
import { sendBackWaiting } from "./transactions/waiting-writes.ts";

const store: Store<LogRecord> = {
  firstRecord: (lsn, ballot) => ({
    lsn,
    ballot,
    key: "",
    value: undefined,
    bytes: 0,
    request: -1 as RequestId,
  }),
  unfinished,
  apply: applyRecord,
  answer: answerPending,
  snapshots: {
    checkpointIfDue(state: ReplicaState, before, at, effects: ReplicaEffects) {
      checkpointIfDue(state, before, effects);
      reportSize(state, at, effects);
    },
    sendCopy,
  },
  onServing(state: ReplicaState, at, effects: ReplicaEffects) {
    closeBefore(state, at);
    state.routeVersion = Math.max(state.routeVersion, state.ownFrom) as Lsn;
    announceRoute(state, effects);
  },
  onSteppedDown: stopLeading,
};

const readers: LogReaders<LogRecord> = {
  onCommitted(state: ReplicaState, at, effects: ReplicaEffects) {
    followLog(state, at, effects);
    if (isFedFirst(state)) answerPending(state, effects);
  },
};

const delegation: LeaseDelegation<LogRecord> = {
  mayDelegate,
  noteCovered,
  isQuiet,
  leave: leaveToNodes,
  takeBack,
};

const protocol = { store, readers, delegation };

/** What the group's part of an event is handled with. */
export const inGroup = (
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
): Context<LogRecord> => ({ state, at, effects, protocol });

/** A replica that leads no more lets go of all that only a leader does. */

/** Those who wait for an answer learn that nobody knows what became of their write. */
export function stopLeading(state: ReplicaState, effects: ReplicaEffects): void {
  for (const { to, response } of state.pending) {
    effects.send(to, { kind: "failed", request: response.request, reason: "leader-changed" });
  }
  state.pending = [];
  state.tentative = undefined;
  sendBackWaiting(state, effects);
  for (const timer of ["followed", "stream", "scrub", "expiry", "purge"]) {
    effects.cancelTimer(timer);
  }
  if (state.upkeep !== undefined) state.upkeep.keepsHouse = false;
  state.followTimer = false;
  state.following = undefined;
  state.publishing = undefined;
  if (state.tableLogged !== undefined) state.tableLogged = undefined;
  stopPropagating(state, effects);
  if (state.purging !== undefined) state.purging.armed = false;
  endDelegatedLease(state, effects);
  state.leaving = undefined;
}
