/** Counts the final outcome of each request, after all of its retries. */

import type { Operation } from "../../sim/client/history.ts";
import { minOutage } from "../../sim/client/outage-attempts.ts";
import {
  classifyFailure,
  getClientOutcome,
  isServed,
  isThrottled,
  mayWrite,
  stillWaiting,
} from "../../sim/client/request-classes.ts";
import { classifyUnserved } from "../../sim/client/unserved.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import type { FailureCount, RequestFacts, UnservedCount } from "../results/case-facts.ts";
import type { Measure } from "../results/measure.ts";

type Measures = Record<string, Measure>;

const toCount = (value: number): Measure => ({ value, unit: "count" });

/**
 * Accumulates the facts and metrics of requests, one attempt at a time. `requestsRejected` counts
 * requests that definitely had no effect, and `requestsWithUnknownOutcome` those with an unknown outcome. Both
 * are also broken down by the last attempt's reason, as in `rejectedWithNoLeader`.
 */
export class ServedTally {
  private readonly total = { all: 0, servedWrites: 0, retries: 0, throttledAttempts: 0 };
  private longestWait = 0;
  private longestHealthyWait = 0;
  private readonly firstFaultAt: number;
  private ownWriteConflicts = 0;
  /** The requests with an attempt that was committed although its client got no response. */
  private readonly committed = new Set<RequestId>();
  /** The requests that have not been served. Most requests never appear here. */
  private readonly unserved = new Map<RequestId, { since: number; last: Operation }>();

  constructor(firstFaultAt = Number.POSITIVE_INFINITY) {
    this.firstFaultAt = firstFaultAt;
  }

  add(operation: Operation): void {
    const { total, unserved } = this;
    const { request, retryOf, attempt, invoked, completed = invoked } = operation;
    if (attempt > 0) total.retries += 1;
    const since = retryOf === undefined ? invoked : unserved.get(retryOf)?.since;
    if (since === undefined) return;
    if (retryOf === undefined) total.all += 1;
    // An interactive transaction includes its client's think time.
    if (operation.kind !== "transaction") {
      this.longestWait = Math.max(this.longestWait, completed - since);
      if (completed < this.firstFaultAt)
        this.longestHealthyWait = Math.max(this.longestHealthyWait, completed - since);
    }
    if (operation.outcome === "info" && operation.position !== undefined)
      this.committed.add(retryOf ?? request);
    if (isServed(operation)) {
      if (operation.outcome === "fail" && this.committed.has(retryOf ?? request))
        this.ownWriteConflicts += 1;
      if (mayWrite(operation)) total.servedWrites += 1;
      if (retryOf !== undefined) unserved.delete(retryOf);
    } else {
      if (isThrottled(operation)) total.throttledAttempts += 1;
      unserved.set(retryOf ?? request, { since, last: operation });
    }
  }

  /** Returns undefined if there were no requests. */
  facts(): RequestFacts | undefined {
    const { all, throttledAttempts } = this.total;
    if (all === 0) return undefined;
    const attempts = Array.from(this.unserved.values(), ({ last }) => last);
    const unserved = countAlike(attempts, describeUnserved);
    const hasDetails = unserved.some((it) => it.kind !== it.cause || it.cancellation);
    return {
      total: all,
      served: all - this.unserved.size,
      failures: countAlike(attempts, describeFailure),
      ...(hasDetails && { unserved }),
      throttledAttempts,
      longestWait: this.longestWait,
      ...(this.longestWait >= Math.max(minOutage, 2 * this.longestHealthyWait) && {
        isDelayedByFault: true,
      }),
      ...(this.ownWriteConflicts > 0 && { ownWriteConflicts: this.ownWriteConflicts }),
    };
  }

  metrics(): Measures {
    const { all, servedWrites, retries } = this.total;
    if (all === 0) return {};
    const failures = Array.from(this.unserved.values(), ({ last }) => last);
    const writes = servedWrites + failures.filter(mayWrite).length;
    const [served, reads] = [all - failures.length, all - writes];
    const throttled = failures.filter(isThrottled).length;
    return {
      requests: toCount(all),
      requestsServed: { value: served / all, unit: "share" },
      ...(writes > 0 && { writesServed: { value: servedWrites / writes, unit: "share" } }),
      ...(reads > 0 && { readsServed: { value: (served - servedWrites) / reads, unit: "share" } }),
      ...(throttled > 0 && { requestsThrottled: toCount(throttled) }),
      ...countByReason(
        "requestsRejected",
        "rejectedWith",
        failures.filter((last) => getClientOutcome(last) === "fail"),
      ),
      ...countByReason(
        "requestsWithUnknownOutcome",
        "failedWith",
        failures.filter((last) => getClientOutcome(last) === "info"),
      ),
      retries: toCount(retries),
    };
  }
}

const describeFailure = (last: Operation): Omit<FailureCount, "count"> => ({
  access: mayWrite(last) ? "write" : "read",
  ...classifyFailure(last)!,
});

function describeUnserved(last: Operation): Omit<UnservedCount, "count"> {
  const kind = classifyUnserved(last)!;
  const cancellation = kind === "aborted" && last.reasons?.find((each) => each !== "None");
  return { ...describeFailure(last), kind, ...(cancellation && { cancellation }) };
}

/** Counts the attempts that have the same description. The most frequent comes first. */
function countAlike<Description extends object>(
  attempts: readonly Operation[],
  describe: (attempt: Operation) => Description,
): readonly (Description & { readonly count: number })[] {
  return [...groupBy(attempts.map(describe), (each) => Object.values(each).join()).values()]
    .map((alike) => ({ ...alike[0]!, count: alike.length }))
    .sort((one, other) => other.count - one.count);
}

const irregularNames = new Map([
  ["failedWithNoAnswer", "failedWithoutResponse"],
  ["failedWithTimeOut", "failedWithTimeout"],
  ["rejectedWithOutOfTransactionNumbers", "rejectedWithXidWraparound"],
]);

function countByReason(
  total: string,
  prefix: string,
  lastAttempts: readonly Operation[],
): Measures {
  if (lastAttempts.length === 0) return {};
  const counts = new Map<string, number>();
  for (const { throttle, neededHealing, error = "time-out" } of lastAttempts) {
    const name = prefix + (throttle?.reason ?? toPascalCase(neededHealing ? stillWaiting : error));
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const reasons = [...counts].sort(([one], [other]) => (one < other ? -1 : 1));
  return {
    [total]: toCount(lastAttempts.length),
    ...Object.fromEntries(
      reasons.map(([name, count]) => [irregularNames.get(name) ?? name, toCount(count)] as const),
    ),
  };
}

/** Converts "time-out" to "TimeOut". */
const toPascalCase = (words: string): string =>
  words.replace(/(?:^|-)([a-z])/g, (_, letter: string) => letter.toUpperCase());
