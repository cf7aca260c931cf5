/** Groups operations into logical requests, each of which includes all its retries. */

import type { Operation } from "../../sim/client/history.ts";
import { isServed as isAttemptServed, mayWrite } from "../../sim/client/request-classes.ts";

/** The first and last attempt of a request. */
export interface LogicalRequest {
  readonly first: Operation;
  readonly last: Operation;
}

/** Returns the requests in the order of their first attempts. */
export function groupIntoRequests(operations: readonly Operation[]): readonly LogicalRequest[] {
  const requests = new Map<number, { first: Operation; last: Operation }>();
  for (const operation of operations) {
    const existing = requests.get(operation.retryOf ?? operation.request);
    if (existing === undefined)
      requests.set(operation.request, { first: operation, last: operation });
    else existing.last = operation;
  }
  return [...requests.values()];
}

/**
 * True if the request succeeded within the deadline, measured from its first attempt. A failed
 * condition check counts as served.
 */
export const isServed = ({ first, last }: LogicalRequest, deadline: number): boolean =>
  isAttemptServed(last) && (last.completed ?? Number.POSITIVE_INFINITY) - first.invoked <= deadline;

export const isUnsupported = ({ last }: LogicalRequest): boolean => last.error === "unsupported";

export const hasWritten = (operations: readonly Operation[]): boolean =>
  operations.some((operation) => mayWrite(operation) && operation.outcome === "ok");
