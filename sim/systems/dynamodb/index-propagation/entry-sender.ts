/**
 * Sends entries to a GSI after the propagation delay, and retries after a timeout or a rejection.
 *
 * Each pending write occupies a numbered slot in `propagating.pendingWrites` and has its own timer. Its
 * `feed` is the position of its GSI's queue in `propagating.feeds`, and `rejections` counts its
 * rejections. `propagating.slotByRequest` maps the ID of each request in flight to its slot.
 */

import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { acquireSlot, releaseSlot } from "../../../parts/collections/slot-pool.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import { createInternalRequestId } from "../internal-request-ids.ts";
import type { ReplicaEffects } from "../messages.ts";
import { computeBackoff, pickFraction } from "../random-delays.ts";
import { renewLeaseDirectly } from "../replication-group/delegation.ts";
import { buggy, type ReplicaState } from "../replication-group/state.ts";
import { leaveRouter } from "../router-rotation.ts";
import type { PendingIndexWrite } from "./index-queues.ts";
import { tailQuantiles } from "./settings.ts";
import { computeSkewedDelay } from "./skewed-delay.ts";

const formatTimerName = (slot: number): string => `index ${slot}`;

/** Returns the slot number in a timer name, or undefined if the timer is not for an index write. */
export const parseIndexWriteTimer = (timer: string): number | undefined =>
  timer.startsWith("index ") ? Number(timer.slice("index ".length)) : undefined;

/** Queues an entry. Unless it has already waited, it is sent after a random propagation delay. */
export function queueIndexWrite(
  state: ReplicaState,
  entry: PendingIndexWrite,
  hasWaited: boolean,
  effects: ReplicaEffects,
  at?: LocalTime,
): void {
  const { propagating } = state;
  if (propagating === undefined) return;
  const slot = acquireSlot(propagating.pendingWrites, entry);
  const { gsiPropagationMode, gsiDelay, gsiDelayP99, gsiMaxDelay } = state.setup.config;
  if (hasWaited || gsiPropagationMode === "synchronous") return send(state, slot, effects, at);
  const delayDistribution = { median: gsiDelay, slow: gsiDelayP99, max: gsiMaxDelay };
  const tail = tailQuantiles[state.setup.config.lagProfile];
  const delay = computeSkewedDelay(delayDistribution, pickFraction(effects), tail) as Duration;
  effects.setTimer(formatTimerName(slot), delay, delay);
}

function send(state: ReplicaState, slot: number, effects: ReplicaEffects, at?: LocalTime): void {
  const { propagating, setup } = state;
  const pendingWrite = propagating?.pendingWrites.taken.get(slot);
  const routers = setup.derived?.routers ?? [];
  const router = routers[(propagating?.router ?? 0) % routers.length];
  if (propagating === undefined || pendingWrite === undefined || router === undefined) return;
  const { feed: queueIndex, key, value, bytes, source, expired, attributes } = pendingWrite;
  if (
    buggy(state, "index-waits-for-all-replicas") &&
    [...state.progress.values()].some(({ persisted }) => persisted < source)
  )
    return scheduleRetry(state, slot, pendingWrite, effects);
  const table = propagating.feeds[queueIndex]?.name ?? "";
  state.ownRequests += 1;
  const request = createInternalRequestId(state.self, state.ownRequests);
  pendingWrite.request = request;
  pendingWrite.router = propagating.router;
  propagating.slotByRequest.set(request, slot);
  const extras = attributes ? { attributes } : {};
  const hasLease = at === undefined || at < state.leaseEnd;
  if (!hasLease && pendingWrite.wasTooOld) renewLeaseDirectly(state, effects);
  // With a lease, an attempt that was rejected before its timeout only looked old to another clock.
  const validAt = hasLease ? (pendingWrite.wasTooOld ? undefined : at) : state.leaseEnd;
  const kind = "index-write";
  const write = { kind, request, key, table, value, bytes, source, extras, validAt } as const;
  const isFree = expired ?? pendingWrite.scanned;
  const reason = expired ? { expired } : ({ isBackfill: true } as const);
  effects.send(router, isFree ? { ...reason, ...write } : write, bytes);
  const { gsiAttemptTimeout } = setup.config;
  effects.setTimer(formatTimerName(slot), gsiAttemptTimeout, gsiAttemptTimeout);
}

/**
 * Sends an index write when its propagation delay or backoff ends, or its request times out. After
 * a timeout, the next router is tried.
 */
export function onIndexWriteTimer(
  state: ReplicaState,
  slot: number,
  effects: ReplicaEffects,
  at?: LocalTime,
): void {
  const { propagating } = state;
  const pendingWrite = propagating?.pendingWrites.taken.get(slot);
  if (propagating === undefined || pendingWrite === undefined) return;
  if (pendingWrite.request !== undefined) {
    effects.mark("index-router-silent");
    propagating.slotByRequest.delete(pendingWrite.request);
    if (!buggy(state, "index-retries-same-router")) leaveRouter(propagating, pendingWrite);
  }
  send(state, slot, effects, at);
}

/** Returns the entry if the response confirms it, and otherwise schedules a retry. */
export function handleIndexWriteResponse(
  state: ReplicaState,
  response: Response,
  effects: ReplicaEffects,
): PendingIndexWrite | undefined {
  const { propagating } = state;
  const slot = propagating?.slotByRequest.get(response.request);
  if (propagating === undefined || slot === undefined) return undefined;
  propagating.slotByRequest.delete(response.request);
  const pendingWrite = propagating.pendingWrites.taken.get(slot);
  if (pendingWrite === undefined) return undefined;
  if (response.kind === "done") {
    releaseSlot(propagating.pendingWrites, slot);
    effects.cancelTimer(formatTimerName(slot));
    return pendingWrite;
  }
  if (response.kind === "rejected" && response.throttle !== undefined) {
    effects.mark("index-throttled");
    propagating.feeds[pendingWrite.feed]!.throttle = response.throttle;
  }
  if (response.kind === "rejected" && response.reason === "invalid") pendingWrite.wasTooOld = true;
  // Timeouts that outlast a failover suggest that this router cannot reach the GSI's leader.
  const { routerAttemptTimeout, leaderLease } = state.setup.config;
  const isPersistent = pendingWrite.rejections * routerAttemptTimeout > leaderLease;
  if (response.kind === "failed" && isPersistent) leaveRouter(propagating, pendingWrite);
  scheduleRetry(state, slot, pendingWrite, effects);
  return undefined;
}

function scheduleRetry(
  state: ReplicaState,
  slot: number,
  pendingWrite: PendingIndexWrite,
  effects: ReplicaEffects,
): void {
  const { gsiInitialBackoff, gsiMaxBackoff: maxIndexRetry } = state.setup.config;
  pendingWrite.request = undefined;
  const wait = Math.min(maxIndexRetry, computeBackoff(gsiInitialBackoff, pendingWrite.rejections));
  pendingWrite.rejections += 1;
  effects.setTimer(formatTimerName(slot), Math.ceil(wait / 2) as Duration, wait as Duration);
}

/** Discards all pending index writes when the replica stops being the leader. */
export function stopPropagating(state: ReplicaState, effects: ReplicaEffects): void {
  for (const slot of state.propagating?.pendingWrites.taken.keys() ?? []) {
    effects.cancelTimer(formatTimerName(slot));
  }
  effects.cancelTimer("index-creation");
  state.propagating = undefined;
}

export function dropPendingIndexWrites(
  state: ReplicaState,
  queueIndex: number,
  effects: ReplicaEffects,
): void {
  const { propagating } = state;
  if (propagating === undefined) return;
  for (const [slot, pendingWrite] of [...propagating.pendingWrites.taken]) {
    if (pendingWrite.feed !== queueIndex) continue;
    if (pendingWrite.request !== undefined) propagating.slotByRequest.delete(pendingWrite.request);
    releaseSlot(propagating.pendingWrites, slot);
    effects.cancelTimer(formatTimerName(slot));
  }
}
