/**
 * Requests that a driver or router queues while no member can serve them, and the filter for
 * duplicate requests.
 */

import type { Address, Effects } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { countLeading } from "../../../parts/collections/binary-search.ts";
import type { FailReason, Response } from "../../../parts/requests/operation.ts";
import type { MongoMessage, MongoRequest, TransactionNumber } from "../messages.ts";
import { assignTransactionNumber, type SessionPool } from "../retries/retryable-writes.ts";
import type { Config } from "../settings.ts";
import { isPlainRead } from "./server-selection.ts";

export interface QueuedRequest {
  readonly client: Address;
  readonly request: MongoRequest;
  /** When server selection began for this attempt. */
  readonly since: LocalTime;
  /** Set for a retryable write. */
  readonly retryable?: TransactionNumber;
  readonly isRetry?: true;
  /** Set for a retry whose first attempt may have taken effect: that attempt's error. */
  readonly firstError?: FailReason;
}

export interface RequestQueueState {
  readonly setup: { readonly config: Config };
  readonly pool: SessionPool;
  /** In arrival order. */
  waiting: QueuedRequest[];
  /** False if `waiting` may not be sorted by `since`, for example after a clock jump. */
  isWaitingSorted?: boolean | undefined;
  /** Request IDs from the last two monitoring intervals, used to detect network duplicates. */
  recent: Set<number>;
  older: Set<number>;
}

type SenderEffects = Effects<MongoMessage, never>;

const computePageBytes = (response: Response): number =>
  response.kind === "done"
    ? (response.page?.items ?? []).reduce((sum, { bytes }) => sum + bytes, 0)
    : 0;

export function acceptRequest(
  { pool, setup }: RequestQueueState,
  client: Address,
  request: MongoRequest,
  since: LocalTime,
): QueuedRequest {
  const retryable = assignTransactionNumber(pool, request, setup.config);
  return retryable === undefined
    ? { client, request, since }
    : { client, request, since, retryable };
}

/** Sends the final response to the client and releases the request's session. */
export function finishRequest(
  { pool }: RequestQueueState,
  { client, request, retryable, firstError }: QueuedRequest,
  response: Response,
  effects: SenderEffects,
): void {
  if (retryable !== undefined) pool.idle.push(retryable.session);
  // A rejected retry does not prove that the first attempt of a write had no effect, so the client
  // gets the first error.
  if (response.kind === "rejected" && firstError !== undefined && !isPlainRead(request)) {
    return effects.send(client, { kind: "failed", request: request.request, reason: firstError });
  }
  effects.send(client, response, computePageBytes(response));
}

export function checkAndRecordDuplicate(state: RequestQueueState, request: number): boolean {
  if (state.recent.has(request) || state.older.has(request)) return true;
  state.recent.add(request);
  return false;
}

export function rotateDuplicateFilter(state: RequestQueueState): void {
  [state.older, state.recent] = [state.recent, new Set()];
}

export function enqueueRequest(
  state: RequestQueueState,
  queued: QueuedRequest,
  effects: SenderEffects,
): void {
  const last = state.waiting.at(-1);
  state.isWaitingSorted =
    last === undefined || (state.isWaitingSorted && last.since <= queued.since);
  state.waiting.push(queued);
  if (state.waiting.length === 1) scheduleSelectionTimeout(state, queued.since, effects);
}

/** Sets one timer, for the oldest request. All requests have the same timeout. */
function scheduleSelectionTimeout(
  { waiting, setup }: RequestQueueState,
  at: LocalTime,
  effects: SenderEffects,
): void {
  const [first] = waiting;
  if (first === undefined) return;
  const wait = Math.max(1, setup.config.serverSelectionTimeout - (at - first.since)) as Duration;
  effects.setTimer("give-up", wait, wait);
}

export function rejectTimedOutRequests(
  state: RequestQueueState,
  at: LocalTime,
  effects: SenderEffects,
): void {
  for (const queued of takeTimedOutRequests(state, at)) {
    const { request } = queued.request;
    finishRequest(state, queued, { kind: "rejected", request, reason: "no-primary" }, effects);
  }
  scheduleSelectionTimeout(state, at, effects);
}

function takeTimedOutRequests(state: RequestQueueState, at: LocalTime): QueuedRequest[] {
  const { waiting, setup } = state;
  const hasTimedOut = ({ since }: QueuedRequest) =>
    at - since >= setup.config.serverSelectionTimeout;
  if (state.isWaitingSorted) return waiting.splice(0, countLeading(waiting, hasTimedOut));
  state.waiting = waiting.filter((queued) => !hasTimedOut(queued));
  return waiting.filter(hasTimedOut);
}

export function retryQueuedRequests(
  state: RequestQueueState,
  at: LocalTime,
  effects: SenderEffects,
  route: (queued: QueuedRequest) => void,
): void {
  const { waiting } = state;
  if (waiting.length === 0) return;
  state.waiting = [];
  for (const queued of waiting) route(queued);
  scheduleSelectionTimeout(state, at, effects);
}
