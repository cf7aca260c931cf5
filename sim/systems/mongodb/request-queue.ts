/**
 * Requests that a driver or router queues while no member can serve them, and the filter for
 * duplicate requests.
 */

import type { Address, Effects } from "../../kernel/role.ts";
import type { Duration, LocalTime } from "../../kernel/time.ts";
import type { MongoMessage, MongoRequest } from "./messages.ts";
import type { Config } from "./settings.ts";

export interface QueuedRequest {
  readonly client: Address;
  readonly request: MongoRequest;
  readonly since: LocalTime;
}

export interface RequestQueueState {
  readonly setup: { readonly config: Config };
  /** In arrival order. */
  waiting: QueuedRequest[];
  /** Request IDs from the last two monitoring intervals, used to detect network duplicates. */
  recent: Set<number>;
  older: Set<number>;
}

type SenderEffects = Effects<MongoMessage, never>;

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
  state.waiting.push(queued);
  if (state.waiting.length === 1) scheduleSelectionTimeout(state, queued.since, effects);
}

/** Sets one timer, for the oldest request. All requests have the same timeout. */
export function scheduleSelectionTimeout(
  { waiting, setup }: RequestQueueState,
  at: LocalTime,
  effects: SenderEffects,
): void {
  const [first] = waiting;
  if (first === undefined) return;
  const wait = Math.max(1, setup.config.serverSelection - (at - first.since)) as Duration;
  effects.setTimer("give-up", wait, wait);
}

export function rejectTimedOutRequests(
  state: RequestQueueState,
  at: LocalTime,
  effects: SenderEffects,
): void {
  const { waiting, setup } = state;
  state.waiting = waiting.filter(({ client, request, since }) => {
    if (at - since < setup.config.serverSelection) return true;
    effects.send(client, { kind: "rejected", request: request.request, reason: "no-primary" });
    return false;
  });
  scheduleSelectionTimeout(state, at, effects);
}

/** Retries all queued requests. */
export function retryQueuedRequests(
  state: RequestQueueState,
  at: LocalTime,
  effects: SenderEffects,
  route: (queued: QueuedRequest) => void,
): void {
  const { waiting } = state;
  if (waiting.length === 0) return;
  state.waiting = [];
  for (const each of waiting) route(each);
  scheduleSelectionTimeout(state, at, effects);
}
