/** Ends a statement's wait early because of a deadlock, a timeout, a cancellation or a disconnect. */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { getIndex } from "../../parts/collections/sorted-index.ts";
import { stopWaiting } from "./commits.ts";
import { type Statement, type Transaction, updateTransaction } from "./database.ts";
import { findWaitCycle } from "./deadlocks.ts";
import { leaveQueue } from "./locks.ts";
import type { Cancel, ServerEffects } from "./messages.ts";
import { computeWaitDeadline, scheduleLockWaitCheck } from "./session-timers.ts";
import {
  abortTransaction,
  acknowledgeConfirmedCommits,
  createRejection,
  failTransaction,
  resumeWaiters,
} from "./sessions.ts";
import type { ServerState } from "./state.ts";
import { rollBackStatement } from "./statements.ts";

export function onLockWaitTimer(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { database, setup } = state;
  const { engine, deadlockTimeout, lockTimeout, deadlockDetection } = setup.config;
  state.waitsDue = undefined;
  const { transactions } = database;
  const deadlines = getIndex(transactions, "deadline", ({ waiting }) =>
    waiting === undefined ? [] : [computeWaitDeadline(setup, waiting)],
  );
  // Without a delay, a wait that begins during this loop is due too.
  for (const id of deadlockTimeout === 0 ? [...transactions.keys()] : deadlines.listUpTo(at)) {
    const transaction = transactions.get(id);
    if (transaction?.waiting === undefined) continue;
    const { waiting } = transaction;
    const waited = at - waiting.since;
    if (waited >= lockTimeout) {
      effects.mark("lock-time-out");
      abandonStatement(state, transaction, waiting.statement, "lock-timeout", at, effects);
    } else if (engine === "postgresql" && deadlockDetection && waited >= deadlockTimeout) {
      if (waiting.isChecked) continue;
      updateTransaction(database, transaction, { waiting: { ...waiting, isChecked: true } });
      // The transaction that detects the cycle is the victim.
      if (findWaitCycle(database, transaction.id) !== undefined) {
        failTransaction(state, transaction, waiting.statement, "deadlock", at, effects);
      }
    }
  }
  const next = deadlines.first;
  if (next !== undefined)
    scheduleLockWaitCheck(state, transactions.get(next.key)!.waiting!, at, effects);
}

/** Rolls back the open transactions of a client or proxy whose connection has ended. */
export function abortSessions(
  state: ServerState,
  peer: Address,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { transactions } = state.database;
  for (const transaction of [...transactions.values()]) {
    const { id, peers, isCommitting, waiting } = transaction;
    if (isCommitting || !peers?.includes(peer) || !transactions.has(id)) continue;
    effects.mark("session-lost");
    if (waiting === undefined) abortTransaction(state, transaction, at, effects);
    else failTransaction(state, transaction, waiting.statement, "transaction-aborted", at, effects);
  }
}

export function onCancel(
  state: ServerState,
  { request }: Cancel,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { database, primaryState, setup } = state;
  const [id] = getIndex(database.transactions, "request", ({ waiting }) =>
    waiting === undefined ? [] : [waiting.statement.request.request],
  ).listAt(request);
  if (id !== undefined) {
    const waiter = database.transactions.get(id)!;
    return abandonStatement(
      state,
      waiter,
      waiter.waiting!.statement,
      "query-canceled",
      at,
      effects,
    );
  }
  if (setup.config.engine !== "postgresql") return;
  const pendingCommit = primaryState?.committing.find(
    ({ response }) => response.request === request,
  );
  if (pendingCommit === undefined) return;
  effects.mark("commit-wait-canceled");
  stopWaiting(state, pendingCommit);
  acknowledgeConfirmedCommits(state, at, effects);
}

/**
 * Fails a statement that is waiting for a lock. InnoDB rolls back only the statement, so the
 * transaction's earlier writes can still commit.
 */
function abandonStatement(
  state: ServerState,
  transaction: Transaction,
  statement: Statement,
  reason: "lock-timeout" | "query-canceled",
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { engine, rollbackOnTimeout } = state.setup.config;
  const isStandalone = transaction.id === statement.request.request;
  const rollsBackAll = reason === "lock-timeout" && rollbackOnTimeout;
  if (engine === "postgresql" || rollsBackAll || isStandalone) {
    return failTransaction(state, transaction, statement, reason, at, effects);
  }
  const { key } = transaction.waiting!;
  rollBackStatement(transaction);
  updateTransaction(state.database, transaction, { waiting: undefined });
  transaction.lastActiveAt = at;
  effects.send(statement.client, createRejection(statement.request, reason));
  resumeWaiters(state, leaveQueue(state.database.locks, transaction.id, key), at, effects);
}
