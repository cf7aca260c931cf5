/** Metrics of each request's final outcome after all of its retries. */

import { isWrite, type Operation } from "../../sim/client/history.ts";
import type { RequestId } from "../../sim/client/operation.ts";
import type { Measure } from "../result.ts";

type Measures = Record<string, Measure>;

const toCount = (value: number): Measure => ({ value, unit: "count" });

/**
 * `requestsServed` and `writesServed` are shares. `requestsRefused` counts requests that definitely
 * had no effect, and `requestsUnanswered` those with an unknown outcome. Both are also broken down
 * by the last attempt's reason, as in `refusedTableWriteKeyRangeThroughputExceeded`. Returns no
 * metrics if there were no requests.
 */
export function computeServedMetrics(operations: readonly Operation[]): Measures {
  const tally = new ServedTally();
  for (const operation of operations) tally.add(operation);
  return tally.metrics();
}

/** Accumulates the metrics of `computeServedMetrics`, one attempt at a time. */
export class ServedTally {
  private readonly total = { all: 0, writes: 0, retries: 0 };
  /** The last attempt of each request that has not been served. Most requests never appear here. */
  private readonly unserved = new Map<RequestId, Operation>();

  add(operation: Operation): void {
    const { total, unserved } = this;
    const { request, retryOf, attempt } = operation;
    if (attempt > 0) total.retries += 1;
    if (retryOf === undefined) {
      total.all += 1;
      if (isWriteRequest(operation)) total.writes += 1;
    } else if (!unserved.has(retryOf)) return;
    if (!isServed(operation)) unserved.set(retryOf ?? request, operation);
    else if (unserved.size > 0) unserved.delete(retryOf ?? request);
  }

  metrics(): Measures {
    const { total, unserved } = this;
    if (total.all === 0) return {};
    const failures = [...unserved.values()];
    return {
      requests: toCount(total.all),
      requestsServed: toServedShare(total.all, failures.length),
      ...(total.writes === 0
        ? {}
        : { writesServed: toServedShare(total.writes, failures.filter(isWriteRequest).length) }),
      ...countByReason(
        "Refused",
        failures.filter(({ outcome }) => outcome === "fail"),
      ),
      ...countByReason(
        "Unanswered",
        failures.filter(({ outcome }) => outcome === "info"),
      ),
      retries: toCount(total.retries),
    };
  }
}

/** A failed interactive transaction does not show whether it would have written. */
const isWriteRequest = (operation: Operation): boolean =>
  isWrite(operation) || operation.kind === "transact-write";

/** A failed condition counts as served. */
const isServed = ({ outcome, error }: Operation): boolean =>
  outcome === "ok" || error === "condition-failed";

const toServedShare = (total: number, unserved: number): Measure => ({
  value: (total - unserved) / total,
  unit: "share",
});

function countByReason(
  label: "Refused" | "Unanswered",
  lastAttempts: readonly Operation[],
): Measures {
  if (lastAttempts.length === 0) return {};
  const counts = new Map<string, number>();
  for (const { throttle, error = "time-out" } of lastAttempts) {
    const name = `${label.toLowerCase()}${throttle?.reason ?? toPascalCase(error)}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const reasons = [...counts].sort(([one], [other]) => (one < other ? -1 : 1));
  return {
    [`requests${label}`]: toCount(lastAttempts.length),
    ...Object.fromEntries(reasons.map(([name, count]) => [name, toCount(count)] as const)),
  };
}

/** Converts "time-out" to "TimeOut". */
const toPascalCase = (words: string): string =>
  words.replace(/(?:^|-)([a-z])/g, (_, letter: string) => letter.toUpperCase());
