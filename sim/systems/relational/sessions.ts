/**
 * Runs transactions on the primary. A statement executes, waits for a lock if necessary, and
 * resumes once it has the lock. A standalone statement runs in its own transaction, whose ID is the
 * request ID. `buggy` checks whether an injected bug is enabled.
 */

import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { sumItemBytes } from "../../parts/items/payload-bytes.ts";
import type { Response } from "../../parts/requests/operation.ts";
import { createCommitResponder, getCommitLevel } from "./commit-responses.ts";
import { commit, makeCommitVisible, takeConfirmed, takeNewlyVisible } from "./commits.ts";
import {
  isDoomed,
  recordCommitDecision,
  recordCommitVisible,
  untrackAborted,
} from "./conflicts.ts";
import {
  beginTransaction,
  endTransaction,
  publishChanges,
  type Statement,
  type Transaction,
  updateTransaction,
} from "./database.ts";
import { chooseDeadlockVictim, findWaitCycle } from "./deadlocks.ts";
import type { SqlErrorReason } from "./errors.ts";
import { applyIsolationBugs, resolveIsolation, standaloneIsolation } from "./isolation.ts";
import { unlock } from "./locks.ts";
import type { ServerEffects, SqlRequest } from "./messages.ts";
import { removeInsertedRecords } from "./record-locks.ts";
import { scheduleIdleCheck, scheduleLockWaitCheck } from "./session-timers.ts";
import { buggy, type PendingCommit, type ServerState } from "./state.ts";
import { executeStatement, isInsert, touchesNoRow, writeAll } from "./statements.ts";
import { hasFailed } from "./writes.ts";

/** Requests that run in a transaction. Standalone reads do not need one. */
export type StatementRequest = Exclude<SqlRequest, { readonly kind: "query" | "transact-get" }>;

export const createRejection = ({ request }: SqlRequest, reason: SqlErrorReason): Response => ({
  kind: "rejected",
  request,
  reason,
});

export function onStatement(
  state: ServerState,
  client: Address,
  request: StatementRequest,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { database, setup } = state;
  const statement: Statement = { client, request };
  if (request.kind === "begin") {
    const isolation = resolveIsolation(setup.config.engine, request.consistency);
    const isolationWithBugs = applyIsolationBugs(setup.config.bugs, isolation);
    beginTransaction(database, request.request, isolationWithBugs, at);
    scheduleIdleCheck(state, effects);
    return effects.send(client, { kind: "done", request: request.request, value: undefined });
  }
  if (!("transaction" in request) || request.transaction === undefined) {
    const { engine } = setup.config;
    const isolation =
      request.kind === "change-where"
        ? resolveIsolation(engine, request.isolation)
        : standaloneIsolation;
    const standalone = beginTransaction(database, request.request, isolation, at);
    return runStatement(state, standalone, statement, at, effects);
  }
  const transaction = database.transactions.get(request.transaction);
  if (request.kind === "abort") {
    if (transaction !== undefined && !transaction.isCommitting) {
      abortTransaction(state, transaction, at, effects);
    }
    return;
  }
  // Reject the statement if the transaction is unknown, committing or waiting for a lock.
  if (transaction?.isCommitting !== false || transaction.waiting !== undefined) {
    return effects.send(client, createRejection(request, "transaction-aborted"));
  }
  transaction.lastActiveAt = at;
  transaction.progress = undefined;
  runStatement(state, transaction, statement, at, effects);
}

function runStatement(
  state: ServerState,
  transaction: Transaction,
  statement: Statement,
  at: LocalTime,
  effects: ServerEffects,
): void {
  executeAndRespond(state, transaction, statement, at, effects);
  const { woken } = state.database.locks;
  if (woken.length > 0) resumeWaiters(state, woken.splice(0), at, effects);
}

function executeAndRespond(
  state: ServerState,
  transaction: Transaction,
  statement: Statement,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { database, setup } = state;
  const { client, request } = statement;
  const isStandalone = transaction.id === request.request;
  if (request.kind === "commit")
    return commitTransaction(state, transaction, statement, at, effects);
  const result =
    request.kind === "transact-write"
      ? writeAll(database, transaction, request)
      : executeStatement(state.database, transaction, request);
  if (result.kind === "waits") {
    return waitForLock(state, transaction, statement, result.key, at, effects);
  }
  if (hasFailed(result))
    return failTransaction(state, transaction, statement, result.kind, at, effects);
  if (isDoomed(database, transaction) && !touchesNoRow(database, request))
    return failTransaction(state, transaction, statement, "serialization-failure", at, effects);
  // Any error ends a PostgreSQL transaction. MySQL rolls back only the statement.
  const isDuplicateKey = result.kind === "condition-failed" && isInsert(request);
  if (isDuplicateKey && setup.config.engine === "postgresql")
    return failTransaction(state, transaction, statement, "condition-failed", at, effects);
  if (isStandalone && (result.kind === "rows" || result.kind === "done"))
    return commitTransaction(state, transaction, statement, at, effects);
  if (result.kind === "rows") {
    const page = { items: result.items, last: undefined };
    return effects.send(client, {
      kind: "done",
      request: request.request,
      value: undefined,
      page,
      payloadBytes: sumItemBytes(page.items),
    });
  }
  if (result.kind === "done") {
    applyStatementEndBugs(state, transaction, at, effects);
    const { value, position: version, page, bytes: payloadBytes } = result;
    const response = {
      kind: "done",
      request: request.request,
      value,
      version,
      payloadBytes,
    } as const;
    return effects.send(client, page === undefined ? response : { ...response, page });
  }
  if (result.kind === "canceled") {
    const { reasons } = result;
    effects.send(client, { ...createRejection(request, "rolled-back"), reasons } as Response);
  } else effects.send(client, createRejection(request, result.kind));
  if (isStandalone) abortTransaction(state, transaction, at, effects);
}

function applyStatementEndBugs(
  state: ServerState,
  transaction: Transaction,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (buggy(state, "locks-end-with-the-statement")) {
    const keys = transaction.locked.splice(0);
    resumeWaiters(
      state,
      unlock(state.database.locks, transaction.id, keys, undefined),
      at,
      effects,
    );
  }
  if (buggy(state, "a-snapshot-for-each-statement"))
    updateTransaction(state.database, transaction, { snapshot: undefined });
}

/** Commits the transaction, and responds once the commit reaches its commit level. */
function commitTransaction(
  state: ServerState,
  transaction: Transaction,
  statement: Statement,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (isDoomed(state.database, transaction))
    return failTransaction(state, transaction, statement, "serialization-failure", at, effects);
  const { client, request } = statement;
  const respond = createCommitResponder(request, transaction);
  if (transaction.writes.size === 0) {
    effects.send(client, respond(0)); // A read-only commit has no log position.
    recordCommitDecision(state.database, transaction.id);
    recordCommitVisible(state.database, transaction.id);
    return resumeWaiters(state, endTransaction(state.database, transaction), at, effects);
  }
  const level = getCommitLevel(state, request);
  const commitRequest = { transaction, client, level, answer: respond };
  completeCommits(state, commit(state, commitRequest, effects), at, effects);
}

export function acknowledgeConfirmedCommits(
  state: ServerState,
  at: LocalTime,
  effects: ServerEffects,
): void {
  for (const visibleCommit of takeNewlyVisible(state)) {
    makeCommitVisible(state, visibleCommit);
    const transaction = state.database.transactions.get(visibleCommit.transaction);
    if (transaction !== undefined)
      resumeWaiters(state, endTransaction(state.database, transaction), at, effects);
  }
  completeCommits(state, takeConfirmed(state), at, effects);
}

function completeCommits(
  state: ServerState,
  commits: readonly PendingCommit[],
  at: LocalTime,
  effects: ServerEffects,
): void {
  for (const pendingCommit of commits) {
    const { database } = state;
    const transaction = database.transactions.get(pendingCommit.transaction);
    if (!pendingCommit.isShown) makeCommitVisible(state, pendingCommit);
    effects.mark("commit-acknowledged");
    effects.send(pendingCommit.client, pendingCommit.response);
    if (transaction !== undefined)
      resumeWaiters(state, endTransaction(database, transaction), at, effects);
  }
}

/** Runs the waiting statements again for transactions that have just been granted their locks. */
export function resumeWaiters(
  state: ServerState,
  granted: readonly number[],
  at: LocalTime,
  effects: ServerEffects,
): void {
  for (const id of granted) {
    const transaction = state.database.transactions.get(id);
    const waiting = transaction?.waiting;
    if (transaction === undefined || waiting === undefined) continue;
    updateTransaction(state.database, transaction, { waiting: undefined });
    transaction.locked.push(waiting.key);
    runStatement(state, transaction, waiting.statement, at, effects);
  }
}

export function abortTransaction(
  state: ServerState,
  transaction: Transaction,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { database } = state;
  untrackAborted(database, transaction.id);
  if (buggy(state, "undone-writes-stay")) {
    database.visibleCommits = publishChanges(
      database,
      [...transaction.writes.values()],
      database.visibleCommits,
    );
  }
  const woken =
    state.setup.config.engine === "mysql" ? removeInsertedRecords(database, transaction) : [];
  resumeWaiters(state, [...endTransaction(database, transaction), ...woken], at, effects);
}

export function failTransaction(
  state: ServerState,
  transaction: Transaction,
  { client, request }: Statement,
  reason: SqlErrorReason,
  at: LocalTime,
  effects: ServerEffects,
): void {
  if (reason === "deadlock") effects.mark("deadlock");
  if (reason === "serialization-failure") effects.mark("not-serializable");
  effects.send(client, createRejection(request, reason));
  abortTransaction(state, transaction, at, effects);
}

function waitForLock(
  state: ServerState,
  transaction: Transaction,
  statement: Statement,
  key: string,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { database, setup } = state;
  const { engine, deadlockDetection } = setup.config;
  const waiting = { statement, key, since: at, isChecked: false };
  updateTransaction(database, transaction, { waiting });
  effects.mark("lock-waited-for");
  scheduleLockWaitCheck(state, waiting, at, effects);
  if (engine !== "mysql" || !deadlockDetection) return;
  // Abort victims until no deadlock remains, because one wait can close several cycles.
  while (database.transactions.has(transaction.id)) {
    const cycle = findWaitCycle(database, transaction.id);
    const victim = cycle === undefined ? undefined : chooseDeadlockVictim(database, cycle);
    if (victim?.waiting === undefined) return;
    failTransaction(state, victim, victim.waiting.statement, "deadlock", at, effects);
  }
}

/** Aborts idle transactions, because their clients may be gone. */
export function onIdleTimer(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { database, setup } = state;
  const { idleInTransactionTimeout } = setup.config;
  state.isWatchingIdle = false;
  for (const transaction of [...database.transactions.values()]) {
    const { lastActiveAt, waiting, isCommitting, id } = transaction;
    const isIdle =
      !isCommitting && waiting === undefined && at - lastActiveAt >= idleInTransactionTimeout;
    if (isIdle && database.transactions.has(id)) abortTransaction(state, transaction, at, effects);
  }
  if (database.transactions.size > 0) scheduleIdleCheck(state, effects);
}
