/**
 * A transaction coordinator (Idziorek et al., USENIX ATC '23, §3) receives transactions from
 * request routers. It ensures that a write transaction updates all of its items or none, and that a
 * read transaction sees a single point in time. This file dispatches events to their handlers and
 * is the best place to start reading.
 *
 * Its durable state is in the ledger. It retries each of its requests until it gets a response; the
 * paper says only that it waits for all responses.
 */

import type { Address, Role } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { acquireSlot, createSlotPool, releaseSlot } from "../../../parts/collections/slot-pool.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import { describe } from "../describe.ts";
import type { TransactDocuments } from "../messages/internal-requests.ts";
import type { Timestamp } from "../messages/transactions.ts";
import type { DynamoMessage } from "../messages.ts";
import { isDuplicateWrite } from "../request-path/duplicate-writes.ts";
import { isResponse } from "../request-path/requests.ts";
import { retryCoordinatorRequests, takeCompletedRequest } from "./coordinator-requests.ts";
import type {
  CoordinatorEffects,
  CoordinatorSetup,
  CoordinatorState,
  RequestPurpose,
} from "./coordinator-state.ts";
import { onLedgerResponse } from "./ledger-responses.ts";
import { dropAbandonedReads, onReadPartResponse, onTransactGet } from "./read-transaction.ts";
import { onFinishTransaction } from "./transaction-recovery.ts";
import {
  maxItemsPerTransaction,
  onOneRoundResponse,
  onPartResponse,
  onTransactWrite,
} from "./write-transaction.ts";

export const transactionCoordinator: Role<
  CoordinatorState,
  DynamoMessage,
  never,
  CoordinatorSetup
> = {
  name: "transaction-coordinator",
  describe,

  start: (self, setup, _disk, at) => ({
    self,
    setup,
    // Start at the clock value so that IDs are not reused after a restart. A coordinator sends less
    // than one request per microsecond.
    count: Math.max(0, at),
    roundRobin: 0,
    stamp: 0 as Timestamp,
    running: new Map(),
    readTransactions: new Map(),
    pendingRequests: new Map(),
    sweeping: false,
  }),

  handle(state, event, effects) {
    if (event.kind === "timer") return onTimer(state, event.timer, event.at, effects);
    if (event.kind !== "message") return;
    const { from, message, at } = event;
    onMessage(state, from, message, at, effects);
  },
};

function onMessage(
  state: CoordinatorState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  if (isDuplicateWrite(state, message)) return;
  switch (message.kind) {
    case "transact-write":
      return beginOrDelay(state, from, message, at, effects);
    case "transact-get":
      return onTransactGet(state, from, message, at, effects);
    case "finish-transaction":
      return onFinishTransaction(state, message, at, effects);
    default:
      if (isResponse(message)) onResponse(state, message, at, effects);
  }
}

/** Published latencies grow slowly for small transactions, as the protocol alone explains. */
const undelayedItems = 10;
const delayTimerPrefix = "delayed ";

/** The delay is not CPU time, because no study shows that it limits throughput. */
function beginOrDelay(
  state: CoordinatorState,
  router: Address,
  request: TransactDocuments,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const extraItems = request.actions.length - undelayedItems;
  const delay = (extraItems * state.setup.config.transactionItemDelay) as Duration;
  const isTooLong = request.actions.length > maxItemsPerTransaction;
  if (delay <= 0 || isTooLong) return onTransactWrite(state, router, request, at, effects);
  state.delayed ??= createSlotPool();
  const slot = acquireSlot(state.delayed, [router, request]);
  effects.setTimer(`${delayTimerPrefix}${slot}`, delay, delay);
}

function onTimer(
  state: CoordinatorState,
  timer: string,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  if (!timer.startsWith(delayTimerPrefix)) return onSweep(state, at, effects);
  const slot = Number(timer.slice(delayTimerPrefix.length));
  const [router, request] = state.delayed!.taken.get(slot)!;
  releaseSlot(state.delayed!, slot);
  onTransactWrite(state, router, request, at, effects);
}

/**
 * Dispatches a response by the purpose of its request: a ledger access, one item of a write
 * transaction ("part"), a one-round transaction ("at-once"), or one item of a read transaction.
 */
function onResponse(
  state: CoordinatorState,
  response: Response,
  at: LocalTime,
  effects: CoordinatorEffects,
): void {
  const purpose = takeCompletedRequest(state, response)?.about;
  switch (purpose?.kind) {
    case "ledger":
      return onLedgerResponse(state, purpose.id, response, at, effects);
    case "part":
      return onPartResponse(state, purpose, response, at, effects);
    case "at-once":
      return onOneRoundResponse(state, purpose, response, at, effects);
    case "read":
      return onReadPartResponse(state, purpose, response, at, effects);
  }
}

/**
 * Periodically drops abandoned reads and retries the requests that are still needed. A "stray"
 * request is one whose response nothing waits for.
 */
function onSweep(state: CoordinatorState, at: LocalTime, effects: CoordinatorEffects): void {
  dropAbandonedReads(state, at);
  const isStillNeeded = (purpose: RequestPurpose): boolean => {
    if (purpose.kind === "stray" || purpose.kind === "at-once") return true;
    return purpose.kind === "read"
      ? state.readTransactions.has(purpose.reading)
      : state.running.has(purpose.id);
  };
  retryCoordinatorRequests(state, isStillNeeded, at, effects);
}
