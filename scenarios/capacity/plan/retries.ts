/**
 * SDK retries as flows. Throttled requests wait in one pool per retry, and all attempts in a time
 * step succeed with the same probability. Each step is implicit (backward Euler), so the steady
 * state is exact for any step length.
 */

import { computeBackoffRange } from "../../../sim/client/retry.ts";
import type { ClientSettings } from "../../../sim/client/settings.ts";

/** The sum of all clients' retry quotas. */
export interface RetryQuota {
  tokens: number;
  readonly size: number;
  /** The tokens that one retry costs. */
  readonly cost: number;
}

export interface RetryQueue {
  /** The mean backoff before each retry. */
  readonly delays: Float64Array;
  /** A backoff is a chain of pools. The longer the chain, the less the delay varies. */
  readonly stages: number;
  readonly pools: Float64Array;
  /** For each retry, the requests that leave the pools in this step without any inflow. */
  readonly due: Float64Array;
  /** For each retry, the fraction of this step's inflow that also leaves in this step. */
  readonly passing: Float64Array;
  waiting: number;
  /** The fraction of retries that the quota allows. */
  allowed: number;
  /** The outcome of the last step. */
  served: number;
  throttled: number;
  failed: number;
}

/** Further attempts change nothing that a plan reports, except the number of attempts. */
const maxAttempts = 50;

/** The application, not the SDK, retries the unprocessed items of a batch, so no quota applies. */
export function createRetryQuota(
  client: ClientSettings,
  clients: number,
  isBatched: boolean,
): RetryQuota {
  const size = client.retryQuota * clients;
  return { tokens: size, size, cost: isBatched ? 0 : client.throttlingCost };
}

export function createRetryQueue(client: ClientSettings, attempts: number): RetryQueue {
  const retries = Math.max(1, Math.min(maxAttempts, attempts)) - 1;
  const delays = new Float64Array(retries).map((_, retry) => {
    const [min, max] = computeBackoffRange(client, "throttling", retry);
    return (min + max) / 2e6;
  });
  // Three stages have the variance of a full jitter. A fixed delay can only be approached.
  const stages = { full: 3, half: 24, none: 48 }[client.throttlingJitter];
  return {
    delays,
    stages,
    pools: new Float64Array(retries * stages),
    due: new Float64Array(retries),
    passing: new Float64Array(retries),
    waiting: 0,
    allowed: 1,
    served: 0,
    throttled: 0,
    failed: 0,
  };
}

/** Sends `fresh` new requests and the retries that are due, of which at most `capacity` succeed. */
export function sendAttempts(
  queue: RetryQueue,
  quota: RetryQuota,
  fresh: number,
  capacity: number,
  step: number,
): void {
  prepareStep(queue, step);
  let failure = solveFailureChance(queue, fresh, capacity);
  for (let round = 0; round < 4 && quota.cost > 0 && failure > 0; round += 1) {
    const retries = countAttempts(queue, fresh, failure) - fresh;
    const budget = quota.tokens + (1 - failure) * (fresh + quota.cost * retries);
    const spent = quota.cost * countNewRetries(queue, fresh, failure);
    const allowed = Math.max(1e-9, Math.min(1, (queue.allowed * budget) / (spent || 1e-9)));
    if (Math.abs(allowed - queue.allowed) < 0.02 * allowed) break;
    queue.allowed = allowed;
    failure = solveFailureChance(queue, fresh, capacity);
  }
  const attempts = countAttempts(queue, fresh, failure);
  const retried = countNewRetries(queue, fresh, failure);
  queue.served = attempts * (1 - failure);
  queue.throttled = attempts * failure;
  queue.failed = Math.max(0, queue.throttled - retried);
  const earned = (1 - failure) * (fresh + quota.cost * (attempts - fresh));
  quota.tokens = Math.max(0, Math.min(quota.size, quota.tokens + earned - quota.cost * retried));
  advancePools(queue, fresh, failure * queue.allowed, step);
}

function prepareStep({ delays, stages, pools, due, passing }: RetryQueue, step: number): void {
  for (let retry = 0; retry < delays.length; retry += 1) {
    const leaving = step / (step + delays[retry]! / stages);
    let flow = 0;
    let fraction = 1;
    for (let stage = retry * stages; stage < (retry + 1) * stages; stage += 1) {
      flow = (flow + pools[stage]!) * leaving;
      fraction *= leaving;
    }
    due[retry] = flow;
    passing[retry] = fraction;
  }
}

function countAttempts({ due, passing, allowed }: RetryQueue, fresh: number, failure: number) {
  let attempts = fresh;
  let total = fresh;
  for (let retry = 0; retry < due.length; retry += 1) {
    attempts = due[retry]! + passing[retry]! * attempts * failure * allowed;
    total += attempts;
  }
  return total;
}

function countNewRetries({ due, passing, allowed }: RetryQueue, fresh: number, failure: number) {
  let attempts = fresh;
  let total = 0;
  for (let retry = 0; retry < due.length; retry += 1) {
    total += attempts * failure * allowed;
    attempts = due[retry]! + passing[retry]! * attempts * failure * allowed;
  }
  return total;
}

/** Finds the probability of throttling at which exactly `capacity` attempts succeed. */
function solveFailureChance(queue: RetryQueue, fresh: number, capacity: number): number {
  if (countAttempts(queue, fresh, 0) <= capacity) return 0;
  let low = 0;
  let high = 1;
  for (let round = 0; round < 16; round += 1) {
    const middle = (low + high) / 2;
    if ((1 - middle) * countAttempts(queue, fresh, middle) > capacity) low = middle;
    else high = middle;
  }
  return 1 - capacity / countAttempts(queue, fresh, high);
}

function advancePools(queue: RetryQueue, fresh: number, retried: number, step: number): void {
  const { delays, stages, pools } = queue;
  let flow = fresh;
  let waiting = 0;
  for (let retry = 0; retry < delays.length; retry += 1) {
    const leaving = step / (step + delays[retry]! / stages);
    flow *= retried;
    for (let stage = retry * stages; stage < (retry + 1) * stages; stage += 1) {
      const content = pools[stage]! + flow;
      flow = content * leaving;
      pools[stage] = content - flow;
      waiting += content - flow;
    }
  }
  queue.waiting = waiting;
  if (waiting > 1e-3 || retried > 0) return;
  queue.served += waiting;
  queue.waiting = 0;
  pools.fill(0);
}
