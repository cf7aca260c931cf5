/**
 * Builds a partition's replication group by plugging DynamoDB's store, log consumers and lease
 * delegation into the consensus protocol in `sim/parts/consensus`.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import type {
  Context,
  LeaseDelegation,
  LogReaders,
  Store,
} from "../../../parts/consensus/context.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import { stopPropagating } from "../index-propagation/entry-sender.ts";
import type { LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { applyRecord } from "./apply.ts";
import { checkpointIfDue } from "./checkpoint.ts";
import {
  delegateToNodes,
  endDelegatedLease,
  isQuiet,
  mayDelegate,
  noteCovered,
  revokeDelegation,
} from "./delegation.ts";
import { sendReplicaSnapshot } from "./healing/snapshot-transfer.ts";
import { runLogConsumers } from "./log-consumers.ts";
import { reportSize } from "./partition-size.ts";
import { sendCommittedResponses, sendIndexedResponses } from "./pending-responses.ts";
import { announceRoute } from "./route-announcement.ts";
import type { ReplicaState } from "./state.ts";
import { initializeReadTimestampFloor } from "./transactions/read-timestamps.ts";
import { listUnfinishedTransactionRecords } from "./transactions/single-partition-transaction.ts";
import { rejectBlockedWrites } from "./transactions/waiting-writes.ts";

const store: Store<LogRecord> = {
  firstRecord: (lsn, ballot) => ({
    lsn,
    ballot,
    key: "",
    value: undefined,
    bytes: 0,
    // A new leader's first record is a no-op, so it has no key and no real request ID.
    request: -1 as RequestId,
  }),
  unfinished: listUnfinishedTransactionRecords,
  apply: applyRecord,
  isUrgent: ({ order }) => order?.kind === "split",
  answer: sendCommittedResponses,
  snapshots: {
    checkpointIfDue(state: ReplicaState, before, at, effects: ReplicaEffects) {
      checkpointIfDue(state, before, effects);
      reportSize(state, at, effects);
    },
    sendCopy: (state: ReplicaState, to, effects: ReplicaEffects, nonce) =>
      sendReplicaSnapshot(state, to, effects, false, nonce),
  },
  onServing(state: ReplicaState, at, effects: ReplicaEffects) {
    initializeReadTimestampFloor(state, at);
    state.routeVersion = Math.max(state.routeVersion, state.ownFrom) as Lsn;
    announceRoute(state, effects);
  },
  onSteppedDown: stopLeading,
};

const readers: LogReaders<LogRecord> = {
  onCommitted(state: ReplicaState, at, effects: ReplicaEffects) {
    runLogConsumers(state, at, effects);
    sendIndexedResponses(state, effects);
  },
};

const delegation: LeaseDelegation<LogRecord> = {
  mayDelegate,
  noteCovered,
  isQuiet,
  leave: delegateToNodes,
  takeBack: revokeDelegation,
};

const protocol = { store, readers, delegation };

export const createGroupContext = (
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
): Context<LogRecord> => ({ state, at, effects, protocol });

/**
 * Clears all leader-only state and timers when a replica steps down (`state.ts` describes each
 * field). Pending writes fail with `leader-changed`, which means that their outcome is unknown.
 */
function stopLeading(state: ReplicaState, effects: ReplicaEffects): void {
  for (const { to, response } of state.pending) {
    effects.send(to, { kind: "failed", request: response.request, reason: "leader-changed" });
  }
  state.pending = [];
  state.uncommittedItems = undefined;
  rejectBlockedWrites(state, effects);
  for (const timer of ["followed", "stream", "scrub", "expiry", "purge"]) {
    effects.cancelTimer(timer);
  }
  // Record that the scrub and TTL timers are no longer set.
  if (state.maintenance !== undefined) state.maintenance.keepsHouse = false;
  // Discard the log consumers' progress that has not been logged yet.
  state.followTimer = false;
  state.unloggedPositions = undefined;
  state.publishing = undefined;
  if (state.tableLogged !== undefined) state.tableLogged = undefined;
  stopPropagating(state, effects);
  if (state.purging !== undefined) state.purging.armed = false;
  endDelegatedLease(state, effects);
  // Forget the split key of any uncommitted split.
  state.leaving = undefined;
}
