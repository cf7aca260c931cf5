/** Latency as the caller sees it: from the first attempt to the last response, with backoff. */

import type { RequestId } from "../parts/requests/operation.ts";
import type { Operation } from "./history.ts";
import { classifyFailure, getClientOutcome, isServed } from "./request-classes.ts";

export interface CallerLatencies {
  /** Latencies of served requests in µs, including failed conditions, in order of last attempt. */
  readonly answered: readonly number[];
  /** Latencies of requests that were rejected or abandoned. */
  readonly others: readonly number[];
}

/**
 * Computes latencies from attempts that are in order of invocation. Attempts without a response are
 * ignored.
 */
export function computeCallerLatencies(attempts: readonly Operation[]): CallerLatencies {
  const latencies: { answered: number[]; others: number[] } = { answered: [], others: [] };
  forEachCallerLatency(
    attempts,
    (latency) => latencies.answered.push(latency),
    (latency) => latencies.others.push(latency),
  );
  return latencies;
}

/**
 * Reports each latency to a callback instead of storing it. `startedAt` is the time of the
 * request's first attempt.
 */
function forEachCallerLatency(
  attempts: readonly Operation[],
  onSuccess: (latency: number, startedAt: number) => void,
  onFailure: (latency: number) => void,
): void {
  const tracker = new CallerLatencyTracker();
  for (const attempt of attempts) {
    const startedAt = tracker.add(attempt);
    if (startedAt !== undefined) onSuccess(attempt.completed! - startedAt, startedAt);
  }
  for (const { latency } of tracker.listUnserved()) if (latency !== undefined) onFailure(latency);
}

export interface UnservedRequest {
  readonly startedAt: number;
  /** The time until its last response. Undefined if it had none. */
  readonly latency: number | undefined;
  /** False if the database declined it: it was throttled, aborted or rejected. */
  readonly hasFailed: boolean;
  /** Only the end of the run ended its wait. */
  readonly isWaiting: boolean;
}

/** Follows requests across their attempts, which must be added in order of invocation. */
export class CallerLatencyTracker {
  private readonly open = new Map<RequestId, UnservedRequest>();

  /** If the attempt succeeded, returns the time of its request's first attempt. */
  add(attempt: Operation): number | undefined {
    const { request, retryOf, invoked, completed } = attempt;
    const { open } = this;
    const firstAttemptId = retryOf ?? request;
    const earlier = retryOf === undefined ? undefined : open.get(firstAttemptId);
    const startedAt = earlier?.startedAt ?? invoked;
    if (isServed(attempt)) {
      if (open.size > 0) open.delete(firstAttemptId);
      return startedAt;
    }
    open.set(firstAttemptId, {
      startedAt,
      latency: completed === undefined ? earlier?.latency : completed - startedAt,
      hasFailed: classifyFailure(attempt)!.cause === "failed",
      isWaiting: attempt.neededHealing === true,
    });
    return undefined;
  }

  listUnserved(): readonly UnservedRequest[] {
    return [...this.open.values()];
  }
}

/** One request as its caller saw it, from the first attempt to the last response. */
export interface CallerRequest extends Pick<Operation, "invoked" | "completed" | "outcome"> {
  /** Absent if there was only one attempt. */
  readonly attempts?: readonly Operation[];
}

/**
 * Groups attempts into requests, in order of first attempt. Their latencies match
 * `computeCallerLatencies`.
 */
export function groupAttemptsByRequest(attempts: readonly Operation[]): readonly CallerRequest[] {
  const retried = new Set<RequestId>();
  for (const { retryOf } of attempts) if (retryOf !== undefined) retried.add(retryOf);
  const requests: CallerRequest[] = [];
  // Only retried requests are indexed, because a long run has millions of others.
  const indexes = new Map<RequestId, number>();
  for (const attempt of attempts) {
    const firstAttemptId = attempt.retryOf ?? attempt.request;
    const index = attempt.retryOf === undefined ? undefined : indexes.get(firstAttemptId);
    if (index === undefined) {
      if (retried.has(firstAttemptId)) indexes.set(firstAttemptId, requests.length);
      requests.push(attempt);
      continue;
    }
    const earlier = requests[index]!;
    requests[index] = {
      invoked: earlier.invoked,
      completed: attempt.completed ?? earlier.completed,
      outcome: getClientOutcome(attempt),
      attempts: [...(earlier.attempts ?? [earlier as Operation]), attempt],
    };
  }
  return requests;
}

export interface SentRequest {
  readonly invoked: number;
  /** The time until the last response, in µs. */
  readonly latency: number;
  readonly last: Operation;
}

/** Lists the requests of some attempts, in order of first attempt. */
export const listSentRequests = (operations: readonly Operation[]): readonly SentRequest[] =>
  groupAttemptsByRequest(operations).map((request) => {
    const { invoked, completed = invoked, attempts } = request;
    // `attempts` is absent if there was only one, and the request is then that operation.
    const last = attempts?.at(-1) ?? (request as Operation);
    return { invoked, latency: completed - invoked, last };
  });

/**
 * Divides the requests sent during a network partition into those served before it healed and the
 * others. A request served after the heal is left out, unless it took longer than `slowLatency`.
 */
export function selectDuringPartitions<Request extends SentRequest>(
  requests: readonly Request[],
  { partitions }: { readonly partitions: readonly { from: number; until: number }[] },
  slowLatency: number,
): { readonly served: readonly Request[]; readonly unserved: readonly Request[] } {
  const served: Request[] = [];
  const unserved: Request[] = [];
  for (const request of requests) {
    const { invoked, latency, last } = request;
    const activePartitions = partitions.filter(
      ({ from, until }) => from <= invoked && invoked < until,
    );
    if (activePartitions.length === 0) continue;
    const endsBeforeHeal = activePartitions.some(({ until }) => invoked + latency <= until);
    if (isServed(last) && !endsBeforeHeal && latency <= slowLatency) continue;
    (isServed(last) && endsBeforeHeal ? served : unserved).push(request);
  }
  return { served, unserved };
}
