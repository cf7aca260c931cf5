/** Requests as their callers mean them: with all retries, was there an answer in the end, and if not why? */

import { isWrite, type Operation } from "../../sim/client/history.ts";
import type { RequestId } from "../../sim/client/operation.ts";
import type { Measure } from "../result.ts";

type Measures = Record<string, Measure>;

const counted = (value: number): Measure => ({ value, unit: "count" });

/**
 * `requestsServed`, `writesServed`: shares. `requestsRefused` were without effect for certain, of
 * `requestsUnanswered` nobody knows; both also by the last attempt's reason, as in
 * `refusedTableWriteKeyRangeThroughputExceeded`. Empty when nobody asked.
 */
export function requestsServed(load: readonly Operation[]): Measures {
  const asked = { all: 0, writes: 0 };
  /** By request: its last attempt, if it was in vain. Most requests are never in here. */
  const vain = new Map<RequestId, Operation>();
  let retries = 0;
  for (const operation of load) {
    const { request, retryOf, attempt } = operation;
    if (attempt > 0) retries += 1;
    if (retryOf === undefined) {
      asked.all += 1;
      if (isWrite(operation)) asked.writes += 1;
    } else if (!vain.has(retryOf)) continue;
    if (isServed(operation)) vain.delete(retryOf ?? request);
    else vain.set(retryOf ?? request, operation);
  }
  if (asked.all === 0) return {};
  const others = [...vain.values()];
  return {
    requests: counted(asked.all),
    requestsServed: share(asked.all, others.length),
    ...(asked.writes === 0
      ? {}
      : { writesServed: share(asked.writes, others.filter(isWrite).length) }),
    ...byReason(
      "Refused",
      others.filter(({ outcome }) => outcome === "fail"),
    ),
    ...byReason(
      "Unanswered",
      others.filter(({ outcome }) => outcome === "info"),
    ),
    retries: counted(retries),
  };
}

/** That a condition is false is an answer. */
const isServed = ({ outcome, error }: Operation): boolean =>
  outcome === "ok" || error === "condition-failed";

const share = (asked: number, vain: number): Measure => ({
  value: (asked - vain) / asked,
  unit: "share",
});

function byReason(what: "Refused" | "Unanswered", ends: readonly Operation[]): Measures {
  if (ends.length === 0) return {};
  const counts = new Map<string, number>();
  for (const { throttle, error = "time-out" } of ends) {
    const name = `${what.toLowerCase()}${throttle?.reason ?? inCapitals(error)}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  const reasons = [...counts].sort(([one], [other]) => (one < other ? -1 : 1));
  return {
    [`requests${what}`]: counted(ends.length),
    ...Object.fromEntries(reasons.map(([name, count]) => [name, counted(count)] as const)),
  };
}

/** "time-out" as "TimeOut" */
const inCapitals = (words: string): string =>
  words.replace(/(?:^|-)([a-z])/g, (_, letter: string) => letter.toUpperCase());
